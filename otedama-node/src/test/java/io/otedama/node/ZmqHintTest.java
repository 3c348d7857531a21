package io.otedama.node;

import static io.otedama.node.TestNodes.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.chain.Network;
import io.otedama.node.TestNodes.Recorder;
import io.otedama.spi.TemplateUpdate;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.junit.jupiter.api.Test;
import org.zeromq.SocketType;
import org.zeromq.ZContext;
import org.zeromq.ZMQ;

/** Rule 10: a ZMQ notification triggers a new template even when neither polling nor the long poll works. */
class ZmqHintTest {
    @Test
    void rule10_zmqDetectsBlockWithoutPollingAndMissedBlockBySequenceGap() {
        try (ZContext context = new ZContext(1);
                FakeNode fake = new FakeNode(Network.BITCOIN_REGTEST)) {
            ZMQ.Socket publisher = context.createSocket(SocketType.XPUB);
            int port = publisher.bindToRandomPort("tcp://127.0.0.1");
            fake.fault("waitfornewblock", fake.hang());
            Recorder recorder = new Recorder();
            try (CoreNode node = TestNodes.builder(fake)
                    .timing(TestNodes.slowPolling())
                    .zmqBlocks("tcp://127.0.0.1:" + port)
                    .build()) {
                node.templates().subscribe(recorder);
                node.start();
                await().atMost(SOON).until(() -> recorder.lastHeight() == 4);
                publisher.setReceiveTimeOut(60_000);
                assertThat(publisher.recv()).isNotEmpty();

                fake.chain().mine(1);
                publish(publisher, fake.chain().tip(), 1);
                await().atMost(SOON).until(() -> recorder.lastHeight() == 5);

                Hash256 old = fake.chain().tip();
                fake.chain().mine(2);
                // The hash is already known; only the sequence gap reveals the missed block.
                publish(publisher, old, 3);
                await().atMost(SOON).until(() -> recorder.lastHeight() == 7);
            }
        }
    }

    /**
     * Miners switch to a new block as soon as any node has it. The preferred node supplies the transactions once it has
     * the block too.
     */
    @Test
    void nodeThatReceivesBlockFirstSuppliesFirstTemplate() {
        try (ZContext context = new ZContext(1);
                FakeNode preferred = new FakeNode(Network.BITCOIN_REGTEST);
                FakeNode quick = new FakeNode(Network.BITCOIN_REGTEST)) {
            ZMQ.Socket publisher = context.createSocket(SocketType.XPUB);
            int port = publisher.bindToRandomPort("tcp://127.0.0.1");
            quick.chain().follow(preferred.chain());
            quick.chain().medianTime(1_700_000_000);
            preferred.chain().addFee(5);
            Recorder recorder = new Recorder();
            try (CoreNode node = TestNodes.builder(preferred, quick)
                    .network(TestNodes.withEmptyBlocks(Network.BITCOIN_REGTEST))
                    .timing(TestNodes.slowPolling())
                    .zmqBlocks("tcp://127.0.0.1:" + port)
                    .build()) {
                node.templates().subscribe(recorder);
                node.start();
                await().atMost(SOON).until(() -> recorder.lastHeight() == 4);
                publisher.setReceiveTimeOut(60_000);
                assertThat(publisher.recv()).isNotEmpty();

                quick.chain().mine(1);
                publish(publisher, quick.chain().tip(), 1);
                await().atMost(SOON).until(() -> recorder.lastHeight() == 5);
                preferred.chain().follow(quick.chain());
                await().atMost(SOON).until(() -> recorder.updates.size() == 3);

                assertThat(recorder.updates)
                        .extracting(TemplateUpdate::source)
                        .containsExactly(preferred.name(), quick.name(), preferred.name());
                assertThat(recorder.lastHeight()).isEqualTo(5);
            }
        }
    }

    private static void publish(ZMQ.Socket publisher, Hash256 hash, int sequence) {
        publisher.sendMore("hashblock");
        publisher.sendMore(Hex.decode(hash.toString()));
        publisher.send(ByteBuffer.allocate(4)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(sequence)
                .array());
    }
}
