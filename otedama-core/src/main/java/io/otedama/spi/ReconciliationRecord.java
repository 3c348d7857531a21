package io.otedama.spi;

import io.otedama.annotation.Internal;
import io.otedama.internal.LittleEndian;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A journal record about the reconciliation of a restored ledger. It requires a {@link BootRecord} of format 11.
 *
 * <p>Format 1 is one part of an approved sheet. The sheet takes effect with its last part, and only if all of its parts
 * precede that in order. These fields follow the 24-byte {@linkplain RecordView record header}:
 *
 * <pre>
 * offset  bytes   field
 * 24      4       number of this part, from 0
 * 28      4       total number of parts
 * 32      varies  the next bytes of the approved amounts
 * </pre>
 *
 * <p>Format 2 ends the period that the ledger lacks. Its only field is the height of the chain's tip (4 bytes).
 *
 * <p>Formats 3 and 4 precede an approval, and require a BOOT record of format 14. They have the number of blocks that the restore
 * has lost (4 bytes), and the sequence after which those belong (8 bytes). Format 3 reports these blocks to their coin's payout
 * schemes, and format 4 reports as much work to the payout windows of all coins. The number is a total, so both can be repeated.
 */
@Internal
public final class ReconciliationRecord extends RecordView {
    /** Leaves room for the wrapper of a merge-mined coin's record. */
    private static final int MAX_CONTENT_BYTES = MAX_BYTES / 2;

    private static final int PARTS_OFFSET = 28;
    private static final int CONTENT_OFFSET = 32;
    private static final byte BOUNDARY_FORMAT = 2;
    private static final byte LOST_BLOCKS_FORMAT = 3;
    private static final byte LOST_WORK_FORMAT = 4;
    private static final int AFTER_SEQUENCE_OFFSET = 28;

    public ReconciliationRecord() {}

    /** Returns a new view of the same bytes, which must be a record of this type. */
    public static ReconciliationRecord of(RecordView record) {
        return (ReconciliationRecord) new ReconciliationRecord().wrap(record);
    }

    /** Divides an encoded approval into records, each in a buffer of its own. */
    public static List<ReconciliationRecord> partsOf(long epochMillis, byte[] approval) {
        int parts = (approval.length - 1) / MAX_CONTENT_BYTES + 1;
        return IntStream.range(0, parts)
                .mapToObj(part -> {
                    int from = part * MAX_CONTENT_BYTES;
                    int to = Math.min(approval.length, from + MAX_CONTENT_BYTES);
                    return part(epochMillis, part, parts, Arrays.copyOfRange(approval, from, to));
                })
                .toList();
    }

    private static ReconciliationRecord part(long epochMillis, int part, int parts, byte[] content) {
        ByteBuffer bytes = LittleEndian.bytes(CONTENT_OFFSET + content.length);
        ReconciliationRecord record = new ReconciliationRecord();
        record.begin(bytes, RecordType.RECONCILIATION, bytes.capacity(), epochMillis);
        bytes.putInt(HEADER_BYTES, part).putInt(PARTS_OFFSET, parts).put(CONTENT_OFFSET, content);
        return record;
    }

    /** Creates the record of the first chain tip after a restore. */
    public static ReconciliationRecord boundary(long epochMillis, int height) {
        ByteBuffer bytes = LittleEndian.bytes(HEADER_BYTES + Integer.BYTES);
        ReconciliationRecord record = new ReconciliationRecord();
        record.begin(bytes, RecordType.RECONCILIATION, bytes.capacity(), epochMillis);
        bytes.put(FORMAT_OFFSET, BOUNDARY_FORMAT).putInt(HEADER_BYTES, height);
        return record;
    }

    /** Returns whether the record was created by {@link #boundary}, and so has only a {@link #height}. */
    public boolean isBoundary() {
        return format() == BOUNDARY_FORMAT;
    }

    public static ReconciliationRecord lostBlocks(long epochMillis, long afterSequence, int blocks) {
        return loss(LOST_BLOCKS_FORMAT, epochMillis, afterSequence, blocks);
    }

    public static ReconciliationRecord lostWork(long epochMillis, long afterSequence, int blocks) {
        return loss(LOST_WORK_FORMAT, epochMillis, afterSequence, blocks);
    }

    private static ReconciliationRecord loss(byte format, long epochMillis, long afterSequence, int blocks) {
        ByteBuffer bytes = LittleEndian.bytes(AFTER_SEQUENCE_OFFSET + Long.BYTES);
        ReconciliationRecord record = new ReconciliationRecord();
        record.begin(bytes, RecordType.RECONCILIATION, bytes.capacity(), epochMillis);
        bytes.put(FORMAT_OFFSET, format).putInt(HEADER_BYTES, blocks).putLong(AFTER_SEQUENCE_OFFSET, afterSequence);
        return record;
    }

    public boolean isLostBlocks() {
        return format() == LOST_BLOCKS_FORMAT;
    }

    public boolean isLostWork() {
        return format() == LOST_WORK_FORMAT;
    }

    public int blocks() {
        return buffer.getInt(offset + HEADER_BYTES);
    }

    public long afterSequence() {
        return buffer.getLong(offset + AFTER_SEQUENCE_OFFSET);
    }

    public int height() {
        return buffer.getInt(offset + HEADER_BYTES);
    }

    public int part() {
        return buffer.getInt(offset + HEADER_BYTES);
    }

    public int parts() {
        return buffer.getInt(offset + PARTS_OFFSET);
    }

    /** Returns a copy of this part's content. */
    public byte[] content() {
        byte[] content = new byte[length() - CONTENT_OFFSET];
        buffer.get(offset + CONTENT_OFFSET, content);
        return content;
    }
}
