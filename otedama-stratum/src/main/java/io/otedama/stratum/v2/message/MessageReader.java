package io.otedama.stratum.v2.message;

import io.otedama.chain.Hash256;
import io.otedama.chain.Target;
import io.otedama.internal.LittleEndian;
import io.otedama.stratum.v2.frame.FrameException;
import io.otedama.stratum.v2.frame.FrameHeader;
import io.otedama.stratum.v2.frame.FrameWriter;
import io.otedama.stratum.v2.frame.Text;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Decodes a message payload in place, either into a record or field by field without allocating. Trailing bytes are
 * ignored. Reusable and not thread-safe; valid only while the payload is.
 */
public final class MessageReader {
    private MessageType type = MessageType.SETUP_CONNECTION;
    private byte[] payload = {};
    private int at;
    private int end;

    /**
     * Begins with another message.
     *
     * @param offset where its payload starts; {@code length} bytes belong to it
     */
    public MessageReader wrap(MessageType type, byte[] payload, int offset, int length) {
        this.type = type;
        this.payload = payload;
        at = offset;
        end = offset + length;
        return this;
    }

    public MessageType type() {
        return type;
    }

    /**
     * The whole message, once.
     *
     * @throws FrameException when a field is not whole or breaks its limit
     */
    public <M extends Message> M read(Class<M> message) throws FrameException {
        if (message != type.message()) {
            throw new IllegalArgumentException("this is " + type.title() + ", not " + message.getSimpleName());
        }
        return message.cast(Layout.of(message).read(this));
    }

    // ---- the next field; its name is for the error

    boolean bool(String field) throws FrameException {
        return (u8(field) & 1) != 0;
    }

    int u8(String field) throws FrameException {
        return payload[take(field, 1)] & 0xff;
    }

    int u16(String field) throws FrameException {
        return (short) LittleEndian.SHORTS.get(payload, take(field, Short.BYTES)) & 0xffff;
    }

    public long u32(String field) throws FrameException {
        return (int) LittleEndian.INTS.get(payload, take(field, Integer.BYTES)) & 0xffffffffL;
    }

    long u64(String field) throws FrameException {
        return (long) LittleEndian.LONGS.get(payload, take(field, Long.BYTES));
    }

    float f32(String field) throws FrameException {
        return Float.intBitsToFloat((int) u32(field));
    }

    /** {@link FrameWriter#ABSENT} when there is none. */
    public long option(String field) throws FrameException {
        return count(field, 1) == 0 ? FrameWriter.ABSENT : u32(field);
    }

    Hash256 hash(String field) throws FrameException {
        return Hash256.ofInternal(payload, take(field, Hash256.BYTES));
    }

    Target target(String field) throws FrameException {
        return Target.ofLittleEndian(payload, take(field, Hash256.BYTES));
    }

    String text(String field) throws FrameException {
        int length = u8(field);
        return Text.decode(payload, take(field, length), length);
    }

    /** A number of one byte that has a limit of its own. */
    private int count(String field, int max) throws FrameException {
        int count = u8(field);
        if (count > max) {
            throw malformed(field, "at most " + max + ", found " + count);
        }
        return count;
    }

    /** At most {@code max} bytes behind their number, which takes as many bytes as {@code max} needs. */
    byte[] bytes(String field, int max) throws FrameException {
        int length =
                max <= 0xff ? count(field, max) : max <= 0xffff ? u16(field) : u16(field) | u8(field) << Short.SIZE;
        int start = take(field, length);
        return Arrays.copyOfRange(payload, start, start + length);
    }

    /** Copies bytes whose number comes first, at most as many as there is room for. @return how many */
    int copyBytes(String field, byte[] to) throws FrameException {
        int length = count(field, to.length);
        System.arraycopy(payload, take(field, length), to, 0, length);
        return length;
    }

    int[] u16s(String field) throws FrameException {
        int[] values = new int[require(field, u16(field), Short.BYTES)];
        for (int i = 0; i < values.length; i++) {
            values[i] = u16(field);
        }
        return values;
    }

    long[] u32s(String field) throws FrameException {
        long[] values = new long[require(field, u16(field), Integer.BYTES)];
        for (int i = 0; i < values.length; i++) {
            values[i] = u32(field);
        }
        return values;
    }

    List<Hash256> hashes(String field, int count) throws FrameException {
        Hash256[] hashes = new Hash256[require(field, count, Hash256.BYTES)];
        for (int i = 0; i < hashes.length; i++) {
            hashes[i] = hash(field);
        }
        return List.of(hashes);
    }

    /** What is kept grows with the transactions that are there, not with their claimed number. */
    List<byte[]> transactions(String field) throws FrameException {
        List<byte[]> transactions = new ArrayList<>();
        for (int left = u16(field); left > 0; left--) {
            transactions.add(bytes(field, FrameHeader.MAX_PAYLOAD_BYTES));
        }
        return transactions;
    }

    /** Passes so many bytes. @return where they lie */
    private int take(String field, int bytes) throws FrameException {
        int start = at;
        at += require(field, bytes, 1);
        return start;
    }

    /** @return the count, when so many elements are there */
    private int require(String field, int count, int elementBytes) throws FrameException {
        if (count * elementBytes > end - at) {
            throw malformed(field, count * elementBytes + " bytes, " + (end - at) + " are left");
        }
        return count;
    }

    private FrameException malformed(String field, String expected) {
        return new FrameException(type.title() + "." + field + ": expected " + expected);
    }
}
