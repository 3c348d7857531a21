package io.otedama.registry;

import io.otedama.spi.BanDecisionRecord;
import io.otedama.spi.CredentialRecord;
import io.otedama.spi.DifficultyPinRecord;
import io.otedama.spi.FundsRecord;
import io.otedama.spi.PaymentNoteRecord;
import io.otedama.spi.RecordView;
import io.otedama.spi.WorkerMarkRecord;

/** The journaled state that is not money. It has no access to balances. Not thread-safe, except for the credentials. */
public record Registry(
        BestShareBook bestShares,
        DifficultyPins difficultyPins,
        WorkerMarks workerMarks,
        BanDecisions banDecisions,
        CredentialBook credentials,
        BackupStatus backupStatus) {
    public Registry() {
        this(
                new BestShareBook(),
                new DifficultyPins(),
                new WorkerMarks(),
                new BanDecisions(),
                new CredentialBook(),
                new BackupStatus());
    }

    /** @param bootNumber that of the latest start before this record */
    public void apply(RecordView record, long bootNumber) {
        switch (record.type()) {
            case BEST_SHARE -> bestShares.add(record);
            case DIFFICULTY_PIN -> difficultyPins.apply(DifficultyPinRecord.of(record));
            case WORKER_MARK -> workerMarks.apply(WorkerMarkRecord.of(record).mark());
            case BAN_DECISION -> banDecisions.apply(BanDecisionRecord.of(record));
            case CREDENTIAL -> credentials.apply(CredentialRecord.of(record));
            case FUNDS -> backupStatus.apply(FundsRecord.of(record), bootNumber);
            case PAYMENT_NOTE -> backupStatus.apply(PaymentNoteRecord.of(record));
            default -> {}
        }
    }
}
