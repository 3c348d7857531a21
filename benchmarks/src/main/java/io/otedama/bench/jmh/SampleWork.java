package io.otedama.bench.jmh;

import io.otedama.chain.Hash256;
import io.otedama.internal.ByteArrays;
import io.otedama.job.Job;
import io.otedama.spi.ClientClass;
import io.otedama.spi.JobVariant;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;

/** Work as pools have it, the same bytes in every run. */
final class SampleWork {
    /** Bytes of the coinbase that miners complete, extranonces included: one output for the pool, a commitment. */
    static final int COINBASE_BYTES = 250;

    /** Nodes of the merkle branch of a block of 2,048 to 4,095 transactions. */
    static final int BRANCH_NODES = 12;

    /** Both extranonces. */
    static final int EXTRANONCE_BYTES = 12;

    /** Header time of every sample, seconds since 1970. */
    static final long CUR_TIME = 1_750_000_000;

    /** Subsidy and fees, base units. */
    static final long COINBASE_VALUE = 314_000_000;

    /** Real difficulty: hardly any hash is a block. */
    static final int NETWORK_BITS = 0x1702_4371;

    private static final int PREFIX_BYTES = 65;

    private SampleWork() {}

    /** A hash like no other number's. */
    static Hash256 hash(long number) {
        return Hash256.ofInternal(bytes(number, Hash256.BYTES));
    }

    /** Bytes like no other number's. */
    static byte[] bytes(long number, int count) {
        return ByteArrays.random(new Random(number), count);
    }

    /** Another hash for every number, far above any network's target; its first bytes are as random as a real one's. */
    static void stamp(byte[] hash, long number) {
        long mixed = (number + 1) * 0x9e37_79b9_7f4a_7c15L;
        mixed = (mixed ^ (mixed >>> 30)) * 0xbf58_476d_1ce4_e5b9L;
        ByteBuffer.wrap(hash).putLong(0, mixed ^ (mixed >>> 27)).putLong(Long.BYTES, number);
        hash[Hash256.BYTES - 1] = 1;
    }

    /** A job on a block of its own, with a coinbase of {@link #COINBASE_BYTES} and a branch of {@link #BRANCH_NODES}. */
    static Job job(long number, int bits) {
        int suffix = COINBASE_BYTES - PREFIX_BYTES - EXTRANONCE_BYTES;
        JobVariant variant = new JobVariant(ClientClass.STANDARD, "", 0, bytes(1, PREFIX_BYTES), bytes(2, suffix));
        return Job.builder()
                .number(number)
                .header(0x2000_0000, hash(-number), bits, 900_000)
                .times(CUR_TIME - 600, CUR_TIME)
                .coinbaseValue(COINBASE_VALUE)
                .merkleBranch(LongStream.range(0, BRANCH_NODES)
                        .mapToObj(SampleWork::hash)
                        .toList())
                .variants(List.of(variant))
                .solutions(solution -> {})
                .build();
    }
}
