package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.account.Account;
import io.otedama.account.Payout;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.pool.embed.Otedama;
import io.otedama.testkit.FakeAddresses;
import io.otedama.testkit.Tags;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures the live heap of a complete pool before and after it registers customer accounts, each with its own fee and
 * one payout address. Not part of the build: run it with {@code -Dtest=AccountMemoryMeasurement}.
 */
@Timeout(600)
@Tag(Tags.MANUAL)
class AccountMemoryMeasurement {
    private static final int BATCH = 1_000;
    private static final int ACCOUNTS = 100_000;

    @Test
    void heapPerAccount(@TempDir Path directory) {
        try (RegtestServer node = RegtestServer.start(RegtestChain.builder().build());
                Otedama pool = Otedama.builder()
                        .node(node.url())
                        .wallet(node.url())
                        .address(FakeAddresses.of(-1))
                        .payout("pplns:fee=2%")
                        .set("accounts.logins", "names")
                        .set("accounts.selfService", "true")
                        .listen("127.0.0.1:0")
                        .http("127.0.0.1:0")
                        .data(directory)
                        .start()) {
            register(pool, 0); // loads the classes, whose static data is no cost per account
            long before = liveHeapBytes();
            for (int first = BATCH; first <= ACCOUNTS; first += BATCH) {
                register(pool, first);
            }
            System.out.printf("%d bytes of heap per account%n", (liveHeapBytes() - before) / ACCOUNTS);
            assertThat(pool.accounts().count()).isEqualTo(BATCH + ACCOUNTS);
            issueLinks(pool);
        }
    }

    private static void issueLinks(Otedama pool) {
        List<String> names =
                pool.accounts().list("", ACCOUNTS).stream().map(Account::name).toList();
        long startNs = System.nanoTime();
        assertThat(pool.accounts().newOwnerSecrets(names).join()).hasSize(ACCOUNTS);
        System.out.printf(
                "%d ms to issue all owner's links%n",
                Duration.ofNanos(System.nanoTime() - startNs).toMillis());
    }

    private static void register(Otedama pool, int first) {
        pool.accounts()
                .putAll(IntStream.range(first, first + BATCH)
                        .mapToObj(number -> Account.named("customer" + number)
                                .withFee(350)
                                .withPayout("BTC", Payout.to(FakeAddresses.of(number))))
                        .toList())
                .join();
        await().atMost(Duration.ofMinutes(2))
                .until(() -> pool.query().isRegisteredName("customer" + (first + BATCH - 1)));
    }

    private static long liveHeapBytes() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }
}
