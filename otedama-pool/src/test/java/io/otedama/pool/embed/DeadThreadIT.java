package io.otedama.pool.embed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.PoolState;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.pool.testkit.CommandThread;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.api.condition.JRE;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A pool that has lost a thread to an error stops, and reports that to its host. */
@Tag(Tags.LONG)
class DeadThreadIT {
    private static final String ADDRESS = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";

    @ParameterizedTest
    @ValueSource(strings = {"vert.x-acceptor", "vert.x-eventloop", "-loop-", "otedama-store"})
    @EnabledForJreRange(max = JRE.JAVA_19)
    void thePoolFails(String name, @TempDir Path data) throws IOException {
        Set<Thread> others = Thread.getAllStackTraces().keySet();
        try (RegtestServer node = RegtestServer.start(RegtestChain.builder().build());
                Otedama pool = start(node, data)) {
            pool.dashboardUrl().orElseThrow().toURL().openStream().close(); // starts the HTTP server
            kill(name, others);

            assertThat(pool.termination()).succeedsWithin(Duration.ofMinutes(2)).isEqualTo(PoolState.FAILED);
        }
    }

    @Test
    @EnabledForJreRange(max = JRE.JAVA_19)
    void theCommandExitsWithCode1(@TempDir Path directory) throws Exception {
        Set<Thread> others = Thread.getAllStackTraces().keySet();
        try (RegtestServer node = RegtestServer.start(RegtestChain.builder().build())) {
            Path settings = Files.writeString(
                    directory.resolve("pool.yaml"), """
                    nodes: %s
                    address: %s
                    listen: 127.0.0.1:0
                    http: 127.0.0.1:0
                    data: %s
                    """.formatted(node.url(), ADDRESS, directory.resolve("data")));
            try (CommandThread pool = CommandThread.start("run", "--config", settings.toString())) {
                pool.awaitLine(line -> line.startsWith("http: listening"));

                kill("vert.x-acceptor", others);

                assertThat(pool.awaitExit()).isOne();
            }
        }
    }

    private static Otedama start(RegtestServer node, Path data) {
        return Otedama.builder(Map.of(
                        "nodes",
                        node.url().toString(),
                        "address",
                        ADDRESS,
                        "listen",
                        "127.0.0.1:0",
                        "http",
                        "127.0.0.1:0"))
                .data(data)
                .start();
    }

    @SuppressWarnings({"deprecation", "removal"}) // Only Thread.stop raises an error at any place, as a full heap does.
    private static void kill(String name, Set<Thread> others) {
        Thread victim = Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> !others.contains(thread) && thread.getName().contains(name))
                .findFirst()
                .orElseThrow();

        await().dontCatchUncaughtExceptions().atMost(Duration.ofMinutes(2)).until(() -> {
            // An error during the initialization of a class would break other tests in this JVM.
            if (Stream.of(victim.getStackTrace())
                    .limit(1)
                    .anyMatch(frame -> frame.getMethodName().matches("(?i).*(wait|park|poll|sleep).*"))) {
                victim.stop();
                victim.interrupt(); // A thread in an idle selector receives the error only when it wakes.
            }
            victim.join(1_000);
            return !victim.isAlive();
        });
    }
}
