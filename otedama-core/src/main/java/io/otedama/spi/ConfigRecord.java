package io.otedama.spi;

import io.otedama.annotation.Internal;
import java.nio.ByteBuffer;

/**
 * A journal record of the payout scheme, fee and donation that apply from this point on. It is written at a start that
 * changes them.
 *
 * <p>These fields follow the 24-byte {@linkplain RecordView record header}. A text is stored as a 2-byte length
 * followed by that many ASCII characters.
 *
 * <pre>
 * offset  bytes   field
 * 24      4       fee in basis points
 * 28      4       donation in basis points
 * 32      text    payout scheme
 * next    text    parameters of the scheme
 * next    text    account that receives the donation
 * </pre>
 *
 * <p>Format 1, written by older versions, discards shares that are not yet paid for. Format 2 keeps those shares. If
 * the scheme stays the same, they remain as they are; otherwise they are tracked alongside the new scheme until they
 * are paid. An empty scheme means that the pool keeps the whole reward from here on. Formats 3 and 4 add a
 * {@link Handover}, and require a {@link BootRecord} of format 13. Format 5 adds another, and requires format 17.
 */
@Internal
public final class ConfigRecord extends RecordView {
    /** The maximum length of the parameter text. */
    public static final int MAX_PARAMETER_CHARS = 1_000;

    private static final int SCHEME_OFFSET = 32;

    private static final byte FORMAT_KEEP_UNPAID = 2;
    private static final byte FORMAT_CONTINUE = 3;
    private static final byte FORMAT_END_AND_CONTINUE = 4;
    private static final byte FORMAT_KEEP_WINDOW = 5;

    /** How the state of the current scheme passes to the new settings. If those have no scheme, it is kept for later. */
    @Internal
    public enum Handover {
        /** By the rules of format 2, which keep only windows and rounds. */
        STANDARD,
        /** The old book receives {@code onTerms}, and its state is restored into the new one. */
        CONTINUE,
        /** The old book receives {@code end}, and its state is restored into the new one. */
        END_AND_CONTINUE,
        /** The old book is a hybrid. It receives {@code end}, and its window runs beside the new scheme until it has passed. */
        KEEP_WINDOW
    }

    public ConfigRecord() {}

    /** Returns a new view of the same bytes, which must be a record of this type. */
    public static ConfigRecord of(RecordView record) {
        return (ConfigRecord) new ConfigRecord().wrap(record);
    }

    /**
     * Encodes a format 1 record.
     *
     * @param parameters the canonical text, {@code key=value,key=value}, sorted by key
     * @param donationAccount the account that receives the donation, or empty if there is none
     */
    public ConfigRecord encode(
            ByteBuffer bytes,
            long epochMillis,
            String scheme,
            String parameters,
            int feeBasisPoints,
            int donationBasisPoints,
            String donationAccount) {
        beginWithTexts(bytes, RecordType.CONFIG, epochMillis, SCHEME_OFFSET, scheme, parameters, donationAccount);
        bytes.putInt(24, feeBasisPoints).putInt(28, donationBasisPoints);
        return this;
    }

    /**
     * Encodes a format 2 record, which keeps shares that are not yet paid for.
     *
     * @param scheme the scheme's name, or empty for none
     * @param parameters as for {@link #encode}
     */
    public ConfigRecord encodeKeeping(
            ByteBuffer bytes,
            long epochMillis,
            String scheme,
            String parameters,
            int feeBasisPoints,
            int donationBasisPoints,
            String donationAccount) {
        encode(bytes, epochMillis, scheme, parameters, feeBasisPoints, donationBasisPoints, donationAccount);
        bytes.put(FORMAT_OFFSET, FORMAT_KEEP_UNPAID);
        return this;
    }

    /** Returns whether shares that are not yet paid for survive this change. */
    public boolean keepsUnpaidWork() {
        return format() >= FORMAT_KEEP_UNPAID;
    }

    /** Sets the handover of a record that {@link #encodeKeeping} has encoded. */
    @Internal
    public ConfigRecord withHandover(Handover handover) {
        byte format = switch (handover) {
            case STANDARD -> FORMAT_KEEP_UNPAID;
            case CONTINUE -> FORMAT_CONTINUE;
            case END_AND_CONTINUE -> FORMAT_END_AND_CONTINUE;
            case KEEP_WINDOW -> FORMAT_KEEP_WINDOW;
        };
        buffer.put(offset + FORMAT_OFFSET, format);
        return this;
    }

    @Internal
    public Handover handover() {
        return switch (format()) {
            case FORMAT_CONTINUE -> Handover.CONTINUE;
            case FORMAT_END_AND_CONTINUE -> Handover.END_AND_CONTINUE;
            case FORMAT_KEEP_WINDOW -> Handover.KEEP_WINDOW;
            default -> Handover.STANDARD;
        };
    }

    public int feeBasisPoints() {
        return buffer.getInt(offset + 24);
    }

    public int donationBasisPoints() {
        return buffer.getInt(offset + 28);
    }

    /** Returns the name of the payout scheme, or an empty string if there is none from this record on. */
    public String scheme() {
        return text(SCHEME_OFFSET);
    }

    public String parameters() {
        return text(SCHEME_OFFSET, 1);
    }

    public String donationAccount() {
        return text(SCHEME_OFFSET, 2);
    }
}
