package io.otedama.storage.growth;

import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.chain.ShareTarget;
import io.otedama.payout.PayoutTerms;
import io.otedama.spi.BootRecord;
import io.otedama.spi.ConfigRecord;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.JournalSource;
import io.otedama.spi.RecordView;
import io.otedama.spi.ShareRecord;
import io.otedama.spi.WorkerRecord;
import io.otedama.testkit.FakeAddresses;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.Arrays;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The journal of a pool with a given number of miners, day after day. Each record is computed from its sequence, so
 * years of them need no storage. Days differ only in times, jobs, blocks and payments.
 *
 * <pre>
 *   start, terms, workers | day 0 | day 1 | …         day    slot 0 | … | slot 2879, of 30 seconds
 *                                                     slot   {@link DayEvents} | job | 6 shares of each miner, at random
 * </pre>
 *
 * A real journal also has one SNAPSHOT record for each ledger snapshot.
 */
public final class SteadyJournal implements JournalSource {
    /** The number of slots in a day. */
    public static final int SLOTS = 2_880;

    static final long SLOT_MS = Duration.ofDays(1).toMillis() / SLOTS;
    static final String TERMS = "pplns:window=0.5,fee=100";

    private static final int SHARES_PER_MINER = 6;
    private static final int FIRST_RECORDS = 2;

    /** The share target of a 100 TH/s miner. */
    static final ShareTarget SHARE = ShareTarget.of(Difficulty.of(116_415), 1);

    private final int miners;
    private final long startMillis;
    private final int sharesPerSlot;
    private final DayEvents events;
    private final ByteBuffer eventBytes =
            ByteBuffer.allocate(RecordView.MAX_BYTES).order(ByteOrder.LITTLE_ENDIAN);
    private final long[] slotStarts = new long[SLOTS + 1];
    private volatile long end;
    private volatile long skippedFrom;
    private volatile long skippedTo;

    /**
     * @param miners the number of miners, each with its own account
     * @param startMillis the time of the first record
     */
    public SteadyJournal(int miners, long startMillis) {
        this.miners = miners;
        this.startMillis = startMillis;
        this.sharesPerSlot = SHARES_PER_MINER * miners;
        this.events = new DayEvents(miners);
        for (int slot = 0; slot < SLOTS; slot++) {
            slotStarts[slot + 1] = slotStarts[slot] + DayEvents.eventCount(slot) + sharesPerSlot;
        }
    }

    /** Makes the journal end just before the given slot. */
    public void endAt(int day, int slot) {
        end = firstSequenceOf(day, slot) - 1;
    }

    /**
     * Omits all shares after the block of one day, up to the block of another. The blocks themselves remain, as shares
     * without work. As long as the windows are full, rewards are split as before, because all days are identical.
     */
    public void skipWork(int fromDay, int toDay) {
        skippedFrom = (long) fromDay * SLOTS + DayEvents.FOUND_SLOT;
        skippedTo = (long) toDay * SLOTS + DayEvents.FOUND_SLOT;
    }

    /** Returns the sequence of the first record of a slot. */
    public long firstSequenceOf(int day, int slot) {
        return FIRST_RECORDS + miners + 1 + day * slotStarts[SLOTS] + slotStarts[slot];
    }

    /** Returns the start time of a slot. */
    public long millisOf(int day, int slot) {
        return startMillis + ((long) day * SLOTS + slot) * SLOT_MS;
    }

    /** Returns the milliseconds from the start of a slot to its first share. */
    public long firstDelay(int slot) {
        return delay(mix((long) slot * sharesPerSlot), 0);
    }

    private long delay(long random, int number) {
        return number * SLOT_MS / sharesPerSlot + (((random >>> 48) * SLOT_MS / sharesPerSlot) >>> 16);
    }

    /** Returns the number of the job that starts a slot. */
    public static long job(int day, int slot) {
        return (long) day * SLOTS + slot + 1;
    }

    /** Visits the records that precede the shares of a slot. The view is valid only during the callback. */
    public void forEachEvent(int day, int slot, Consumer<RecordView> action) {
        for (int i = 0; i < DayEvents.eventCount(slot); i++) {
            RecordView event = events.encode(eventBytes, day, slot, i, millisOf(day, slot));
            event.assignSequence(firstSequenceOf(day, slot) + i);
            action.accept(event);
        }
    }

    /** Returns whether one of the slot's shares is a block, and therefore differs from day to day. */
    public static boolean hasBlock(int slot) {
        return slot == DayEvents.FOUND_SLOT - 1;
    }

    @Override
    public long firstSequence() {
        return 1;
    }

    @Override
    public JournalCursor readFrom(long sequence) {
        return new Cursor(sequence);
    }

