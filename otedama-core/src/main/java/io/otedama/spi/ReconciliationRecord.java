package io.otedama.spi;

import io.otedama.annotation.Internal;
import io.otedama.internal.LittleEndian;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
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
 *
 * <p>Format 5 requires a BOOT record of format 15, and lists the credits that a restored scheme holds back. It has the number of
 * such records that follow (4 bytes), the same sequence, and then pairs of an account's number (4 bytes) and base units (8 bytes).
 *
 * <p>Format 6 requires the same, and has the fields of format 1. Its parts hold the payout schemes as they were before the last
 * lost block, for a copy that had mined since then before its restore was opened.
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
    private static final byte HELD_CREDITS_FORMAT = 5;
    private static final byte BACKUP_END_FORMAT = 6;
    private static final int AFTER_SEQUENCE_OFFSET = 28;
    private static final int CREDITS_OFFSET = 36;
    private static final int CREDIT_BYTES = Integer.BYTES + Long.BYTES;
    private static final int MAX_CREDITS = MAX_CONTENT_BYTES / CREDIT_BYTES;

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

    /** Divides the encoded schemes of a backup's end into records. */
    public static List<ReconciliationRecord> backupEnd(long epochMillis, byte[] schemes) {
        List<ReconciliationRecord> parts = partsOf(epochMillis, schemes);
        parts.forEach(part -> part.buffer.put(FORMAT_OFFSET, BACKUP_END_FORMAT));
        return parts;
    }

    public boolean isApproval() {
        return format() < BOUNDARY_FORMAT;
    }

    public boolean isBackupEnd() {
        return format() == BACKUP_END_FORMAT;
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
        return ofRestore(LOST_BLOCKS_FORMAT, epochMillis, afterSequence, blocks, List.of());
    }

    public static ReconciliationRecord lostWork(long epochMillis, long afterSequence, int blocks) {
        return ofRestore(LOST_WORK_FORMAT, epochMillis, afterSequence, blocks, List.of());
    }

    /** Returns at least one record. The credits are in base units, by account number. */
    public static List<ReconciliationRecord> heldCredits(
            long epochMillis, long afterSequence, Map<Integer, Long> credits) {
        List<Map.Entry<Integer, Long>> all = List.copyOf(credits.entrySet());
        int last = Math.max(0, all.size() - 1) / MAX_CREDITS;
        return IntStream.rangeClosed(0, last)
                .mapToObj(part -> ofRestore(
                        HELD_CREDITS_FORMAT,
                        epochMillis,
                        afterSequence,
                        last - part,
                        all.subList(part * MAX_CREDITS, Math.min(all.size(), (part + 1) * MAX_CREDITS))))
                .toList();
    }

    private static ReconciliationRecord ofRestore(
            byte format, long epochMillis, long afterSequence, int count, List<Map.Entry<Integer, Long>> credits) {
        ByteBuffer bytes = LittleEndian.bytes(CREDITS_OFFSET + credits.size() * CREDIT_BYTES);
        ReconciliationRecord record = new ReconciliationRecord();
        record.begin(bytes, RecordType.RECONCILIATION, bytes.capacity(), epochMillis);
        bytes.put(FORMAT_OFFSET, format).putInt(HEADER_BYTES, count).putLong(AFTER_SEQUENCE_OFFSET, afterSequence);
        int at = CREDITS_OFFSET;
        for (Map.Entry<Integer, Long> credit : credits) {
            bytes.putInt(at, credit.getKey()).putLong(at + Integer.BYTES, credit.getValue());
            at += CREDIT_BYTES;
        }
        return record;
    }

    public boolean isHeldCredits() {
        return format() == HELD_CREDITS_FORMAT;
    }

    /** Returns this record's {@linkplain #heldCredits held credits}. */
    public Map<Integer, Long> credits() {
        Map<Integer, Long> credits = new TreeMap<>();
        for (int at = offset + CREDITS_OFFSET; at < offset + length(); at += CREDIT_BYTES) {
            credits.put(buffer.getInt(at), buffer.getLong(at + Integer.BYTES));
        }
        return credits;
    }

    /** Returns how many more records of held credits follow. */
    public int remainingParts() {
        return buffer.getInt(offset + HEADER_BYTES);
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
