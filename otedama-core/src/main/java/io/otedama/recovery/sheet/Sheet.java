package io.otedama.recovery.sheet;

import static io.otedama.operation.Operation.ACCOUNT_RESUME;
import static io.otedama.operation.Operation.LEDGER_WITHDRAW;

import io.otedama.Reconciliation;
import io.otedama.Reconciliation.Edits;
import io.otedama.Reconciliation.Row;
import io.otedama.Reconciliation.WalletBalance;
import io.otedama.accounting.MinerScripts;
import io.otedama.accounting.OpenBooking;
import io.otedama.accounting.PayoutPause;
import io.otedama.accounting.SafetyHold;
import io.otedama.accounting.SheetApproval;
import io.otedama.internal.Plurals;
import io.otedama.operation.PrintedCommand;
import io.otedama.payout.PayoutBook.DirectPayment;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Puts one sheet together, and checks that it adds up. Amounts are in base units. Not thread-safe. */
final class Sheet {
    /** What rounding can leave of a reward whose coinbase paid the miners. */
    private static final long ROUNDING_PER_REWARD = 1_000;

    private final RestoredCoin coin;
    private final RestoredLedger ledger;
    private final LostPeriod period;
    private final Edits stated;
    private final Findings findings;
    private final SheetEdits edits;
    private final PaidAddresses addresses;
    private final SheetPayments payments;
    private final SheetRows rows;
    private final @Nullable WalletBalance wallet;

    /**
     * What the wallet shows of the period that the ledger lacks.
     *
     * @param wallet its comparison with the ledger as it is now; null if there is none
     */
    record LostPeriod(
            LostIncome income,
            List<LostSend> sends,
            @Nullable WalletBalance wallet) {
        boolean isEmpty() {
            return sends.isEmpty() && income.total() == 0;
        }
    }

    /** @throws io.otedama.error.ConfigurationException if an edit does not fit this sheet */
    Sheet(
            RestoredCoin coin,
            RestoredLedger ledger,
            LostPeriod period,
            PaidEarnings earnings,
            Edits stated,
            Findings findings) {
        this.coin = coin;
        this.ledger = ledger;
        this.period = period;
        this.stated = stated;
        this.findings = findings;
        MinerScripts miners = new MinerScripts(coin.chain(), ledger.miners, ledger.customers);
        edits = new SheetEdits(stated, coin, ledger);
        addresses = new PaidAddresses(coin, ledger, miners, findings);
        payments = new SheetPayments(coin.chain(), period.sends, ledger, edits, addresses, findings);
        ExpectedParts expected = new ExpectedParts(coin, miners);
        Map<String, Long> alreadyPaid = BookedIncome.alreadyPaid(coin, period.income, expected, findings);
        Proposal.Expected parts = expected.of(period.income);
        List<SheetAccount> accounts = SheetRows.accounts(
                ledger, earnings.adjustments(ledger, payments.paidByTxid), edits, payments.paid, alreadyPaid, parts);
        rows = new SheetRows(accounts, period.income.total(), parts, ledger.paysPerShare);
        wallet = period.wallet == null
                ? null
                : new WalletBalance(period.wallet.funds(), period.wallet.difference() + payments.outflow());
        waitForBlocksThatWouldReopen();
        checkParts();
        checkFunds();
        checkIncomeIsNew();
        addNotes();
        addNotesOnEarlierRestores();
    }

    /** Their credits would count as late work, which holds payouts for a second sheet that takes the edited parts back. */
    private void waitForBlocksThatWouldReopen() {
        boolean wouldReopen = rows.lines.stream()
                .filter(line -> !PoolAccounts.contains(line.account()))
                .anyMatch(line -> line.edited() != 0 || line.position() < 0);
        if (ledger.immatureBlocks > 0 && wouldReopen && !findings.isWaiting()) {
            findings.waitFor(ledger.describeImmatureBlocks()
                    + " Edited parts and overdrawn balances can be approved only after that, so save your edits.");
        }
    }

