package io.otedama.spi;

import io.otedama.annotation.Internal;
import io.otedama.chain.Hash256;
import io.otedama.internal.LittleEndian;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * A journal record of the transactions that the wallet had, and the journal lacked, at their first comparison after a restart or
 * restore. It shows whether a transaction is older than that start, even if a clock is wrong. It requires a {@link BootRecord} of
 * format 16. These fields follow the 24-byte {@linkplain RecordView record header}:
 *
 * <pre>
 * offset  bytes   field
 * 24      8       when the ledger's latest restore was opened, in epoch milliseconds; 0 if there was none
 * 32      4       height of the chain
 * 36      4       number of transactions
 * 40      varies  their txids (32 each)
 * varies  8       the time that the primary coin's node last reported, in epoch milliseconds; 0 or absent if it is unknown
 * </pre>
 */
@Internal
public final class WalletListingRecord extends RecordView {
    /** This many still fit into the wrapper of a merge-mined coin's record. */
    public static final int MAX_TXIDS = 8_000;

    private static final int RESTORE_OFFSET = 24;
    private static final int HEIGHT_OFFSET = 32;
    private static final int COUNT_OFFSET = 36;
    private static final int TXIDS_OFFSET = 40;

    private WalletListingRecord() {}

    /** Returns a new view of the same bytes, which must be a record of this type. */
    public static WalletListingRecord of(RecordView record) {
        return (WalletListingRecord) new WalletListingRecord().wrap(record);
    }

    /**
     * Creates a record in a buffer of its own.
     *
     * @throws IllegalArgumentException if there are more than {@link #MAX_TXIDS} transactions
     */
    public static WalletListingRecord of(
            long epochMillis, long nodeMillis, long restoreMillis, int height, Set<Hash256> txids) {
        if (txids.size() > MAX_TXIDS) {
            throw new IllegalArgumentException(
                    "a wallet listing has at most " + MAX_TXIDS + " transactions, not " + txids.size());
        }
        List<Hash256> sorted = txids.stream().sorted().toList();
        int length = txidOffset(sorted.size()) + Long.BYTES;
        WalletListingRecord record = new WalletListingRecord();
        record.begin(LittleEndian.bytes(length), RecordType.WALLET_LISTING, length, epochMillis);
        record.buffer
                .putLong(RESTORE_OFFSET, restoreMillis)
                .putInt(HEIGHT_OFFSET, height)
                .putInt(COUNT_OFFSET, sorted.size())
                .putLong(txidOffset(sorted.size()), nodeMillis);
        for (int i = 0; i < sorted.size(); i++) {
            record.putHash(txidOffset(i), sorted.get(i));
        }
        return record;
    }

    private static int txidOffset(int index) {
        return TXIDS_OFFSET + index * Hash256.BYTES;
    }

    public long nodeMillis() {
        int position = txidOffset(buffer.getInt(offset + COUNT_OFFSET));
        return position < length() ? buffer.getLong(offset + position) : 0;
    }

    public long restoreMillis() {
        return buffer.getLong(offset + RESTORE_OFFSET);
    }

    public int height() {
        return buffer.getInt(offset + HEIGHT_OFFSET);
    }

    public List<Hash256> txids() {
        return IntStream.range(0, buffer.getInt(offset + COUNT_OFFSET))
                .mapToObj(index -> hash(txidOffset(index)))
                .toList();
    }
}
