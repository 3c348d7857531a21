package io.otedama.node;

import static io.otedama.node.TestNodes.SOON;
import static io.otedama.testkit.Issues.raised;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.chain.Network;
import io.otedama.health.HealthCode;
import io.otedama.node.TestNodes.Recorder;
import io.otedama.node.rpc.RpcLimits;
import io.otedama.spi.ComponentHealth.Status;
import io.otedama.testkit.ClosedPort;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class CoreNodeCloseTest {
    private static final Duration CLOSE_LIMIT = Duration.ofSeconds(20);

    @Test
    void closeLeavesNoThreadAndIsQuickWhileALongPollHangs() {
        try (FakeNode fake = new FakeNode(Network.BITCOIN_REGTEST)) {
            CoreNode node = TestNodes.builder(fake)
                    .zmqBlocks("tcp://" + ClosedPort.address())
                    .build();
            Recorder recorder = new Recorder();
            node.templates().subscribe(recorder);
            node.start();
            await().atMost(SOON).until(() -> fake.calls("waitfornewblock") > 0);
            assertThat(TestNodes.nodeThreads())
                    .contains("otedama-node-feed", "otedama-node-longpoll", "otedama-node-watch-1", "otedama-node-zmq");

            long before = System.nanoTime();
            node.close();

            assertThat(Duration.ofNanos(System.nanoTime() - before)).isLessThan(CLOSE_LIMIT);
            await().atMost(CLOSE_LIMIT)
                    .untilAsserted(() -> assertThat(TestNodes.nodeThreads()).isEmpty());
            assertThat(node.health().status()).isEqualTo(Status.DOWN);
            node.close(); // Closing twice is harmless.

            try (CoreNode next = TestNodes.builder(fake).build()) {
                next.start();
                raised(HealthCode.NODE_CLOSED, node::health).assertEndedIn(next::health);
            }
        }
    }

    @Test
    void closeIsQuickWhileTheNodeHangs() {
        NodeTiming longTimeouts = TestNodes.fastWith(
                new RpcLimits(Duration.ofSeconds(30), Duration.ofSeconds(30), RpcLimits.MAX_RESPONSE_BYTES),
                TestNodes.FAST.circuit());
        try (FakeNode fake = new FakeNode(Network.BITCOIN_REGTEST)) {
            CoreNode node = TestNodes.builder(fake).timing(longTimeouts).build();
            node.start();
            AtomicInteger hanging = new AtomicInteger();
            FakeNode.Fault hang = fake.hang();
            fake.fault("*", request -> {
                hanging.incrementAndGet();
                return hang.respond(request);
            });
            await().atMost(SOON).until(() -> hanging.get() >= 2); // The template feed and the node monitor.

            long before = System.nanoTime();
            node.close();

            assertThat(Duration.ofNanos(System.nanoTime() - before)).isLessThan(CLOSE_LIMIT);
            assertThat(TestNodes.nodeThreads()).isEmpty();
        }
    }

    @Test
    void closeBeforeStartIsHarmless() {
        CoreNode node = CoreNode.builder().endpoint("http://u:p@127.0.0.1:1").build();
        node.close();
        assertThat(TestNodes.nodeThreads()).isEmpty();
    }
}
