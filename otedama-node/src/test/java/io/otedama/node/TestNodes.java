package io.otedama.node;

import io.otedama.chain.ChainRules;
import io.otedama.chain.Network;
import io.otedama.internal.RecordCopy;
import io.otedama.node.rpc.CircuitLimits;
import io.otedama.node.rpc.RpcLimits;
import io.otedama.spi.TemplateListener;
import io.otedama.spi.TemplateUpdate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/** Builders and recorders that the tests share. */
final class TestNodes {
    static final Duration SOON = Duration.ofMinutes(5);

    /** Short intervals where tests really wait, and long ones where they advance the clock instead. */
    static final NodeTiming FAST = new NodeTiming(
            Duration.ofMillis(20),
            Duration.ofMillis(20),
            Duration.ofMinutes(10),
            Duration.ofSeconds(60),
            Duration.ofSeconds(30),
            Duration.ofMillis(10),
            Duration.ofMillis(100),
            Duration.ofMillis(100),
            new RpcLimits(Duration.ofSeconds(5), Duration.ofSeconds(5), RpcLimits.MAX_RESPONSE_BYTES),
            new CircuitLimits(10, 5, 50, Duration.ofMillis(20), Duration.ofMillis(100)));

    private TestNodes() {}

    /** Returns {@link #FAST} with polling so slow that it never detects anything during a test. */
    static NodeTiming slowPolling() {
        return new NodeTiming(
                Duration.ofMinutes(5),
                Duration.ofMinutes(5),
                FAST.refresh(),
                FAST.stuckAfter(),
                FAST.returnAfter(),
                FAST.backoffFirst(),
                FAST.backoffMax(),
                FAST.longPoll(),
                FAST.rpc(),
                FAST.circuit());
    }

    /**
     * Returns a regtest network with coinbase-only jobs on new tips. They are off on the normal regtest, where miners
     * would find every block before a full template arrived and no payment would ever confirm.
     */
    static Network withEmptyBlocks(Network regtest) {
        ChainRules rules = RecordCopy.with(regtest.rules(), Map.of("retargetBlocks", 144));
        return RecordCopy.with(regtest, Map.of("rules", rules));
    }

    static CoreNodeBuilder builder(FakeNode... nodes) {
        CoreNodeBuilder builder = CoreNode.builder().timing(FAST).randomSeed(1);
        for (FakeNode node : nodes) {
            builder.endpoint(node.url());
        }
        return builder;
    }

    /** Returns the names of the node adapter's live threads. */
    static List<String> nodeThreads() {
        return Thread.getAllStackTraces().keySet().stream()
                .map(Thread::getName)
                .filter(name -> name.startsWith("otedama-node"))
                .sorted()
                .toList();
    }

    /** Records every template update. */
    static final class Recorder implements TemplateListener {
        final List<TemplateUpdate> updates = new CopyOnWriteArrayList<>();

        @Override
        public void onTemplate(TemplateUpdate update) {
            updates.add(update);
        }

        boolean isEmpty() {
            return updates.isEmpty();
        }

        TemplateUpdate last() {
            return updates.get(updates.size() - 1);
        }

        int lastHeight() {
            return isEmpty() ? 0 : last().template().height();
        }
    }

    /** Returns {@link #FAST} with other RPC and circuit breaker limits. */
    static NodeTiming fastWith(RpcLimits rpc, CircuitLimits circuit) {
        return new NodeTiming(
                FAST.poll(),
                FAST.watch(),
                FAST.refresh(),
                FAST.stuckAfter(),
                FAST.returnAfter(),
                FAST.backoffFirst(),
                FAST.backoffMax(),
                FAST.longPoll(),
                rpc,
                circuit);
    }
}
