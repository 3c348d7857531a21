package io.otedama.payment.repair;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.JournalScan;
import io.otedama.accounting.LastJob;
import io.otedama.payment.context.PaymentLedger;
import io.otedama.recovery.frozen.payment.Sighting;
import io.otedama.spi.FundsRecord;
import io.otedama.spi.JournalSource;
import io.otedama.spi.RecordType;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * Finds the end of a copy that has run before it was marked. A transaction that the pool had seen by then, but not witnessed, shows
 * that the copy ended before that run. The restore's period must begin there, because it decides which address requests are
 * cancelled, and tells the operator which changes to repeat. Confined to the payment thread.
 */
final class LateMark {
    private final PaymentLedger ledger;
    private long examined = Long.MAX_VALUE;

    LateMark(PaymentLedger ledger) {
        this.ledger = ledger;
    }

    /** @param unjudged the sightings of the transactions that hold payouts */
    void extendRestore(Stream<Sighting> unjudged) {
        if (!ledger.restore().isGapOpen() || !ledger.query(Accounting::tracksBlockValues)) {
            return;
        }
        long opened = ledger.query(accounting -> accounting.restores().openedSequence());
        long first = unjudged.filter(seen -> !seen.isWitnessed() && seen.sequence() < opened)
                .mapToLong(Sighting::sequence)
                .min()
                .orElse(Long.MAX_VALUE);
        if (first < examined) {
            JournalSource journal = ledger.journal();
            LastJob.upTo(journal, startOfRun(journal, first)).ifPresent(job -> extendTo(job.epochMillis()));
            examined = first;
        }
    }

    private static long startOfRun(JournalSource journal, long sequence) {
        AtomicLong start = new AtomicLong(journal.firstSequence());
        JournalScan.withoutShares(journal, journal.firstSequence(), sequence, record -> {
            if (record.type() == RecordType.BOOT) {
                start.set(record.sequence());
            }
        });
        return start.get();
    }

    private void extendTo(long endMillis) {
        if (ledger.query(accounting -> accounting.restores().openGap())
                .filter(gap -> endMillis < gap.fromMillis())
                .isPresent()) {
            ledger.writeDurably(
                    FundsRecord.restoreExtended(ledger.clock().epochMillis(), endMillis),
                    "the end of the restored copy");
        }
    }
}
