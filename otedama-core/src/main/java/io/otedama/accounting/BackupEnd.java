package io.otedama.accounting;

import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.payout.BlockWeights;
import io.otedama.spi.FundsRecord;
import io.otedama.spi.JournalSource;
import io.otedama.spi.PaymentNoteRecord;
import io.otedama.spi.ReconciliationRecord;
import io.otedama.spi.RecordView;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Where a copy really ended, if it has mined since its last lost block and its restore was opened only then: it was marked late, or
 * restored again before an approval. Only the shares up to there have been paid by the lost blocks.
 *
 * @param knownHeight only the lost blocks above this height are reported to the schemes
 * @param schemes null if there are no such blocks
 */
public record BackupEnd(int knownHeight, @Nullable Schemes schemes) {

    /**
     * What {@link RestoredSchemes} would hold if the restore had been opened in time.
     *
     * @param sequence the last record before the first job that followed the lost blocks
     * @param fromMillis when the lost period began
     * @param lostHeight the height of the last lost block
     * @param redivision see {@link Redivision#toBytes}
     */
    @SuppressWarnings("ArrayRecordComponent") // It is never compared.
    record Schemes(
            long sequence,
            long fromMillis,
            int lostHeight,
            BlockWeights weights,
            PastScores scores,
            @Nullable EndedRounds rounds,
            byte[] redivision) {}

    /** Leaves the schemes as they are, because the shares before the lost blocks up to this height cannot be told from later ones. */
    public static BackupEnd unknown(int lostHeight) {
        return new BackupEnd(lostHeight, null);
    }

    /**
     * Opens a restore in a past ledger, and replays the journal until a mature block has paid its rounds, if any has.
     *
     * @param past the ledger at the end of the backup; it is modified and must not be used afterwards
     */
    public static BackupEnd rehearse(JournalSource journal, Accounting past, long fromMillis, int lostHeight) {
        RestoredSchemes schemes = past.reconciliations().schemes();
        BlockWeights weights = past.reconciliations().pendingWeights();
        past.reconciliations().openGap(past.lastSequence(), fromMillis);
        if (schemes.hasRounds()) {
            new LedgerReplay(journal, past)
                    .applyingWith(
                            record -> past.apply(spoilsRehearsal(record) ? MergedJournal.foreign(record) : record))
                    .advanceUntil(ledger -> !schemes.hasUnpaidRounds());
        }
        return schemes.toBackupEnd(fromMillis, lostHeight, weights);
    }

    /** The real restore would replace the rehearsed one, which no digest includes. */
    private static boolean spoilsRehearsal(RecordView record) {
        return switch (record.type()) {
            case SNAPSHOT, RECONCILIATION -> true;
            case FUNDS -> FundsRecord.of(record).kind() == FundsRecord.Kind.RESTORE_OPENED;
            case PAYMENT_NOTE -> PaymentNoteRecord.of(record).kind() == PaymentNoteRecord.Kind.RESTORED;
            default -> false;
        };
    }

    /** Returns the records to append to the journal, in order. */
    public List<ReconciliationRecord> records(long nowMillis) {
        StateWriter out = new StateWriter().putInt(knownHeight).putBoolean(schemes != null);
        if (schemes != null) {
            out.putLong(schemes.sequence).putLong(schemes.fromMillis).putInt(schemes.lostHeight);
            schemes.weights.write(out);
            schemes.scores.write(out);
            EndedRounds.write(out, schemes.rounds);
            out.putBytes(schemes.redivision);
        }
        return ReconciliationRecord.backupEnd(nowMillis, out.toBytes());
    }

    static BackupEnd of(byte[] bytes) {
        StateReader in = new StateReader(bytes);
        BackupEnd end = new BackupEnd(in.getInt(), in.getBoolean() ? readSchemes(in) : null);
        in.end();
        return end;
    }

    private static Schemes readSchemes(StateReader in) {
        return new Schemes(
                in.getLong(),
                in.getLong(),
                in.getInt(),
                BlockWeights.read(in),
                PastScores.read(in),
                EndedRounds.read(in),
                in.getBytes());
    }
}
