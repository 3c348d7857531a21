package io.otedama.p2p.wire;

import io.otedama.chain.Hash256;
import io.otedama.spi.FoundBlock;
import io.otedama.spi.SubmitResult;
import java.util.List;

/** A message between peer pools. Byte arrays are shared and must not be modified. */
@SuppressWarnings("ArrayRecordComponent") // Instances are read once and never compared.
public interface LinkMessage {
    /** Returns the message's approximate size in memory. Types that do not override this take at most 32 KiB. */
    default int sizeBytes() {
        return 1_024;
    }

    /** The first message in each direction. It keeps pools of different chains or federations from connecting. */
    record Hello(int version, Hash256 genesis, long nonce, String federation, String software) implements LinkMessage {}

    /** The newest block that the sender builds on. */
    record Tip(int height, Hash256 hash) implements LinkMessage {}

    /**
     * A block with short IDs in place of its transactions, most of which the receiver has in its own templates.
     *
     * @param header followed by the AuxPoW if the block is merge-mined
     * @param shortIds see {@link ShortIds}
     */
    record CompactBlock(int height, byte[] header, boolean witness, byte[] coinbase, byte[] shortIds, byte[] mweb)
            implements LinkMessage {
        /** Returns the compact form of a block. */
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
     * Requests the transactions of a compact block that the sender of this message lacks.
     *
     * @param indexes zero-based indexes, not counting the coinbase
     */
    record AskForTransactions(Hash256 block, int[] indexes) implements LinkMessage {
        @Override
        public int sizeBytes() {
            return Integer.BYTES * indexes.length;
        }
    }

    /** The response to {@link AskForTransactions}, in the requested order. */
    record Transactions(Hash256 block, List<Raw> transactions) implements LinkMessage {
        /** A serialized transaction and its ID. */
        public record Raw(Hash256 txid, byte[] data) {
            private static final int OVERHEAD_BYTES = 128;
        }

        @Override
        public int sizeBytes() {
            return transactions.stream()
                    .mapToInt(raw -> Raw.OVERHEAD_BYTES + raw.data().length)
                    .sum();
        }
    }

    /** Requests a full block. */
    record AskForBlock(Hash256 hash) implements LinkMessage {}

    /** The response to {@link AskForBlock}; empty if the sender does not have the block. */
    record WholeBlock(Hash256 hash, byte[] rawBlock) implements LinkMessage {
        /** Creates the response, which is empty if the block does not fit in a message. */
        public static WholeBlock of(Hash256 hash, byte[] rawBlock) {
            boolean fits = 1 + Hash256.BYTES + rawBlock.length <= MessageCodec.MAX_FRAME_BYTES;
            return new WholeBlock(hash, fits ? rawBlock : new byte[0]);
        }

        @Override
        public int sizeBytes() {
            return rawBlock.length;
        }
    }

    /** Reports how the sender's daemons responded to a relayed block. */
    record Verdict(Hash256 block, SubmitResult result) implements LinkMessage {}

    /**
     * Wraps a block or header message for a merge-mined chain; never a {@link Hello}.
     *
     * @param chain see {@link io.otedama.chain.Network#id}
     */
    record Merged(Hash256 chain, LinkMessage message) implements LinkMessage {
        @Override
        public int sizeBytes() {
            return message.sizeBytes();
        }
    }

    /** Text for the receiving pool's operator: why the link is closing, or a problem found in that pool. */
    record Remark(String text) implements LinkMessage {}

    /** A keep-alive request. */
    record Ping(long id) implements LinkMessage {}

    /** The response to a {@link Ping}. */
    record Pong(long id) implements LinkMessage {}
}
