package io.otedama.node;

import static io.otedama.node.TestNodes.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.internal.Backoff;
import io.otedama.node.TestNodes.Recorder;
import io.otedama.node.notify.LongPoll;
import io.otedama.node.notify.LongPollTarget;
import io.otedama.node.notify.TipHint;
import io.otedama.testkit.RequestRate;
import io.otedama.testkit.Tags;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * An {@code Error}, such as a brief lack of memory or a missing class, must not end a thread, because nothing would
 * restart it.
 */
class NodeErrorsTest {
    private final List<Throwable> errors = new CopyOnWriteArrayList<>();

    private void failOnce() {
        if (errors.isEmpty()) {
            throw new AssertionError("for once");
        }
    }

    @Test
    void listenerThatThrowsErrorStillGetsNextTemplate() {
        Recorder recorder = new Recorder();
        try (FakeNode fake = new FakeNode(Network.BITCOIN_REGTEST);
                CoreNode node = TestNodes.builder(fake)
                        .errorHandler((where, error, fatal) -> errors.add(error))
                        .build()) {
            node.templates().subscribe(update -> {
                failOnce();
                recorder.onTemplate(update);
            });
            node.start();
            await().atMost(SOON).until(() -> !errors.isEmpty());
            fake.chain().mine(1);
            await().atMost(SOON).until(() -> recorder.lastHeight() == 5);
        }
        assertThat(errors).hasSize(1);
    }

    @Test
    void longPollIsRetriedAfterError() {
        List<TipHint> hints = new CopyOnWriteArrayList<>();
        Backoff backoff = new Backoff(Duration.ofMillis(1), Duration.ofMillis(1), 0, RandomGenerator.getDefault());
        try (LongPoll poll = new LongPoll(hints::add, backoff, (where, error, fatal) -> errors.add(error))) {
            poll.start();
            poll.follow(new LongPollTarget(
                    "node",
                    Hash256.ZERO,
                    tip -> {
                        failOnce();
                        return Hash256.ofDisplay("11".repeat(Hash256.BYTES));
                    },
                    () -> {}));
            await().atMost(SOON).until(() -> hints.size() == 1);
        }
        assertThat(errors).hasSize(1);
    }

    @ParameterizedTest
    @Tag(Tags.SLOW)
    @ValueSource(strings = {"getblocktemplate", "waitfornewblock"})
    void oneFailingMethodIsCalledAtLimitedRateDespiteRefreshes(String method) {
        try (FakeNode fake = new FakeNode(Network.BITCOIN_REGTEST);
                CoreNode node = TestNodes.builder(fake).build()) {
            fake.fault(method, FakeNode.error(-1, "failed"));
            node.start();
            await().atMost(SOON).until(() -> fake.calls(method) > 10);

            // A long poll is tried with and without its optional parameter.
            new RequestRate(6, TestNodes.FAST.backoffMax().dividedBy(4))
                    .assertLimits(() -> fake.calls(method), node.templates()::refresh);
        }
    }

    @Test
    void longPollThatKeepsReportingOneChangeAtOnceIsPaced() {
        AtomicInteger calls = new AtomicInteger();
        LongPollTarget target = new LongPollTarget(
                "node",
                Hash256.ZERO,
                tip -> {
                    calls.incrementAndGet();
                    return Hash256.ofDisplay("11".repeat(Hash256.BYTES));
                },
                () -> {});
        Duration pause = Duration.ofMillis(100);
        try (LongPoll poll = new LongPoll(
                hint -> {}, new Backoff(pause, pause, 0, RandomGenerator.getDefault()), (where, error, fatal) -> {})) {
            poll.start();

            new RequestRate(3, pause).assertLimits(calls::get, () -> poll.follow(target));
        }
    }
}
