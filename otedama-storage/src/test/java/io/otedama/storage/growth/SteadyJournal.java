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
 * What a pool of so many machines writes in its journal, day after day. Each record follows from its sequence, so that years of them need
 * no room. Days differ in times, jobs, blocks and payments only.
 *
 * <pre>
 *   start, terms, workers | day 0 | day 1 | …         day    slot 0 | … | slot 2879, of 30 seconds
 *                                                     slot   {@link DayEvents} | job | 6 shares of each machine, at random
 * </pre>
 *
 * A journal of the product has marks of the books beside, one for each snapshot.
 */
public final class SteadyJournal implements JournalSource {
    /** The number of slots in a day. */
    public static final int SLOTS = 2_880;

    static final long SLOT_MS = Duration.ofDays(1).toMillis() / SLOTS;
    static final String TERMS = "pplns:window=0.5,fee=100";

    private static final int SHARES_PER_MACHINE = 6;
    private static final int FIRST_RECORDS = 2;

    /** The share target of a 100 TH/s miner. */
    static final ShareTarget SHARE = ShareTarget.of(Difficulty.of(116_415), 1);

    private final int machines;
    private final long beginMillis;
    private final int shares;
    private final DayEvents events;
    private final ByteBuffer eventBytes =
            ByteBuffer.allocate(RecordView.MAX_BYTES).order(ByteOrder.LITTLE_ENDIAN);
    private final long[] slotStarts = new long[SLOTS + 1];
    private volatile long end;
    private volatile long skippedFrom;
    private volatile long skippedTo;

    /**
     * @param machines the number of miners, each with its own account
     * @param beginMillis the time of the first record
     */
    public SteadyJournal(int machines, long beginMillis) {
        this.machines = machines;
        this.beginMillis = beginMillis;
        this.shares = SHARES_PER_MACHINE * machines;
        this.events = new DayEvents(machines);
        for (int slot = 0; slot < SLOTS; slot++) {
            slotStarts[slot + 1] = slotStarts[slot] + DayEvents.count(slot) + shares;
        }
    }

    /** Makes the journal end just before the given slot. */
    public void endAt(int day, int slot) {
        end = firstOf(day, slot) - 1;
    }

    /**
     * Omits all shares after the block of one day, up to the block of another. The blocks themselves remain, as shares
     * without work. As long as the windows are full, rewards are split as before, because all days are identical.
     */
    public void skipWork(int fromDay, int toDay) {
        skippedFrom = (long) fromDay * SLOTS + DayEvents.FOUND;
        skippedTo = (long) toDay * SLOTS + DayEvents.FOUND;
    }

    /** Returns the sequence of the first record of a slot. */
    public long firstOf(int day, int slot) {
        return FIRST_RECORDS + machines + 1 + day * slotStarts[SLOTS] + slotStarts[slot];
    }

    /** Returns the start time of a slot. */
    public long millisOf(int day, int slot) {
        return beginMillis + ((long) day * SLOTS + slot) * SLOT_MS;
    }

    /** Returns the milliseconds from the start of a slot to its first share. */
    public long firstDelay(int slot) {
        return delay(mix((long) slot * shares), 0);
    }

    private long delay(long random, int number) {
        return number * SLOT_MS / shares + (((random >>> 48) * SLOT_MS / shares) >>> 16);
    }

    /** Returns the number of the job that starts a slot. */
    public static long job(int day, int slot) {
        return (long) day * SLOTS + slot + 1;
    }

    /** Visits the records that precede the shares of a slot. The view is valid only during the callback. */
    public void forEachEvent(int day, int slot, Consumer<RecordView> use) {
        for (int i = 0; i < DayEvents.count(slot); i++) {
            RecordView event = events.encode(eventBytes, day, slot, i, millisOf(day, slot));
            event.assignSequence(firstOf(day, slot) + i);
            use.accept(event);
        }
    }

    /** Returns whether one of the slot's shares is a block, and therefore differs from day to day. */
    public static boolean hasBlock(int slot) {
        return slot == DayEvents.FOUND - 1;
    }

    @Override
    public long firstSequence() {
        return 1;
    }

    @Override
    public JournalCursor readFrom(long sequence) {
        return new Cursor(sequence);
    }

    private RecordView first(int number, ByteBuffer bytes) {
        if (number == 0) {
            return new BootRecord()
                    .encode(bytes, beginMillis, 1, Network.BITCOIN_REGTEST.genesis(), "otedama")
                    .withNewestRules();
        }
        if (number == 1) {
            PayoutTerms terms = PayoutTerms.parse(TERMS);
            return new ConfigRecord()
                    .encodeKeeping(
                            bytes, beginMillis, terms.scheme(), terms.parameterText(), terms.feeBasisPoints(), 0, "");
        }
        int worker = number - FIRST_RECORDS + 1;
        String address = FakeAddresses.of(worker);
        return new WorkerRecord().encode(bytes, beginMillis, worker, address + ".rig", address);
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
            long inDays = from - firstOf(0, 0);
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
            RecordView now = next < firstOf(0, 0) ? first((int) next - 1, bytes) : inDay();
            now.assignSequence(next);
            record = now;
            next++;
            return true;
        }

        private void skip() {
            long now = (long) day * SLOTS + slot;
            if (now >= skippedFrom && now < skippedTo && inSlot >= DayEvents.count(slot)) {
                int left = DayEvents.count(slot) + shares - inSlot;
                int skipped = slot == DayEvents.FOUND - 1 ? left - 1 : left;
                next += skipped;
                go(skipped);
            }
        }

        private void go(int records) {
            inSlot += records;
            if (inSlot == DayEvents.count(slot) + shares) {
                inSlot = 0;
                slot++;
            }
            if (slot == SLOTS) {
                slot = 0;
                day++;
            }
        }

        private RecordView inDay() {
            int others = DayEvents.count(slot);
            RecordView now = inSlot < others
                    ? events.encode(bytes, day, slot, inSlot, millisOf(day, slot))
                    : share(inSlot - others);
            go(1);
            return now;
        }

        private ShareRecord share(int number) {
            long random = mix((long) slot * shares + number);
            boolean isBlock = number == shares - 1 && slot == DayEvents.FOUND - 1;
            long now = (long) day * SLOTS + slot;
            shareBytes.putLong(
                    80, now >= skippedFrom && now < skippedTo ? 0 : SHARE.work().lo());
            shareBytes.putLong(16, millisOf(day, slot) + delay(random, number));
            shareBytes.putLong(24, job(day, slot));
            shareBytes.putInt(32, 1 + (int) (((random & 0xffff_ffffL) * machines) >>> 32));
            shareBytes.putInt(36, isBlock ? ShareRecord.FLAG_BLOCK : 0);
            if (isBlock) {
                shareBytes.put(40, DayEvents.block(day).toBytes());
                shareBytes.putInt(32, DayEvents.FINDER);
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
