package io.otedama.operator;

import io.otedama.spi.PaymentNoteRecord;

/**
 * Lets the pool pay named accounts again after a restore, in every coin. Run it on the primary coin's ledger. Its report
 * is whether transfers were suspended.
 */
public record ResumeTransfersAction() implements OperatorAction<Boolean> {
    @Override
    public Boolean preview(CoinLedger ledger) {
        return ledger.accountScope().isSuspendedAfterRestore();
    }

    @Override
    public Boolean apply(CoinLedger ledger) {
        boolean wasSuspended = false;
        for (AccountScope.Coin coin : ledger.accountScope().coins()) {
            if (coin.isSuspendedAfterRestore()) {
                if (coin.gate().ask(accounting -> accounting.restoreStatus().needsNote())) {
                    // Otherwise the next start would note the restore, and suspend transfers again.
                    coin.gate().write(PaymentNoteRecord.restored(ledger.clock().epochMillis()));
                }
                coin.gate()
                        .write(PaymentNoteRecord.transfersResumed(ledger.clock().epochMillis()));
                wasSuspended = true;
            }
        }
        return wasSuspended;
    }
}
