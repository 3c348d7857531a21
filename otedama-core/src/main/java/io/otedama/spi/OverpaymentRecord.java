package io.otedama.spi;

import io.otedama.annotation.Internal;
import io.otedama.chain.Hash256;
import io.otedama.internal.LittleEndian;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A journal record of what a wallet transaction paid beyond its payees' balances, typically from credits that a
 * restored backup lacks. It opens the accounts that it names, and takes effect with the {@link PaymentIntentRecord}
 * that records the transaction in the ledger. Until then, a later record of this type replaces it. A record of
 * format 2 describes a
 * coinbase that the backup lacks. It has the block's hash as its txid, and takes effect at once.
 *
 * <p>These fields follow the 24-byte {@linkplain RecordView record header}. A text is stored as a 2-byte length
 * followed by that many ASCII characters.
 *
 * <pre>
 * offset  bytes   field
 * 24      32      txid
 * 56      4       newest block of the pool that it may have paid
 * 60      4       highest chain height at which it may have been made
 * 64      8       time until which the journal has all earlier work
 * 72      varies  for each payee: amount (8 bytes) and account (text)
 * </pre>
 */
@Internal
public final class OverpaymentRecord extends RecordView {
    private static final int PAYEES_OFFSET = 72;
    private static final byte COINBASE_FORMAT = 2;

    /**
     * When a transaction was made, which decides the credits that it may have paid.
     *
     * @param newestPaidBlock the height of the newest block on which it may have paid for work
     * @param chainHeight an upper bound on the height of the chain at that moment
     * @param completeUntilMillis the journal contains all work from before this time, in epoch milliseconds
     */
    public record Timing(int newestPaidBlock, int chainHeight, long completeUntilMillis) {

        /**
         * Returns the height of the newest block whose reward it may have paid, which must have been mature by then.
         *
         * @param maturity in confirmations; 0 if it is unknown
         */
        public int newestPaidReward(int maturity) {
            return Math.min(newestPaidBlock, Math.max(newestPaidBlock, chainHeight) - maturity + 1);
        }
    }

    public OverpaymentRecord() {}

    /** Returns a new view of the same bytes, which must be a record of this type. */
    public static OverpaymentRecord of(RecordView record) {
        return (OverpaymentRecord) new OverpaymentRecord().wrap(record);
    }

    /**
     * Creates a record in a buffer of its own.
     *
     * @param amounts base units by account name; 0 only opens the account
     */
    public static OverpaymentRecord of(long epochMillis, Hash256 txid, Timing timing, Map<String, Long> amounts) {
        int length = PAYEES_OFFSET
                + amounts.keySet().stream()
                        .mapToInt(name -> Long.BYTES + textBytes(name))
                        .sum();
        ByteBuffer bytes = LittleEndian.bytes(length);
        OverpaymentRecord record = new OverpaymentRecord();
        record.begin(bytes, RecordType.OVERPAYMENT, length, epochMillis);
        record.putHash(24, txid);
        bytes.putInt(56, timing.newestPaidBlock()).putInt(60, timing.chainHeight());
        bytes.putLong(64, timing.completeUntilMillis());
        int position = PAYEES_OFFSET;
        for (Map.Entry<String, Long> payee : amounts.entrySet()) {
            bytes.putLong(position, payee.getValue());
            record.putText(position + Long.BYTES, payee.getKey());
            position += Long.BYTES + textBytes(payee.getKey());
        }
        return record;
    }

    /** Creates the record for a coinbase. Only corrections are offset against it: its timing precedes all other credits. */
    public static OverpaymentRecord ofCoinbase(long epochMillis, Hash256 block, Map<String, Long> amounts) {
        OverpaymentRecord record = of(epochMillis, block, new Timing(-1, -1, Long.MAX_VALUE), amounts);
        record.buffer.put(FORMAT_OFFSET, COINBASE_FORMAT);
        return record;
    }

    /** Returns whether the record was created by {@link #ofCoinbase}. */
    public boolean isCoinbase() {
        return format() == COINBASE_FORMAT;
    }

    public Hash256 txid() {
        return hash(24);
    }

    public Timing timing() {
        return new Timing(buffer.getInt(offset + 56), buffer.getInt(offset + 60), buffer.getLong(offset + 64));
    }

    /** Returns base units by account name, in the stored order. */
    public Map<String, Long> amounts() {
        Map<String, Long> amounts = new LinkedHashMap<>();
        for (int position = PAYEES_OFFSET;
                position < length();
                position += Long.BYTES + textBytesAt(position + Long.BYTES)) {
            amounts.put(text(position + Long.BYTES), buffer.getLong(offset + position));
        }
        return amounts;
    }
}
