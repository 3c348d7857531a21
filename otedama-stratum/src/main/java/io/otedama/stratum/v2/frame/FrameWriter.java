package io.otedama.stratum.v2.frame;

import io.otedama.chain.Hash256;
import io.otedama.chain.Target;
import java.util.Arrays;
import java.util.List;

/**
 * Serialises plaintext frames into a growing, reusable array. Numbers are little-endian. Not thread-safe.
 *
 * <pre>
 *   begin(extension, type, channelBit) -> put… -> end() -> begin … end()        array()[0 .. length()) = whole frames only
 * </pre>
 *
 * <p>A frame that was begun and not ended, because writing a field threw, is dropped by the next {@code begin}. Numbers
 * of 8 and 16 bits and lengths are checked ({@code IllegalArgumentException}); {@code putU32} writes the low 32
 * bits, so an {@code int} may be passed directly.
 */
public final class FrameWriter {
    /** Represents an absent OPTION value. */
    public static final long ABSENT = Long.MIN_VALUE;

    private static final int INITIAL_BYTES = 256;
    private static final int U24_BYTES = 3;
    private static final int U256_BYTES = 32;

    private byte[] bytes = new byte[INITIAL_BYTES];
    private int end;
    private int position;

    // ---- frames

    /**
     * Starts a frame.
     *
     * @param extensionId without the channel bit
     */
    public FrameWriter begin(int extensionId, int messageType, boolean channelBit) {
        if (extensionId < 0 || extensionId >= FrameHeader.CHANNEL_BIT) {
            throw new IllegalArgumentException("an extension id has 15 bits, found " + extensionId);
        }
        position = end;
        return putU16(channelBit ? extensionId | FrameHeader.CHANNEL_BIT : extensionId)
                .putU8(messageType)
                .put(0, U24_BYTES);
    }

    /**
     * Completes the current frame.
     *
     * @throws IllegalArgumentException if its payload is too long for a frame
     */
    public void end() {
        int payload = position - end - FrameHeader.BYTES;
        if (payload < 0) {
            throw new IllegalStateException("no frame was begun");
        }
        if (payload > FrameHeader.MAX_PAYLOAD_BYTES) {
            throw new IllegalArgumentException(
                    "a payload has at most " + FrameHeader.MAX_PAYLOAD_BYTES + " bytes, this one " + payload);
        }
        set(end + FrameHeader.BYTES - U24_BYTES, payload, U24_BYTES);
        end = position;
    }

    /** Returns the backing array, with the frames starting at index 0. Further writes may replace the array. */
    public byte[] array() {
        return bytes;
    }

    /** Returns the total size of all completed frames. */
    public int length() {
        return end;
    }

    /** Discards all frames and keeps the array. */
    public void reset() {
        end = 0;
        position = 0;
    }

    /** Returns a copy of the completed frames. */
    public byte[] toBytes() {
        return Arrays.copyOf(bytes, end);
    }

    // ---- numbers

    public FrameWriter putBool(boolean value) {
        return putU8(value ? 1 : 0);
    }

    public FrameWriter putU8(int value) {
        return putChecked(value, Byte.BYTES);
    }

    public FrameWriter putU16(int value) {
        return putChecked(value, Short.BYTES);
    }

    /** Writes the low 32 bits. */
    public FrameWriter putU32(long value) {
        return put(value, Integer.BYTES);
    }

    /** Writes all 64 bits, unsigned. */
    public FrameWriter putU64(long value) {
        return put(value, Long.BYTES);
    }

    public FrameWriter putF32(float value) {
        return putU32(Float.floatToRawIntBits(value));
    }

    public FrameWriter putU256(Hash256 value) {
        int start = reserve(U256_BYTES);
        value.writeTo(bytes, start);
        return this;
    }

    public FrameWriter putU256(Target value) {
        int start = reserve(U256_BYTES);
        value.writeLittleEndian(bytes, start);
        return this;
    }

    /** Writes an OPTION[U32]. */
    public FrameWriter putOption(long value) {
        return value == ABSENT ? putU8(0) : putU8(1).putU32(value);
    }

    // ---- sequences

    /** Writes a SEQ0_255[U256]. */
    public FrameWriter putHashes255(List<Hash256> hashes) {
        return putU8(hashes.size()).putAll(hashes);
    }

    /** Writes a SEQ0_64K[U256]. */
    public FrameWriter putHashes64K(List<Hash256> hashes) {
        return putU16(hashes.size()).putAll(hashes);
    }

    private FrameWriter putAll(List<Hash256> hashes) {
        for (int i = 0; i < hashes.size(); i++) {
            putU256(hashes.get(i));
        }
        return this;
    }

    /** Writes a SEQ0_64K[U16]. */
    public FrameWriter putU16s(int[] values) {
        putU16(values.length);
        for (int value : values) {
            putU16(value);
        }
        return this;
    }

    /** Writes a SEQ0_64K[U32]. */
    public FrameWriter putU32s(long[] values) {
        putU16(values.length);
        for (long value : values) {
            putU32(value);
        }
        return this;
    }

    // ---- bytes

    /** Writes bytes without a length prefix. */
    public FrameWriter putRaw(byte[] value, int offset, int length) {
        int start = reserve(length);
        System.arraycopy(value, offset, bytes, start, length);
        return this;
    }

    /** Writes a STR0_255: UTF-8 with a one-byte length prefix. Control characters are rejected. */
    public FrameWriter putString255(String value) {
        return putBytes(Text.encode(value), 0xff);
    }

    /** Writes at most {@code max} bytes with a length prefix (B0_32 to B0_16M). */
    public FrameWriter putBytes(byte[] value, int max) {
        if (value.length > max) {
            throw new IllegalArgumentException("the field takes at most " + max + " bytes, found " + value.length);
        }
        int lengthBytes = max <= 0xff ? Byte.BYTES : max <= 0xffff ? Short.BYTES : U24_BYTES;
        return put(value.length, lengthBytes).putRaw(value, 0, value.length);
    }

    /** Writes a SEQ0_64K[B0_16M]. */
    public FrameWriter putTransactions(List<byte[]> transactions) {
        putU16(transactions.size());
        transactions.forEach(transaction -> putBytes(transaction, FrameHeader.MAX_PAYLOAD_BYTES));
        return this;
    }

    private FrameWriter putChecked(int value, int count) {
        if (value >>> (Byte.SIZE * count) != 0) {
            throw new IllegalArgumentException("not a number of " + Byte.SIZE * count + " bits: " + value);
        }
        return put(value, count);
    }

    /** Writes the low {@code count} bytes of a number. */
    private FrameWriter put(long value, int count) {
        set(reserve(count), value, count);
        return this;
    }

    private void set(int start, long value, int count) {
        for (int i = 0; i < count; i++) {
            bytes[start + i] = (byte) (value >>> (Byte.SIZE * i));
        }
    }

    /**
     * Reserves {@code count} bytes and returns their offset. This may replace {@code bytes}, which never grows much
     * beyond the maximum frame size.
     */
    private int reserve(int count) {
        int start = position;
        if (count > bytes.length - start) {
            if (start - end > FrameHeader.MAX_PAYLOAD_BYTES + FrameHeader.BYTES) {
                throw new IllegalArgumentException("a payload has at most " + FrameHeader.MAX_PAYLOAD_BYTES + " bytes");
            }
            bytes = Arrays.copyOf(bytes, Math.max(Math.addExact(start, count), 2 * bytes.length));
        }
        position = start + count;
        return start;
    }
}
