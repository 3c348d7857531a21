package io.otedama.spi;

import io.otedama.annotation.Internal;
import io.otedama.internal.LittleEndian;
import java.nio.ByteBuffer;
import java.util.stream.Stream;

/**
 * A journal record that opens or updates an earnings account: the wallet address that upstream pools pay to. Every
 * start writes one for each configured address, before the first job.
 *
 * <p>These fields follow the 24-byte {@linkplain RecordView record header}. A text is stored as a 2-byte length
 * followed by that many ASCII characters.
 *
 * <pre>
 * offset  bytes   field
 * 24      4       slot (the number by which share records refer to this account until the next start)
 * 28      4       coinbase maturity
 * 32      text    address
 * next    text    rule by which receipts are matched to work, written like the "pays" setting
 * next    text    in format 2: the upstream's name
 * next    text    in format 2: the address whose account continues under this one; empty if there is none
 * </pre>
 *
 * <p>Format 2 requires a {@link BootRecord} of format 14.
 */
@Internal
public final class EarningsRecord extends RecordView {
    private static final int ADDRESS_OFFSET = 32;
    private static final byte NAMED_FORMAT = 2;

    public EarningsRecord() {}

    /** Returns a new view of the same bytes, which must be a record of this type. */
    public static EarningsRecord of(RecordView record) {
        return (EarningsRecord) new EarningsRecord().wrap(record);
    }

    /** Creates a record in a buffer of its own. */
    public static EarningsRecord of(long epochMillis, int slot, String address, String rule, int maturity) {
        return withTexts(epochMillis, slot, maturity, address, rule);
    }

    /** Returns a copy in format 2. */
    public EarningsRecord forUpstream(String name, String formerAddress) {
        EarningsRecord record = withTexts(epochMillis(), slot(), maturity(), address(), rule(), name, formerAddress);
        record.buffer.put(FORMAT_OFFSET, NAMED_FORMAT);
        return record;
    }

    private static EarningsRecord withTexts(long epochMillis, int slot, int maturity, String... texts) {
        ByteBuffer bytes = LittleEndian.bytes(ADDRESS_OFFSET
                + Stream.of(texts).mapToInt(RecordView::textBytes).sum());
        EarningsRecord record = new EarningsRecord();
        record.beginWithTexts(bytes, RecordType.EARNINGS, epochMillis, ADDRESS_OFFSET, texts);
        bytes.putInt(24, slot).putInt(28, maturity);
        return record;
    }

    /**
     * Returns the number by which {@linkplain ShareRecord#earningsSlot shares} refer to this account until the next
     * start.
     */
    public int slot() {
        return buffer.getInt(offset + 24);
    }

    /** Returns the number of confirmations after which a coinbase receipt can be spent. */
    public int maturity() {
        return buffer.getInt(offset + 28);
    }

    public String address() {
        return text(ADDRESS_OFFSET);
    }

    /** Returns the upstream's name in lower case; empty in format 1. */
    public String upstream() {
        return format() >= NAMED_FORMAT ? text(ADDRESS_OFFSET, 2) : "";
    }

    /** Returns the address whose account continues under {@link #address}; empty if there is none. */
    public String formerAddress() {
        return format() >= NAMED_FORMAT ? text(ADDRESS_OFFSET, 3) : "";
    }

    /** Returns the rule that matches receipts to work, in the syntax of the {@code pays} setting. */
    public String rule() {
        return text(ADDRESS_OFFSET, 1);
    }
}
