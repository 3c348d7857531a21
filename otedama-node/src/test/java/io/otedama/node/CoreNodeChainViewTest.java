package io.otedama.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.contract.ChainViewContract;
import io.otedama.error.NodeException;
import io.otedama.spi.ChainView;
import io.otedama.spi.ChainView.BlockPosition;
import org.junit.jupiter.api.Test;

class CoreNodeChainViewTest extends ChainViewContract {
    @Override
    protected Fixture open() {
        FakeNode fake = new FakeNode(Network.BITCOIN_REGTEST);
        CoreNode node = TestNodes.builder(fake).build();
        return new Fixture() {
            @Override
            public ChainView view() {
                return node.chain();
            }

            @Override
            public Hash256 tip() {
                return fake.chain().tip();
            }

            @Override
            public void newTip() {
                fake.chain().mine(1);
            }

            @Override
            public void replaceTip() {
                fake.chain().invalidate(1);
                fake.chain().mine(2);
            }

            @Override
            public void stopNodes() {
                fake.stop();
            }

            @Override
            public void close() {
                node.close();
                fake.close();
            }
        };
    }

    @Test
    void blockIsUnknownOnlyIfNoReachableNodeKnowsIt() {
        try (FakeNode first = new FakeNode(Network.BITCOIN_REGTEST);
                FakeNode second = new FakeNode(Network.BITCOIN_REGTEST);
                CoreNode node = TestNodes.builder(first, second).build()) {
            Hash256 onlySecondKnows = second.chain().tip();

            assertThat(node.chain().find(onlySecondKnows)).isEqualTo(BlockPosition.inChain(1));

            second.stop();
            assertThat(node.chain().find(onlySecondKnows)).isEqualTo(BlockPosition.UNKNOWN);
        }
    }

    @Test
    void queriesNextNodeWhenFirstIsDown() {
        try (FakeNode first = new FakeNode(Network.BITCOIN_REGTEST);
                FakeNode second = new FakeNode(Network.BITCOIN_REGTEST);
                CoreNode node = TestNodes.builder(first, second).build()) {
            first.stop();

            assertThat(node.chain().find(second.chain().tip())).isEqualTo(BlockPosition.inChain(1));
        }
    }

    @Test
    void blockNotYetConnectedIsNotReportedStale() {
        try (FakeNode fake = new FakeNode(Network.BITCOIN_REGTEST);
                CoreNode node = TestNodes.builder(fake).build()) {
            Hash256 tip = fake.chain().tip();
            fake.chain().invalidate(1); // The header is known with -1 confirmations, and the node is one block lower.

            assertThatThrownBy(() -> node.chain().find(tip))
                    .isInstanceOf(NodeException.class)
                    .hasMessageContaining("cannot report the status");
        }
    }

    @Test
    void tipIsCurrentOnlyIfTheNodeKnowsOfNothingAboveIt() {
        try (FakeNode fake = new FakeNode(Network.BITCOIN_REGTEST);
                CoreNode node = TestNodes.builder(fake).build()) {
            int height = fake.chain().height();
            assertThat(node.chain().isCurrent(height)).isTrue();
            assertThat(node.chain().isCurrent(height - 1)).isFalse();

            fake.chain().headersAhead(1);
            assertThat(node.chain().isCurrent(height)).isFalse();

            fake.chain().headersAhead(0);
            fake.stop();
            assertThat(node.chain().isCurrent(height)).isFalse();
        }
    }

    @Test
    void blockThatIsConnectedBetweenTwoCallsIsNotReportedStale() {
        try (FakeNode fake = new FakeNode(Network.BITCOIN_REGTEST);
                CoreNode node = TestNodes.builder(fake).build()) {
            Hash256 ours = fake.chain().tip();
            fake.chain().invalidate(1);
            fake.fault("getblockchaininfo", request -> {
                fake.chain().reconsider();
                return FakeNode.reply(request, 200, fake.chain().call("getblockchaininfo", request), null);
            });

            assertThat(node.chain().find(ours)).isEqualTo(BlockPosition.inChain(1));
        }
    }

