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
    private int position;
    private int end;

    /**
     * Points this reader at another message.
     *
     * @param offset the start of its payload, which is {@code length} bytes long
     */
    public MessageReader wrap(MessageType type, byte[] payload, int offset, int length) {
        this.type = type;
        this.payload = payload;
        position = offset;
        end = offset + length;
        return this;
    }

    public MessageType type() {
        return type;
    }

    /**
     * Decodes the whole message. Call at most once per message.
     *
     * @throws FrameException if a field is truncated or exceeds its limit
     */
    public <M extends Message> M read(Class<M> message) throws FrameException {
        if (message != type.message()) {
            throw new IllegalArgumentException("this is " + type.title() + ", not " + message.getSimpleName());
        }
        return message.cast(Layout.of(message).read(this));
    }

    // ---- field readers; the field name is used in error messages

    boolean bool(String field) throws FrameException {
        return (u8(field) & 1) != 0;
    }

    int u8(String field) throws FrameException {
        return payload[consume(field, 1)] & 0xff;
    }

    int u16(String field) throws FrameException {
        return (short) LittleEndian.SHORTS.get(payload, consume(field, Short.BYTES)) & 0xffff;
    }

    public long u32(String field) throws FrameException {
        return (int) LittleEndian.INTS.get(payload, consume(field, Integer.BYTES)) & 0xffffffffL;
    }

    long u64(String field) throws FrameException {
        return (long) LittleEndian.LONGS.get(payload, consume(field, Long.BYTES));
    }

    float f32(String field) throws FrameException {
        return Float.intBitsToFloat((int) u32(field));
    }

    /** Reads an OPTION[U32]. Returns {@link FrameWriter#ABSENT} if it is empty. */
    public long option(String field) throws FrameException {
        return count(field, 1) == 0 ? FrameWriter.ABSENT : u32(field);
    }

    Hash256 hash(String field) throws FrameException {
        return Hash256.ofInternal(payload, consume(field, Hash256.BYTES));
    }

    Target target(String field) throws FrameException {
        return Target.ofLittleEndian(payload, consume(field, Hash256.BYTES));
    }

    String text(String field) throws FrameException {
        int length = u8(field);
        return Text.decode(payload, consume(field, length), length);
    }

    /** Reads a one-byte count that must not exceed {@code max}. */
    private int count(String field, int max) throws FrameException {
        int count = u8(field);
        if (count > max) {
            throw malformed(field, "at most " + max + ", found " + count);
        }
        return count;
    }

    /** Reads a length-prefixed array of at most {@code max} bytes. The prefix is as wide as {@code max} requires. */
    byte[] bytes(String field, int max) throws FrameException {
        int length =
                max <= 0xff ? count(field, max) : max <= 0xffff ? u16(field) : u16(field) | u8(field) << Short.SIZE;
        int start = consume(field, length);
        return Arrays.copyOfRange(payload, start, start + length);
    }

    /**
     * Copies a length-prefixed array, which must fit into the destination.
     *
     * @return the number of bytes copied
     */
    int copyBytes(String field, byte[] destination) throws FrameException {
        int length = count(field, destination.length);
        copyRaw(field, destination, length);
        return length;
    }

    void copyRaw(String field, byte[] destination, int length) throws FrameException {
        System.arraycopy(payload, consume(field, length), destination, 0, length);
    }

    int remaining() {
        return end - position;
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

    /** Reads a transaction list. Memory grows with the transactions actually present, not with their claimed count. */
    List<byte[]> transactions(String field) throws FrameException {
        List<byte[]> transactions = new ArrayList<>();
        for (int remaining = u16(field); remaining > 0; remaining--) {
            transactions.add(bytes(field, FrameHeader.MAX_PAYLOAD_BYTES));
        }
        return transactions;
    }

    /**
     * Consumes the given number of bytes.
     *
     * @return their offset in the payload
     */
    int consume(String field, int bytes) throws FrameException {
        int start = position;
        position += require(field, bytes, 1);
        return start;
    }

    /**
     * Checks that the payload still holds {@code count} elements.
     *
     * @return the count
     */
    private int require(String field, int count, int elementBytes) throws FrameException {
        if (count * elementBytes > end - position) {
            throw malformed(field, count * elementBytes + " bytes, " + (end - position) + " are left");
        }
        return count;
    }

    private FrameException malformed(String field, String expected) {
        return new FrameException(type.title() + "." + field + ": expected " + expected);
    }
}
