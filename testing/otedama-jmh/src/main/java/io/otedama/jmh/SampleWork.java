package io.otedama.jmh;

import io.otedama.chain.Hash256;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;

/** Realistic inputs for a JMH suite. Every run gets the same bytes. Thread-safe. */
public final class SampleWork {
    /** Subsidy plus fees, in base units. */
    public static final long COINBASE_VALUE = 314_000_000;

    /** A realistic network target, so that hardly any hash is a block. */
    public static final int NETWORK_BITS = 0x1702_4371;

    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private SampleWork() {}

    /** Returns a distinct, reproducible hash for each number. */
    public static Hash256 hash(long number) {
        return Hash256.ofInternal(bytes(number, Hash256.BYTES));
    }

    /** Returns distinct, reproducible bytes for each number. */
    public static byte[] bytes(long number, int count) {
        byte[] bytes = new byte[count];
        new Random(number).nextBytes(bytes);
        return bytes;
    }

    /** Writes a distinct hash for each number that is far above any network target and starts with well-mixed bytes. */
    public static void stamp(byte[] hash, long number) {
        LONGS.set(hash, 0, mix(number));
        LONGS.set(hash, Long.BYTES, number);
        hash[Hash256.BYTES - 1] = 1;
    }

    /** Writes the first 16 bytes of a distinct hash for each number into a buffer, without allocating. */
    public static void stamp(ByteBuffer buffer, int offset, long number) {
        buffer.putLong(offset, mix(number)).putLong(offset + Long.BYTES, number);
    }

    private static long mix(long number) {
        long mixed = (number + 1) * 0x9e37_79b9_7f4a_7c15L;
        mixed = (mixed ^ (mixed >>> 30)) * 0xbf58_476d_1ce4_e5b9L;
        return mixed ^ (mixed >>> 27);
    }

    /** Returns the given number of distinct hashes. */
    public static List<Hash256> hashes(int count) {
        return LongStream.range(0, count).mapToObj(SampleWork::hash).toList();
    }
}
