package io.otedama.pipeline;

import io.otedama.chain.Difficulty;
import io.otedama.chain.Target;
import io.otedama.internal.LittleEndian;
import io.otedama.session.Worker;
import io.otedama.share.ShareCandidate;
import io.otedama.spi.BestShareRecord;
import io.otedama.spi.BootRecord;
import io.otedama.spi.RecordView;
import java.math.BigDecimal;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Creates a journal record whenever a share is its worker's best of the day. Of n shares, about ln(n) set a new best,
 * which is roughly ten per worker and day. Every other share costs only one division and one comparison. Journal thread
 * only.
 */
final class BestShareRecords {
    /**
     * A number of records per worker and day that honest mining never reaches, but a miner that sorts its shares does.
     * Beyond it, a share must be twice as good as the previous best, which the miner soon cannot achieve.
     */
    static final int MAX_RECORDS_PER_DAY = 64;

    /** The difficulty of a proof-of-work hash of 2^256. */
    private final double maxHashDifficulty;

    /**
     * The best shares appended so far, until their worker is evicted. A worker's statistics are updated only once the batch is durable.
     */
    private final Map<Worker, Written> written = new WeakHashMap<>();

    private boolean enabled;

    private static final class Written {
        private long day;
        private double best;
        private int recordsToday;
    }

    BestShareRecords(long shareMultiplier) {
        maxHashDifficulty = Target.DIFFICULTY_1.toBigInteger().doubleValue() * 0x1p-256 * shareMultiplier;
    }

    /**
     * Enables these records if the journal's format allows them. Cluster nodes of an older version may share the
     * journal, and its format shows whether all of them support these records.
     */
    void onBoot(RecordView boot) {
        enabled = BootRecord.of(boot).keepsBestShares();
    }

    /** Returns a record if the share is the worker's new best of the day, or else null. */
    @Nullable
    RecordView of(Worker worker, ShareCandidate share, long nowMillis) {
        double difficulty = maxHashDifficulty / ProofHashes.fraction(share);
        if (!enabled || difficulty <= worker.statistics().bestShares().today(nowMillis)) {
            return null;
        }
        Written entry = written.computeIfAbsent(worker, key -> new Written());
        long today = TimeUnit.MILLISECONDS.toDays(nowMillis);
        double previousBest = entry.day == today ? entry.best : 0;
        int count = previousBest == 0 ? 0 : entry.recordsToday;
        if (difficulty <= (count < MAX_RECORDS_PER_DAY ? previousBest : 2 * previousBest)) {
            return null;
        }
        entry.day = today;
        entry.best = difficulty;
        entry.recordsToday = count + 1;
        return new BestShareRecord()
                .encode(
                        LittleEndian.bytes(BestShareRecord.BYTES),
                        nowMillis,
                        worker.id(),
                        Difficulty.of(BigDecimal.valueOf(difficulty)));
    }

    /** Discards the worker's entry after the journal failed to store one of its shares, which may be resubmitted. */
    void rollBack(Worker worker) {
        written.remove(worker);
    }
}
