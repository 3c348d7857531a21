package io.otedama.pipeline;

import io.otedama.chain.Difficulty;
import io.otedama.chain.Target;
import io.otedama.internal.LittleEndian;
import io.otedama.metrics.BestShares;
import io.otedama.session.Worker;
import io.otedama.share.ShareCandidate;
import io.otedama.spi.BestShareRecord;
import io.otedama.spi.BootRecord;
import io.otedama.spi.RecordView;
import java.math.BigDecimal;
import org.agrona.collections.Int2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Creates a journal record whenever a share is its worker's best of the day. Of n shares, about ln(n) set a new best,
 * which is roughly ten per worker and day. Every other share costs only one division and one comparison. Journal thread
 * only.
 */
final class BestShareRecords {
    /**
     * Records of one worker and day that honest work never reaches. A miner that sorts its shares does: from then on a share has to be
     * twice as good as the last, which its work soon cannot give.
     */
    static final int MAX_A_DAY = 64;

    /** The difficulty of a proof of work of 2^256. */
    private final double unit;

    /** What a worker's statistics learn only when the batch is durable, by worker id. */
    private final Int2ObjectHashMap<Written> written = new Int2ObjectHashMap<>();

    private boolean allowed;

    private static final class Written {
        private BestShares best = BestShares.NONE;
        private int today;
    }

    BestShareRecords(long shareMultiplier) {
        unit = Target.DIFFICULTY_1.toBigInteger().doubleValue() * 0x1p-256 * shareMultiplier;
    }

    /** Machines of an older version may share the journal: its format says whether all of them know these records. */
    void onBoot(RecordView boot) {
        allowed = ((BootRecord) new BootRecord().wrap(boot)).keepsBestShares();
    }

    /**
     * @return null for all but a new best
     */
    @Nullable
    RecordView of(Worker worker, ShareCandidate share, long nowMillis) {
        double difficulty = unit / ProofHashes.fraction(share);
        if (!allowed || difficulty <= worker.statistics().bestShares().today(nowMillis)) {
            return null;
        }
        Written its = written.computeIfAbsent(worker.id(), (int id) -> new Written());
        double before = its.best.today(nowMillis);
        int count = before == 0 ? 0 : its.today;
        if (difficulty <= (count < MAX_A_DAY ? before : 2 * before)) {
            return null;
        }
        its.best = its.best.with(difficulty, nowMillis);
        its.today = count + 1;
        return new BestShareRecord()
                .encode(
                        LittleEndian.bytes(BestShareRecord.BYTES),
                        nowMillis,
                        worker.id(),
                        Difficulty.of(BigDecimal.valueOf(difficulty)));
    }

    /** The journal has not kept a share of this worker, which may come again. */
    void takeBack(Worker worker) {
        written.remove(worker.id());
    }
}
