package io.otedama.operator;

import io.otedama.Withdrawal;
import io.otedama.accounting.Accounting;
import io.otedama.accounting.CorrectionReferences;
import io.otedama.activity.Details;
import io.otedama.chain.Network;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.Bucket;
import io.otedama.operation.Operation;
import io.otedama.spi.WithdrawalRecord;

/** Records the operator's withdrawal from the pool's wallet. */
public record WithdrawalAction(Withdrawal withdrawal) implements OperatorAction<Withdrawal.Report> {
    @Override
    public Operation operation() {
        return Operation.LEDGER_WITHDRAW;
    }

    @Override
    public boolean countsEachTime() {
        return withdrawal.reference() == null;
    }

    @Override
    public String describeArguments(Network chain) {
        return new Details()
                .add("from", withdrawal.account())
                .amount("amount", withdrawal.amount(), chain)
                .add("reason", withdrawal.reason())
                .add("reference", withdrawal.reference())
                .toString();
    }

    @Override
    public Withdrawal.Report preview(CoinLedger ledger) {
        Withdrawal.Report plan = ledger.gate().ask(accounting -> check(accounting, new CoinText(ledger.chain())));
        if (isOfSettledCoins() && !plan.repeated()) {
            new WalletCover(ledger).requireLeft(withdrawal.amount());
        }
        return plan;
    }

    private boolean isOfSettledCoins() {
        return withdrawal.account().equals(AccountTable.SETTLED);
    }

    @Override
    public Withdrawal.Report apply(CoinLedger ledger) {
        Withdrawal.Report plan = preview(ledger);
        if (plan.repeated()) {
            return plan;
        }
        WithdrawalRecord entry =
                WithdrawalRecord.of(ledger.clock().epochMillis(), plan.amount(), plan.account(), withdrawal.reason());
        String reference = withdrawal.reference();
        long record = ledger.write(reference == null ? entry : entry.withReference(reference));
        return new Withdrawal.Report(plan.account(), plan.amount(), plan.before(), plan.after(), record);
    }

    private Withdrawal.Report check(Accounting accounting, CoinText coins) {
        JournalFormat.require(accounting.takesReversals(), "withdrawals");
        JournalFormat.require(!isOfSettledCoins() || accounting.tracksAccess(), "withdrawals of settled coins");
        int account =
                isOfSettledCoins() ? AccountTable.CHAIN : accounting.accounts().find(withdrawal.account());
        long balance = isOfSettledCoins()
                ? accounting.transfers().settledInWallet()
                : accounting.ledger().balance(account, Bucket.PAYABLE);
        if (withdrawal.reference() != null) {
            JournalFormat.require(accounting.supportsAccounts(), "references of withdrawals");
            CorrectionReferences.Use earlier = accounting.correctionReferences().find(withdrawal.reference());
            if (earlier != null) {
                if (earlier.from() != account || earlier.to() != account || earlier.amount() != withdrawal.amount()) {
                    throw earlier.conflict(accounting.accounts(), coins::of);
                }
                return new Withdrawal.Report(
                        withdrawal.account(), earlier.amount(), balance, balance, earlier.sequence(), true);
            }
        }
        long available = balance
                - (account == AccountTable.RESERVE ? accounting.schemes().unsettled() : 0);
        if (withdrawal.amount() > available) {
            throw new FieldConflictException(
                    "amount",
                    "cannot withdraw " + coins.of(withdrawal.amount()) + " from "
                            + withdrawal.account() + ": only " + coins.of(Math.max(0, available))
                            + " are available. Immature rewards and"
                            + " what miners have earned cannot be withdrawn");
        }
        return new Withdrawal.Report(
                withdrawal.account(), withdrawal.amount(), balance, balance - withdrawal.amount(), null);
    }
}
