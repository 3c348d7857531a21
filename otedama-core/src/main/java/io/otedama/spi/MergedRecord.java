package io.otedama.spi;

import io.otedama.internal.LittleEndian;
import java.nio.ByteBuffer;

/**
 * A journal record that wraps a record of a merge-mined chain's ledger. Older versions do not know this type, so they
 * reject the journal rather than mix up two coins.
 *
 * <pre>
 *   24 chain: length 2, name (ASCII) | its record as it would stand in a journal of its own, sequence 0 | end
 * </pre>
 */
public final class MergedRecord extends RecordView {
    private static final int CHAIN_OFFSET = 24;

    public MergedRecord() {}

    /**
     * Wraps a finished record.
     *
     * @param chain name of the chain that it is about
     */
    public static MergedRecord of(String chain, RecordView record) {
        int at = CHAIN_OFFSET + textBytes(chain);
        int length = at + record.length();
        ByteBuffer bytes = LittleEndian.bytes(length);
        MergedRecord merged = new MergedRecord();
        merged.begin(bytes, RecordType.MERGED, length, record.epochMillis());
        merged.putText(CHAIN_OFFSET, chain);
        record.copyTo(bytes, at, 0);
        return merged;
    }

    /** Name of the chain that the record is about. */
    public String chain() {
        return text(CHAIN_OFFSET);
    }

    /** A copy of the record, with the sequence of this one. */
    public RecordView record() {
        RecordView inner = new RecordView().wrap(buffer, offset + CHAIN_OFFSET + textBytesAt(CHAIN_OFFSET));
        ByteBuffer copy = LittleEndian.bytes(inner.length());
        inner.copyTo(copy, 0, sequence());
        return new RecordView().wrap(copy, 0);
    }
}
