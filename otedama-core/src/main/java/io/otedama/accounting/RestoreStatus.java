package io.otedama.accounting;

import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.spi.JournalSource;
import io.otedama.spi.PaymentNoteRecord;

/**
 * Whether a ledger was restored from a backup and has not been reconciled with its wallet yet. The journal's storage
 * reports the restore. The next start also journals it, so that every cluster node knows. Not thread-safe.
 */
public final class RestoreStatus {
    private final JournalSource journal;
    private long lastNoteSequence;
    private boolean isNotedAsRestored;

    RestoreStatus(JournalSource journal) {
        this.journal = journal;
    }

    void onNote(PaymentNoteRecord note) {
        lastNoteSequence = note.sequence();
        isNotedAsRestored = note.kind() == PaymentNoteRecord.Kind.RESTORED;
    }

    /** Returns whether the storage reports a restore that no journal record mentions yet. */
    public boolean needsNote() {
        long restored = journal.restoredSequence();
        return restored > 0 && restored >= lastNoteSequence;
    }

    /** Returns whether the wallet may have made payments that the backup lacks and nobody has decided about. */
    public boolean isUnreconciled() {
        return isNotedAsRestored || needsNote();
    }

    void write(StateWriter out) {
        out.putLong(lastNoteSequence).putBoolean(isNotedAsRestored);
    }

    void read(StateReader in) {
        lastNoteSequence = in.getLong();
        isNotedAsRestored = in.getBoolean();
    }
}
