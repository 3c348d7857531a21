package io.otedama.history;

import io.otedama.account.RegisteredAccount;
import io.otedama.accounting.Accounting;
import io.otedama.ledger.AccountTable;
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
import io.otedama.spi.WorkerRecord;
import io.otedama.watch.fleet.FleetWatch;
import io.otedama.watch.fleet.WorkerUptime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * Adds each {@link WorkerUptime} up by account and day, in quarter-hours. A quarter-hour is counted once the journal has a later share or
 * job, so the rows depend on no clock. A silence that may be bad luck waits until that is decided. Allocates nothing for a known worker's
 * share within the same quarter-hour. Not thread-safe.
 */
public final class UptimeRows {
    private static final long SLOT_MILLIS = TimeUnit.MINUTES.toMillis(15);
    private static final int SLOTS_PER_DAY = 96;

    /** A journal of a release without dismissals has no other way to retire a worker. */
    private static final int UNMARKED_SLOTS = 7 * SLOTS_PER_DAY;

    /** Of a gap in the journal, which may be a wrong clock, only this many last days count. */
    private static final int MAX_GAP_DAYS = 62;

    /** A large pool counts fewer of them, but at least {@link #MIN_GAP_DAYS}, so that the rows fit in memory. */
    private static final int MAX_GAP_ROWS = 1_000_000;

    private static final int MIN_GAP_DAYS = 7;

    /** The fleet watch dismisses workers well before this. The limit holds even for those whose marks it has lost. */
    private static final int MAX_LONG_GONE = 2 * FleetWatch.MAX_LONG_GONE;

    private static final int NO_ID = -1;

    private final ShareRecord share = new ShareRecord();

    /** By name, because a worker gets another id when it changes a merged-mining address. */
    private final Map<String, Counted> workers = new LinkedHashMap<>();

    /** A cache of {@link #workers}. */
    private final Int2ObjectHashMap<Counted> byId = new Int2ObjectHashMap<>();

    /** By account, the lost time that rounding to quarter-hours has left over. */
    private final Map<Integer, Long> remainders = new TreeMap<>();

    private final Map<Key, Count> counts = new HashMap<>();
    private long openSlot;

    private static final class Counted {
        private final WorkerUptime uptime;
        private int id = NO_ID;

        /** The first slot that has not been counted. */
        private long nextSlot;

        private boolean isGone;

        Counted(WorkerUptime uptime, long nextSlot) {
            this.uptime = uptime;
            this.nextSlot = nextSlot;
        }
    }

    private record Key(long day, int account) {}

    private static final class Count {
        private long online;
        private long expected;
    }

    /** Call for every record, after the ledger has applied it. */
    public void apply(RecordView record, Accounting accounting) {
        boolean isShare = record.type() == RecordType.SHARE;
        if (!isShare && record.type() != RecordType.JOB) {
            // The journal of a merged coin wraps the records that its ledger skips.
            RecordView inner =
                    record.type() == RecordType.MERGED ? MergedRecord.of(record).record() : record;
            if (inner.type() == RecordType.WORKER_MARK && openSlot > 0) {
                onMark(WorkerMarkRecord.of(inner).mark());
            } else if (inner.type() == RecordType.WORKER && record.type() == RecordType.MERGED) {
                dismiss(MergedName.worker(WorkerRecord.of(inner).workerName())); // It no longer mines this coin.
            }
            return;
        }
        long slot = slotOf(record.epochMillis());
        if (openSlot == 0) {
            openSlot = slot;
            recallMarks(accounting);
        } else if (slot > openSlot) {
            countUntil(slot, accounting);
            openSlot = slot;
        } else if (isShare
                && slot < openSlot - 1) { // Threads stamp shares slightly out of order, but this is the clock.
            stepBackTo(slot);
        }
        if (isShare) {
            share.wrap(record);
            double hashes = share.workHi() * 0x1p64 + (share.workLo() >>> 1) * 2.0 + (share.workLo() & 1);
            worker(share.workerId(), accounting).uptime.onShare(record.epochMillis(), hashes);
        }
    }

    private static long slotOf(long epochMillis) {
        return Math.floorDiv(epochMillis, SLOT_MILLIS);
    }

    private Counted worker(int id, Accounting accounting) {
        Counted worker = byId.get(id);
        if (worker == null) {
            worker = worker(MergedName.worker(accounting.workers().name(id)));
            byId.put(id, worker);
        }
        worker.id = id;
        return worker;
    }

    private Counted worker(String name) {
        return workers.computeIfAbsent(name, key -> new Counted(new WorkerUptime(openSlot * SLOT_MILLIS), openSlot));
    }

    /** A replay that starts at a snapshot sees no share of the workers that were dead by then. */
    private void recallMarks(Accounting accounting) {
        accounting.registry().workerMarks().all().forEach(this::onMark);
    }

    private void onMark(WorkerMark mark) {
        if (workers.containsKey(mark.worker()) || (!mark.isHealthy() && !mark.dismissed())) {
            worker(mark.worker()).uptime.onMark(mark);
        }
    }

    private void dismiss(String worker) {
        onMark(new WorkerMark(worker, false, true, 0, 0, 0));
    }