    private RecordView initialRecord(int number, ByteBuffer bytes) {
        if (number == 0) {
            return new BootRecord()
                    .encode(bytes, startMillis, 1, Network.BITCOIN_REGTEST.genesis(), "otedama")
                    .withNewestRules();
        }
        if (number == 1) {
            PayoutTerms terms = PayoutTerms.parse(TERMS);
            return new ConfigRecord()
                    .encodeKeeping(
                            bytes, startMillis, terms.scheme(), terms.parameterText(), terms.feeBasisPoints(), 0, "");
        }
        int worker = number - FIRST_RECORDS + 1;
        String address = FakeAddresses.of(worker);
        return new WorkerRecord().encode(bytes, startMillis, worker, address + ".rig", address);
    }

    /** Applies the SplitMix64 finaliser, which maps distinct inputs to distinct outputs. */
    static long mix(long number) {
        long z = number * 0x9E3779B97F4A7C15L;
        z = (z ^ (z >>> 30)) * 0xBF58476D1CE4E5B9L;
        z = (z ^ (z >>> 27)) * 0x94D049BB133111EBL;
        return z ^ (z >>> 31);
    }

    /** Returns a hash that is unique to the number. */
    static Hash256 hash(long number) {
        ByteBuffer filled = ByteBuffer.allocate(Hash256.BYTES);
        while (filled.hasRemaining()) {
            filled.putLong(mix(number * Hash256.BYTES + filled.position()));
        }
        return Hash256.ofInternal(filled.array());
    }

    private final class Cursor implements JournalCursor {
        private final ShareRecord share = new ShareRecord();
        private final ByteBuffer shareBytes =
                ByteBuffer.allocate(ShareRecord.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        private final ByteBuffer bytes =
                ByteBuffer.allocate(RecordView.MAX_BYTES).order(ByteOrder.LITTLE_ENDIAN);
        private long next;
        private int day;
        private int slot;
        private int inSlot;
        private @Nullable RecordView record;

        private Cursor(long from) {
            next = from;
            share.encode(shareBytes, 0, 0, 0, 0, new byte[Hash256.BYTES], SHARE, events.bits());
            long inDays = from - firstSequenceOf(0, 0);
            if (inDays >= 0) {
                day = (int) (inDays / slotStarts[SLOTS]);
                long inDay = inDays % slotStarts[SLOTS];
                int found = Arrays.binarySearch(slotStarts, inDay);
                slot = found >= 0 ? found : -found - 2;
                inSlot = (int) (inDay - slotStarts[slot]);
            }
        }

        @Override
        public boolean next() {
            skip();
            if (next > end) {
                return false;
            }
            RecordView current =
                    next < firstSequenceOf(0, 0) ? initialRecord((int) next - 1, bytes) : nextDailyRecord();
            current.assignSequence(next);
            record = current;
            next++;
            return true;
        }

        private void skip() {
            long absoluteSlot = (long) day * SLOTS + slot;
            if (absoluteSlot >= skippedFrom && absoluteSlot < skippedTo && inSlot >= DayEvents.eventCount(slot)) {
                int left = DayEvents.eventCount(slot) + sharesPerSlot - inSlot;
                int skipped = slot == DayEvents.FOUND_SLOT - 1 ? left - 1 : left;
                next += skipped;
                advance(skipped);
            }
        }

        private void advance(int records) {
            inSlot += records;
            if (inSlot == DayEvents.eventCount(slot) + sharesPerSlot) {
                inSlot = 0;
                slot++;
            }
            if (slot == SLOTS) {
                slot = 0;
                day++;
            }
        }

        private RecordView nextDailyRecord() {
            int eventCount = DayEvents.eventCount(slot);
            RecordView current = inSlot < eventCount
                    ? events.encode(bytes, day, slot, inSlot, millisOf(day, slot))
                    : share(inSlot - eventCount);
            advance(1);
            return current;
        }

        private ShareRecord share(int number) {
            long random = mix((long) slot * sharesPerSlot + number);
            boolean isBlock = number == sharesPerSlot - 1 && slot == DayEvents.FOUND_SLOT - 1;
            long absoluteSlot = (long) day * SLOTS + slot;
            shareBytes.putLong(
                    80,
                    absoluteSlot >= skippedFrom && absoluteSlot < skippedTo
                            ? 0
                            : SHARE.work().lo());
            shareBytes.putLong(16, millisOf(day, slot) + delay(random, number));
            shareBytes.putLong(24, job(day, slot));
            shareBytes.putInt(32, 1 + (int) (((random & 0xffff_ffffL) * miners) >>> 32));
            shareBytes.putInt(36, isBlock ? ShareRecord.FLAG_BLOCK : 0);
            if (isBlock) {
                shareBytes.put(40, DayEvents.block(day).toBytes());
                shareBytes.putInt(32, DayEvents.FINDER_ID);
            } else {
                for (int at = 40; at < 40 + Hash256.BYTES; at += Long.BYTES) {
                    shareBytes.putLong(at, mix(random + at));
                }
            }
            return share;
        }

        @Override
        public RecordView record() {
            if (record == null) {
                throw new IllegalStateException("before the first record");
            }
            return record;
        }

        @Override
        public void close() {
            // There is nothing to close.
        }
    }
}
