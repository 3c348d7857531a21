package io.otedama.operator;

import io.otedama.account.AccountDirectory;
import io.otedama.account.RegisteredAccount;
import io.otedama.operation.Operation;
import io.otedama.spi.PaymentNoteRecord;
import java.util.List;

/**
 * Lets the pool pay named accounts again after a restore, in every coin. Run it on the primary coin's ledger. Its report
 * is whether transfers were suspended.
 */
public record ResumeTransfersAction() implements OperatorAction<Boolean> {
    @Override
    public Operation operation() {
        return Operation.ACCOUNT_RESUME;
    }

    @Override
    public Boolean preview(CoinLedger ledger) {
        return ledger.accountScope().isSuspendedAfterRestore();
    }

    @Override
    public Boolean apply(CoinLedger ledger) {
        if (preview(ledger)) {
            revokeOwnerLinks(ledger); // First, so that a crash cannot leave them working.
        }
        boolean wasSuspended = false;
        for (AccountScope.Coin coin : ledger.accountScope().coins()) {
            if (coin.isSuspendedAfterRestore()) {
                if (coin.gate().ask(accounting -> accounting.restore().isMarked())) {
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

    /** Returns the accounts whose owner's links the end of a suspension revokes. */
    public static List<String> withOwnerLinks(AccountDirectory customers) {
        return customers.all().stream()
                .filter(account -> !account.owner().linkHash().isEmpty())
                .map(RegisteredAccount::name)
                .toList();
    }

    /** The backup may have a link that was since revoked, and nothing shows which. */
    private static void revokeOwnerLinks(CoinLedger ledger) {
        List<String> names = withOwnerLinks(ledger.customers());
        if (!names.isEmpty()) {
            var unused = LinksAction.revoking(LinkKind.OWNER, names).apply(ledger);
        }
    }
}
