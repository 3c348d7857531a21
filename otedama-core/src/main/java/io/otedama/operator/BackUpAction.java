package io.otedama.operator;

import io.otedama.accounting.Accounting;

/**
 * Writes nothing. Like every action it succeeds only once the journal is backed up, which lets a command in another process
 * wait for that. Its report is the journal's last record.
 */
public record BackUpAction() implements OperatorAction<Long> {
    @Override
    public Long preview(CoinLedger ledger) {
        return ledger.gate().ask(Accounting::lastSequence);
    }

    @Override
    public Long apply(CoinLedger ledger) {
        ledger.gate().journal().backup().requestFullCheck(); // The operator is about to pay by hand.
        return preview(ledger);
    }
}
