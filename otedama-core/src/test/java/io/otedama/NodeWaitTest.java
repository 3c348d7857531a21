package io.otedama;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.chain.Network;
import io.otedama.error.NodeException;
import io.otedama.job.JobTable;
import io.otedama.spi.CoinNode;
import io.otedama.testkit.FakeNode;
import io.otedama.watch.NodeWait;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/**
 * After a power failure a daemon may replay blocks for longer than any timeout, and reports throughout that it is
 * starting.
 */
class NodeWaitTest {
    private static final int STARTING_RESPONSES = 3;

    private final AtomicInteger networkCalls = new AtomicInteger();

    private final CoinNode node = (CoinNode) Proxy.newProxyInstance(
            CoinNode.class.getClassLoader(), new Class<?>[] {CoinNode.class}, (p, method, args) -> {
                if (method.getName().equals("network") && networkCalls.incrementAndGet() <= STARTING_RESPONSES) {
                    throw new StartingNode();
                }
                return method.invoke(new FakeNode(FakeNode.HARD_BITS), args);
            });

    private final NodeWait nodeWait = new NodeWait(node, Duration.ofNanos(1));

    private static final class StartingNode extends NodeException {
        private static final long serialVersionUID = 1L;

        private StartingNode() {
            super("replays blocks");
        }

        @Override
        public boolean isTransient() {
            return true;
        }
    }

    @Test
    void waitsForNodeThatReportsItIsStarting() {
        assertThat(nodeWait.awaitNetwork()).isEqualTo(Network.BITCOIN_REGTEST);
        assertThat(networkCalls).hasValue(STARTING_RESPONSES + 1);
    }

    @Test
    void acceptsInfiniteTimeout() {
        NodeWait endless = new NodeWait(node, ChronoUnit.FOREVER.getDuration());
        assertThat(endless.awaitNetwork()).isEqualTo(Network.BITCOIN_REGTEST);
    }

    @Test
    void firstJobTimeoutBeginsAfterNodeHasStarted() {
        assertThatThrownBy(() -> nodeWait.awaitFirstJob(new JobTable())).hasMessageContaining("no block template");
        assertThat(networkCalls).hasValue(STARTING_RESPONSES + 1);
    }
}
