package io.otedama.operator;

import io.otedama.Withdrawal;
import io.otedama.accounting.Accounting;
import io.otedama.accounting.CorrectionReferences;
import io.otedama.accounting.OpenBooking;
import io.otedama.accounting.OutsideSend;
import io.otedama.activity.Details;
import io.otedama.chain.Network;
import io.otedama.funds.Withdrawable;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.Bucket;
import io.otedama.operation.Operation;
import io.otedama.payment.repair.BookingMatcher;
import io.otedama.payment.repair.BookingMatcher.Match;
import io.otedama.spi.WalletSendRecord;
import io.otedama.spi.WithdrawalRecord;
import java.util.List;

/**
 * Records the operator's withdrawal from the pool's wallet. If it books the fee of a transfer, which the pool has charged by itself,
 * that charge is returned.
 */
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
        long refund = chargedFees(ledger).stream().mapToLong(Match::amount).sum();
        Withdrawal.Report plan =
                ledger.gate().ask(accounting -> check(accounting, new CoinText(ledger.chain()), refund));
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
        List<Match> fees = chargedFees(ledger);
        long record = ledger.write(entry(ledger));
        long now = ledger.clock().epochMillis();
        ledger.writeAll(fees.stream()
                .map(fee -> WalletSendRecord.matched(now, fee.send().txid(), fee.amount(), record))
                .toList());
        return new Withdrawal.Report(plan.account(), plan.amount(), plan.before(), plan.after(), record);
    }

    private WithdrawalRecord entry(CoinLedger ledger) {
        WithdrawalRecord entry = WithdrawalRecord.of(
                ledger.clock().epochMillis(), withdrawal.amount(), withdrawal.account(), withdrawal.reason());
        String reference = withdrawal.reference();
        return reference == null ? entry : entry.withReference(reference);
    }

    /** Outflows are left to the payment thread, which first looks for a newer transaction that fits better. */
    private List<Match> chargedFees(CoinLedger ledger) {
        List<OutsideSend> sends =
                ledger.gate().ask(accounting -> accounting.outsideSends().sends());
        return BookingMatcher.match(sends, List.of(OpenBooking.of(entry(ledger)))).stream()
                .filter(match -> match.send().isTransfer())
                .toList();
    }

    /** @param refund the base units that return to {@code pool:fee} */
    private Withdrawal.Report check(Accounting accounting, CoinText coins, long refund) {
        JournalFormat.require(accounting.takesReversals(), "withdrawals");
        JournalFormat.require(!isOfSettledCoins() || accounting.tracksAccess(), "withdrawals of settled coins");
        int account =
                isOfSettledCoins() ? AccountTable.CHAIN : accounting.accounts().find(withdrawal.account());
        long balance = isOfSettledCoins()
                ? accounting.transfers().settledInWallet()
                : accounting.ledger().balance(account, Bucket.PAYABLE);
        if (withdrawal.reference() != null) {
            JournalFormat.require(accounting.supportsAccounts(), "references of withdrawals");
            accounting.schemes().debts().requireNotReserved(withdrawal.reference());
            CorrectionReferences.Use earlier = accounting.correctionReferences().find(withdrawal.reference());
            if (earlier != null) {
                if (earlier.from() != account || earlier.to() != account || earlier.amount() != withdrawal.amount()) {
                    throw earlier.conflict(accounting.accounts(), coins::of);
                }
                return new Withdrawal.Report(
                        withdrawal.account(), earlier.amount(), balance, balance, earlier.sequence(), true);
            }
        }
        long available = Withdrawable.bookable(accounting, account);
        long debit = withdrawal.amount() - (account == AccountTable.POOL ? refund : 0);
        if (debit > available) {
            throw new FieldConflictException(
                    "amount",
                    "cannot withdraw " + coins.of(withdrawal.amount()) + " from "
                            + withdrawal.account() + ": only " + coins.of(available)
                            + " are available. Immature rewards and"
                            + " what miners have earned cannot be withdrawn");
        }
        return new Withdrawal.Report(withdrawal.account(), withdrawal.amount(), balance, balance - debit, null);
    }
}
