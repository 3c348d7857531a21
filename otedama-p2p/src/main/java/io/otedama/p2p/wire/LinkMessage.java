package io.otedama.p2p.wire;

import io.otedama.chain.Hash256;
import io.otedama.spi.FoundBlock;
import io.otedama.spi.SubmitResult;
import java.util.List;

/** One thing that a pool says to another. Bytes are shared, not to be modified. */
@SuppressWarnings("ArrayRecordComponent") // read once, never compared
public interface LinkMessage {
    /** Roughly what it takes in memory. Those that do not say so themselves have 32 KiB at most. */
    default int sizeBytes() {
        return 1_024;
    }

    /** The first message in each direction: chains and federations cannot mix. */
    record Hello(int version, Hash256 genesis, long nonce, String federation, String software) implements LinkMessage {}

    /** The newest block that the sender builds on. */
    record Tip(int height, Hash256 hash) implements LinkMessage {}

    /**
     * A block without its transactions: the receiver has most of them in its own templates.
     *
     * @param header with the AuxPoW behind its 80 bytes, where another chain's header solves the block
     * @param shortIds see {@link ShortIds}
     */
    record CompactBlock(int height, byte[] header, boolean witness, byte[] coinbase, byte[] shortIds, byte[] mweb)
            implements LinkMessage {
        /** The short form of a block. */
        public static CompactBlock of(FoundBlock block) {
            return new CompactBlock(
                    block.height(),
                    block.header(),
                    block.witness(),
                    block.coinbase(),
                    ShortIds.of(block.hash(), block.transactions()),
                    block.mweb());
        }

        @Override
        public int sizeBytes() {
            return header.length + coinbase.length + shortIds.length + mweb.length;
        }
    }

    /**
     * Transactions of a compact block that the receiver does not know.
     *
     * @param places counted from 0, the coinbase left out
     */
    record AskForTransactions(Hash256 block, int[] places) implements LinkMessage {
        @Override
        public int sizeBytes() {
            return Integer.BYTES * places.length;
        }
    }

    /** The answer, in the order asked for. */
    record Transactions(Hash256 block, List<Raw> transactions) implements LinkMessage {
        /** A transaction as it stands in the block. */
        public record Raw(Hash256 txid, byte[] data) {
            private static final int OBJECTS_BYTES = 128;
        }

        @Override
        public int sizeBytes() {
            return transactions.stream()
                    .mapToInt(raw -> Raw.OBJECTS_BYTES + raw.data().length)
                    .sum();
        }
    }

    /** The whole block, please. */
    record AskForBlock(Hash256 hash) implements LinkMessage {}

    /** The answer; empty when there is none. */
    record WholeBlock(Hash256 hash, byte[] rawBlock) implements LinkMessage {
        /** The same, or nothing when the block does not fit into a message. */
        public static WholeBlock of(Hash256 hash, byte[] rawBlock) {
            boolean fits = 1 + Hash256.BYTES + rawBlock.length <= MessageCodec.MAX_FRAME_BYTES;
            return new WholeBlock(hash, fits ? rawBlock : new byte[0]);
        }

        @Override
        public int sizeBytes() {
            return rawBlock.length;
        }
    }

    /** What the receiver's own nodes say of a block. */
    record Verdict(Hash256 block, SubmitResult result) implements LinkMessage {}

    /**
     * One of the messages above but Hello, or one about headers, for a chain that is mined along.
     *
     * @param chain see {@link io.otedama.chain.Network#id}
     */
    record Merged(Hash256 chain, LinkMessage message) implements LinkMessage {
        @Override
        public int sizeBytes() {
            return message.sizeBytes();
        }
    }

    /** For the receiver's operator: why this link ends, or what is wrong with the receiver. */
    record Remark(String text) implements LinkMessage {}

    /** Are you there? */
    record Ping(long id) implements LinkMessage {}

    /** I am. */
    record Pong(long id) implements LinkMessage {}
}
