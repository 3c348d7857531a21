package io.otedama.spi;

import io.otedama.annotation.Internal;
import io.otedama.internal.ByteArrays;
import io.otedama.internal.LittleEndian;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * One part of the balances that an import brings from another pool. They take effect with the last part, and only if all
 * parts precede that in order. It requires a {@link BootRecord} of format 12. These fields follow the 24-byte
 * {@linkplain RecordView record header}:
 *
 * <pre>
 * offset  bytes   field
 * 24      4       number of this part, from 0
 * 28      4       total number of parts
 * 32      8       what pool:fee contributes to all parts together; the rest enters the ledger like a deposit
 * 40      varies  for each account: the amount (8), the length of its name (2), and the name in ASCII
 * </pre>
 */
@Internal
public final class OpeningBalancesRecord extends RecordView {
    /** With the longest addresses, a part still fits into the wrapper of a merge-mined coin's record. */
    public static final int CREDITS_PER_PART = 1_000;

    private static final int PARTS_OFFSET = 28;
    private static final int FROM_FEES_OFFSET = 32;
    private static final int CREDITS_OFFSET = 40;

    /** One account's opening balance, in base units. */
    @Internal
    public record Credit(String account, long amount) {}

    private OpeningBalancesRecord() {}

    /** Returns a new view of the same bytes, which must be a record of this type. */
    public static OpeningBalancesRecord of(RecordView record) {
        return (OpeningBalancesRecord) new OpeningBalancesRecord().wrap(record);
    }

    /** Divides an import's credits into records, each in a buffer of its own. */
    public static List<OpeningBalancesRecord> partsOf(long epochMillis, List<Credit> credits, long fromFees) {
        int parts = (credits.size() + CREDITS_PER_PART - 1) / CREDITS_PER_PART;
        return IntStream.range(0, parts)
                .mapToObj(part -> {
                    int first = part * CREDITS_PER_PART;
                    int end = Math.min(credits.size(), first + CREDITS_PER_PART);
                    return encode(epochMillis, part, parts, fromFees, credits.subList(first, end));
                })
                .toList();
    }

    private static OpeningBalancesRecord encode(
            long epochMillis, int part, int parts, long fromFees, List<Credit> credits) {
        ByteBuffer bytes = LittleEndian.bytes(CREDITS_OFFSET
                + credits.stream()
                        .mapToInt(credit ->
                                Long.BYTES + Short.BYTES + credit.account().length())
                        .sum());
        OpeningBalancesRecord record = new OpeningBalancesRecord();
        record.begin(bytes, RecordType.OPENING_BALANCES, bytes.capacity(), epochMillis);
        bytes.putInt(HEADER_BYTES, part).putInt(PARTS_OFFSET, parts).putLong(FROM_FEES_OFFSET, fromFees);
        ByteBuffer out = record.creditBytes();
        for (Credit credit : credits) {
            byte[] name = credit.account().getBytes(StandardCharsets.US_ASCII);
            out.putLong(credit.amount()).putShort((short) name.length).put(name);
        }
        return record;
    }

    public int part() {
        return buffer.getInt(offset + HEADER_BYTES);
    }

    public int parts() {
        return buffer.getInt(offset + PARTS_OFFSET);
    }

    public long fromFees() {
        return buffer.getLong(offset + FROM_FEES_OFFSET);
    }

    /** Returns the credits of this part. */
    public List<Credit> credits() {
        List<Credit> credits = new ArrayList<>();
        ByteBuffer in = creditBytes();
        while (in.hasRemaining()) {
            long amount = in.getLong();
            credits.add(new Credit(new String(ByteArrays.take(in, in.getShort()), StandardCharsets.US_ASCII), amount));
        }
        return credits;
    }

    private ByteBuffer creditBytes() {
        return buffer.slice(offset + CREDITS_OFFSET, length() - CREDITS_OFFSET).order(ByteOrder.LITTLE_ENDIAN);
    }
}
