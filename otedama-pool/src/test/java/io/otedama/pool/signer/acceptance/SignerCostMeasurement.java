package io.otedama.pool.signer.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.pool.SignerChain;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Measures the signer's largest requests, and a payout from one wallet with and without it. Prints the rows of a table.
 * Not part of the build; it runs when its name is given. {@code -Dotedama.coin=litecoin} selects the other daemon.
 */
@Tag(Tags.MANUAL)
class SignerCostMeasurement extends SignerFixture {
    private static final int LARGE_REQUESTS = 3;
    private static final int WARM_UP_PAYOUTS = 3;
    private static final int PAYOUTS = 5;
    private static final long PAID = COIN / 100;

    private final Map<String, List<Long>> millis = new LinkedHashMap<>();

    @Test
    void measuresPayoutsDivisionsAndSignatures() throws IOException {
        startChainAndSigner(System.getProperty("otedama.coin", "bitcoin"));
        chain.mature();
        measurePayouts();
        measureLargeRequests();
        millis.forEach((name, samples) -> {
            Collections.sort(samples);
            System.out.printf(
                    Locale.ROOT,
                    "| %s | %,d ms | %,d ms | %d |%n",
                    name,
                    samples.get(samples.size() / 2),
                    Collections.max(samples),
                    samples.size());
        });
        System.out.println(
                "load average: " + ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
    }

    private void measurePayouts() throws IOException {
        Map<String, Long> allowances = newPayees(10, COIN);
        divide(chain.deposit(100 * COIN, List.of(incomeAddress)), allowances);
        chain.generate(FINAL_DEPTH);
        String direct = miningSettings("pplns") + "wallet: " + SignerChain.url(chain.port()) + "/wallet/pool";
        // The wallet's history grows with each payout, and this order gives both sides the same on average.
        List<Boolean> turns = List.of(false, true, true, false);
        for (boolean hasSigner : turns) {
            String name =
                    hasSigner ? "The same payout through the signer" : "A payout to 10 addresses, without a signer";
            measurePayouts(name, hasSigner ? settings("pplns", signerPort) : direct, allowances.keySet());
        }
        assertThat(chain.received(allowances.keySet().toArray(String[]::new)))
                .isEqualTo(PAID * allowances.size() * turns.size() * (WARM_UP_PAYOUTS + PAYOUTS));
    }

    private void measurePayouts(String name, String settings, Set<String> payees) throws IOException {
        startPool(settings);
        for (int i = -WARM_UP_PAYOUTS; i < PAYOUTS; i++) {
            creditFromNothing(payees, PAID);
            if (i >= 0) {
                time(
                        name,
                        () -> assertThat(pool.payouts().runNow().join().openPayments())
                                .isOne());
            }
            payOnce();
        }
        pool.close();
    }

    private void measureLargeRequests() {
        Map<String, Long> paid = newPayees(2_000, 5_000);
        Map<String, Long> all = newPayees(98_000, 5_000);
        all.putAll(paid);
        for (int i = 0; i < LARGE_REQUESTS; i++) {
            JsonNode block = chain.call("generatetoaddress", 1, poolAddress).required(0);
            String reward = chain.call("getblock", block).requiredAt("/tx/0").asText();
            time("Dividing a block among 100,000 addresses", () -> divide(reward, all));
        }
        List<String> own = Stream.generate(
                        () -> chain.call("getnewaddress", "", "bech32").asText())
                .limit(50)
                .toList();
        IntStream.range(0, 20).forEach(deposit -> chain.deposit(COIN / 100, own));
        List<JsonNode> utxos = chain.utxos(own.toArray(String[]::new));
        chain.mature();
        for (int i = 0; i < LARGE_REQUESTS; i++) {
            String transaction = payment(utxos, paid, FEE + i);
            time("Signing 2,000 outputs with 1,000 inputs, by the daemon alone", () -> chain.call(SIGN, transaction));
            time("The same signature through the signer", () -> sign(transaction));
        }
    }

    private void time(String name, Runnable action) {
        long start = System.nanoTime();
        action.run();
        millis.computeIfAbsent(name, first -> new ArrayList<>()).add((System.nanoTime() - start) / 1_000_000);
    }
}
