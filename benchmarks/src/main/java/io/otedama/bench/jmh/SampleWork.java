package io.otedama.bench.jmh;

import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.ShareTarget;
import io.otedama.chain.TemplateTransaction;
import io.otedama.internal.ByteArrays;
import io.otedama.internal.LittleEndian;
import io.otedama.job.Job;
import io.otedama.spi.ClientClass;
import io.otedama.spi.JobVariant;
import io.otedama.spi.ShareRecord;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;

/** Realistic jobs, templates, shares and hashes for the JMH suites. Every run gets the same bytes. */
public final class SampleWork {
    /** The size of the complete coinbase, including the extranonces, one pool output and a commitment. */
    public static final int COINBASE_BYTES = 250;

    /** The merkle branch length of a block with 2,048 to 4,095 transactions. */
    public static final int BRANCH_NODES = 12;

    /** The combined size of extranonce1 and extranonce2. */
    public static final int EXTRANONCE_BYTES = 12;

    /** The header time of every sample, in seconds since the epoch. */
    public static final long CUR_TIME = 1_750_000_000;

    /** Subsidy plus fees, in base units. */
    public static final long COINBASE_VALUE = 314_000_000;

    /** A realistic network target, so that hardly any hash is a block. */
    public static final int NETWORK_BITS = 0x1702_4371;

    private static final int PREFIX_BYTES = 65;
    private static final int TRANSACTION_BYTES = 190;

    private SampleWork() {}

    /** Returns a distinct, reproducible hash for each number. */
    public static Hash256 hash(long number) {
        return Hash256.ofInternal(bytes(number, Hash256.BYTES));
    }

    /** Returns distinct, reproducible bytes for each number. */
    public static byte[] bytes(long number, int count) {
        return ByteArrays.random(new Random(number), count);
    }

    /** Writes a distinct hash for each number that is far above any network target and starts with well-mixed bytes. */
    public static void stamp(byte[] hash, long number) {
        LittleEndian.LONGS.set(hash, 0, mix(number));
        LittleEndian.LONGS.set(hash, Long.BYTES, number);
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

    /** Returns a job that is the only one on its previous block. */
    public static Job job(long number, int bits) {
        return job(number, number, bits);
    }

    /**
     * Returns a job with a coinbase of {@link #COINBASE_BYTES} and a branch of {@link #BRANCH_NODES}.
     *
     * @param previousBlock a number that identifies the block it builds on
     */
    public static Job job(long number, long previousBlock, int bits) {
        int suffix = COINBASE_BYTES - PREFIX_BYTES - EXTRANONCE_BYTES;
        JobVariant variant = new JobVariant(ClientClass.STANDARD, "", 0, bytes(1, PREFIX_BYTES), bytes(2, suffix));
        return Job.builder()
                .number(number)
                .header(0x2000_0000, hash(-previousBlock), bits, 900_000)
                .times(CUR_TIME - 600, CUR_TIME)
                .coinbaseValue(COINBASE_VALUE)
                .merkleBranch(hashes(BRANCH_NODES))
                .variants(List.of(variant))
                .solutions(solution -> {})
                .build();
    }

    /** Returns a share of work 1 that misses the network target. */
    public static ShareRecord share(int worker) {
        return new ShareRecord()
                .encode(
                        ByteBuffer.allocate(ShareRecord.BYTES).order(ByteOrder.LITTLE_ENDIAN),
                        CUR_TIME,
                        1,
                        worker,
                        0,
                        new byte[Hash256.BYTES],
                        ShareTarget.of(Difficulty.ONE, 1),
                        NETWORK_BITS);
    }

    /** Returns the given number of distinct hashes. */
    public static List<Hash256> hashes(int count) {
        return LongStream.range(0, count).mapToObj(SampleWork::hash).toList();
    }

    /** Returns a template with the given number of segwit transactions, sized so that 5,000 fill a block. */
    public static BlockTemplate template(int transactions) {
        List<TemplateTransaction> all = new ArrayList<>();
        for (int i = 0; i < transactions; i++) {
            all.add(new TemplateTransaction(
                    bytes(i, TRANSACTION_BYTES), hash(2L * i), hash(2L * i + 1), 500, 4L * TRANSACTION_BYTES));
        }
        return BlockTemplate.builder()
                .previousBlock(hash(-1))
                .height(900_000)
                .bits(NETWORK_BITS)
                .minTime(CUR_TIME - 600)
                .curTime(CUR_TIME)
                .coinbaseValue(COINBASE_VALUE)
                .transactions(all)
                .build();
    }
}
