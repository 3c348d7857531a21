package io.otedama.pool.embed;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.test.TestPool;
import io.otedama.testkit.OwnThreads;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The threads that an embedded pool adds to its application. */
class LightGuestIT {
    @Test
    @Tag(Tags.SLOW)
    void everyThreadOfASecondPoolCarriesItsNumber() throws IOException {
        OwnThreads ofFirst = new OwnThreads();
        OwnThreads ofSecond = new OwnThreads();
        try (TestPool first = new TestPool();
                TestPool second = new TestPool()) {
            metrics(start(first, ofFirst));
            metrics(start(second, ofSecond));
            second.mineBlock();

            List<String> names = poolThreads(ofSecond);
            assertThat(names).doesNotContainAnyElementsOf(poolThreads(ofFirst));
            String suffix = names.get(0).substring(names.get(0).indexOf('@'));
            assertThat(names)
                    .contains("otedama-pool" + suffix, "otedama-payments-1" + suffix)
                    .anyMatch(name -> name.startsWith("stratum-"))
                    .anyMatch(name -> name.startsWith("vert.x-"))
                    .allMatch(name -> name.endsWith(suffix));
        }
    }

    @Test
    void theHttpServerStartsWithItsFirstClientAndHasTheEarlierMetrics() throws IOException {
        OwnThreads threads = new OwnThreads();
        try (TestPool pool = new TestPool()) {
            URI dashboard = start(pool, threads);
            pool.mineBlock();
            assertThat(threads.all()).noneMatch(name -> name.startsWith("vert"));

            assertThat(metrics(dashboard)).contains("otedama_block_found_total 1", "jvm_memory_used_bytes");
        }
    }

    @Test
    void closingFreesAnHttpPortThatNobodyHasUsed() throws IOException {
        OwnThreads threads = new OwnThreads();
        int port;
        try (TestPool pool = new TestPool()) {
            port = start(pool, threads).getPort();
        }

        assertThat(threads.alive()).noneMatch(name -> name.startsWith("otedama-http-accept"));
        new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
    }

    private static URI start(TestPool pool, OwnThreads threads) {
        pool.use(Otedama.builder()).dashboard(0);
        threads.run(pool.payout("prop")::pool);
        return pool.instance(Otedama.class).dashboardUrl().orElseThrow();
    }

    private static List<String> poolThreads(OwnThreads threads) {
        return threads.all().stream()
                .filter(name -> name.matches("(otedama|stratum|vert\\.x)-.*"))
                .toList();
    }

    private static String metrics(URI dashboard) throws IOException {
        try (InputStream in = dashboard.resolve("/metrics").toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
