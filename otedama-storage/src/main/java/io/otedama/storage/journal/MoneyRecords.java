package io.otedama.storage.journal;

import io.otedama.spi.RecordView;
import io.otedama.spi.ShareRecord;

/**
 * Tells records that decide about money from those of which a power loss may cost the last ones, if the operator chose so.
 * What follows from them is out in the world at once: a transaction, a coinbase. Not thread-safe.
 */
final class MoneyRecords {
    private final ShareRecord share = new ShareRecord();

    boolean has(RecordView record) {
        return switch (record.type()) {
            case SHARE -> ((ShareRecord) share.wrap(record)).isBlock();
            case WORKER, JOB, BEST_SHARE -> false;
            default -> true;
        };
    }
}
