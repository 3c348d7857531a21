package io.otedama.operator;

import io.otedama.Deposit;
import io.otedama.accounting.Accounting;
import io.otedama.accounting.CorrectionReferences;
import io.otedama.activity.Details;
import io.otedama.chain.Network;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.Bucket;
import io.otedama.operation.Operation;
import io.otedama.spi.FundsRecord;
import java.util.Objects;

/** Records money that the operator has added to the pool's wallet. */
public record DepositAction(Deposit deposit) implements OperatorAction<Deposit.Report> {
    /** Leaves room for all later income, whose overflow would stop the pool at every replay. */
    static final long MAX_FUNDING = Long.MAX_VALUE / 2;

    @Override
    public Operation operation() {
        return Operation.LEDGER_DEPOSIT;
    }

    @Override
    public boolean countsEachTime() {
        return deposit.reference() == null;
    }

    @Override
    public String describeArguments(Network chain) {
        return new Details()
                .add("to", deposit.account())
                .amount("amount", deposit.amount(), chain)
                .add("reason", deposit.reason())
                .add("reference", deposit.reference())
                .toString();
    }

    @Override
    public Deposit.Report preview(CoinLedger ledger) {
        Deposit.Report plan = ledger.gate().ask(accounting -> check(accounting, new CoinText(ledger.chain())));
        if (!plan.repeated()) {
            new WalletCover(ledger).requireArrived(deposit.amount());
        }
        return plan;
    }

    @Override
    public Deposit.Report apply(CoinLedger ledger) {
        Deposit.Report plan = preview(ledger);
        if (plan.repeated()) {
            return plan;
        }
        long record = ledger.write(FundsRecord.deposit(
                ledger.clock().epochMillis(), plan.account(), plan.amount(), deposit.reason(), reference()));
        return new Deposit.Report(plan.account(), plan.amount(), plan.before(), plan.after(), record, false);
    }

    private String reference() {
        return Objects.requireNonNullElse(deposit.reference(), "");
    }

    private Deposit.Report check(Accounting accounting, CoinText coins) {
        JournalFormat.require(accounting.tracksFunds(), "deposits");
        int account = accounting.accounts().find(deposit.account());
        long balance = accounting.ledger().balance(account, Bucket.PAYABLE);
        accounting.schemes().debts().requireNotReserved(reference());
        CorrectionReferences.Use earlier = accounting.correctionReferences().find(reference());
        if (earlier != null) {
            if (earlier.from() != AccountTable.CHAIN
                    || earlier.to() != account
                    || earlier.amount() != deposit.amount()) {
                throw earlier.conflict(accounting.accounts(), coins::of);
            }
            return new Deposit.Report(deposit.account(), deposit.amount(), balance, balance, earlier.sequence(), true);
        }
        if (deposit.amount()
                > MAX_FUNDING + Math.min(0, accounting.ledger().balance(AccountTable.CHAIN, Bucket.PAYABLE))) {
            throw new FieldConflictException(
                    "amount",
                    "a deposit of " + coins.of(deposit.amount())
                            + " is more than the ledger can hold. Check the amount");
        }
        return new Deposit.Report(
                deposit.account(), deposit.amount(), balance, balance + deposit.amount(), null, false);
    }
}
