package io.otedama.pool.signer.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import io.otedama.chain.Network;
import io.otedama.payment.PaymentPolicy;
import io.otedama.pool.PoolMain;
import io.otedama.pool.embed.Otedama;
import io.otedama.pool.testkit.PoolProcess;
import io.otedama.testkit.Tags;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

/**
 * Kills the pool or the signer with SIGKILL, before and after each kind of request between them. Each kill interrupts a
 * payout of its own, which must then complete without a command. That takes over 40 JVM starts, so each victim has one
 * daemon; {@code -Dotedama.coin} chooses the other.
 */
@Tag(Tags.LONG)
class SignerKillIT extends SignerFixture {
    private static final int BLOCKS_PER_PAYOUT = 10;
    private static final List<String> MAIN_METHODS =
            List.of("getsignerinfo", "dividereward", "fundrawtransaction", "lockunspent", SIGN, "sendrawtransaction");

    /** Without the profile {@code long-runs}, only the main methods are interrupted. */
    private static final boolean IS_SHORT = !Boolean.getBoolean("otedama.long-runs");

    private final Map<String, Long> earned = new LinkedHashMap<>();
    private final Map<Victim, PoolProcess> running = new ConcurrentHashMap<>();
    private final Set<String> killedAt = ConcurrentHashMap.newKeySet();
    private RpcProxy proxy;

    enum Victim {
        POOL,
        SIGNER
    }

    /** A pool that looks for something to pay more often than a settings file can ask for. */
    static final class EagerPool {
        public static void main(String[] args) throws Exception {
            Otedama pool = Otedama.builder(Path.of(args[0]))
                    .payments(PaymentPolicy.defaults().withSchedule(Duration.ZERO, Duration.ofMillis(500)))
                    .start();
            System.out.println("stratum: listening on :" + pool.stratumAddress().getPort());
            pool.awaitTermination();
        }
    }

    @Test
    void thePoolIsKilledAtEveryRequest() throws Exception {
        killAtEveryRequest(System.getProperty("otedama.coin", "litecoin"), Victim.POOL);
    }

    @Test
    void theSignerIsKilledAtEveryRequest() throws Exception {
        killAtEveryRequest(System.getProperty("otedama.coin", "bitcoin"), Victim.SIGNER);
    }

    @ParameterizedTest
    @OnBothDaemons
    void aDiscardedSignatureIsReplacedAlthoughALargerUtxoArrives(String coin) throws Exception {
        start(coin);
        for (Victim victim : Victim.values()) {
            mineForANewAddress();
            killOnce(victim, ("after " + SIGN)::equals);
            chain.mature();
            await().until(() -> !running.containsKey(victim));
            assertThat(chain.call("getrawmempool")).isEmpty();

            newUtxos(1, (100L + earned.size()) * COIN);
            awaitPayment();
            chain.generate(FINAL_DEPTH);
        }
        assertPaidOnce(earned.size());
    }

    private void killAtEveryRequest(String coin, Victim victim) throws Exception {
        start(coin);
        // From then on, each further block of the pool is followed by the maturity of an earlier one.
        for (int i = 0; i < Network.COINBASE_MATURITY / BLOCKS_PER_PAYOUT; i++) {
            advance();
        }
        int payouts = 0;
        do {
            synchronized (proxy) { // The signer seems to hang meanwhile, which must not stop mining.
                advance();
                killOnce(
                        victim,
                        point -> (!IS_SHORT || MAIN_METHODS.stream().anyMatch(method -> point.endsWith(" " + method)))
                                && killedAt.add(point));
            }
            awaitPayment();
        } while (++payouts == killedAt.size());

        System.out.printf(
                "%s: killed the %s at %d points: %s%n", coin, victim, killedAt.size(), new TreeSet<>(killedAt));
        for (String method : MAIN_METHODS) {
            assertThat(killedAt).contains("before " + method, "after " + method);
        }
        assertPaidOnce(payouts);
    }

    private void start(String coin) throws Exception {
        startChain(coin);
        initSigner(chain.port());
        proxy = track(new RpcProxy(tls, signerPort));
        Files.writeString(directory.resolve("pool.yaml"), settings("prop", proxy.port()));
        startWhatIsDown();
    }

    private void startWhatIsDown() throws InterruptedException {
        if (!running.containsKey(Victim.SIGNER)) {
            PoolProcess process = track(PoolProcess.start(
                    PoolMain.class,
                    "signer",
                    "run",
                    "--config",
                    signerSettings().toString()));
            process.awaitLine(line -> line.contains("listening on"));
            running.put(Victim.SIGNER, process);
        }
        running.computeIfAbsent(
                Victim.POOL,
                absent -> track(PoolProcess.start(
                        EagerPool.class, directory.resolve("pool.yaml").toString())));
    }

    private void advance() throws Exception {
        chain.generate(BLOCKS_PER_PAYOUT / 2 - 1);
        mineForANewAddress();
        chain.generate(BLOCKS_PER_PAYOUT / 2);
    }

    private void mineForANewAddress() throws Exception {
        String address = chain.newAddress();
        earned.put(address, mine(running.get(Victim.POOL).awaitPort(), address));
    }

    private void killOnce(Victim victim, Predicate<String> where) {
        proxy.drops = point -> {
            if (!where.test(point)) {
                return false;
            }
            proxy.drops = later -> false;
            assertThatNoException().isThrownBy(running.get(victim)::kill);
            running.remove(victim);
            return true;
        };
    }

    /** Waits until a payment is in the mempool and both processes run. No kill follows. */
    private void awaitPayment() throws InterruptedException {
        await().pollInSameThread().untilAsserted(() -> {
            startWhatIsDown();
            assertThat(chain.call("getrawmempool"))
                    .as(() -> running.values().stream()
                            .map(PoolProcess::err)
                            .toList()
                            .toString())
                    .isNotEmpty();
        });
        synchronized (proxy) {
            proxy.drops = point -> false;
        }
        startWhatIsDown();
        running.get(Victim.POOL).awaitPort();
    }

    /** Asserts that the first miners have what they earned, even after an attempt to mine every signature ever made. */
    private void assertPaidOnce(int miners) throws InterruptedException {
        running.get(Victim.POOL).kill();
        chain.generate(1);
        assertThat(proxy.signatures).hasSizeGreaterThanOrEqualTo(miners).noneMatch(chain::mineOnly);
        assertThat(earned.keySet().stream().limit(miners))
                .allSatisfy(address -> assertThat(chain.received(address)).isCloseTo(earned.get(address), within(1L)));
        assertThat(status().excess()).isEmpty();
    }
}
