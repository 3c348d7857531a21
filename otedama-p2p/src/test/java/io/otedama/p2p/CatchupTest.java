package io.otedama.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.p2p.link.Link;
import io.otedama.p2p.link.PeerKey;
import io.otedama.p2p.wire.HeaderMessage;
import io.otedama.p2p.wire.HeaderMessage.Headers;
import io.otedama.p2p.wire.LinkMessage;
import io.otedama.p2p.wire.LinkMessage.AskForBlock;
import io.otedama.p2p.wire.LinkMessage.Tip;
import io.otedama.p2p.wire.LinkMessage.WholeBlock;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Tests two pools, one far behind the other, with scripted nodes and virtual time. */
class CatchupTest {
    private static final int EASY_BITS = 0x207fffff;
    private static final int BLOCKS = 400;

    private final Queue<Runnable> pendingTasks = new ArrayDeque<>();
    private final List<Hash256> chain = new ArrayList<>();
    private final Pool behind = new Pool();
    private final Pool ahead = new Pool();
    private final Wire toAhead = new Wire("0a", ahead);
    private final Wire toBehind = new Wire("0b", behind);
    private UnaryOperator<LinkMessage> interceptor = message -> message;
    private long nowNs;

    /** One pool and its node. */
    private final class Pool {
        private final ScriptedNodes nodes = new ScriptedNodes();
        private final Map<Hash256, byte[]> blocks = nodes.chain;
        private final BlockExchange exchange =
                new BlockExchange(nodes.context(Network.BITCOIN_REGTEST, pendingTasks::add, () -> nowNs), true);
    }

    /** A link that delivers messages to a pool. */
    private final class Wire implements Link {
        private final PeerKey key;
        private final Pool to;
        private final List<LinkMessage> sent = new ArrayList<>();
        private String closeReason = "";

        private Wire(String digits, Pool to) {
            this.key = new PeerKey(digits.repeat(32));
            this.to = to;
        }

        @Override
        public PeerKey peerKey() {
            return key;
        }

        @Override
        public void send(LinkMessage message) {
            sent.add(message);
            LinkMessage delivered = interceptor.apply(message);
            pendingTasks.add(() -> deliver(delivered));
        }

        private void deliver(LinkMessage message) {
            Link replyLink = to == ahead ? toBehind : toAhead;
            if (message instanceof HeaderMessage m) {
                to.exchange.onHeaders(replyLink, m);
            } else if (message instanceof AskForBlock m) {
                to.exchange.onBlockRequest(replyLink, m);
            } else if (message instanceof WholeBlock m) {
                to.exchange.onMessage(replyLink, m);
            }
        }

        @Override
        public void close(String reason) {
            closeReason = reason;
        }
    }

    private void mineBlocks() {
        Hash256 previous = Hash256.ZERO;
        for (int height = 1; height <= BLOCKS; height++) {
            int nonce = 0;
            BlockHeader header;
            do {
                header = new BlockHeader(4, previous, Hash256.ZERO, height, EASY_BITS, nonce++);
            } while (!header.target().isMetBy(header.hash()));
            previous = header.hash();
            chain.add(previous);
            ahead.blocks.put(previous, Arrays.copyOf(header.toBytes(), 200));
        }
    }

    /** Links the pools. The lagging pool has only the first blocks and is notified of the other's tip. */
    private void linkWith(int commonBlocks) {
        mineBlocks();
        chain.subList(0, commonBlocks).forEach(block -> behind.blocks.put(block, ahead.blocks.get(block)));
        behind.exchange.onTemplate(BlockTemplate.builder()
                .height(commonBlocks + 1)
                .previousBlock(chain.get(commonBlocks - 1))
                .bits(EASY_BITS)
                .minTime(1)
                .curTime(2)
                .coinbaseValue(50)
                .build());
        behind.exchange.onOpen(toAhead);
        ahead.exchange.onOpen(toBehind);
        behind.exchange.onMessage(toAhead, new Tip(BLOCKS, chain.get(BLOCKS - 1)));
    }

    /** Advances time until the lagging pool has all blocks. */
    private void awaitCatchUp() {
        for (int second = 0; second < 300 && !behind.blocks.containsKey(chain.get(BLOCKS - 1)); second++) {
            nowNs += TimeUnit.SECONDS.toNanos(1);
            behind.exchange.tick();
            runPendingTasks();
        }
    }

    private void runPendingTasks() {
        while (!pendingTasks.isEmpty()) {
            pendingTasks.remove().run();
        }
    }

    private long blocksServed() {
        return toBehind.sent.stream()
                .filter(message -> message instanceof WholeBlock block && block.rawBlock().length > 0)
                .count();
    }

    @Test
    void eachMissingBlockIsTransferredOnce() {
        linkWith(50);
        awaitCatchUp(); // Blocks are served in an initial burst, then at a limited rate.
        assertThat(behind.blocks.keySet()).containsAll(chain);
        assertThat(blocksServed()).isEqualTo(BLOCKS - 50);
    }

    @Test
    void ignoresHeadersThatDoNotConnect() {
        interceptor = message -> message instanceof Headers headers
                ? new Headers(headers.last(), Arrays.copyOfRange(headers.headers(), 80, headers.headers().length))
                : message;
        linkWith(390);
        awaitCatchUp();
        assertThat(behind.blocks).hasSize(390);
        assertThat(toAhead.sent).hasSizeLessThan(12); // Requests back off.
        assertThat(toAhead.closeReason).isEmpty();
    }

    @Test
    void duplicateBlockIsNotRetained() {
        mineBlocks();
        int commonBlocks = BLOCKS - 10;
        chain.subList(0, commonBlocks).forEach(block -> behind.blocks.put(block, ahead.blocks.get(block)));
        List<Catchup.Outcome> ends = new ArrayList<>();
        Hash256 last = chain.get(BLOCKS - 1);
        Catchup catchup = new Catchup(
                toAhead,
                last,
                false,
                behind.nodes.context(Network.BITCOIN_REGTEST, pendingTasks::add, () -> nowNs),
                ends::add);
        catchup.start();
        ByteBuffer headers = ByteBuffer.allocate(12 * BlockHeader.BYTES);
        for (int i = BLOCKS - 1; headers.hasRemaining(); i--) {
            headers.put(ahead.blocks.get(chain.get(i)), 0, BlockHeader.BYTES);
        }
        catchup.onHeaders(new Headers(last, headers.array()));
        for (int i = commonBlocks; i < BLOCKS; i++) {
            runPendingTasks();
            WholeBlock block = new WholeBlock(chain.get(i), ahead.blocks.get(chain.get(i)));
            catchup.onBlock(block);
            catchup.onBlock(block);
        }
        runPendingTasks();
        assertThat(ends).containsExactly(Catchup.Outcome.DONE);
        assertThat(catchup.received).isEmpty();
    }
}