    private void checkParts() {
        long income = period.income.total();
        long parts = sumOfParts();
        if (parts != income) {
            long feePart = rows.rows.get(rows.rows.size() - 1).part();
            findings.problem("The parts add up to " + coin.format(parts) + ", but the lost income is "
                    + coin.format(income) + ". Correct them, or leave the difference to the pool: set the part of "
                    + PoolAccounts.FEE + " to " + coin.format(feePart + income - parts) + ".");
        }
        for (SheetAccount account : rows.overdrawn) {
            findings.problem("The part of " + account.name() + " would leave it a negative balance. Set it to at"
                    + " least " + coin.format(account.leastPart()) + ".");
        }
        if (ledger.hasLateWork && !ledger.edited.isEmpty() && !edits.parts.containsKey(PoolAccounts.FEE)) {
            findings.problem("On an earlier sheet you changed the parts of "
                    + Plurals.count(ledger.edited.size(), "account") + ", such as "
                    + Collections.min(ledger.edited.keySet()) + ". Work from the lost period has arrived"
                    + " since, so the proposal takes those changes back. Fill the parts of the accounts that keep"
                    + " theirs, and in any case that of " + PoolAccounts.FEE + ".");
        }
        long rounding = ROUNDING_PER_REWARD * period.income.rewards().size();
        if (income > 0 && rows.unattributed > rounding && !edits.parts.containsKey(PoolAccounts.FEE)) {
            findings.problem("The backup does not show who earned " + coin.format(rows.unattributed) + " of the lost"
                    + " income, which is proposed to " + PoolAccounts.FEE + ". Fill the parts of those who did, and"
                    + " in any case that of " + PoolAccounts.FEE + ".");
        }
    }

    /** Keeps an edit from giving a miner coins that belong to the others. */
    private void checkFunds() {
        long added = rows.sum(true, row -> row.correction() + row.part() - row.proposed());
        long poolsOwn = ledger.poolBalance
                + rows.sum(false, row -> row.balance() - row.restored())
                + (wallet == null ? 0 : Math.max(0, wallet.difference()));
        if (added > 0 && poolsOwn < 0 && !findings.isWaiting()) {
            findings.problem("Your corrections and parts credit miners " + coin.format(added) + " more than the"
                    + " proposal, and the pool's own accounts would lack " + coin.format(-poolsOwn)
                    + ". Lower them, or "
                    + (coin.payouts() == null ? "book a deposit first." : "send that amount to the wallet."));
        }
    }

    /** A reward that the pool could not see, as when it had no wallet, may be in the ledger as a deposit already. */
    private void checkIncomeIsNew() {
        long income = period.income.total();
        boolean isAnswered = edits.parts.containsKey(PoolAccounts.FEE) && sumOfParts() == income;
        if (ledger.approvals == 0
                || isAnswered
                || period.income.rewards().stream().noneMatch(reward -> mayLack(reward.amount()))) {
            return;
        }
        // With the reference that health would print for this gap, only one of the two commands takes effect.
        PrintedCommand withdrawal = LEDGER_WITHDRAW
                .command()
                .with("--amount", income)
                .with("--reason", "booked-twice")
                .with("--reference", OpenBooking.gapReference(ledger.withdrawn))
                .coin(coin.chain());
        findings.problem("The wallet " + (wallet == null ? "cannot be checked for" : "lacks")
                + " the coins of this income. If you have booked it as a deposit and credited its miners, set the other"
                + " parts to 0 and that of " + PoolAccounts.FEE + " to " + coin.format(income)
                + ", and after the approval run " + withdrawal + ". In any case, fill the part of " + PoolAccounts.FEE
                + ".");
    }

    private boolean mayLack(long reward) {
        return wallet == null ? coin.payouts() != null && !findings.isWaiting() : reward / 2 < -wallet.difference();
    }

    private long sumOfParts() {
        return rows.sum(true, Row::part) + rows.sum(false, Row::part);
    }

