package io.otedama.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.p2p.link.Link;
import io.otedama.p2p.link.PeerKey;
import io.otedama.p2p.wire.GossipMessage.TipProof;
import io.otedama.p2p.wire.HeaderMessage;
import io.otedama.p2p.wire.LinkMessage;
import io.otedama.p2p.wire.LinkMessage.AskForBlock;
import io.otedama.p2p.wire.LinkMessage.Tip;
import io.otedama.p2p.wire.LinkMessage.WholeBlock;
import io.otedama.spi.SubmitResult;
import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Two pools after a long partition, on a chain whose difficulty adjusts quickly. Their nodes follow the branch with the
 * most work; time is virtual.
 */
class SplitChainTest {
    /** Targets at which one hash in 2, in 16 and in 128 is a block. */
    private static final int EASY_BITS = 0x207fffff;

    private static final int USUAL_BITS = 0x200fffff;
    private static final int HARD_BITS = 0x2001ffff;
    private static final Hash256 ORIGIN = Hash256.ZERO;

    private final Queue<Runnable> pendingTasks = new ArrayDeque<>();
    private final Pool left = new Pool("0a");
    private final Pool right = new Pool("0b");
    private long nowNs;

    /** A daemon that keeps every branch that it has received. */
    private static final class Branches extends ScriptedNodes {
        private final Map<Hash256, BigInteger> cumulativeWork = new HashMap<>(Map.of(ORIGIN, BigInteger.ZERO));
        private final ArrayDeque<Hash256> best = new ArrayDeque<>();
        private Hash256 cachedTip = ORIGIN;
        private Hash256 tip = ORIGIN;

        private BlockHeader header(Hash256 block) {
            return BlockHeader.parse(chain.get(block), 0);
        }

        private BigInteger work(Hash256 block) {
            BigInteger cached = cumulativeWork.get(block);
            if (cached == null) {
                cached = work(header(block).previousBlock()).add(ProofCheck.work(header(block)));
                cumulativeWork.put(block, cached);
            }
            return cached;
        }

        private List<Hash256> best() {
            if (!cachedTip.equals(tip)) {
                best.clear();
                for (Hash256 at = tip; !at.equals(ORIGIN); at = header(at).previousBlock()) {
                    best.addFirst(at);
                }
                cachedTip = tip;
            }
            return List.copyOf(best);
        }

        @Override
        public void submit(byte[] raw, Hash256 hash, Hash256 parent, Consumer<SubmitResponse> callback) {
            super.submit(raw, hash, parent, answer -> {
                if (chain.containsKey(hash) && work(hash).compareTo(work(tip)) > 0) {
                    tip = hash;
                }
                callback.accept(answer);
            });
        }

        @Override
        public void lookUp(Hash256 block, Hash256 parent, Consumer<BlockStatus> callback) {
            super.lookUp(block, parent, holding -> {
                boolean isSideBranch = holding.state() == BlockState.CHAIN && !best().contains(block);
                callback.accept(isSideBranch ? new BlockStatus(BlockState.BLOCK, true) : holding);
            });
        }

        @Override
        public void workAbove(Hash256 block, Consumer<BigInteger> callback) {
            callback.accept(work(tip).subtract(work(block)));
        }
    }

    private final class Pool {
        private final Branches nodes = new Branches();
        private final TipWatch watch = new TipWatch(() -> nowNs, true, true);
        private final FetchContext context = nodes.context(Network.BITCOIN, pendingTasks::add, () -> nowNs, watch);
        private final TipProofs proofs = new TipProofs(context);
        private final BlockExchange exchange = new BlockExchange(context, true);
        private final Wire wire;
        private Hash256 publishedTip = ORIGIN;

        private Pool(String digits) {
            wire = new Wire(new PeerKey(digits.repeat(32)), this);
        }

        /** Publishes a template if the tip has changed, as a node does. */
        private void publishTip(int nextBits) {
            List<Hash256> best = nodes.best();
            if (!publishedTip.equals(nodes.tip)) {
                publishedTip = nodes.tip;
                BlockTemplate template = BlockTemplate.builder()
                        .height(best.size() + 1)
                        .previousBlock(nodes.tip)
                        .bits(nextBits)
                        .minTime(1)
                        .curTime(2)
                        .coinbaseValue(50)
                        .build();
                watch.onOwnTip(new Tip(best.size(), nodes.tip));
                exchange.onTemplate(template);
                proofs.onOwnTip(new Tip(best.size(), nodes.tip));
            }
        }

        private void mine(int blocks, int bits, int time) {
            for (int i = 0; i < blocks; i++) {
                int nonce = 0;
                BlockHeader header;
                do {
                    header = new BlockHeader(4, nodes.tip, Hash256.ZERO, time, bits, nonce++);
                } while (!header.target().isMetBy(header.hash()));
                nodes.submit(
                        Arrays.copyOf(header.toBytes(), 200),
                        header.hash(),
                        header.previousBlock(),
                        answer -> assertThat(answer)
                                .isEqualTo(new OwnNodes.SubmitResponse.Evaluated(SubmitResult.ACCEPTED)));
            }
        }

