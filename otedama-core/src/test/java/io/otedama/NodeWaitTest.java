package io.otedama;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.error.NodeException;
import io.otedama.job.Job;
import io.otedama.job.JobTable;
import io.otedama.spi.ClientClass;
import io.otedama.spi.CoinNode;
import io.otedama.spi.JobVariant;
import io.otedama.testkit.FakeNode;
import io.otedama.testkit.Tags;
import io.otedama.watch.NodeWait;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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
    @Tag(Tags.SLOW)
    void waitsForNodeThatReportsItIsStarting() {
        assertThat(nodeWait.awaitNetwork()).isEqualTo(Network.BITCOIN_REGTEST);
        assertThat(networkCalls).hasValue(STARTING_RESPONSES + 1);
    }

    @Test
    void waitsForNodeThatDownloadsTheChainUnlessAnotherHostCanTakeOver() {
        JobTable jobs = new JobTable();
        AtomicLong height = new AtomicLong();
        CoinNode syncing = (CoinNode) Proxy.newProxyInstance(
                CoinNode.class.getClassLoader(), new Class<?>[] {CoinNode.class}, (p, method, args) -> {
                    if (!method.getName().equals("syncProgress")) {
                        return method.invoke(new FakeNode(FakeNode.HARD_BITS), args);
                    }
                    if (height.incrementAndGet() == 5) {
                        jobs.add(anyJob());
                    }
                    return height.get();
                });

        assertThatThrownBy(() -> new NodeWait(syncing, Duration.ofNanos(1)).awaitFirstJob(jobs, () -> false))
                .hasMessageContaining("no block template");
        new NodeWait(syncing, Duration.ofNanos(1)).awaitFirstJob(jobs, () -> true);

        assertThat(height).hasValue(5);
    }

    /** Each poll takes five minutes. The node says for two hours that it is syncing, without advancing. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void givesUpOnlyFifteenMinutesAfterTheNodeLastSaidThatItIsSyncing(boolean hasUpstreams) {
        AtomicLong minutes = new AtomicLong();
        CoinNode stalled = (CoinNode) Proxy.newProxyInstance(
                CoinNode.class.getClassLoader(), new Class<?>[] {CoinNode.class}, (p, method, args) -> {
                    if (!method.getName().equals("syncProgress")) {
                        return method.invoke(new FakeNode(FakeNode.HARD_BITS), args);
                    }
                    return minutes.addAndGet(5) <= 120 ? 1L : 0L;
                });
        AtomicLong ticks = new AtomicLong();
        NodeWait wait = new NodeWait(
                stalled,
                Duration.ofNanos(1),
                () -> Duration.ofMinutes(minutes.get()).toNanos() + ticks.incrementAndGet());

        assertThatThrownBy(() -> {
                    if (hasUpstreams) {
                        wait.awaitFirstJob(new JobTable(), () -> true, () -> "down");
                    } else {
                        wait.awaitFirstJob(new JobTable(), () -> true);
                    }
                })
                .hasMessageContaining("within");

        assertThat(minutes).hasValue(135);
    }

    /** Each poll takes a minute, and another host is ready after an hour. */
    @Test
    @Tag(Tags.SLOW)
    void theTimeoutRunsOnlyOnceItIsNoLongerSuspended() {
        AtomicLong minutes = new AtomicLong();
        CoinNode syncing = (CoinNode) Proxy.newProxyInstance(
                CoinNode.class.getClassLoader(),
                new Class<?>[] {CoinNode.class},
                (p, method, args) -> method.getName().equals("syncProgress")
                        ? minutes.incrementAndGet()
                        : method.invoke(new FakeNode(FakeNode.HARD_BITS), args));
        NodeWait wait = new NodeWait(
                syncing,
                Duration.ofMinutes(3),
                () -> Duration.ofMinutes(minutes.get()).toNanos());

        assertThatThrownBy(() -> wait.awaitFirstJob(new JobTable(), () -> minutes.get() <= 60))
                .hasMessageContaining("no block template");

        assertThat(minutes).hasValue(64);
    }

    private static Job anyJob() {
        return Job.builder()
                .header(0x20000000, Hash256.ZERO, 0x1d00ffff, 100)
                .variants(List.of(new JobVariant(ClientClass.STANDARD, "", 0, new byte[1], new byte[1])))
                .solutions(solution -> {})
                .build();
    }

    @Test
    @Tag(Tags.SLOW)
    void acceptsInfiniteTimeout() {
        NodeWait endless = new NodeWait(node, ChronoUnit.FOREVER.getDuration());
        assertThat(endless.awaitNetwork()).isEqualTo(Network.BITCOIN_REGTEST);
    }

    @Test
    void firstJobTimeoutBeginsAfterNodeHasStarted() {
        assertThatThrownBy(() -> nodeWait.awaitFirstJob(new JobTable(), () -> true))
                .hasMessageContaining("no block template");
        assertThat(networkCalls).hasValue(STARTING_RESPONSES + 1);
    }
}
