package io.otedama.pool.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.chain.Network;
import io.otedama.monero.MoneroFamily;
import io.otedama.monero.testkit.MoneroSamples;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.payment.PaymentPolicy;
import io.otedama.pool.StartReport;
import io.otedama.pool.input.EnvironmentText;
import io.otedama.pool.input.Problems;
import io.otedama.pool.settings.PayingWallet;
import io.otedama.pool.settings.PayoutText;
import io.otedama.pool.settings.PoolOptions;
import io.otedama.pool.settings.PoolSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Other pool software takes amounts in coins, whereas this pool takes base units. */
class AmountsCheckTest {
    private static final String NODE = "http://u:p@127.0.0.1:1";
    private static final String ADDRESS = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";

    @TempDir
    private Path directory;

    private String hints(String yaml) throws IOException {
        return hints(
                "address: " + ADDRESS + "\nwallet: " + NODE + "/wallet/pool\n" + yaml,
                (check, coin) -> check.checkUnits(Network.BITCOIN_REGTEST));
    }

    private String moneroHints(String yaml, BiConsumer<AmountsCheck, CoinCheck> check) throws IOException {
        return hints("family: monero\naddress: " + MoneroSamples.POOL + "\nwallet: " + NODE + "\n" + yaml, check);
    }

    private String hints(String yaml, BiConsumer<AmountsCheck, CoinCheck> check) throws IOException {
        Path file = Files.writeString(directory.resolve("pool.yaml"), "nodes: " + NODE + "\n" + yaml);
        Problems hints = new Problems(key -> key);
        PoolSettings settings = CommandLine.populateCommand(new PoolOptions(), "--config=" + file)
                .load(new EnvironmentText(name -> null));
        check.accept(new AmountsCheck(settings, hints), CoinCheck.of(settings, hints, hints, line -> {}));
        return hints.list().toString();
    }

    @Test
    void thresholdIsCheckedWithTheDecimalsOfItsCoinFamily() throws IOException {
        assertThat(moneroHints(
                        "payout: pplns\npayments: { threshold: 1000000 }", (check, coin) -> check.checkUnits(null)))
                .contains("payments.threshold: has 0.000001000000 XMR", "1000000000000 are one XMR");
        assertThat(moneroHints("payout: pplns", (check, coin) -> check.checkUnits(null)))
                .isEqualTo("[]");
    }

    @Test
    void reserveIsComparedWithTheSubsidyOfItsCoinFamily() throws IOException {
        assertThat(moneroHints(
                        "payout: pps:fee=2%,reserve=1200000000000",
                        (check, coin) -> check.checkReserve(MoneroFamily.MAINNET, coin::nextSubsidy)))
                .contains("worth 2.0 blocks");
    }

    @Test
    void warnsAboutCoinsWrittenInsteadOfBaseUnits() throws IOException {
        assertThat(hints("payout: pplns\npayments: { threshold: 1 }"))
                .contains("payments.threshold: has 0.00000001 BTC, ", "100000000 are one BTC");
        assertThat(hints("payout: pplns\npayments: { thresholds: { " + ADDRESS + ": 50 } }"))
                .contains("payments.thresholds: has 0.00000050 BTC");
        assertThat(hints("payout: pplns\nmerged: { chain: doge, nodes: '" + NODE
                        + "', address: DDogepartyxxxxxxxxxxxxxxxxxxw1dfzr, wallet: '" + NODE
                        + "', payments: { threshold: 100 } }"))
                .contains("merged[0].payments.threshold: has 0.00000100 DOGE");
    }

    @Test
    void warnsAboutPercentWrittenInsteadOfBasisPoints() throws IOException {
        assertThat(hints("payout: pplns:fee=1"))
                .contains("payout: takes a fee of 0.01 %. If you meant 1 %, write fee=1%");
        assertThat(hints("payout: prop:fee=1%,donation=2,donation-to=" + ADDRESS))
                .contains("takes a donation of 0.02 %")
                .doesNotContain("fee of");
    }

    @Test
    void everyFeeWithoutAPercentSignGetsAWarning() throws IOException {
        assertThat(hints("payout: pplns:fee=15")).contains("0.15 %", "fee=15%", "fee=0.15%");
        assertThat(hints("payout: 'PPLNS: Fee = 200, window=2'"))
                .contains("fee=2%")
                .doesNotContain("200%");
        assertThat(hints("payout: pplns:fee=0.05%")).isEqualTo("[]");
        assertThat(hints("payout: pplns:fee=0")).isEqualTo("[]");
    }

    @Test
    void feeCanBeWrittenInPercent() {
        assertThat(PayoutText.parse("PPLNS: fee = 1.5 %, window=2").feeBasisPoints())
                .isEqualTo(150);
        assertThat(PayoutText.parse("prop:donation=2%,donation-to=" + ADDRESS).donationBasisPoints())
                .isEqualTo(200);
        assertThatThrownBy(() -> PayoutText.parse("prop:fee=0.001%")).hasMessageContaining("fee");
    }

    @Test
    void startupReportShowsMinimumPayoutInCoins() {
        PaymentPolicy policy = PaymentPolicy.defaults().withThreshold(1);
        assertThat(StartReport.describePayments(new PayingWallet(NodeEndpoint.parse(NODE), policy), Network.LITECOIN))
                .isEqualTo("from the wallet at 127.0.0.1:1, minimum payout 0.00000001 LTC, every 3600 s");
    }

    @Test
    void plausibleAmountsProduceNoWarning() throws IOException {
        assertThat(hints("payout: pplns")).isEqualTo("[]");
        assertThat(hints("payout: pplns\npayments: { threshold: 5460 }")).isEqualTo("[]");
    }
}
