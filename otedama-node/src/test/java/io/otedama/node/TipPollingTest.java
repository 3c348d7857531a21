package io.otedama.node;

import static io.otedama.node.TestNodes.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.node.TestNodes.Recorder;
import io.otedama.testkit.Tags;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The pool polls for the best block only while the long poll does not confirm it. */
@Tag(Tags.SLOW)
class TipPollingTest {
    private static final String POLL = "getbestblockhash";
    private static final String LONG_POLL = "waitfornewblock";

    private final FakeNode fake = new FakeNode(Network.BITCOIN_REGTEST);
    private final ManualClock clock = new ManualClock();
    private final CoreNode node = TestNodes.builder(fake).clock(clock).build();
    private final Recorder recorder = new Recorder();

    @BeforeEach
    void start() {
        node.templates().subscribe(recorder);
        node.start();
        awaitMoreCalls(LONG_POLL, 3);
    }

    @AfterEach
    void close() {
        node.close();
        fake.close();
    }

    private void awaitMoreCalls(String method, int count) {
        int before = fake.calls(method);
        await().atMost(SOON).until(() -> fake.calls(method) >= before + count);
    }

    @Test
    void workingLongPollReplacesPolling() {
        int polls = fake.calls(POLL);
        awaitMoreCalls(LONG_POLL, 3);

        assertThat(fake.calls(POLL)).isEqualTo(polls);
    }

    @Test
    void pollingResumesWhenTheLongPollFails() {
        fake.fault(LONG_POLL, FakeNode.error(-1, "failed"));

        awaitMoreCalls(POLL, 3);
    }

    @Test
    void newTipIsFoundAlthoughTheLongPollKeepsReturningTheOldOne() {
        Hash256 oldTip = fake.chain().tip();
        fake.fault(LONG_POLL, request -> {
            fake.respond(request);
            return FakeNode.reply(request, 200, Map.of("hash", oldTip.toString()), null);
        });
        awaitMoreCalls(LONG_POLL, 2);
        int height = recorder.lastHeight();

        fake.chain().mine(1);

        await().atMost(SOON).until(() -> recorder.lastHeight() == height + 1);
    }
}
