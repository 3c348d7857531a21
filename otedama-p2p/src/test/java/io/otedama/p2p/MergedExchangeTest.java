package io.otedama.p2p;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.chain.Vectors;
import io.otedama.p2p.link.Link;
import io.otedama.p2p.link.PeerKey;
import io.otedama.p2p.link.TestMemory;
import io.otedama.p2p.wire.LinkMessage;
import io.otedama.p2p.wire.LinkMessage.CompactBlock;
import io.otedama.p2p.wire.LinkMessage.Merged;
import io.otedama.p2p.wire.MessageCodec;
import io.otedama.spi.BlockSubmitter;
import io.otedama.spi.ChainView;
import io.otedama.spi.MergedNode;
import io.otedama.spi.MergedWork;
import io.otedama.spi.SubmitResult;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Relays a block that a real Pepecoin daemon accepted between pools that merge-mine Pepecoin. */
class MergedExchangeTest {
    private static final Network PEPECOIN = Network.named("pepecoin-regtest").orElseThrow();
    private static final Vectors BLOCK = Vectors.of("merged_block.txt");
    private static final Hash256 HASH = Hash256.ofInternal(BLOCK.bytes("hash"));

    private final WorkQueue work = new WorkQueue(100, TestMemory.standard());
    private final Daemon finderDaemon = new Daemon();
    private final Daemon peerDaemon = new Daemon();
    private final MergedExchange finder = new MergedExchange(finderDaemon, PEPECOIN, work, TestMemory.standard());
    private final MergedExchange member = new MergedExchange(peerDaemon, PEPECOIN, work, TestMemory.standard());

    /** A fake daemon that stores every submitted block. */
    private static final class Daemon implements MergedNode, BlockSubmitter {
        private final Map<Hash256, byte[]> blocks = new ConcurrentHashMap<>();

        @Override
        public String name() {
            return "scripted";
        }

        @Override
        public MergedWork work(String address) {
            throw new UnsupportedOperationException("other pools bring whole blocks only");
        }

        @Override
        public void awaitChange(Hash256 previousBlock, Duration longest) {}

        @Override
        public SubmitResult submit(Hash256 block, byte[] proof) {
            throw new UnsupportedOperationException("other pools bring whole blocks only");
        }

        @Override
        public SubmitResult submit(byte[] rawBlock, Hash256 blockHash) {
            blocks.put(blockHash, rawBlock);
            return SubmitResult.ACCEPTED;
        }

        @Override
        public List<BlockSubmitter> submitters() {
            return List.of(this);
        }

        @Override
        public ChainView chain() {
            return new ChainView() {
                @Override
                public BlockPosition find(Hash256 block) {
                    return blocks.containsKey(block) ? BlockPosition.inChain(1) : BlockPosition.UNKNOWN;
                }

                @Override
                public Optional<byte[]> block(Hash256 block) {
                    return Optional.ofNullable(blocks.get(block));
                }
            };
        }

        @Override
        public void close() {}
    }

    /** A link that records the messages sent, without delivering them. */
    private class RecordingLink implements Link {
        final List<LinkMessage> sent = new CopyOnWriteArrayList<>();
        private final boolean readsMerged;

        private RecordingLink(boolean readsMerged) {
            this.readsMerged = readsMerged;
        }

        @Override
        public PeerKey peerKey() {
            return new PeerKey("ab".repeat(32));
        }

        @Override
        public boolean supportsMerged() {
            return readsMerged;
        }

        @Override
        public void send(LinkMessage message) {
            ByteBuf bytes = Unpooled.buffer();
            MessageCodec.write(message, bytes);
            sent.add(Objects.requireNonNull(MessageCodec.read(bytes)));
        }

        @Override
        public void close(String reason) {
            throw new AssertionError(reason);
        }
    }

    /** One direction of a link. */
    private final class Direction extends RecordingLink {
        private final MergedExchange to;
        private Direction reverse = this;

        private Direction(MergedExchange to) {
            super(true);
            this.to = to;
        }

        @Override
        public void send(LinkMessage message) {
            super.send(message);
            Merged last = (Merged) sent.get(sent.size() - 1);
            work.execute(() -> to.onMessage(reverse, last));
        }
    }

    @AfterEach
    void close() {
        work.close();
        finder.close();
        member.close();
    }

    private static void awaitCondition(Callable<Boolean> condition) {
        await().atMost(Duration.ofMinutes(5)).until(condition);
    }

    private void link() {
        Direction toPeer = new Direction(member);
        Direction toFinder = new Direction(finder);
        toPeer.reverse = toFinder;
        toFinder.reverse = toPeer;
        work.execute(() -> {
            finder.onOpen(toPeer);
            member.onOpen(toFinder);
        });
    }

    @Test
    void foundBlockReachesLatePeerEvenIfFinderDaemonLostIt() {
        finderDaemon.blocks.put(HASH, BLOCK.bytes("block"));
        RecordingLink legacyLink = new RecordingLink(false);
        RecordingLink unresponsiveLink = new RecordingLink(true);
        work.execute(() -> finder.onOpen(legacyLink));
        work.execute(() -> finder.onOpen(unresponsiveLink));
        work.execute(() -> finder.onFound(HASH, 3));
        awaitCondition(() -> !unresponsiveLink.sent.isEmpty());
        assertThat(unresponsiveLink.sent)
                .singleElement()
                .isInstanceOfSatisfying(
                        Merged.class, told -> assertThat(told.message()).isInstanceOf(CompactBlock.class));
        finderDaemon.blocks.clear();
        link();
        awaitCondition(() -> !peerDaemon.blocks.isEmpty());
        assertThat(peerDaemon.blocks.get(HASH)).isEqualTo(BLOCK.bytes("block"));
        assertThat(legacyLink.sent)
                .as("to a pool that does not read such messages")
                .isEmpty();
    }
}
