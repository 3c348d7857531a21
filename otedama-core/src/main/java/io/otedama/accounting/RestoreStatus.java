package io.otedama.accounting;

import io.otedama.accounting.RestoreState.Comparison;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.spi.JournalSource;
import io.otedama.spi.PaymentNoteRecord;

/**
 * Whether a ledger was restored from a backup and has not been reconciled with its wallet, or with the
 * coinbases in the chain, yet. The journal's storage
 * reports the restore. The next start also journals it, so that every cluster node knows. Not thread-safe.
 */
public final class RestoreStatus {
    private final JournalSource journal;
    private long lastNoteSequence;
    private boolean isNotedAsRestored;
    private long uncheckedSince;

    public RestoreStatus(JournalSource journal) {
        this.journal = journal;
    }

    public void onNote(PaymentNoteRecord note) {
        if (note.kind() == PaymentNoteRecord.Kind.COINBASES_CHECKED) {
            uncheckedSince = 0;
            return;
        }
        // A command can reconcile the wallet before any start has recorded the restore.
        boolean isNewRestore = note.kind() == PaymentNoteRecord.Kind.RESTORED || !isNotedAsRestored;
        if (isNewRestore && !note.isLogCut()) { // A cut run has already asked for that check.
            onCoinbasesUnchecked(note.sequence());
        }
        lastNoteSequence = note.sequence();
        isNotedAsRestored = note.kind() == PaymentNoteRecord.Kind.RESTORED;
    }

    /** Notes that an approved sheet has accounted for the wallet's payments. */
    void onApproved(long sequence) {
        lastNoteSequence = sequence;
        isNotedAsRestored = false;
    }

    /** Notes that the journal may lack blocks from just before this record. */
    public void onCoinbasesUnchecked(long sequence) {
        if (uncheckedSince == 0) {
            uncheckedSince = sequence;
        }
    }

    /** Returns whether the storage reports a restore that no journal record mentions yet. */
    boolean needsNote() {
        long restored = journal.restoredSequence();
        return restored > 0 && restored >= lastNoteSequence;
    }

    /** Unlike {@link #comparison}, this depends only on the journal's records. */
    boolean isNotedAsRestored() {
        return isNotedAsRestored;
    }

    Comparison comparison() {
        if (needsNote()) {
            return Comparison.MARKED;
        }
        return isNotedAsRestored ? Comparison.PENDING : Comparison.DONE;
    }

    /** Returns the record that noted a restore after which the chain's coinbases have not been checked yet; 0 if there is none. */
    public long uncheckedSince() {
        return uncheckedSince;
    }

    /** Returns whether coinbases that the backup lacks may have paid balances that are still in the ledger. */
    public boolean hasUncheckedCoinbases() {
        return uncheckedSince != 0 || needsNote();
    }

    public void write(StateWriter out) {
        out.putLong(lastNoteSequence).putBoolean(isNotedAsRestored).putLong(uncheckedSince);
    }

    public void read(StateReader in) {
        lastNoteSequence = in.getLong();
        isNotedAsRestored = in.getBoolean();
        uncheckedSince = in.getLong();
    }
}
