package io.otedama.spi;

import io.otedama.annotation.Internal;
import io.otedama.chain.Hash256;
import io.otedama.internal.LittleEndian;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A journal record that moves payable balance from a named account to the accounts of its payout addresses, which the
 * wallet then pays.
 *
 * <p>These fields follow the 24-byte {@linkplain RecordView record header}, without padding. A text is stored as a
 * 2-byte length followed by that many ASCII characters.
 *
 * <pre>
 * bytes   field
 * 8       version of the account from which the amounts were computed
 * 8       id of the split; 0 if there is none
 * text    name of the account
 * 4       number of addresses; for each: the address (text) and its amount (8 bytes)
 * </pre>
 *
 * <p>Format 2 is a <em>charge</em>: a transfer that a wallet transaction has already paid, and that the journal lacked.
 * It ends with that transaction's id (32 bytes) and time (8 bytes).
 */
@Internal
public final class TransferRecord extends RecordView {
    /** The {@link #splitId} of a transfer that does not count towards the proportions of a split. */
    public static final long NO_SPLIT = 0;

    private static final int SPLIT_OFFSET = 32;
    private static final int NAME_OFFSET = 40;
    private static final byte CHARGE_FORMAT = 2;
    private static final int CHARGE_BYTES = Hash256.BYTES + Long.BYTES;

    public TransferRecord() {}

    /** Returns a new view of the same bytes, which must be a record of this type. */
    public static TransferRecord of(RecordView record) {
        return (TransferRecord) new TransferRecord().wrap(record);
    }

    /**
     * Creates a record in a buffer of its own.
     *
     * @param amounts base units by canonical address
     */
    public static TransferRecord of(long epochMillis, String account, long version, Map<String, Long> amounts) {
        return encode(epochMillis, account, version, NO_SPLIT, amounts, 0);
    }

    /** Sets the {@link #splitId}. */
    public TransferRecord underSplit(long splitId) {
        buffer.putLong(offset + SPLIT_OFFSET, splitId);
        return this;
    }

    /** Returns this transfer as a charge for a transaction that the wallet sent at the given time. */
    public TransferRecord asCharge(Hash256 txid, long sentMillis) {
        TransferRecord charge = encode(epochMillis(), account(), version(), splitId(), amounts(), CHARGE_BYTES);
        charge.buffer.put(FORMAT_OFFSET, CHARGE_FORMAT).putLong(charge.length() - Long.BYTES, sentMillis);
        charge.putHash(charge.length() - CHARGE_BYTES, txid);
        return charge;
    }

    private static TransferRecord encode(
            long epochMillis, String account, long version, long splitId, Map<String, Long> amounts, int trailerBytes) {
        RecordBody.Writer out =
                new RecordBody.Writer().putLong(version).putLong(splitId).putText(account);
        out.putInt(amounts.size());
        amounts.forEach((address, amount) -> out.putText(address).putLong(amount));
        byte[] body = out.toBytes();
        ByteBuffer bytes = LittleEndian.bytes(HEADER_BYTES + body.length + trailerBytes);
        TransferRecord record = new TransferRecord();
        record.begin(bytes, RecordType.TRANSFER, bytes.capacity(), epochMillis);
        bytes.put(HEADER_BYTES, body);
        return record;
    }

    public long version() {
        return buffer.getLong(offset + HEADER_BYTES);
    }

    /** Identifies the payout addresses and their parts. Consecutive transfers with the same id even each other out. */
    public long splitId() {
        return buffer.getLong(offset + SPLIT_OFFSET);
    }

    public String account() {
        return text(NAME_OFFSET);
    }

    /** Returns the base units by address, in the stored order. */
    public Map<String, Long> amounts() {
        RecordBody.Reader in = new RecordBody.Reader(buffer, offset + NAME_OFFSET + textBytesAt(NAME_OFFSET));
        Map<String, Long> amounts = new LinkedHashMap<>();
        for (int i = in.getInt(); i > 0; i--) {
            amounts.put(in.getText(), in.getLong());
        }
        return amounts;
    }

    /** Returns the sum of the {@link #amounts}. */
    public long total() {
        return amounts().values().stream().reduce(0L, Math::addExact);
    }

    public boolean isCharge() {
        return format() == CHARGE_FORMAT;
    }

    /** Returns the transaction that a charge is for; zero for an ordinary transfer. */
    public Hash256 txid() {
        return isCharge() ? hash(length() - CHARGE_BYTES) : Hash256.ZERO;
    }

    /** Returns the time that counts for the account's schedule, in epoch milliseconds. */
    public long payoutMillis() {
        return isCharge() ? buffer.getLong(offset + length() - Long.BYTES) : epochMillis();
    }
}
