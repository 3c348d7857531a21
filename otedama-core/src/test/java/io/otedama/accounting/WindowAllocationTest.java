package io.otedama.accounting;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.ShareTarget;
import io.otedama.internal.LittleEndian;
import io.otedama.ledger.AccountTable;
import io.otedama.payout.CreditedShare;
import io.otedama.payout.SchemeContext;
import io.otedama.payout.ShareTail;
import io.otedama.payout.SlidingWindow;
import io.otedama.payout.SlidingWindow.Worker;
import io.otedama.spi.InMemoryJournal;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.ShareRecord;
import io.otedama.spi.WorkerRecord;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A window reads each share's time and worker, at its head and at its tail, without allocating. */
class WindowAllocationTest implements SchemeContext {
    private static final int WORKERS = 500;
    private static final int SHARES = 30_000;

    private final InMemoryJournal journal = new InMemoryJournal();
    private final WorkerAccounts workers = new WorkerAccounts(new AccountTable());

    @Override
    public ShareTail openTail() {
        return new JournalTail(
                new SchemeTails.Source(journal, workers, new PayoutPauses(), new TailReader()), () -> Long.MAX_VALUE);
    }

    @Override
    public int feeBasisPoints() {
        return 0;
    }

    @Test
    void workersThatLeftWindowCauseNoAllocation() {
        ByteBuffer bytes = LittleEndian.bytes(512);
        ShareTarget target = ShareTarget.of(Difficulty.ONE, 1);
        SlidingWindow window = SlidingWindow.byTime(this, Duration.ofMillis(3)).perWorker();
        CreditedShare share = new CreditedShare(workers::keptName);
        for (int id = 0; id < SHARES; id++) {
            workers.add(new WorkerRecord().encode(bytes, 1, id, "rig" + id, "miner"));
            ShareRecord record = new ShareRecord().encode(bytes, id, 1, id, 0, new byte[Hash256.BYTES], target, 1);
            record.assignSequence(journal.append(record));
            window.onShare(share.set(record, workers.account(id), 0));
        }
        assertThat(window.byWorker().keySet()).map(Worker::name).containsExactly("rig29997", "rig29998", "rig29999");

        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        var unused = window.byWorker();
        assertThat(threads.getCurrentThreadAllocatedBytes() - before)
                .as("bytes")
                .isLessThan(10L * SHARES);
    }

    @Test
    void timeWindowWithPerWorkerSumsAllocatesNothing() {
        ByteBuffer bytes = LittleEndian.bytes(512);
        ShareTarget target = ShareTarget.of(Difficulty.ONE, 1);
        for (int id = 0; id < WORKERS; id++) {
            workers.add(new WorkerRecord().encode(bytes, 1, id, "rig" + id, "miner" + id / 2));
        }
        for (int i = 0; i < SHARES; i++) {
            journal.append(new ShareRecord().encode(bytes, i, 1, i % WORKERS, 0, new byte[Hash256.BYTES], target, 1));
        }
        SlidingWindow window =
                SlidingWindow.byTime(this, Duration.ofMillis(2L * WORKERS)).perWorker();
        CreditedShare share = new CreditedShare(workers::keptName);
        ShareRecord record = new ShareRecord();
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = 0;
        try (JournalCursor all = journal.readFrom(1)) {
            while (all.next()) {
                record.wrap(all.record());
                window.onShare(share.set(record, workers.account(record.workerId()), 0));
                before = record.sequence() == SHARES / 3 ? threads.getCurrentThreadAllocatedBytes() : before;
            }
        }
        assertThat(threads.getCurrentThreadAllocatedBytes() - before)
                .as("bytes")
                .isLessThan(SHARES / 3);
        assertThat(window.byWorker()).hasSize(WORKERS);
    }
}
