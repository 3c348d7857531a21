package io.otedama.pool.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.chain.CoinUnit;
import io.otedama.chain.Network;
import io.otedama.error.ConfigProblem;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.payment.PaymentPolicy;
import io.otedama.pool.data.amounts.PaidAmounts;
import io.otedama.pool.embed.Otedama;
import io.otedama.pool.input.EnvironmentText;
import io.otedama.pool.input.WrittenAmount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WrittenUnitsTest {
    private static final String NODE = "'http://u:p@127.0.0.1:1'";
    private static final String ADDRESS = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";

    @TempDir
    private Path directory;

    private PoolSettings read(String yaml) throws IOException {
        Path file = Files.writeString(
                directory.resolve("pool.yaml"),
                String.join("\n", "nodes: " + NODE, "wallet: " + NODE, "address: " + ADDRESS, yaml));
        return PoolOptions.ofFile(file).load(new EnvironmentText(name -> null));
    }

    @Test
    void ecashIsShownInMillionsByNameAndReadInEitherUnit() {
        String shown = CoinUnit.ofTicker("XEC").format(500_000, "XEC");

        assertThat(shown).isEqualTo("0.005 MXEC");
        for (String text : new String[] {shown, "5000 XEC", "500000 sat", "500000"}) {
            assertThat(WrittenAmount.parse(text, "key").onAnyChain("key"))
                    .as(text)
                    .isEqualTo(500_000);
        }
        assertThatThrownBy(() -> WrittenAmount.parse("0.005 XEC", "key").onAnyChain("key"))
                .hasMessageContaining("at most 2 decimals");
    }

    @Test
    void anArgumentInCoinsDoesNotTakeXecForMillions() {
        assertThatThrownBy(() -> PaidAmounts.parse(List.of("a=5000 XEC"), "XEC"))
                .hasMessageContaining("in MXEC");
        assertThat(PaidAmounts.parse(List.of("a=0.005 MXEC", "b=0.005"), "XEC").values())
                .containsExactly(500_000L, 500_000L);
    }

    @Test
    void aListOfPayeesDoesNotTakeXecForMillions(@TempDir Path lists) throws IOException {
        Path file = lists.resolve("paid.csv");
        for (String list : List.of("address,amount (%s)\nalice,0.5\n", "address,amount\nalice,0.5 %s\n")) {
            Files.writeString(file, list.formatted("XEC"));
            assertThatThrownBy(() -> PaidAmounts.parse(List.of("@" + file), "XEC"))
                    .hasMessageContaining("in MXEC");

            Files.writeString(file, list.formatted("MXEC"));
            assertThat(PaidAmounts.parse(List.of("@" + file), "XEC").values()).containsExactly(50_000_000L);
        }
    }

    @Test
    void everyAmountTakesAUnitThatMustMatchTheChain() throws IOException {
        PoolSettings settings = read("""
                payout: pps:reserve=1.5 BTC,fee=2%
                payments:
                  threshold: 0,02 BTC
                  maxFee: 0.003btc
                  maxBumpFee: 4 000 sats
                  coldStorage: 5 BTC
                  thresholds:
                    ADDRESS: 0.6 BTC
                """.replace("ADDRESS", ADDRESS));

        PaymentPolicy policy = settings.wallet().policy();
        assertThat(new long[] {policy.threshold(), policy.maxFee(), policy.maxBumpFee(), policy.coldStorage()})
                .containsExactly(2_000_000, 300_000, 4_000, 500_000_000);
        assertThat(policy.thresholds()).containsEntry(ADDRESS, 60_000_000L);
        assertThat(settings.payout().parameterText()).isEqualTo("reserve=150000000");
        assertThat(settings.problems(Network.BITCOIN_REGTEST)).isEmpty();
        assertThat(settings.problems(Network.LITECOIN))
                .extracting(ConfigProblem::key)
                .contains("payout", "payments.threshold", "payments.maxFee", "payments.coldStorage");
    }

    @Test
    void mergedCoinHasItsOwnTicker() throws IOException {
        String yaml = "payout: pplns\nmerged: { chain: doge, nodes: " + NODE + ", wallet: " + NODE
                + ", address: DDogepartyxxxxxxxxxxxxxxxxxxw1dfzr, payments: { threshold: 100 %s } }";

        assertThat(read(yaml.formatted("DOGE"))
                        .merged()
                        .get(0)
                        .wallet()
                        .policy()
                        .threshold())
                .isEqualTo(10_000_000_000L);
        assertThatThrownBy(() -> read(yaml.formatted("LTC")))
                .hasMessageContaining("merged[0].payments.threshold: '100 LTC' is not an amount of DOGE");
    }

    @Test
    void feeRateIsNoAmount() {
        assertThatThrownBy(() -> read("payments: { feeRate: 2000 sat, maxFeeRate: 5000 sat }"))
                .hasMessageContainingAll("payments.feeRate", "payments.maxFeeRate");
    }

    @Test
    void poolDoesNotStartWithAnAmountOfAnotherCoin() throws IOException {
        try (RegtestServer node = RegtestServer.start(RegtestChain.builder().build())) {
            assertThatThrownBy(() -> Otedama.builder()
                            .node(node.url())
                            .address(ADDRESS)
                            .data(directory)
                            .listen("127.0.0.1:0")
                            .set("http", "off")
                            .payout("pps:reserve=1 XMR")
                            .start()
                            .close())
                    .hasMessageContaining("'1 XMR' is not an amount of BTC");
        }
    }
}
