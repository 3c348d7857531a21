package io.otedama.payment;

import io.otedama.accounting.Accounting;
import io.otedama.ledger.Bucket;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.JournalSource;
import io.otedama.spi.RecordType;
import io.otedama.spi.RecordView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What accounts have earned with blocks that were found after the wallet sent something: it cannot have paid for them. Reads the whole
 * journal, as a start without a snapshot does.
 */
final class EarningsByBlock {
    private final List<Earned> all = new ArrayList<>();
    private final BlockRecord block = new BlockRecord();

    /** Of the record that is applied, when a block becomes mature with it; 0 otherwise. */
    private int height;

    /** A posting to what an account is owed. */
    private record Earned(int height, int account, long units) {}

    /**
     * @param journal one that has lost its first records tells nothing
     * @param lastSequence a record that is there
     */
    EarningsByBlock(JournalSource journal, long lastSequence) {
        if (journal.firstSequence() > 1) {
            return;
        }
        try (Accounting books = new Accounting(journal, this::onPosting);
                JournalCursor cursor = journal.readFrom(1)) {
            while (cursor.next() && cursor.record().sequence() <= lastSequence) {
                height = matureHeight(cursor.record());
                books.apply(cursor.record());
            }
            all.replaceAll(one -> new Earned(one.height, books.ledger().owner(one.account), one.units));
        }
    }

    private int matureHeight(RecordView record) {
        if (record.type() != RecordType.BLOCK) {
            return 0;
        }
        block.wrap(record);
        return block.status() == Status.MATURE ? block.height() : 0;
    }

    private void onPosting(long sequence, int account, Bucket bucket, long delta) {
        if (height > 0 && bucket == Bucket.PAYABLE) {
            all.add(new Earned(height, account, delta));
        }
    }

    /** Base units by the number of the account, of blocks above this height. */
    Map<Integer, Long> above(int newest) {
        Map<Integer, Long> earned = new HashMap<>();
        for (Earned one : all) {
            if (one.height > newest) {
                earned.merge(one.account, one.units, Math::addExact);
            }
        }
        return earned;
    }
}
