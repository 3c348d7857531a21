package io.otedama.bench.upstream;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.Pool;
import io.otedama.bench.run.LoopbackAddress;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Network;
import io.otedama.stratum.StratumConfig;
import io.otedama.stratum.StratumServer;
import io.otedama.stratum.upstream.StratumUpstream;
import io.otedama.testkit.Tags;
import io.otedama.upstream.WorkSource;
import io.otedama.upstream.WorkSources;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the forwarding measurement against an in-process pool. It does not measure speed. */
@Tag(Tags.LONG)
@Tag(Tags.BENCHMARK)
class ForwardingRunIT {
    @Test
    void everyAcceptedShareIsTimedAtTheUpstream() {
        try (ForwardingRun run = new ForwardingRun();
                EmbeddedProxy proxy = new EmbeddedProxy(run.upstream())) {
            run.connect(proxy, 3);

            JsonNode figures = run.measure(proxy, 100, 1);

            assertThat(figures.path("forwarded").asLong())
                    .isPositive()
                    .isLessThanOrEqualTo(figures.path("accepted").asLong());
            assertThat(figures.at("/delayMicros/count").asLong()).isPositive();
        }
    }

    private static final class EmbeddedProxy implements Proxy {
        private final StratumServer server = new StratumServer(
                StratumConfig.builder().listen(LoopbackAddress.ANY_PORT).build());
        private final Pool pool;

        EmbeddedProxy(TimingUpstream upstream) {
            Difficulty difficulty = Difficulty.of(TimingConnection.DIFFICULTY);
            pool = Pool.builder()
                    .network(Network.BITCOIN)
                    .upstreams(WorkSources.of(WorkSource.of(
                            "stub", StratumUpstream.of(upstream.url(), "test").open())))
                    .fixedDifficulty(difficulty)
                    .difficultyBounds(difficulty, difficulty)
                    .frontEnd(server)
                    .build();
            pool.start();
        }

        @Override
        public InetSocketAddress address() {
            return server.localAddress();
        }

        @Override
        public long pid() {
            return ProcessHandle.current().pid();
        }

        @Override
        public void close() {
            pool.close();
        }
    }
}
