package io.otedama.p2p.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.CorruptedFrameException;
import io.otedama.chain.Hash256;
import io.otedama.p2p.wire.LinkMessage.AskForTransactions;
import io.otedama.p2p.wire.LinkMessage.Merged;
import io.otedama.p2p.wire.LinkMessage.WholeBlock;
import java.util.Arrays;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;

/**
 * A zlib-compressed message. Only messages that benefit are compressed: real blocks shrink by 13 % (Bitcoin, 2021) to
 * 40 % (Litecoin, 2015), and index lists by 60 %. Headers, address records and coinbases shrink by 6 to 20 % of a few
 * kilobytes; IDs and extension blocks do not shrink. Transactions shrink like blocks, but a new block waits for them,
 * and above 50 Mbit/s compressing takes longer than it saves.
 *
 * @param type of the inner message
 * @param size of its uncompressed body
 * @param body the zlib data
 */
@SuppressWarnings("ArrayRecordComponent") // Instances are read once and never compared.
public record Packed(int type, int size, byte[] body) implements LinkMessage {
    /** The minimum size worth compressing. A smaller message fits in one packet anyway. */
    static final int MIN_BYTES = 1_400;

    /** Compression must save at least a tenth of the size. */
    static final int MIN_SAVING_DIVISOR = 10;

    /** The maximum compression ratio, which keeps a peer from making others decompress much more than it sends. */
    static final int MAX_RATIO = 8;

    static final int TYPE = 64;

    /**
     * The maximum output of one zlib call. The garbage collector may have to wait for the call, which would pause the
     * whole pool.
     */
    private static final int SLICE_BYTES = 16 * 1024;

    @Override
    public int sizeBytes() {
        return body.length;
    }

    /**
     * Returns the compressed message, or the message itself if compression is not worthwhile. Takes about 20 ms per
     * megabyte.
     */
    public static LinkMessage of(LinkMessage message) {
        LinkMessage content = message instanceof Merged merged ? merged.message() : message;
        if (!(content instanceof AskForTransactions || content instanceof WholeBlock)
                || message.sizeBytes() < MIN_BYTES) {
            return message;
        }
        ByteBuf plain = Unpooled.buffer(1 + Hash256.BYTES + message.sizeBytes());
        MessageCodec.write(message, plain);
        int size = plain.readableBytes() - 1;
        byte[] packed =
                new byte[size - size / MIN_SAVING_DIVISOR]; // Sized so that output that saves too little does not fit.
        Deflater deflater =
                new Deflater(Deflater.BEST_SPEED); // The default level takes 50 % longer and saves only 2 % more.
        try {
            deflater.setInput(plain.array(), 1, size);
            deflater.finish();
            int length = 0;
            int count;
            do {
                count = deflater.deflate(packed, length, Math.min(SLICE_BYTES, packed.length - length));
                length += count;
            } while (count > 0);
            return deflater.finished() && size <= (long) MAX_RATIO * length
                    ? new Packed(plain.getByte(0), size, Arrays.copyOf(packed, length))
                    : message;
        } finally {
            deflater.end();
        }
    }

    void write(ByteBuf out) {
        out.writeByte(TYPE).writeByte(type).writeInt(size).writeBytes(body);
    }

    /**
     * Decompresses a frame for {@link MessageCodec#read}, or returns it unchanged if it is not compressed.
     *
     * @throws CorruptedFrameException if the frame is malformed or exceeds its size limit
     */
    public static ByteBuf unpack(ByteBuf frame) {
        if (!frame.isReadable() || frame.getUnsignedByte(frame.readerIndex()) != TYPE) {
            return frame;
        }
        if (frame.readableBytes() < 1 + 1 + Integer.BYTES) {
            throw new CorruptedFrameException("a compressed message is truncated");
        }
        int type = frame.skipBytes(1).readUnsignedByte();
        int size = frame.readInt();
        long maxSize = Math.min(maxSize(type), (long) MAX_RATIO * frame.readableBytes());
        if (size < 0 || size > maxSize) {
            throw new CorruptedFrameException("a compressed message of type " + type + " and " + size
                    + " bytes is not allowed; the limit is " + maxSize);
        }
        byte[] plain = new byte[1 + size];
        plain[0] = (byte) type;
        if (!inflate(frame, plain)) {
            throw new CorruptedFrameException(
                    "a compressed message does not expand to its declared " + size + " bytes");
        }
        return Unpooled.wrappedBuffer(plain);
    }

    private static int maxSize(int type) {
        return switch (type) {
            case MessageCodec.ASK_FOR_TRANSACTIONS -> Hash256.BYTES + Integer.BYTES * MessageCodec.MAX_TRANSACTIONS;
            case MessageCodec.WHOLE_BLOCK, MessageCodec.MERGED -> MessageCodec.MAX_FRAME_BYTES - 1;
            default -> 0;
        };
    }

    /**
     * Decompresses into {@code plain}, after its first byte. Returns false if the output is shorter or longer than
     * that, or the input has trailing data.
     */
    private static boolean inflate(ByteBuf packed, byte[] plain) {
        Inflater inflater = new Inflater();
        try {
            inflater.setInput(packed.nioBuffer());
            int length = 1;
            int count;
            do {
                count = inflater.inflate(plain, length, Math.min(SLICE_BYTES, plain.length - length));
                length += count;
            } while (count > 0);
            return length == plain.length
                    && inflater.inflate(new byte[1]) == 0
                    && inflater.finished()
                    && inflater.getRemaining() == 0;
        } catch (DataFormatException e) {
            return false;
        } finally {
            inflater.end();
        }
    }
}