    private void addNotes() {
        if (ledger.paysPerShare) {
            findings.note("The reserve covers what miners were paid for the lost shares. What those shares earned"
                    + " beyond that is unknown, and stays in the reserve unless you fill the miners' parts.");
        } else if (period.income.total() > 0) {
            findings.note("The lost shares are unknown, so a part beyond what an account was paid is an estimate from"
                    + " the backup's last shares.");
        }
        if (period.income.fromBackup() > 0) {
            findings.note(coin.format(period.income.fromBackup()) + " of the income was in pool:unassigned before the"
                    + " backup. It is divided too, because the lost payments may have paid it out. If they have not,"
                    + " change the parts.");
        }
        if (ledger.approvals == 0) {
            findings.note(
                    "The pool cannot see the corrections that you made since the backup, opening balances that you"
                            + " imported since, or payments from another wallet. Add them to the sheet, because nothing is"
                            + " offset after the approval.");
        }
        if (ledger.approvals == 0
                && coin.payouts() != null
                && coin.ledger()
                        .ask(accounting -> accounting.schemes().direct() != DirectPayment.NONE
                                && !SafetyHold.COINBASES_UNCHECKED.isIn(PayoutPause.of(accounting)))) {
            findings.note("If the pool has run without its wallet since the backup, its coinbases have paid older"
                    + " balances too. Add those as payments.");
        }
        if (wallet != null && wallet.difference() < 0) {
            findings.note("The wallet holds " + coin.format(-wallet.difference()) + " less than the ledger will"
                    + " account for. Check the kinds of the transactions.");
        }
        for (Row row : rows.rows) {
            if (PoolAccounts.contains(row.account()) && row.balance() < Math.min(0, row.restored())) {
                findings.note("This sheet overdraws " + row.account() + " to " + coin.format(row.balance())
                        + ", which you bear. Check that it lists all lost income, and the kinds of the transactions.");
            }
        }
        if (ledger.areTransfersSuspended) {
            findings.note("Named accounts are paid again only after " + ACCOUNT_RESUME.command()
                    + ". Repeat the account changes that the backup lacks before you"
                    + " approve, because the payout addresses decide whose row is debited.");
        }
    }

    private void addNotesOnEarlierRestores() {
        if (ledger.hasWorkOfEarlierRestore) {
            findings.note(
                    "Work that an earlier restore had lost has been credited after all. The proposal takes back what"
                            + " each account was given in its place, up to that credit. Compare it with your records:"
                            + " an account keeps what it was given for other blocks only if you raise its part.");
        }
        long income = coin.ledger()
                .ask(accounting -> period.income.lines().stream()
                        .filter(line -> accounting.reconciliations().mayBeCoveredByEarlierRestore(line.height()))
                        .mapToLong(Reconciliation.Income::amount)
                        .sum());
        if (income > 0) {
            findings.note(coin.format(income) + " of the income is older than an earlier restore. If the pool bore a"
                    + " deficit then, that income may have been paid out already: lower the parts of its payees.");
        }
    }

    boolean canBeApproved() {
        return !findings.blocksApproval();
    }

    SheetApproval approval() {
        return new SheetApproval(
                ledger.boundaryMillis,
                ledger.revision,
                fromMillis(),
                period.income.rewards(),
                period.income.receipts(),
                rows.lines,
                payments.bookings);
    }

    /** A backup whose end was removed shows its gap only by the transactions that it lacks. */
    private long fromMillis() {
        LongStream sent = period.sends.stream().mapToLong(lost -> lost.send().epochMillis());
        return ledger.fromMillis < ledger.boundaryMillis
                ? ledger.fromMillis
                : sent.reduce(ledger.boundaryMillis, Math::min);
    }

    Reconciliation report() {
        return new Reconciliation(
                canBeApproved() ? approval().id(ledger.approvals) : "",
                ledger.sheetName(),
                ledger.approvals + 1,
                fromMillis(),
                ledger.boundaryMillis,
                findings.waits(),
                findings.operations(),
                findings.problems(),
                findings.notes(),
                period.income.lines(),
                payments.transactions,
                addresses.listed(),
                rows.rows,
                wallet,
                stated);
    }
}
