package io.otedama.payment;

import static io.otedama.operation.Operation.LEDGER_CONFIRM_NEW;
import static io.otedama.operation.Operation.LEDGER_RECONCILE;
import static io.otedama.operation.Operation.PAYOUT_BOOK;
import static io.otedama.operation.Operation.PAYOUT_IGNORE;

import io.otedama.accounting.AccountAmounts;
import io.otedama.accounting.Accounting;
import io.otedama.accounting.BlockShares;
import io.otedama.error.PoolException;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.BlockBook;
import io.otedama.ledger.Bucket;
import io.otedama.ledger.Ledger;
import io.otedama.ledger.PaymentBook.Payment;
import io.otedama.payment.context.EarlierLedger;
import io.otedama.payment.context.PaymentContext;
import io.otedama.payment.context.PaymentLedger;
import io.otedama.payment.repair.SendsNotInJournal;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.TransactionState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds what miners are owed from the coins that the wallet had when its signer was initialised. Confined to the payment
 * thread.
 */
final class OpeningBalances {
    private final PaymentContext context;
    private final PaymentLedger ledger;
    private final SendsNotInJournal sends;

    OpeningBalances(PaymentContext context, SendsNotInJournal sends) {
        this.context = context;
        this.ledger = context.ledger();
        this.sends = sends;
    }

    /**
     * Returns the unpaid and immature balances by account, in base units.
     *
     * @param later the credits for rewards that have arrived since, which are divided on their own
     * @throws PoolException if the balances may be wrong, because a division is final
     */
    Map<Integer, Long> without(AccountAmounts later) {
        requireCompleteLedger();
        List<Payment> unconfirmed = ledger.open().stream()
                .filter(payment -> !payment.isByHand())
                .filter(payment -> context.states(payment).stream()
                        .noneMatch(state -> state.status() == TransactionState.Status.CONFIRMED))
                .toList();
        Map<Integer, Long> balances = ledger.query(accounting -> read(accounting, unconfirmed, later));
        context.requireWalletSynced(); // Otherwise the balances may include a block that the signer does not list yet.
        return balances;
    }

    private static Map<Integer, Long> read(Accounting accounting, List<Payment> unconfirmed, AccountAmounts later) {
        Ledger balances = accounting.ledger();
        Map<Integer, Long> owed = new HashMap<>();
        AccountAmounts.Receiver add = (account, amount) -> owed.merge(balances.owner(account), amount, Math::addExact);
        AccountAmounts.Receiver subtract = (account, amount) -> add.accept(account, -amount);
        for (int account = AccountTable.FIRST_MINER;
                account < accounting.accounts().size();
                account++) {
            add.accept(account, balances.balance(account, Bucket.PAYABLE) + balances.balance(account, Bucket.IMMATURE));
        }
        unconfirmed.forEach(
                payment -> payment.outputs().forEach(output -> add.accept(output.account(), output.debited())));
        for (BlockBook.Entry block : accounting.blocks().list()) {
            BlockShares shares = accounting.shares(block.hash());
            if (shares != null && block.status() == BlockRecord.Status.IN_CHAIN) {
                shares.direct().forEach(subtract);
            }
        }
        later.forEach(subtract);
        return owed;
    }

    private void requireCompleteLedger() {
        if (ledger.query(accounting -> accounting.restore().isOpen())) {
            throw new PoolException("a restore is open; run "
                    + LEDGER_RECONCILE.command().coin(ledger.network()) + ", and approve its sheet");
        }
        if (followsEarlierLedger()) {
            throw new PoolException(
                    "the ledger is new, but a pool has used its wallet before; mount the right data directory, or run "
                            + LEDGER_CONFIRM_NEW.command().coin(ledger.network()));
        }
        if (ledger.hasMiners() && !sends.review().isEmpty()) {
            throw new PoolException("the wallet has sent transactions that are not in the journal; run "
                    + PAYOUT_BOOK.command().coin(ledger.network()) + " or "
                    + PAYOUT_IGNORE.command().coin(ledger.network()));
        }
    }

    /** Asks the wallet too, because the first round comes before the audit that journals such evidence. */
    private boolean followsEarlierLedger() {
        return ledger.query(
                        accounting -> !accounting.origin().unconfirmedEvidence().isEmpty())
                || (ledger.query(EarlierLedger::isInDoubt)
                        && EarlierLedger.payment(context.wallet(), ledger.query(EarlierLedger::beforeMillis))
                                .isPresent());
    }
}