        private void receive(Link replyLink, LinkMessage message) {
            if (message instanceof Tip m) {
                watch.onTip(replyLink.peerKey(), m);
                proofs.onTip(replyLink, m);
                exchange.onMessage(replyLink, m);
            } else if (message instanceof TipProof m) {
                proofs.onProof(replyLink, m);
            } else if (message instanceof HeaderMessage m) {
                exchange.onHeaders(replyLink, m);
            } else if (message instanceof AskForBlock m) {
                exchange.onBlockRequest(replyLink, m);
            } else if (message instanceof WholeBlock m) {
                exchange.onMessage(replyLink, m);
            }
        }
    }

    /** A link that delivers messages to a pool. */
    private final class Wire implements Link {
        private final PeerKey key;
        private final Pool to;
        private final List<LinkMessage> sent = new ArrayList<>();
        private String closeReason = "";

        private Wire(PeerKey key, Pool to) {
            this.key = key;
            this.to = to;
        }

        @Override
        public PeerKey peerKey() {
            return key;
        }

        @Override
        public void send(LinkMessage message) {
            sent.add(message);
            pendingTasks.add(() -> to.receive(to == left ? right.wire : left.wire, message));
        }

        @Override
        public void close(String reason) {
            closeReason = reason;
        }
    }

    private void link() {
        for (Pool pool : List.of(left, right)) {
            Wire other = pool == left ? right.wire : left.wire;
            pool.exchange.onOpen(other);
            pool.proofs.onOpen(other);
        }
        runPendingTasks();
    }

    private void runPendingTasks() {
        while (!pendingTasks.isEmpty()) {
            pendingTasks.remove().run();
        }
    }

    private void advanceSeconds(int seconds, int leftBits, int rightBits) {
        for (int second = 0; second < seconds; second++) {
            nowNs += TimeUnit.SECONDS.toNanos(1);
            left.exchange.tick();
            right.exchange.tick();
            runPendingTasks();
            left.publishTip(leftBits);
            right.publishTip(rightBits);
            runPendingTasks();
        }
    }

    private void mineCommonBlocks(int blocks) {
        left.mine(blocks, USUAL_BITS, 1);
        right.nodes.chain.putAll(left.nodes.chain);
        right.nodes.tip = left.nodes.tip;
    }

    /**
     * The left pool mined alone, so its difficulty dropped. Total work decides, regardless of which branch has more
     * blocks.
     */
    @ParameterizedTest
    @CsvSource({"20, 45, 21", "60, 45, 31", "5, 9, 21"})
    void branchWithMostWorkWinsOnBothSides(int easy, int hard, int common) {
        mineCommonBlocks(common);
        left.mine(easy, EASY_BITS, 2);
        right.mine(hard, HARD_BITS, 3);
        left.publishTip(EASY_BITS);
        right.publishTip(HARD_BITS);
        link();
        Hash256 best = right.nodes.tip;
        advanceSeconds(60, EASY_BITS, HARD_BITS);
        assertThat(left.wire.closeReason + right.wire.closeReason).isEmpty();
        assertThat(left.nodes.tip).isEqualTo(best);
        assertThat(right.nodes.tip).isEqualTo(best);
        assertThat(right.watch.describeTip(left.wire.peerKey())).isEqualTo("same block");
        assertThat(left.wire.sent)
                .as("of the branch with less work no block is worth its way")
                .filteredOn(AskForBlock.class::isInstance)
                .isEmpty();
    }

    /** The node's operator has invalidated the other branch, or the node has different consensus rules. */
    @ParameterizedTest
    @CsvSource({"10", "230"})
    void deliberateChainSplitIsReportedByBothPools(int blocks) {
        mineCommonBlocks(21);
        left.mine(blocks, EASY_BITS, 2);
        right.mine(blocks, HARD_BITS, 3);
        left.nodes.rejected.add(right.nodes.best().get(21));
        left.publishTip(EASY_BITS);
        right.publishTip(HARD_BITS);
        link();
        advanceSeconds(200, EASY_BITS, HARD_BITS);
        String split = "the chain has split at or before block 22: ";
        assertThat(left.watch.describeTip(right.wire.peerKey())).startsWith(split);
        assertThat(right.watch.describeTip(left.wire.peerKey())).startsWith(split);
        assertThat(right.wire.sent)
                .as("what a node has refused is not fetched")
                .filteredOn(AskForBlock.class::isInstance)
                .isEmpty();
        left.nodes.rejected.clear();
        left.mine(1, EASY_BITS, 2);
        advanceSeconds(200, EASY_BITS, HARD_BITS);
        assertThat(left.nodes.tip).isEqualTo(right.nodes.tip);
    }

    /** A long fork from an old block costs almost nothing to mine, and the daemon would store its blocks forever. */
    @Test
    void lowWorkForkIsNeitherFetchedNorTrusted() {
        mineCommonBlocks(100);
        right.nodes.tip = right.nodes.best().get(9);
        right.mine(150, EASY_BITS, 2);
        left.mine(50, HARD_BITS, 1);
        left.publishTip(HARD_BITS);
        right.publishTip(EASY_BITS);
        link();
        advanceSeconds(60, HARD_BITS, EASY_BITS);
        assertThat(right.wire.sent).filteredOn(AskForBlock.class::isInstance).isEmpty();
        assertThat(left.nodes.best()).hasSize(150);
    }
}
