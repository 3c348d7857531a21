package io.otedama.coin;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.BackupEnd;
import io.otedama.accounting.RestoreGap;
import io.otedama.accounting.RestoredSchemes;
import io.otedama.block.ChainCoinbase;
import io.otedama.chain.Hash256;
import io.otedama.internal.Log;
import io.otedama.internal.Plurals;
import io.otedama.pipeline.BooksGate;
import io.otedama.spi.PoolClock;
import io.otedama.spi.ReconciliationRecord;
import io.otedama.spi.WalletReceipt;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongPredicate;

/**
 * Journals what one coin's {@link RestoredSchemes} need, as soon as it is known. The sheet waits for the lost rewards to mature,
 * and a block that is found meanwhile must not pay the backup's shares again. Thread-safe; methods block on the ledger.
 */
public final class SchemeUpdates {
    private static final Log LOG = Log.of(SchemeUpdates.class);

    private final CoinContext context;
    private final LostBlockSearch withoutWallet;

    /** The last lost block for which the journal has been searched. */
    private Hash256 located = Hash256.ZERO;

    SchemeUpdates(CoinContext context) {
        this.context = context;
        this.withoutWallet = new LostBlockSearch(context);
    }

    /**
     * See {@link LostBlockSearch}.
     *
     * @throws io.otedama.error.PoolException if the nodes cannot be read
     */
    public synchronized List<ChainCoinbase> lostBlocksWithoutWallet() {
        return withoutWallet.list();
    }

    /** Describes what the first lost block lacks before it may end a round, which an orphan would pass on. */
    public Optional<String> whyRoundWaits(ChainCoinbase first) {
        int required = context.coin().payments().confirmations();
        boolean waits = context.gate()
                        .ask(ledger -> ledger.reconciliations().schemes().hasRounds())
                && context.coin().view().find(first.block(), first.height()).confirmations() < required;
        return waits
                ? Optional.of("The lost block " + first.block() + " needs " + required
                        + " confirmations to end the backup's round.")
                : Optional.empty();
    }

    /**
     * Keeps the shares after the last lost block out of the schemes' update and the sheet's estimate. Call it before either.
     *
     * @param unbooked the lost blocks by height, in addition to the rewards that the ledger has recovered
     * @return whether it has changed the ledger
     */
    public synchronized boolean locateBackupEnd(Map<Integer, Hash256> unbooked) {
        BooksGate gate = context.gate();
        if (!gate.ask(ledger -> ledger.reconciliations().schemes().takesBackupEnd())) {
            return false;
        }
        NavigableMap<Integer, Hash256> lost =
                gate.ask(ledger -> ledger.reconciliations().schemes().recoveredBlocks());
        lost.putAll(unbooked);
        Map.Entry<Integer, Hash256> last = lost.lastEntry();
        if (last == null || last.getValue().equals(located)) {
            return false;
        }
        Optional<BackupEnd> end = new BackupEndSearch(context, last.getKey(), last.getValue()).find();
        end.ifPresent(found -> found.records(context.clock().epochMillis()).forEach(gate::write));
        located = last.getValue();
        return end.isPresent();
    }

    /** Call soon after a restore is opened, because later shares and blocks change those credits. */
    static void recordHeldCredits(BooksGate gate, PoolClock clock) {
        long now = clock.epochMillis();
        gate.ask(ledger -> ledger.reconciliations().schemes().heldCreditRecords(now))
                .forEach(gate::write);
    }

    /**
     * Reports the blocks whose rewards the wallet has and the ledger lacks.
     *
     * @param hasRegionalWork whether the regional servers are booked up to a time. Until then, their blocks look lost too
     */
    void onRewards(List<WalletReceipt> unbooked, int tipHeight, LongPredicate hasRegionalWork) {
        recordHeldCredits(context.gate(), context.clock());
        context.gate()
                .ask(ledger -> ledger.reconciliations()
                        .schemes()
                        .openGap()
                        .filter(gap -> gap.height() != RestoreGap.UNKNOWN_HEIGHT)
                        .map(RestoreGap::boundaryMillis))
                .filter(hasRegionalWork::test)
                .ifPresent(boundary -> {
                    Map<Integer, Hash256> lost = context.gate().ask(ledger -> lostAmong(unbooked, ledger));
                    locateBackupEnd(lost);
                    report(tipHeight, gap -> List.copyOf(lost.keySet()));
                });
    }

    private static Map<Integer, Hash256> lostAmong(List<WalletReceipt> rewards, Accounting ledger) {
        Map<Integer, Hash256> lost = new TreeMap<>();
        ledger.reconciliations()
                .gap()
                .ifPresent(gap -> rewards.stream()
                        .filter(reward ->
                                gap.includes(reward) && ledger.blocks().find(reward.block()) == null)
                        .forEach(reward -> lost.put(reward.height(), reward.block())));
        return lost;
    }

    /** Reports the blocks that a pool without a wallet has found in the chain. */
    void onCoinbases(List<Integer> heights, int tipHeight) {
        // That search runs only once, and may be the first to have seen a tip.
        if (context.gate().ask(ledger -> ledger.reconciliations().lacksHeight())) {
            context.gate().write(ReconciliationRecord.boundary(context.clock().epochMillis(), tipHeight));
        }
        report(
                tipHeight,
                gap -> heights.stream().filter(height -> height <= gap.height()).toList());
    }

    private void report(int tipHeight, Function<RestoreGap, List<Integer>> heights) {
        BooksGate gate = context.gate();
        int finalHeight = tipHeight + 1 - context.coin().payments().confirmations();
        boolean isMerged = !gate.journal().isPoolPaid();
        long now = context.clock().epochMillis();
        List<ReconciliationRecord> records = gate.ask(ledger -> {
            RestoredSchemes schemes = ledger.reconciliations().schemes();
            return schemes.openGap()
                    .map(gap -> schemes.earlyUpdates(heights.apply(gap), finalHeight, isMerged, now))
                    .orElse(List.of());
        });
        records.forEach(gate::write);
        if (!records.isEmpty()) {
            LOG.info(
                    "Updated the {} payout scheme for {} that the restored backup lacks",
                    context.coin().chain().rules().ticker(),
                    Plurals.count(records.get(0).blocks(), "block"));
        }
    }
}
