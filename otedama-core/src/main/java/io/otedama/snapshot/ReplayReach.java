package io.otedama.snapshot;

import io.otedama.chain.Hash256;
import io.otedama.internal.RecentMap;
import io.otedama.session.Worker;
import io.otedama.share.DuplicateFilter;
import io.otedama.spi.JobRecord;
import io.otedama.spi.RecordType;
import io.otedama.spi.RecordView;
import java.util.ArrayDeque;
import java.util.Map;

/**
 * Computes how far back a start-up replay must read to rebuild the state that snapshots do not hold. Not thread-safe.
 *
 * <p>The duplicate filter holds the share hashes for the last {@value DuplicateFilter#BLOCKS_KEPT} chain tips. Which
 * tips those are, and when each entered the filter, follows from the job records alone, so a replay from the earliest
 * of those records rebuilds the same sets. A share is always journaled after its job, and a job expires before its tip
 * is dropped from the filter. Every share that could be resubmitted is therefore among those replayed.
 *
 * <p>The replay also reaches back {@link Worker#REMEMBER_MILLIS}, for the workers' last difficulties and hashrates.
 */
final class ReplayReach {
    private static final long MARK_INTERVAL_MS = 60_000;
    private static final int MAX_MARKS = (int) (Worker.REMEMBER_MILLIS / MARK_INTERVAL_MS) + 1;

    private final JobRecord job = new JobRecord();

    /**
     * The sequence of the job record with which each previous block entered the duplicate filter. Entries are evicted
     * in the same order as there.
     */
    private final Map<Hash256, Long> firstJobByTip = RecentMap.byUse(DuplicateFilter.BLOCKS_KEPT);

    private final ArrayDeque<Mark> marks = new ArrayDeque<>(MAX_MARKS + 1);
    private long lastMillis;

    /**
     * Observes a record. Records must arrive in journal order, starting at the first record or at a sequence that
     * {@link #replayFrom} returned earlier.
     */
    void onRecord(RecordView record) {
        lastMillis = record.epochMillis();
        if (record.type() != RecordType.JOB) {
            return;
        }
        job.wrap(record);
        // This counts as a use even if the block is already present.
        firstJobByTip.putIfAbsent(job.previousBlock(), record.sequence());
        Mark last = marks.peekLast();
        if (last == null || record.epochMillis() - last.epochMillis >= MARK_INTERVAL_MS) {
            marks.add(new Mark(record.epochMillis(), record.sequence()));
            if (marks.size() > MAX_MARKS) {
                marks.remove();
            }
        }
    }

    /**
     * Returns the sequence of the first record that a start-up must replay.
     *
     * @param sequence the sequence of the last record so far
     */
    long replayFrom(long sequence) {
        long first = firstJobByTip.values().stream().reduce(sequence + 1, Math::min);
        for (Mark mark : marks) {
            if (lastMillis - mark.epochMillis <= Worker.REMEMBER_MILLIS) {
                first = Math.min(first, mark.sequence);
            }
        }
        return first;
    }

    private record Mark(long epochMillis, long sequence) {}
}
