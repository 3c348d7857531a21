package io.otedama.accounting;

import io.otedama.spi.RecordView;
import io.otedama.spi.RegionBatchRecord;

/**
 * Credits the backlog of regional servers. They send it again after a restore, when the wallet may already have paid
 * for it. Not thread-safe.
 */
final class RemoteCredits {
    private final LedgerState state;

    RemoteCredits(LedgerState state) {
        this.state = state;
    }

    /** Call before each record is applied. */
    void before(RecordView record) {
        int height = state.regions.backlogCreditedBy(record);
        if (height > 0) {
            state.restoreOffsets.creditRemoteShares(height, state.schemes::publishTerms);
            state.regions.onBacklogCredited();
            state.reconciliations.onBacklog(height);
        }
    }

    void onBatch(RegionBatchRecord batch) {
        state.regions.onBatch(batch);
        state.schemes.rewards().onBatch(batch);
        if (batch.backlogHeight() > 0) {
            state.schemes.publishTerms(); // Credits all earlier shares, which the batch's credit must not include.
        }
    }
}
