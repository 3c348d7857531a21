package io.otedama.spi;

import io.otedama.annotation.Internal;
import io.otedama.chain.Hash256;
import io.otedama.internal.LittleEndian;
import java.nio.ByteBuffer;

/**
 * A journal record of an event that concerns regional servers. It changes no balance.
 *
 * <p>These fields follow the 24-byte {@linkplain RecordView record header}. Those that a kind does not use are zero.
 * {@link Kind#BLOCK_FOUND} has a block hash in place of the four numbers.
 *
 * <pre>
 * offset  bytes   field
 * 24      8       run
 * 32      8       sequence in the server's journal
 * 40      8       start of a period; for a run, the identity of the main pool's ledger
 * 48      8       end of that period
 * 56      text    kind
 * next    text    subject: the server's name, or an address
 * </pre>
 */
@Internal
public final class RegionNoteRecord extends RecordView {
    private static final int TEXTS_OFFSET = 56;

    /** The names are stored, and never change. */
    public enum Kind {
        /** In a regional server's journal: a run has started at the sequence. */
        RUN_STARTED,
        /** Like {@link #RUN_STARTED}, for the first run after a restore. */
        RUN_RESTORED,
        /** The main pool has told its servers to mine to this address. */
        ADDRESS,
        /** The server no longer has the records up to the sequence, so its later ones wait for the operator. */
        GAP,
        /** The server's journal was restored or wiped, and may have held shares that it had not exported. */
        REPLACED,
        /** The server's work of a period is booked under a later payout scheme or fee. */
        REPRICED,
        /** The operator has accepted the server's losses. */
        LOSS_ACCEPTED,
        /** A ledger that an older version began has been given the identity in the run field. From BOOT format 9. */
        IDENTITY,
        /** In a regional server's journal: another ledger has taken the server over. From BOOT format 9. */
        LEDGER_JOINED,
        /** This coin's blocks mature at the number of confirmations in the sequence field. From BOOT format 9. */
        MATURITY,
        /** The server has found the {@linkplain #block block}. From BOOT format 9. */
        BLOCK_FOUND
    }

    /** A position in a server's journal, and the period before it whose records are missing. */
    public record Span(long run, long sequence, long fromMillis, long untilMillis) {
        public static final Span NONE = new Span(0, 0, 0, 0);
    }

    public RegionNoteRecord() {}

    /** Returns a new view of the same bytes, which must be a record of this type. */
    public static RegionNoteRecord of(RecordView record) {
        return (RegionNoteRecord) new RegionNoteRecord().wrap(record);
    }

    /** Creates a record in a buffer of its own. */
    public static RegionNoteRecord of(long epochMillis, Kind kind, String subject, Span span) {
        ByteBuffer bytes = LittleEndian.bytes(TEXTS_OFFSET + textBytes(kind.name()) + textBytes(subject));
        RegionNoteRecord record = new RegionNoteRecord();
        record.beginWithTexts(bytes, RecordType.REGION_NOTE, epochMillis, TEXTS_OFFSET, kind.name(), subject);
        bytes.putLong(24, span.run).putLong(32, span.sequence);
        bytes.putLong(40, span.fromMillis).putLong(48, span.untilMillis);
        return record;
    }

    public static RegionNoteRecord blockFound(long epochMillis, String server, Hash256 block) {
        RegionNoteRecord record = of(epochMillis, Kind.BLOCK_FOUND, server, Span.NONE);
        record.putHash(24, block);
        return record;
    }

    /** Returns the hash in a {@link Kind#BLOCK_FOUND} note. */
    public Hash256 block() {
        return hash(24);
    }

    public Kind kind() {
        return Kind.valueOf(text(TEXTS_OFFSET));
    }

    public String subject() {
        return text(TEXTS_OFFSET, 1);
    }

    public Span span() {
        return new Span(
                buffer.getLong(offset + 24),
                buffer.getLong(offset + 32),
                buffer.getLong(offset + 40),
                buffer.getLong(offset + 48));
    }
}