    @Test
    void nodeThatKnowsOfABetterChainConfirmsBlocksButRejectsNone() {
        try (FakeNode fake = new FakeNode(Network.BITCOIN_REGTEST);
                CoreNode node = TestNodes.builder(fake).build()) {
            Hash256 ours = fake.chain().tip();
            fake.chain().invalidate(1);
            fake.chain().mine(1);
            fake.chain().headersAhead(2);

            assertThatThrownBy(() -> node.chain().find(ours)).isInstanceOf(NodeException.class);
            assertThat(node.chain().find(fake.chain().tip())).isEqualTo(BlockPosition.inChain(1));

            fake.chain().headersAhead(0);
            assertThat(node.chain().find(ours)).isEqualTo(BlockPosition.STALE);
        }
    }

    @Test
    void laggingNodeCannotDeclareBlockStale() {
        try (FakeNode good = new FakeNode(Network.BITCOIN_REGTEST);
                FakeNode behind = new FakeNode(Network.BITCOIN_REGTEST);
                CoreNode node = TestNodes.builder(good, behind).build()) {
            Hash256 ours = good.chain().tip();
            behind.chain().follow(good.chain());
            behind.chain().invalidate(1);
            behind.chain().mine(1); // A different block at the same height.
            good.chain().mine(2);
            TestNodes.Recorder recorder = new TestNodes.Recorder();
            node.templates().subscribe(recorder);
            node.start();
            await().atMost(TestNodes.SOON)
                    .until(() -> recorder.lastHeight() == good.chain().height() + 1);

            good.stop();
            assertThatThrownBy(() -> node.chain().find(ours))
                    .isInstanceOf(NodeException.class)
                    .hasMessageContaining("cannot report the status");
        }
    }

    @Test
    void resyncingNodeDoesNotReportBlocksAsUnknown() {
        try (FakeNode fake = new FakeNode(Network.BITCOIN_REGTEST);
                CoreNode node = TestNodes.builder(fake).build()) {
            TestNodes.Recorder recorder = new TestNodes.Recorder();
            node.templates().subscribe(recorder);
            fake.chain().mine(10);
            Hash256 ours = fake.chain().tip();
            fake.chain().mine(2);
            node.start();
            await().atMost(TestNodes.SOON).until(() -> !recorder.isEmpty());

            fake.chain().forget(12);
            assertThatThrownBy(() -> node.chain().find(ours))
                    .isInstanceOf(NodeException.class)
                    .hasMessageContaining("not synchronized yet");

            fake.chain().mine(20);
            assertThat(node.chain().find(ours)).isEqualTo(BlockPosition.UNKNOWN);

            fake.chain().headersAhead(1);
            assertThatThrownBy(() -> node.chain().find(ours)).isInstanceOf(NodeException.class);
        }
    }

    @Test
    void aDiscardedBlockIsStaleOnceASyncedNodeHasAnotherAtItsHeight() {
        try (FakeNode fake = new FakeNode(Network.BITCOIN_REGTEST);
                CoreNode node = TestNodes.builder(fake).build()) {
            fake.chain().mine(10);
            Hash256 ours = fake.chain().tip();
            int height = fake.chain().height();
            assertThat(node.chain().find(ours, height)).isEqualTo(BlockPosition.inChain(1));

            fake.chain().forget(3);
            fake.chain().mine(2);
            assertThat(node.chain().find(ours, height)).isEqualTo(BlockPosition.UNKNOWN);

            fake.chain().mine(1);
            assertThat(node.chain().find(ours, height)).isEqualTo(BlockPosition.STALE);

            fake.chain().headersAhead(1);
            assertThatThrownBy(() -> node.chain().find(ours, height)).isInstanceOf(NodeException.class);
        }
    }
}
