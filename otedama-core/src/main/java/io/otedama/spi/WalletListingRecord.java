package io.otedama.spi;

import io.otedama.annotation.Internal;
import io.otedama.chain.Hash256;
import io.otedama.internal.LittleEndian;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A journal record of wallet transactions that had no verdict when the pool first saw them. They cannot have paid what was earned
 * after this record. It requires a {@link BootRecord} of
 * format 16. These fields follow the 24-byte {@linkplain RecordView record header}:
 *
 * <pre>
 * offset  bytes   field
 * 24      8       unused; earlier releases wrote when the ledger's latest restore was opened
 * 32      4       height of the chain
 * 36      4       number of transactions
 * 40      varies  their txids (32 each)
 * varies  8       unused or absent; earlier releases wrote the time that the primary coin's node last reported
 * varies  1       1 if a running pool saw the transactions appear; otherwise 0 or absent
 * </pre>
 */
@Internal
public final class WalletListingRecord extends RecordView {

    private static final int RESTORE_OFFSET = 24;
    private static final int HEIGHT_OFFSET = 32;
    private static final int COUNT_OFFSET = 36;
    private static final int TXIDS_OFFSET = 40;

    private WalletListingRecord() {}

    /** Returns a new view of the same bytes, which must be a record of this type. */
    public static WalletListingRecord of(RecordView record) {
        return (WalletListingRecord) new WalletListingRecord().wrap(record);
    }

    /** Creates the record of one transaction in a buffer of its own. */
    public static WalletListingRecord sighting(long epochMillis, int height, Hash256 txid, boolean isWitnessed) {
        int length = witnessOffset(1) + 1;
        WalletListingRecord record = new WalletListingRecord();
        record.begin(LittleEndian.bytes(length), RecordType.WALLET_LISTING, length, epochMillis);
        record.buffer.putInt(HEIGHT_OFFSET, height).putInt(COUNT_OFFSET, 1).put(witnessOffset(1), (byte)
                (isWitnessed ? 1 : 0));
        record.putHash(txidOffset(0), txid);
        return record;
    }

    private static int witnessOffset(int count) {
        return txidOffset(count) + Long.BYTES;
    }

    public boolean isWitnessed() {
        int position = witnessOffset(buffer.getInt(offset + COUNT_OFFSET));
        return position < length() && buffer.get(offset + position) == 1;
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
