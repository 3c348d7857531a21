package io.otedama.coin;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.RestoreState.Procedure;
import io.otedama.chain.Network;
import io.otedama.operation.Operation;
import io.otedama.pipeline.BooksGate;
import io.otedama.spi.JournalSource;
import io.otedama.spi.RecordType;
import java.util.Optional;

/** A journal that its storage marks as an old copy, up to the start that opens its restore. Methods block on the ledger. */
public final class MarkedCopy {
    private MarkedCopy() {}

    /** The mark stays in its directory for good, so neither an upgrade nor a new merged coin may take it for a new one. */
    public static boolean awaitsFirstStart(BooksGate coin) {
        JournalSource journal = coin.journal();
        long backupEnd = journal.restoredSequence();
        return backupEnd >= Math.max(1, journal.firstSequence())
                && coin.ask(ledger ->
                        ledger.terms().isPresent() && ledger.restores().openedSequence() <= backupEnd)
                && !BackupGap.hasMinedSince(journal, backupEnd);
    }

    /** Describes the hold that the first start will place. It places none once the deprecated procedure has booked a payment. */
    public static Optional<String> hold(BooksGate coin, Network chain) {
        return awaitsFirstStart(coin) && !hasBookedPayment(coin)
                ? Optional.of(
                        "payouts are on hold until the sheet of this old copy is approved. Start the pool, and run "
                                + Operation.LEDGER_RECONCILE.command().coin(chain))
                : Optional.empty();
    }

    /** The format of an older release does not say why a payment was booked. */
    private static boolean hasBookedPayment(BooksGate coin) {
        return coin.ask(Accounting::tracksFunds)
                ? coin.ask(ledger -> ledger.restore().procedure() == Procedure.DEPRECATED)
                : BackupGap.hasRecordBetween(
                        coin.journal(), coin.journal().restoredSequence(), Long.MAX_VALUE, RecordType.PAYMENT_INTENT);
    }
}
