package io.otedama.pipeline;

import io.otedama.internal.RecentMap;
import io.otedama.session.Worker;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.MergedRecord;
import io.otedama.spi.RecordType;
import io.otedama.spi.RecordView;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The workers that found the latest blocks. If a block's share is rejected, its finder may be missing from the journal,
 * and may leave the worker table before the block is recorded. Thread-safe.
 */
final class RecentFinders {
    private final Map<Integer, Worker> byId = RecentMap.byUse(JournalRetryQueue.MAX_QUEUED);

    synchronized void add(Worker finder) {
        byId.put(finder.id(), finder);
    }

    synchronized @Nullable Worker find(int workerId) {
        return byId.get(workerId);
    }

    /** Returns the finder if this is the record of a newly found block of any coin, or else null. */
    @Nullable
    Worker of(RecordView record) {
        if (record.type() == RecordType.MERGED) {
            return of(MergedRecord.of(record).record());
        }
        BlockRecord block = record.type() == RecordType.BLOCK ? BlockRecord.of(record) : null;
        return block != null && block.status() == BlockRecord.Status.FOUND ? find(block.workerId()) : null;
    }
}
