package io.otedama.offline;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.JournalScan;
import io.otedama.chain.Hash256;
import io.otedama.coin.JournalStarts;
import io.otedama.coin.JournalStarts.Job;
import io.otedama.coin.JournalStarts.Start;
import io.otedama.payout.PayoutTerms;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.ConfigRecord;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.JournalSource;
import io.otedama.spi.RecordType;
import io.otedama.spi.RecordView;
import io.otedama.spi.ShareRecord;
import io.otedama.spi.SplitRecord;
import io.otedama.spi.WeighingRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Scans a journal for blocks whose reward was distributed wrongly because they were recorded late. A block counts as
 * late if its job belongs to an earlier run of the pool and the share that solved it is missing from the journal. Not
 * thread-safe.
 */
public final class LateBlockSearch {
    /** The API's {@code LedgerAudit.LateBlock.Fault} documents these. */
    public enum Fault {
        WRONG_MOMENT,
        SPLIT_FORGOTTEN,
        NOT_SHARED
    }

    /** @param sequence the journal record that first reported the block */
    public record Finding(Hash256 hash, int height, long sequence, Fault fault) {}

    private final JournalSource journal;
    private final JournalStarts starts = new JournalStarts();
    private final Map<Hash256, Long> weighedAt = new HashMap<>();
    private final Map<Hash256, Status> blocks = new HashMap<>();
    private final List<Finding> late = new ArrayList<>();
    private boolean countsShares;
    private long lastRecord;
    private long lastShare;
    private long lastTerms;
    private long lastSplit;

    private LateBlockSearch(JournalSource journal) {
        this.journal = journal;
        this.countsShares = journal.firstSequence() > 1; // the payout scheme's record may have been pruned
        this.lastRecord = journal.firstSequence() - 1;
    }

    /** Returns the affected blocks, except orphans, which pay nobody. */
    public static List<Finding> run(JournalSource journal) {
        LateBlockSearch search = new LateBlockSearch(journal);
        JournalScan.withoutShares(journal, journal.firstSequence(), search::apply);
        search.late.removeIf(block -> search.blocks.get(block.hash()) == Status.ORPHANED);
        return search.late;
    }

    private void apply(RecordView record) {
        long sequence = record.sequence();
        lastShare = sequence > lastRecord + 1 ? sequence - 1 : lastShare;
        lastRecord = sequence;
        starts.apply(record);
        switch (record.type()) {
            case CONFIG -> {
                lastTerms = sequence;
                countsShares = countsShares || weighsShares(ConfigRecord.of(record));
            }
            case SPLIT -> lastSplit = Math.max(lastSplit, SplitRecord.of(record).splitId());
            case WEIGHING -> {
                WeighingRecord weighing = WeighingRecord.of(record);
                weighedAt.put(weighing.block(), weighing.moment());
            }
            case BLOCK -> {
                BlockRecord block = BlockRecord.of(record);
                if (blocks.put(block.hash(), block.status()) == null && block.status() == Status.FOUND) {
                    fault(block)
                            .ifPresent(fault -> late.add(new Finding(block.hash(), block.height(), sequence, fault)));
                }
            }
            default -> {}
        }
    }

    /** Whether the recorded scheme weighs shares. A scheme that is not available here is assumed to. */
    private static boolean weighsShares(ConfigRecord record) {
        PayoutTerms terms = new PayoutTerms(record.scheme(), PayoutTerms.parametersOf(record.parameters()), 0, 0, "");
        return !terms.scheme().isEmpty() && (!terms.problems().isEmpty() || terms.weighsShares());
    }

    private Optional<Fault> fault(BlockRecord block) {
        Long weighedSequence = weighedAt.get(block.hash());
        if (block.splitId() == Accounting.UNKNOWN_SPLIT
                || (weighedSequence != null && weighedSequence == WeighingRecord.NO_MOMENT)) {
            return Optional.of(Fault.NOT_SHARED);
        }
        if (block.splitId() > 0 && lastSplit - block.splitId() >= Accounting.KEPT_SPLITS) {
            return Optional.of(Fault.SPLIT_FORGOTTEN);
        }
        Predicate<Start> hasJob = start -> job(start, block).isPresent();
        return starts.find(hasJob)
                .filter(start -> weighedSequence == null && start.hasEnded())
                .filter(start -> lastTerms > start.lastSequence() || (countsShares && lastShare > start.lastSequence()))
                .filter(start -> !hasShare(start, block))
                .map(start -> Fault.WRONG_MOMENT);
    }

    /** Finds the block's job. The job does not carry the height of a merge-mined chain. */
    private Optional<Job> job(Start start, BlockRecord block) {
        return start.job(block.jobNumber()).filter(job -> !journal.isPoolPaid() || job.height() == block.height());
    }

    private boolean hasShare(Start start, BlockRecord block) {
        ShareRecord share = new ShareRecord();

        try (JournalCursor cursor =
                journal.readFrom(job(start, block).orElseThrow().sequence())) {
            while (cursor.next() && cursor.record().sequence() <= start.lastSequence()) {
                share.wrap(cursor.record());
                if (share.type() == RecordType.SHARE
                        && share.isBlock()
                        && share.headerHash().equals(block.hash())) {
                    return true;
                }
            }
        }
        return false;
    }
}
