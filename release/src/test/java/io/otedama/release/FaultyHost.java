package io.otedama.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.event.PoolEvent;
import io.otedama.pool.embed.Otedama;
import io.otedama.pool.embed.OtedamaBuilder;
import io.otedama.pool.embed.OtedamaJackson2Module;
import io.otedama.spi.MetricsSink;
import io.otedama.test.TestPool;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.DoubleSupplier;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;

/** An application whose log handler, metrics, listener and error handler all throw. Its pool must still mine and pay. */
public final class FaultyHost {
    private static final Logger LOG = Logger.getLogger("io.otedama");
    private static final AtomicInteger FAILURES = new AtomicInteger();

    private FaultyHost() {}

    /** @param args a settings file */
    public static void main(String[] args) throws IOException {
        LOG.setLevel(Level.ALL);
        LOG.addHandler(new StreamHandler() {
            @Override
            public synchronized void publish(LogRecord line) {
                System.out.println(line.getSourceClassName() + ": " + line.getMessage());
                fail();
            }
        });
        try (TestPool test = new TestPool()) {
            OtedamaBuilder builder = test.use(Otedama.builder(Path.of(args[0])).environment(Map.of()))
                    .dashboard(0)
                    .sv2("127.0.0.1:0")
                    .metrics(new FaultyMetrics())
                    .listener(ignored -> fail())
                    .errorHandler((where, error, fatal) -> fail());
            Otedama pool = test.wallet().instance(Otedama.class);
            String alice = test.address("alice");

            test.daemon().dropCalls("submitblock", 2);
            test.mineBlock(test.miner(alice, "x"));
            PoolEvent event = test.await(PoolEvent.BlockSubmitted.class, PoolEvent.BlockSubmitted::accepted);
            ObjectMapper json = new ObjectMapper().registerModule(new OtedamaJackson2Module());
            assertThat(json.readValue(json.writeValueAsString(event), PoolEvent.class))
                    .isEqualTo(event);
            test.matureBlocks();
            long owed = test.balance(alice).payable();
            assertThat(test.pay()).containsEntry(alice, owed);
            // The dashboard would hide a query store that does not work.
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> !pool.query().credits(alice, Long.MAX_VALUE, 1).isEmpty());

            for (String page : List.of("", "metrics", "api/v1/pool", "api/v1/blocks", "api/v1/openapi.json")) {
                try (InputStream in = pool.dashboardUrl()
                        .orElseThrow()
                        .resolve("/" + page)
                        .toURL()
                        .openStream()) {
                    assertThat(new String(in.readAllBytes(), StandardCharsets.UTF_8))
                            .as(page)
                            .isNotBlank();
                }
            }
            System.out.println("paid " + owed + ", pool " + pool.health().state());

            pool.close();
            try (Otedama restarted = builder.start()) {
                assertThat(restarted.balance(alice).orElseThrow().paid()).isEqualTo(owed);
                assertThat(restarted.dashboardUrl()).isPresent();
            }
        }
    }

    /** Throws each kind in turn, including the checked exceptions that Kotlin code throws undeclared. */
    @SuppressWarnings("unchecked")
    private static <T extends Throwable> void fail() throws T {
        List<Throwable> kinds =
                List.of(new IOException("host"), new LinkageError("host"), new IllegalStateException("host"));
        throw (T) kinds.get(FAILURES.getAndIncrement() % kinds.size());
    }

    private static final class FaultyMetrics implements MetricsSink {
        @Override
        public Counter counter(String name, String description) {
            return amount -> fail();
        }

        @Override
        public LatencyRecorder latency(String name, String description) {
            return nanos -> fail();
        }

        @Override
        public Gauge gauge(String name, String description, DoubleSupplier value) {
            return () -> fail();
        }
    }
}
