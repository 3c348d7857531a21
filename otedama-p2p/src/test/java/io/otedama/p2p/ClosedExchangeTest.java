package io.otedama.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.p2p.link.Link;
import io.otedama.p2p.link.PeerKey;
import io.otedama.p2p.wire.HeaderMessage.AskForHeaders;
import io.otedama.p2p.wire.HeaderMessage.Headers;
import io.otedama.p2p.wire.LinkMessage;
import io.otedama.p2p.wire.LinkMessage.AskForBlock;
import io.otedama.p2p.wire.LinkMessage.AskForTransactions;
import io.otedama.p2p.wire.LinkMessage.CompactBlock;
import io.otedama.p2p.wire.LinkMessage.Tip;
import io.otedama.p2p.wire.LinkMessage.Transactions;
import io.otedama.p2p.wire.LinkMessage.WholeBlock;
import io.otedama.testkit.FakeNode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A pool with relay disabled responds to its peers at once, but never sends a block. */
class ClosedExchangeTest {
    private static final Hash256 BLOCK = Hash256.ofDisplay("11".repeat(Hash256.BYTES));

    private final List<LinkMessage> sent = new ArrayList<>();
    private long nowNs;

    private final Link member = new Link() {
        @Override
        public PeerKey peerKey() {
            return new PeerKey("01".repeat(32));
        }

        @Override
        public void send(LinkMessage message) {
            sent.add(message);
        }

        @Override
        public void close(String reason) {
            throw new AssertionError(reason);
        }
    };

    /** Nodes that have every block. */
    private final ScriptedNodes nodes = new ScriptedNodes() {
        @Override
        public void submit(byte[] raw, Hash256 hash, Hash256 parent, Consumer<SubmitResponse> then) {
            throw new AssertionError("a member's block");
        }

        @Override
        public void fetch(Hash256 hash, Consumer<byte[]> then) {
            then.accept(new byte[200]);
        }
    };

    private final BlockExchange exchange =
            new BlockExchange(nodes.context(Network.BITCOIN_REGTEST, Runnable::run, () -> nowNs), false);

    @BeforeEach
    void link() {
        exchange.onOpen(member);
        exchange.onTemplate(new FakeNode(FakeNode.EASY_BITS).template(8, BLOCK));
        assertThat(sent).containsExactly(new Tip(7, BLOCK));
        sent.clear();
    }

    @Test
    void requestsGetEmptyResponses() {
        exchange.onBlockRequest(member, new AskForBlock(BLOCK));
        exchange.onHeaders(member, new AskForHeaders(BLOCK));
        exchange.onTransactionsRequest(member, new AskForTransactions(BLOCK, new int[] {0}));
        assertThat(sent).hasSize(3);
        assertThat(((WholeBlock) sent.get(0)).rawBlock()).isEmpty();
        assertThat(((Headers) sent.get(1)).headers()).isEmpty();
        assertThat(((Transactions) sent.get(2)).transactions()).isEmpty();
    }

    @Test
    void peerBlockIsSkippedAndNotRequestedAgain() {
        List<CompactBlock> skipped = new ArrayList<>();
        exchange.setForwarder(new BlockExchange.Forwarder() {
            @Override
            public void forward(CompactBlock block, @Nullable PeerKey from) {
                throw new AssertionError("a member's block");
            }

            @Override
            public void ignore(CompactBlock block) {
                skipped.add(block);
            }
        });
        CompactBlock block = new CompactBlock(8, new byte[80], false, new byte[0], new byte[0], new byte[0]);
        exchange.onCompactBlock(member, block);
        assertThat(skipped).containsExactly(block);
        assertThat(sent).isEmpty();
    }

    @Test
    void requestsNothingFromPeerThatIsAhead() {
        exchange.onMessage(member, new Tip(9, Hash256.ZERO));
        nowNs += TimeUnit.HOURS.toNanos(1);
        exchange.tick();
        assertThat(sent).isEmpty();
    }
}
