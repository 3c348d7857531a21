package io.otedama;

import io.otedama.coin.OfflineReplay;
import io.otedama.coin.ReversalPlan;
import io.otedama.internal.Timeouts;
import io.otedama.payment.PayoutRun;
import io.otedama.pipeline.BooksGate;
import io.otedama.spi.AssignmentRecord;
import io.otedama.spi.PoolClock;
import io.otedama.spi.ReversalRecord;
import io.otedama.spi.WithdrawalRecord;
import io.otedama.spi.WriteOffRecord;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The operator's bookkeeping for one coin of a running pool: its finances, withdrawals, and the reversal of lost blocks.
 * Thread-safe. A method throws {@link io.otedama.error.PoolException}, with the reason and the remedy, if it is not possible now.
 */
public final class Treasury {
    /** How long {@link #finances} waits for the wallet. */
    private static final long WALLET_WAIT_MS = 3_000;

    private final BooksGate gate;
    private final OfflineReplay replay;
    private final @Nullable PayoutRun payouts;
    private final PoolClock clock;
    private final Object writeLock;

    /**
     * @param writeLock held by everything that debits the pool's own accounts, so that no money is taken twice
     */
    Treasury(BooksGate gate, OfflineReplay replay, @Nullable PayoutRun payouts, PoolClock clock, Object writeLock) {
        this.gate = gate;
        this.replay = replay;
        this.payouts = payouts;
        this.clock = clock;
        this.writeLock = writeLock;
    }

    /** Reads the ledger and asks the wallet, without blocking. A wallet that does not respond in 3 seconds is left out. */
    public CompletableFuture<Finances> finances() {
        CompletableFuture<Long> wallet = payouts == null ? CompletableFuture.completedFuture(null) : payouts.funds();
        // the ledger is read second: a payment in between then lowers the debt, and never shows as a shortfall
        return Timeouts.orElse(wallet, WALLET_WAIT_MS, null)
                .exceptionally(reportedByHealth -> null)
                .thenCompose(funds -> gate.query(books -> Finances.of(books).withWallet(funds)));
    }

    /** Returns what {@link #withdraw} would do, and writes nothing. */
    public Withdrawal.Report preview(Withdrawal withdrawal) {
        return gate.ask(books -> TreasuryRules.check(books, withdrawal));
    }

    /** Books a withdrawal. The record is durable on return. */
    public Withdrawal.Report withdraw(Withdrawal withdrawal) {
        synchronized (writeLock) {
            Withdrawal.Report plan = preview(withdrawal);
            long record = gate.write(
                    WithdrawalRecord.of(clock.epochMillis(), plan.amount(), plan.account(), withdrawal.reason()));
            return new Withdrawal.Report(plan.account(), plan.amount(), plan.before(), plan.after(), record);
        }
    }

    /** Returns what {@link #reverse} would do, and writes nothing. Replays the journal from before the block matured. */
    public Reversal.Report preview(Reversal reversal) {
        return TreasuryRules.report(reversal, plan(reversal), null);
    }

    /**
     * Takes back the unpaid credits of a lost block; the pool bears those that were paid. Older balances that its
     * coinbase paid are owed again. If the block returns to the chain, all of this is undone. Replays the journal from
     * before the block matured. The records are durable on return.
     */
    public Reversal.Report reverse(Reversal reversal) {
        ReversalPlan plan = plan(reversal);
        var unused = gate.ask(books -> {
            TreasuryRules.check(books, plan);
            return true;
        });
        long last = 0;
        for (ReversalRecord record : plan.records(clock.epochMillis(), reversal.reason())) {
            last = gate.write(record);
        }
        return TreasuryRules.report(reversal, plan, last);
    }

    /** Returns what upstream pools have paid and what they have yet to pay for, without blocking. */
    public CompletableFuture<EarningsReport> earnings() {
        return gate.query(EarningsReport::of);
    }

    /** Returns what {@link #assign} would do, and writes nothing. */
    public ReceiptStatement preview(Assignment assignment) {
        return gate.ask(books -> ReceiptRules.check(books, assignment));
    }

    /**
     * Shares an unassigned upstream payment over a range of days, which are then settled. The record is durable on
     * return. If the range includes today, the parts may differ slightly from those returned, since mining continues.
     */
    public ReceiptStatement assign(Assignment assignment) {
        synchronized (writeLock) {
            ReceiptStatement plan = preview(assignment);
            AssignmentRecord record = AssignmentRecord.of(
                    clock.epochMillis(),
                    assignment.txid(),
                    plan.address(),
                    assignment.from().toEpochDay(),
                    assignment.to().toEpochDay(),
                    assignment.reason());
            return plan.withRecord(gate.write(assignment.additional() ? record.asAdditional() : record));
        }
    }

    /** Returns what {@link #writeOff} would do, and writes nothing. */
    public WriteOff.Report preview(WriteOff writeOff) {
        return gate.ask(books -> ReceiptRules.check(books, writeOff));
    }

    /**
     * Settles days of upstream work without money. The record is durable on return. Unassigned payments that match the
     * remaining days are shared by the next round of the payout service.
     */
    public WriteOff.Report writeOff(WriteOff writeOff) {
        WriteOff.Report plan = preview(writeOff);
        long record = gate.write(WriteOffRecord.of(
                clock.epochMillis(),
                plan.address(),
                writeOff.from().toEpochDay(),
                writeOff.to().toEpochDay(),
                writeOff.reason()));
        return new WriteOff.Report(plan.address(), plan.expected(), plan.days(), record);
    }

    private ReversalPlan plan(Reversal reversal) {
        var unused = gate.ask(books -> {
            TreasuryRules.check(books, reversal);
            return true;
        });
        return TreasuryRules.plan(replay, reversal);
    }
}
