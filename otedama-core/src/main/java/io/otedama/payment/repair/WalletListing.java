package io.otedama.payment.repair;

import io.otedama.chain.Hash256;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.JournalSource;
import io.otedama.spi.RecordType;
import io.otedama.spi.WalletListingRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The unrecorded transactions that the wallet listed when a started pool first read its history.
 *
 * @param sequence its position in the journal
 * @param epochMillis the pool's time
 * @param nodeMillis the time that the node had last reported; 0 if it is unknown
 * @param restore identifies the ledger's latest restore by its boundary; 0 if there was none
 * @param height the height of the chain
 */
record WalletListing(long sequence, long epochMillis, long nodeMillis, long restore, int height, Set<Hash256> txids) {
    WalletListingRecord toRecord() {
        return WalletListingRecord.of(epochMillis, nodeMillis, restore, height, txids);
    }

    /** Scans the journal. */
    static List<WalletListing> readAll(JournalSource journal) {
        List<WalletListing> listings = new ArrayList<>();
        try (JournalCursor cursor = journal.readWithoutShares(journal.firstSequence())) {
            while (cursor.next()) {
                if (cursor.record().type() == RecordType.WALLET_LISTING) {
                    listings.add(of(WalletListingRecord.of(cursor.record())));
                }
            }
        }
        return listings;
    }

    private static WalletListing of(WalletListingRecord record) {
        return new WalletListing(
                record.sequence(),
                record.epochMillis(),
                record.nodeMillis(),
                record.restoreMillis(),
                record.height(),
                Set.copyOf(record.txids()));
    }
}
