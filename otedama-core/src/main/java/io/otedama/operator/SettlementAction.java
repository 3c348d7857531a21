package io.otedama.operator;

import static io.otedama.operation.Operation.LEDGER_RECONCILE;
import static io.otedama.operation.Operation.STATUS;

import io.otedama.account.RegisteredAccount;
import io.otedama.account.Settlement;
import io.otedama.accounting.Accounting;
import io.otedama.activity.Details;
import io.otedama.chain.CoinUnit;
import io.otedama.chain.Network;
import io.otedama.error.PoolException;
import io.otedama.internal.ConfigChecks;
import io.otedama.internal.FutureResults;
import io.otedama.ledger.Bucket;
import io.otedama.operation.Operation;
import io.otedama.spi.SettlementRecord;
import java.time.Instant;

/**
 * Records that the application has credited a named account in its own ledger. Run it on the ledger of that coin.
 *
 * @param total the total ever settled, in base units, so that a repeated call moves nothing
 */
public record SettlementAction(String account, long total) implements OperatorAction<Settlement> {
    /** Validates the total. */
    public SettlementAction {
        new ConfigChecks("").atLeast("total", total, 0).throwIfAny();
    }

    @Override
    public Operation operation() {
        return Operation.ACCOUNT_SETTLE;
    }

    @Override
    public String describeArguments(Network chain) {
        return new Details()
                .add("account", account)
                .amount("total", total, chain)
                .toString();
    }

    @Override
    public Settlement preview(CoinLedger ledger) {
        return plan(ledger, ledger.namedAccount(account));
    }

    @Override
    public Settlement apply(CoinLedger ledger) {
        RegisteredAccount customer = ledger.namedAccount(account);
        Settlement plan = plan(ledger, customer);
        if (plan.amount() > 0) {
            ledger.write(SettlementRecord.of(ledger.clock().epochMillis(), account, customer.version(), total));
        }
        return plan;
    }

    private Settlement plan(CoinLedger ledger, RegisteredAccount customer) {
        String ticker = ledger.chain().rules().ticker();
        Settlement plan = ledger.gate().ask(accounting -> effect(accounting, ticker));
        if (plan.amount() == 0) {
            return plan;
        }
        if (!mayRepeatLostSettlement(ledger, customer, ticker)) {
            ledger.whyBalancesWait().ifPresent(reason -> {
                throw new PoolException(reason);
            });
            requireSettleable(customer, ticker, ledger.delayTime().earliestMillis());
        }
        requireReconciled(ledger, ticker);
        if (plan.payable() < 0) {
            CoinUnit unit = CoinUnit.of(ledger.chain());
            long maximum = total + plan.payable();
            throw new FieldConflictException(
                    "total",
                    "a total of " + unit.format(total) + " " + CoinUnit.symbolOf(ticker) + " settles "
                            + unit.format(plan.amount()) + " more, but " + account + " has only "
                            + unit.format(plan.payable() + plan.amount()) + " payable. Use a total of at most "
                            + unit.format(maximum) + " " + CoinUnit.symbolOf(ticker) + " (" + maximum + " base units)"
                            + ". If a restore has lost credits that you have settled, credit them again with a correction");
        }
        requireFinalCredits(ledger, plan);
        return plan;
    }

    private void requireFinalCredits(CoinLedger ledger, Settlement plan) {
        long provisional = ledger.gate()
                .ask(accounting -> accounting
                        .reconciliations()
                        .schemes()
                        .provisional(accounting.accounts().find(account)));
        if (plan.payable() < provisional) {
            throw new PoolException(new CoinText(ledger.chain()).of(provisional) + " of the balance of " + account
                    + " is for the restored backup's round, which a lost block may have paid already. Approve the sheet of "
                    + LEDGER_RECONCILE.command().coin(ledger.chain()) + ", then settle it");
        }
    }

    private Settlement effect(Accounting accounting, String ticker) {
        int number = accounting.accounts().find(account);
        long settled = accounting.transfers().totals(number).settled();
        long amount = Math.max(0, total - settled);
        long payable = accounting.ledger().balance(number, Bucket.PAYABLE);
        return new Settlement(account, ticker, amount, settled + amount, payable - amount);
    }

    /**
     * A restored backup may lack a settlement from before the account had payout addresses. It can be repeated safely while
     * transfers are suspended, and would be paid again afterwards.
     */
    private static boolean mayRepeatLostSettlement(CoinLedger ledger, RegisteredAccount customer, String ticker) {
        return !customer.settings().payout(ticker).payTo().isEmpty()
                && ledger.gate().ask(accounting -> accounting.transfers().isSuspended(accounting.restoreStatus()));
    }

    /** A restored backup may lack both a payout address and the payment that went to it. */
    private static void requireReconciled(CoinLedger ledger, String ticker) {
        if (!ledger.gate().ask(Accounting::restore).isUnreconciled()
                || ledger.accountScope()
                        .coin(ticker)
                        .filter(AccountScope.Coin::hasWallet)
                        .isEmpty()) {
            return;
        }
        if (ledger.payouts() != null) { // The comparison at startup may still be running.
            var unused = FutureResults.await(
                    ledger.payouts().refresh(),
                    "the wallet has not been compared with the restored ledger yet; try again later");
        }
        if (ledger.gate().ask(Accounting::restore).isUnreconciled()) {
            throw new PoolException("the data directory was restored from a backup, and the"
                    + " wallet may already have paid this balance. Resolve what "
                    + STATUS.command() + " reports, usually with "
                    + LEDGER_RECONCILE.command().coin(ledger.chain()) + ", then settle it");
        }
    }

    private void requireSettleable(RegisteredAccount customer, String ticker, long nowMillis) {
        if (!customer.settings().payout(ticker).payTo().isEmpty()) {
            throw new PoolException(account + " has payout addresses for " + ticker
                    + ", so the pool pays it. Remove them before you settle it in your application");
        }
        customer.pendingChange(ticker, nowMillis).ifPresent(change -> {
            throw new PoolException("the payout addresses of " + account + " were changed recently. Settle it after "
                    + Instant.ofEpochMilli(change.effectiveMillis()));
        });
    }
}
