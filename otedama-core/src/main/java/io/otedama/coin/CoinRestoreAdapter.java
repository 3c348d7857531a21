package io.otedama.coin;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.CoinbaseClaims.Payment;
import io.otedama.accounting.CoinbaseClaims.RecordedSplit;
import io.otedama.accounting.LateWeighing;
import io.otedama.block.BlockListener.TrackedBlock;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.internal.Log;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.BlockBook;
import io.otedama.recovery.frozen.coin.CoinAccess;
import io.otedama.spi.ChainView;
import io.otedama.spi.JournalSource;
import io.otedama.spi.OverpaymentRecord;
import io.otedama.spi.PaymentNoteRecord;
import io.otedama.spi.PoolClock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/** Gives the {@code restore} subpackage its access to one coin. Thread-safe. */
final class CoinRestoreAdapter implements CoinAccess {
    private final CoinContext context;
    private final LateBlocks lateBlocks;
    private final EstimatedDeductions estimates;
    private final BiFunction<TrackedBlock, Long, CompletableFuture<?>> onFound;

    /** @param onFound records a block with the time at which it was found */
    CoinRestoreAdapter(
            CoinContext context,
            LateBlocks lateBlocks,
            EstimatedDeductions estimates,
            BiFunction<TrackedBlock, Long, CompletableFuture<?>> onFound) {
        this.context = context;
        this.lateBlocks = lateBlocks;
        this.estimates = estimates;
        this.onFound = onFound;
    }

    @Override
    public Network chain() {
        return context.coin().chain();
    }

    @Override
    public ChainView view() {
        return context.coin().view();
    }

    @Override
    public int maturity() {
        return context.coin().maturity();
    }

    @Override
    public JournalSource journal() {
        return context.gate().journal();
    }

    @Override
    public long uncheckedSince() {
        return context.gate().ask(accounting -> accounting.restoreStatus().uncheckedSince());
    }

    @Override
    public long bootNumber() {
        return context.gate().ask(Accounting::bootNumber);
    }

    @Override
    public Optional<BlockBook.Entry> findBlock(Hash256 block) {
        return context.gate()
                .ask(accounting -> Optional.ofNullable(accounting.blocks().find(block)));
    }

    @Override
    public Optional<List<Payment>> splitPayments(long splitId) {
        return context.gate().ask(accounting -> accounting.split(splitId)).map(RecordedSplit::payments);
    }

    @Override
    public PoolClock clock() {
        return context.clock();
    }

    @Override
    public void warn(Log log, String text) {
        context.coin().warn(log, text);
    }

    @Override
    public Optional<Accounting> ledgerAt(long sequence, Predicate<Accounting> shouldStop) {
        return context.history().at(sequence, 0, shouldStop);
    }

    @Override
    public boolean isRecovering(Hash256 block) {
        return lateBlocks.isRecovering(block);
    }

    @Override
    public void recordBlock(
            Hash256 block, int height, long foundMillis, long value, List<Payment> payees, long nowMillis) {
        long splitId = LateBlocks.splitIdOf(block);
        context.gate().write(DirectSplits.record(nowMillis, splitId, 0, value, false, payees));
        LateWeighing.unassigned(block, AccountTable.POOL).records(nowMillis).forEach(context.gate()::write);
        onFound.apply(new TrackedBlock(block, height, 0, BlockFinders.UNKNOWN_WORKER, value, splitId), foundMillis)
                .join();
    }

    @Override
    public void recordOverpayment(Hash256 block, Map<String, Long> excess, long nowMillis) {
        if (context.gate().ask(accounting -> accounting.restore().awaitsClosing())) {
            context.gate().write(OverpaymentRecord.ofCoinbase(nowMillis, block, excess));
        }
    }

    @Override
    public void recordEstimate(Hash256 block, List<Payment> payees) {
        estimates.add(block, payees);
    }

    @Override
    public void recordLostBlocks(List<Integer> heights, int tipHeight) {
        new SchemeUpdates(context).onCoinbases(heights, tipHeight);
    }

    @Override
    public void recordCoinbasesChecked() {
        context.gate().write(PaymentNoteRecord.coinbasesChecked(context.clock().epochMillis()));
    }
}
