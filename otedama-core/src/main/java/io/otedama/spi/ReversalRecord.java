package io.otedama.spi;

import io.otedama.chain.Hash256;
import io.otedama.internal.LittleEndian;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A journal record that takes back the credits of a {@linkplain BlockRecord.Status#LOST lost} block. A block with more
 * than {@link #MAX_CREDITS} credits takes several records.
 *
 * <p>These fields follow the 24-byte {@linkplain RecordView record header}. A text is stored as a 2-byte length
 * followed by that many ASCII characters.
 *
 * <pre>
 * offset  bytes   field
 * 24      32      block hash
 * 56      4       number of credits
 * 60      varies  for each credit: account id (4 bytes), amount credited (8) and amount still unpaid (8)
 * next    text    reason
 * </pre>
 */
public final class ReversalRecord extends RecordView {
    /** The most credits that fit into one record. */
    public static final int MAX_CREDITS = 25_000;

    private static final int CREDITS_OFFSET = 60;
    private static final int CREDIT_BYTES = 20;

    /**
     * One account's credit for the block, in base units.
     *
     * @param unpaid the part that is taken back from the account; the pool absorbs the rest as a loss
     */
    public record Credit(int account, long credited, long unpaid) {}

    public ReversalRecord() {}

    /** Creates a record in a buffer of its own. */
    public static ReversalRecord of(long epochMillis, Hash256 block, List<Credit> credits, String reason) {
        int reasonOffset = CREDITS_OFFSET + credits.size() * CREDIT_BYTES;
        ByteBuffer bytes = LittleEndian.bytes(reasonOffset + textBytes(reason));
        ReversalRecord record = new ReversalRecord();
        record.beginWithTexts(bytes, RecordType.REVERSAL, epochMillis, reasonOffset, reason);
        record.putHash(24, block);
        bytes.putInt(56, credits.size());
        int at = CREDITS_OFFSET;
        for (Credit credit : credits) {
            bytes.putInt(at, credit.account())
                    .putLong(at + 4, credit.credited())
                    .putLong(at + 12, credit.unpaid());
            at += CREDIT_BYTES;
        }
        return record;
    }

    public Hash256 block() {
        return hash(24);
    }

    public List<Credit> credits() {
        return IntStream.range(0, count())
                .map(i -> offset + CREDITS_OFFSET + i * CREDIT_BYTES)
                .mapToObj(at -> new Credit(buffer.getInt(at), buffer.getLong(at + 4), buffer.getLong(at + 12)))
                .toList();
    }

    public String reason() {
        return text(CREDITS_OFFSET + count() * CREDIT_BYTES);
    }

    private int count() {
        return buffer.getInt(offset + 56);
    }
}
