package io.otedama.payment;

import io.otedama.chain.Hash256;
import io.otedama.error.BackupPendingException;
import io.otedama.payment.context.Obstacle;
import io.otedama.payment.context.ObstacleException.PaymentsWaitException;
import io.otedama.pipeline.BackupWait;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.JournalSource;
import io.otedama.spi.PaymentIntentRecord;
import io.otedama.spi.RecordType;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * The write-ahead rule of the continuous backup: no transaction is broadcast before the backup has its intent, so a restored
 * journal knows every payment that the wallet has made. Confined to the payment thread.
 */
final class WriteAhead {
    /** Covers the upload under way and the next one, for any target that health does not report as behind. */
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final JournalSource journal;

    /** The sequences of the intents that were not backed up when they were read, by txid. */
    private final Map<Hash256, Long> intents = new HashMap<>();

    private long lastRead;

    WriteAhead(JournalSource journal) {
        this.journal = journal;
    }

    /**
     * Waits until everything in the journal is backed up.
     *
     * @throws PaymentsWaitException if it is not
     */
    static void awaitJournal(JournalSource journal) {
        try {
            BackupWait.await(journal, "payments are waiting for the backup", TIMEOUT);
        } catch (BackupPendingException e) {
            throw new PaymentsWaitException(Obstacle.BACKUP, String.valueOf(e.getMessage()));
        }
    }

    /**
     * Waits until the intent of a journaled transaction is backed up. One that already is needs no target.
     *
     * @return whether it had to wait
     * @throws PaymentsWaitException if it is not
     */
    boolean awaitIntent(Hash256 txid) {
        long backedUp = journal.backup().backedUpSequence();
        if (backedUp == Long.MAX_VALUE) {
            return false;
        }
        readIntentsAfter(backedUp);
        boolean isPending = intents.containsKey(txid);
        if (isPending) {
            awaitJournal(journal);
        }
        return isPending;
    }

    private void readIntentsAfter(long backedUp) {
        intents.values().removeIf(sequence -> sequence <= backedUp);
        long first = Math.max(journal.firstSequence(), Math.max(backedUp, lastRead) + 1);
        try (JournalCursor records = journal.readWithoutShares(first)) {
            while (records.next()) {
                lastRead = records.record().sequence();
                if (records.record().type() == RecordType.PAYMENT_INTENT) {
                    intents.put(PaymentIntentRecord.of(records.record()).txid(), lastRead);
                }
            }
        }
    }
}
