package io.otedama.bench.load;

import io.otedama.Pool;
import io.otedama.chain.Difficulty;
import io.otedama.spi.InMemoryJournal;
import io.otedama.stratum.StratumConfig;
import io.otedama.stratum.StratumServer;
import io.otedama.stratum.Sv2Config;
import io.otedama.stratum.v2.Sv2Settings;
import io.otedama.stratum.v2.noise.AuthorityKey;
import io.otedama.stratum.v2.noise.AuthorityKeyPair;
import io.otedama.testkit.FakeNode;
import io.otedama.testkit.PlainPool;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.time.Duration;

/** An in-process pool as the target of the load generator. */
public final class TestPool implements AutoCloseable {
    final FakeNode node = new FakeNode(FakeNode.HARD_BITS);
    final Pool pool;
    private final StratumServer stratum = new StratumServer(StratumConfig.builder()
            .listen(new InetSocketAddress("127.0.0.1", 0))
            .sv2(Sv2Config.of(AuthorityKeyPair.generate(new SecureRandom()))
                    .withSettings(Sv2Settings.defaults().withAcknowledgements(1, Duration.ZERO)))
            .build());

    public TestPool(Difficulty difficulty) {
        pool = PlainPool.builder(node, stratum)
                .fixedDifficulty(difficulty)
                .journal(new InMemoryJournal(4))
                .build();
        pool.start();
    }

    /** Returns the address to which miners connect. */
    public InetSocketAddress address() {
        return stratum.localAddress();
    }

    /** Returns the authority key that signs the pool's Stratum V2 certificate. */
    public AuthorityKey authority() {
        return stratum.authorityKey();
    }

    /** Returns the plan of a small run against this pool. */
    LoadPlan plan(int connections, int depth, String mix, int premine, String... extraOptions) {
        String line = "--server=127.0.0.1:%d --connections=%d --depth=%d --mix=%s --premine=%d --pid=%d"
                .formatted(
                        address().getPort(),
                        connections,
                        depth,
                        mix,
                        premine,
                        ProcessHandle.current().pid());
        return LoadPlan.parse(line + " --source-addresses=7 --ramp=1000 --threads=2 " + String.join(" ", extraOptions));
    }

    @Override
    public void close() {
        pool.close();
    }
}
