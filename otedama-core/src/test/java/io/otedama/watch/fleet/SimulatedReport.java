package io.otedama.watch.fleet;

import io.otedama.accounting.Accounting;
import io.otedama.chain.Hash256;
import io.otedama.chain.ShareTarget;
import io.otedama.history.UptimeRows;
import io.otedama.spi.AccountSums;
import io.otedama.spi.BootRecord;
import io.otedama.spi.InMemoryJournal;
import io.otedama.spi.JobRecord;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.RecordView;
import io.otedama.spi.ShareRecord;
import io.otedama.spi.WorkerMark;
import io.otedama.spi.WorkerMarkRecord;
import io.otedama.spi.WorkerRecord;
import io.otedama.testkit.PlainJob;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Feeds the records of a {@link SimulatedFleet} to the real {@link UptimeRows}. Shares and jobs bypass the journal, which would not fit in memory. */
final class SimulatedReport {
    private static final int BITS = 0x1702c070;

    private final InMemoryJournal journal = new InMemoryJournal();
    private final Accounting accounting = new Accounting(journal);
    private final JournalCursor cursor = journal.readFrom(1);
    private final UptimeRows uptime = new UptimeRows();
    private final ByteBuffer bytes = ByteBuffer.allocate(4_096).order(ByteOrder.LITTLE_ENDIAN);
    private final ShareRecord share = new ShareRecord();
    private final byte[] hash = new byte[Hash256.BYTES];
    private final Map<String, Integer> ids = new HashMap<>();

    SimulatedReport() {
        append(new BootRecord().encode(bytes, 0, 1, Hash256.ZERO, "fleet").withNewestRules());
    }

    private void append(RecordView record) {
        journal.append(record);
        cursor.next();
        accounting.apply(cursor.record());
        uptime.apply(cursor.record(), accounting);
    }

    int idOf(String worker, String account) {
        if (ids.putIfAbsent(worker, ids.size() + 1) == null) {
            append(WorkerRecord.of(0, ids.size(), worker, account, false));
        }
        return ids.get(worker);
    }

    void share(long millis, int worker, ShareTarget target) {
        uptime.apply(share.encode(bytes, millis, 1, worker, 0, hash, target, BITS), accounting);
    }

    void job(long millis) {
        uptime.apply(new JobRecord().encode(bytes, millis, new PlainJob(1, Hash256.ZERO, BITS), 1, 1, 0), accounting);
    }

    void mark(long millis, WorkerMark mark) {
        append(WorkerMarkRecord.of(millis, mark));
    }

    List<WorkerMark> marks() {
        return accounting.registry().workerMarks().all();
    }

    /** Returns each account's uptime since the last call. */
    Map<String, Double> takePercentages() {
        Map<String, AccountSums> sums = new HashMap<>();
        uptime.take(accounting)
                .forEach(row -> sums.computeIfAbsent(row.account(), name -> new AccountSums())
                        .add(row));
        Map<String, Double> percentages = new TreeMap<>();
        sums.forEach((account, sum) -> percentages.put(account, 100.0 * sum.online / sum.expected));
        return percentages;
    }
}
