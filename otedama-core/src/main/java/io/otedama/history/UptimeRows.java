package io.otedama.history;

import io.otedama.account.RegisteredAccount;
import io.otedama.accounting.Accounting;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.spi.MergedName;
import io.otedama.spi.MergedRecord;
import io.otedama.spi.RecordType;
import io.otedama.spi.RecordView;
import io.otedama.spi.ShareRecord;
import io.otedama.spi.StoredUptime;
import io.otedama.spi.WorkerMark;
import io.otedama.spi.WorkerMarkRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.agrona.collections.Long2LongHashMap;

/**
 * Counts the quarter-hours in which each worker had a share accepted, and those in which it should have. A quarter-hour is
 * counted once the journal has a later share or job, so the rows depend on no clock. Allocates nothing for a share within
 * the same quarter-hour. Not thread-safe.
 */
public final class UptimeRows {
    private static final long SLOT_MILLIS = TimeUnit.MINUTES.toMillis(15);
    private static final int SLOTS_PER_DAY = 96;

    /** For how many slots after its last share a worker counts as offline. After that it is gone. */
    private static final int OFFLINE_SLOTS = 7 * SLOTS_PER_DAY;

    private static final long NONE = Long.MIN_VALUE;

    private final ShareRecord share = new ShareRecord();

    /** The slot of each worker's last share, by worker id. */
    private final Long2LongHashMap lastSlots = new Long2LongHashMap(NONE);

    /** The names of the workers that were dismissed in the open slot. */
    private final Set<String> dismissed = new TreeSet<>();

    private final Map<Key, Count> counts = new HashMap<>();
    private long openSlot;

    private record Identity(int account, String name) {}

    private record Key(long day, int account) {}

    private static final class Count {
        private long online;
        private long expected;
    }

    /** Call for every record, after the ledger has applied it. */
    public void apply(RecordView record, Accounting accounting) {
        boolean isShare = record.type() == RecordType.SHARE;
        if (!isShare && record.type() != RecordType.JOB) {
            noteDismissal(record);
            return;
        }
        long slot = Math.floorDiv(record.epochMillis(), SLOT_MILLIS);
        if (slot > openSlot) {
            countUntil(slot, accounting);
            openSlot = slot;
        } else if (isShare
                && slot < openSlot - 1) { // Threads stamp shares slightly out of order, but this is the clock.
            long step = openSlot - slot;
            lastSlots.replaceAll((worker, last) -> last - step);
            openSlot = slot;
        }
        if (isShare) {
            share.wrap(record);
            lastSlots.put(share.workerId(), openSlot);
        }
    }

    private void noteDismissal(RecordView record) {
        // The journal of a merged coin wraps the records that its ledger skips.
        RecordView inner =
                record.type() == RecordType.MERGED ? MergedRecord.of(record).record() : record;
        if (inner.type() == RecordType.WORKER_MARK) {
            WorkerMark mark = WorkerMarkRecord.of(inner).mark();
            if (mark.dismissed()) {
                dismissed.add(mark.worker());
            }
        }
    }

    private void countUntil(long end, Accounting accounting) {
        // A worker gets another id when it changes a merged-mining address.
        Map<Identity, Long> newest = new HashMap<>();
        List<Long> gone = new ArrayList<>();
        lastSlots.forEach((id, last) -> {
            Identity worker = new Identity(
                    accounting.ledger().owner(accounting.workers().account(id.intValue())),
                    MergedName.worker(accounting.workers().name(id.intValue())));
            newest.merge(worker, last, Math::max);
            if (goneAt(worker, last, accounting) <= end) {
                gone.add(id);
            }
        });
        newest.forEach((worker, last) -> {
            if (accounting.accounts().isMiner(worker.account)) {
                count(worker.account, last, Math.min(end, goneAt(worker, last, accounting)));
            }
        });
        gone.forEach(id -> lastSlots.remove(id.longValue()));
        dismissed.clear();
    }

    /** Returns the first slot that no longer counts for a worker. Closing an account dismisses its workers. */
    private long goneAt(Identity worker, long lastShare, Accounting accounting) {
        RegisteredAccount customer =
                accounting.customers().find(accounting.accounts().name(worker.account));
        boolean isDismissed = dismissed.contains(worker.name)
                || (customer != null && customer.settings().closed());
        return lastShare + 1 + (isDismissed ? 0 : OFFLINE_SLOTS);
    }

    private void count(int account, long lastShare, long end) {
        long from = openSlot;
        while (from < end) {
            long day = Math.floorDiv(from, SLOTS_PER_DAY);
            long to = Math.min(end, (day + 1) * SLOTS_PER_DAY);
            Count count = counts.computeIfAbsent(new Key(day, account), key -> new Count());
            count.online += from == lastShare ? 1 : 0;
            count.expected += to - from;
            from = to;
        }
    }

    /** Returns what has been counted since the last call. */
    public List<StoredUptime> take(Accounting accounting) {
        if (counts.isEmpty()) {
            return List.of();
        }
        List<StoredUptime> rows = new ArrayList<>();
        counts.forEach((key, count) -> rows.add(
                new StoredUptime(accounting.accounts().name(key.account), key.day, count.online, count.expected)));
        clear();
        return rows;
    }

    void clear() {
        counts.clear();
    }

    void write(StateWriter out) {
        out.putLong(openSlot)
                .putAll(
                        new TreeMap<>(lastSlots),
                        (worker, last) -> out.putLong(worker).putLong(last));
        out.putAll(dismissed, out::putText);
    }

    void read(StateReader in) {
        openSlot = in.getLong();
        in.getMap(in::getLong, in::getLong).forEach((worker, last) -> lastSlots.put(worker, last));
        dismissed.addAll(in.getList(in::getText));
    }
}
