package io.otedama.pool.drill;

import io.otedama.chain.Hash256;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.JournalSource;
import io.otedama.spi.RecordType;
import io.otedama.spi.ShareRecord;
import io.otedama.spi.WorkerRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Checks that every share that the pool acknowledged is in the journal exactly once.
 *
 * @param lost header hashes of acknowledged shares that the journal lacks
 * @param again sequence numbers of records that credit a share for the second time
 */
public record ShareAudit(Set<Hash256> lost, List<Long> again) {
    /**
     * Audits a journal.
     *
     * @param acknowledged the header hashes of the shares that the pool reported to miners as accepted
     */
    public static ShareAudit of(JournalSource journal, Set<Hash256> acknowledged) {
        Set<Hash256> credited = new HashSet<>();
        List<Long> duplicates = new ArrayList<>();
        forEachShare(journal, (share, worker) -> {
            if (!credited.add(share.headerHash())) {
                duplicates.add(share.sequence());
            }
        });
        Set<Hash256> lost = new HashSet<>(acknowledged);
        credited.forEach(lost::remove);
        return new ShareAudit(lost, duplicates);
    }

    /**
     * Passes each share to the action in journal order, with its worker's name, which is empty if the journal has none.
     */
    static void forEachShare(JournalSource journal, BiConsumer<ShareRecord, String> action) {
        Map<Integer, String> names = new HashMap<>();
        WorkerRecord worker = new WorkerRecord();
        ShareRecord share = new ShareRecord();
        try (JournalCursor cursor = journal.readFrom(1)) {
            while (cursor.next()) {
                if (cursor.record().type() == RecordType.WORKER) {
                    worker.wrap(cursor.record());
                    names.put(worker.workerId(), worker.workerName());
                } else if (cursor.record().type() == RecordType.SHARE) {
                    share.wrap(cursor.record());
                    action.accept(share, names.getOrDefault(share.workerId(), ""));
                }
            }
        }
    }
}