    private void stepBackTo(long slot) {
        for (Counted worker : workers.values()) {
            worker.uptime.shift((slot - openSlot) * SLOT_MILLIS);
            worker.nextSlot += slot - openSlot;
        }
        openSlot = slot;
    }

    private void countUntil(long end, Accounting accounting) {
        findIds(accounting);
        long gapDays = Math.max(MIN_GAP_DAYS, Math.min(MAX_GAP_DAYS, MAX_GAP_ROWS / (workers.size() + 1)));
        long firstGapSlot = end - gapDays * SLOTS_PER_DAY;
        for (Counted worker : workers.values()) {
            int account = worker.id == NO_ID
                    ? AccountTable.POOL
                    : accounting.ledger().owner(accounting.workers().account(worker.id));
            long afterShare = slotOf(worker.uptime.lastMillis()) + (worker.uptime.hasShare() ? 1 : 0);
            boolean isDismissed = worker.uptime.isDismissed() || isClosed(account, accounting);
            long retiredSlot = accounting.supportsHosting() ? Long.MAX_VALUE : afterShare + UNMARKED_SLOTS;
            boolean isDown = !isDismissed && worker.uptime.isDownAt(end * SLOT_MILLIS);
            long until = Math.min(end, isDown ? retiredSlot : afterShare);
            boolean isMiner = accounting.accounts().isMiner(account);
            if (isMiner) {
                count(worker, account, Math.min(until, openSlot + 1), isDown);
                var unused = takeLostMs(worker, Math.min(until, firstGapSlot), isDown);
                count(worker, account, until, isDown);
            }
            worker.isGone = !isMiner || isDismissed || retiredSlot <= end;
        }
        removeGone(end * SLOT_MILLIS - FleetWatch.LONG_GONE_MS);
    }

    /** Finds the latest id of each worker that is known only from a mark. */
    private void findIds(Accounting accounting) {
        if (workers.values().stream().anyMatch(worker -> worker.id == NO_ID)) {
            accounting.workers().names().forEach((id, name) -> {
                Counted worker = workers.get(MergedName.worker(name));
                if (worker != null && !worker.uptime.hasShare()) {
                    worker.id = id;
                }
            });
        }
    }

    private static boolean isClosed(int account, Accounting accounting) {
        RegisteredAccount customer =
                accounting.customers().find(accounting.accounts().name(account));
        return customer != null && customer.settings().closed();
    }

    private void count(Counted worker, int account, long end, boolean isDown) {
        while (worker.nextSlot < end) {
            long day = Math.floorDiv(worker.nextSlot, SLOTS_PER_DAY);
            long to = Math.min(end, (day + 1) * SLOTS_PER_DAY);
            long slots = to - worker.nextSlot;
            Count count = counts.computeIfAbsent(new Key(day, account), key -> new Count());
            count.online += slots - toSlots(account, takeLostMs(worker, to, isDown));
            count.expected += slots;
        }
    }

    private static long takeLostMs(Counted worker, long end, boolean isDown) {
        long from = worker.nextSlot;
        worker.nextSlot = Math.max(from, end);
        return from < end ? worker.uptime.takeLostMs(from * SLOT_MILLIS, end * SLOT_MILLIS, isDown) : 0;
    }

    private long toSlots(int account, long lostMs) {
        if (lostMs % SLOT_MILLIS == 0) {
            return lostMs / SLOT_MILLIS;
        }
        long totalMs = lostMs + remainders.getOrDefault(account, 0L);
        long slots = slotOf(totalMs + SLOT_MILLIS / 2);
        remainders.put(account, totalMs - slots * SLOT_MILLIS);
        return slots;
    }

    private void removeGone(long longAgoMillis) {
        workers.values().stream()
                .filter(worker -> !worker.isGone && worker.uptime.lastMillis() < longAgoMillis)
                .sorted(Comparator.comparingLong(worker -> -worker.uptime.lastMillis()))
                .skip(MAX_LONG_GONE)
                .forEach(worker -> worker.isGone = true);
        if (workers.values().removeIf(worker -> worker.isGone)) {
            byId.values().removeIf(worker -> worker.isGone);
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
        out.putLong(openSlot);
        out.putAll(workers, (name, worker) -> {
            worker.uptime.write(out.putText(name));
            out.putLong(worker.nextSlot).putInt(worker.id);
        });
        out.putAll(remainders, (account, millis) -> out.putInt(account).putLong(millis));
    }

    void read(StateReader in) {
        openSlot = in.getLong();
        for (int i = in.getInt(); i > 0; i--) {
            String name = in.getText();
            Counted worker = new Counted(WorkerUptime.read(in), in.getLong());
            worker.id = in.getInt();
            workers.put(name, worker);
        }
        remainders.putAll(in.getMap(in::getInt, in::getLong));
    }

    /** Reads the released state, which has the slot of each worker's last share within a week, and the latest dismissals. */
    void readLastSlots(StateReader in, Accounting accounting) {
        openSlot = in.getLong();
        in.getMap(in::getLong, in::getLong).keySet().forEach(id -> worker(id.intValue(), accounting));
        in.getList(in::getText).forEach(this::dismiss);
        recallMarks(accounting);
    }
}
