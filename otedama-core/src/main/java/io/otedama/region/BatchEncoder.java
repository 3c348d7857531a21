package io.otedama.region;

import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.internal.ByteArrays;
import io.otedama.internal.LittleEndian;
import io.otedama.region.BatchEntry.JobPrice;
import io.otedama.spi.BestShareRecord;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.CoinbaseSplitSource;
import io.otedama.spi.RegionBatchRecord;
import io.otedama.spi.RegionTransport;
import io.otedama.spi.ShareRecord;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.function.LongFunction;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.Long2LongHashMap;

/**
 * Writes the entries of one batch at a time. A batch defines every worker, price and target before its first use, so it
 * can be booked without any other. Allocates nothing per share. Not thread-safe.
 *
 * <p>Each entry starts with its type byte. Definitions are numbered from 0 in their order. Numbers are little-endian, a
 * text has a 1-byte length, and an offset counts from the first sequence of the batch's range.
 *
 * <pre>
 * WORKER       registered (1), name, length of the account if the name starts with it (1) or else 0 and the account
 * PRICE        height (4), subsidy (8), transaction fees (8)
 * TARGET       work (16), unscaled difficulty (8), its scale (4), network bits (4)
 * SHARE        offset (4), worker (2), price (1), target (2), header hash (32); likewise BLOCK_SHARE
 * BEST_SHARE   offset (4), worker (2), unscaled difficulty (8), its scale (4)
 * BLOCK        offset (4), worker or -1 (2), chain, hash (32), height (4), coinbase value (8), pays the finder (1)
 * </pre>
 */
final class BatchEncoder {
    static final byte WORKER = 1;
    static final byte PRICE = 2;
    static final byte TARGET = 3;
    static final byte SHARE = 4;
    static final byte BLOCK_SHARE = 5;
    static final byte BEST_SHARE = 6;
    static final byte BLOCK = 7;

    /** Limits how long one batch occupies the main pool's pipeline. */
    static final int MAX_ENTRIES = 8_192;

    /** Leaves room for one more entry and for the rest of the message. */
    private static final int FULL_BYTES =
            RegionTransport.MAX_MESSAGE_BYTES - ServerMessage.MAX_REJECTED_LOGINS_BYTES - 16_384;

    /** Where a share record has the fields of a TARGET entry. */
    private static final int TARGET_OFFSET = 72;

    private static final int TARGET_BYTES = ShareRecord.BYTES - TARGET_OFFSET;
    private static final int ABSENT = -1;

    private final ByteBuffer out = LittleEndian.bytes(RegionTransport.MAX_MESSAGE_BYTES);
    private final Int2ObjectHashMap<Definition> workers = new Int2ObjectHashMap<>();
    private final Long2LongHashMap priceByJob = new Long2LongHashMap(ABSENT);
    private final Long2LongHashMap targetByWork = new Long2LongHashMap(ABSENT);
    private final int[] targetOffsets = new int[MAX_ENTRIES];
    private final ByteBuffer shareCopy = LittleEndian.bytes(ShareRecord.BYTES);
    private final byte[] hash = new byte[Hash256.BYTES];
    private long batch;
    private long firstSequence;
    private int entries;
    private int definedWorkers;
    private int definedTargets;

    /** A worker's encoded entry, and its number in the batch that defined it last. */
    private static final class Definition {
        private final byte[] bytes;
        private long batch = ABSENT;
        private int index;

        Definition(byte[] bytes) {
            this.bytes = bytes;
        }
    }

    /** Registers a worker for this and all later batches. */
    void onWorker(int id, String name, String account, boolean isRegistered) {
        boolean isPrefix = name.startsWith(account);
        ByteBuffer entry = LittleEndian.bytes(4 + name.length() + (isPrefix ? 0 : 1 + account.length()));
        putText(entry.put(WORKER).put(flag(isRegistered)), name);
        entry.put((byte) (isPrefix ? account.length() : 0));
        if (!isPrefix) {
            putText(entry, account);
        }
        workers.put(id, new Definition(ByteArrays.take(entry.flip(), entry.limit())));
    }

    void begin(long first) {
        out.clear();
        priceByJob.clear();
        targetByWork.clear();
        batch++;
        firstSequence = first;
        entries = 0;
        definedWorkers = 0;
        definedTargets = 0;
    }

    boolean isFull() {
        return entries == MAX_ENTRIES
                || out.position() >= FULL_BYTES
                || priceByJob.size() == RegionBatchRecord.MAX_REWARDS;
    }

    void add(ShareRecord share, LongFunction<JobPrice> prices) {
        int price = definePrice(share.jobNumber(), prices);
        int target = defineTarget(share);
        share.headerHash(hash);
        startEntry(share.isBlock() ? BLOCK_SHARE : SHARE, share.sequence(), share.workerId());
        out.put((byte) price).putShort((short) target).put(hash);
    }

    void add(BestShareRecord best) {
        Difficulty difficulty = best.difficulty();
        startEntry(BEST_SHARE, best.sequence(), best.workerId());
        out.putLong(difficulty.unscaled()).putInt(difficulty.scale());
    }

    void add(String chain, BlockRecord block) {
        startEntry(BLOCK, block.sequence(), block.workerId());
        putText(out, chain);
        out.put(block.hash().toBytes()).putInt(block.height()).putLong(block.coinbaseValue());
        out.put(flag(block.splitId() != CoinbaseSplitSource.POOL_SPLIT));
    }

    byte[] toBytes() {
        return ByteArrays.take(out.duplicate().flip(), out.position());
    }

    private void startEntry(byte type, long sequence, int workerId) {
        int worker = defineWorker(workerId);
        out.put(type).putInt(Math.toIntExact(sequence - firstSequence)).putShort((short) worker);
        entries++;
    }

    private int defineWorker(int id) {
        Definition worker = workers.get(id);
        if (worker == null) {
            return ABSENT;
        }
        if (worker.batch != batch) {
            worker.batch = batch;
            worker.index = definedWorkers++;
            out.put(worker.bytes);
        }
        return worker.index;
    }

    private int definePrice(long job, LongFunction<JobPrice> prices) {
        if (!priceByJob.containsKey(job)) {
            JobPrice price = prices.apply(job);
            out.put(PRICE)
                    .putInt(price.height())
                    .putLong(price.reward().subsidy())
                    .putLong(price.reward().fees());
            priceByJob.put(job, priceByJob.size());
        }
        return (int) priceByJob.get(job);
    }

    private int defineTarget(ShareRecord share) {
        share.copyTo(shareCopy, 0, 0);
        long key = (share.workHi() ^ share.workLo() ^ share.bits()) & Long.MAX_VALUE;
        int index = (int) targetByWork.get(key);
        if (index == ABSENT || !isTargetAt(targetOffsets[index])) {
            index = definedTargets++;
            targetByWork.put(key, index);
            targetOffsets[index] = out.put(TARGET).position();
            for (int at = 0; at < TARGET_BYTES; at += Long.BYTES) {
                out.putLong(shareCopy.getLong(TARGET_OFFSET + at));
            }
        }
        return index;
    }

    private boolean isTargetAt(int offset) {
        for (int at = 0; at < TARGET_BYTES; at += Long.BYTES) {
            if (out.getLong(offset + at) != shareCopy.getLong(TARGET_OFFSET + at)) {
                return false;
            }
        }
        return true;
    }

    private static void putText(ByteBuffer buffer, String text) {
        buffer.put((byte) text.length()).put(text.getBytes(StandardCharsets.US_ASCII));
    }

    private static byte flag(boolean value) {
        return (byte) (value ? 1 : 0);
    }
}
