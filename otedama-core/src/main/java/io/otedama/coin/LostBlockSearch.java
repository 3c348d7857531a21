package io.otedama.coin;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.JournalScan;
import io.otedama.accounting.LastJob;
import io.otedama.accounting.RestoreGap;
import io.otedama.accounting.RestoreState.Stage;
import io.otedama.block.ChainCoinbase;
import io.otedama.block.ChainCoinbase.Tip;
import io.otedama.chain.Address;
import io.otedama.chain.Hash256;
import io.otedama.error.PoolException;
import io.otedama.payout.PayoutBook;
import io.otedama.payout.PayoutBook.DirectPayment;
import io.otedama.spi.BootRecord;
import io.otedama.spi.ChainView;
import io.otedama.spi.JobRecord;
import io.otedama.spi.JournalSource;
import io.otedama.spi.RecordType;
import io.otedama.spi.RecordView;
import io.otedama.traits.FamilyTraits;
import io.otedama.traits.FamilyTraits.Feature;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads the chain for the blocks that an old copy lacks, where neither a wallet nor the check of coinbase payouts shows them. Such a
 * block pays the pool's address, and has the number of the last start before a downtime, or of a lost one. Not thread-safe.
 */
final class LostBlockSearch {
    private final CoinContext context;

    /** The time between two runs that mined, in which a lost run may have found blocks. */
    private record Downtime(Tip from, Tip to, LongPredicate isBootNumber) {}

    /** Null until the chain has been read. A restore opens at most once in a run. */
    private @Nullable List<ChainCoinbase> found;

    LostBlockSearch(CoinContext context) {
        this.context = context;
    }

    /** Returns those of the open first sheet that are still in the chain, lowest first. The search ends at a pruned block. */
    List<ChainCoinbase> list() {
        String address = context.coin().rewardAddress();
        if (context.coin().wallet() != null
                || address == null
                || !FamilyTraits.of(context.coin().chain()).supports(Feature.COINBASE_PAYOUTS)
                || !context.gate().journal().isPoolPaid()
                || !context.gate().ask(LostBlockSearch::isNeeded)) {
            return List.of();
        }
        if (found == null) {
            found = search(Address.parse(address, context.coin().chain()).script());
        }
        return found.stream()
                .filter(coinbase -> context.gate().ask(ledger -> ledger.blocks().find(coinbase.block()) == null))
                .filter(coinbase -> context.coin()
                                .view()
                                .find(coinbase.block(), coinbase.height())
                                .state()
                        == ChainView.State.IN_CHAIN)
                .toList();
    }

    private static boolean isNeeded(Accounting ledger) {
        PayoutBook book = ledger.book();
        return ledger.reconciliations().stage() == Stage.FIRST_SHEET
                && !ledger.reconciliations().lacksHeight()
                && book != null
                && book.weighsShares()
                && ledger.schemes().direct() == DirectPayment.NONE;
    }

    private List<ChainCoinbase> search(byte[] poolScript) {
        JournalSource journal = context.gate().journal();
        long opened = context.gate().ask(ledger -> ledger.restores().openedSequence());
        Downtimes downtimes =
                new Downtimes(context.gate().ask(ledger -> ledger.regions().hasServers()));
        JournalScan.withoutShares(journal, journal.firstSequence(), opened, downtimes::read);
        if (downtimes.lastTip == null) {
            return List.of();
        }
        LastJob newest = LastJob.upTo(journal, context.gate().ask(Accounting::lastSequence))
                .orElseThrow();
        if (newest.tipHeight()
                < context.gate()
                        .ask(ledger -> ledger.reconciliations()
                                .gap()
                                .map(RestoreGap::height)
                                .orElse(0))) {
            throw new PoolException("the pool has no job on the chain's tip yet");
        }
        downtimes.onRun(
                new Tip(newest.tip(), newest.tipHeight()), context.gate().ask(Accounting::bootNumber));
        return downtimes.found.stream()
                .flatMap(
                        downtime -> ChainCoinbase.since(
                                downtime.from, downtime.to, context.coin().view()::block, downtime.isBootNumber)
                                .stream())
                .filter(coinbase ->
                        coinbase.outputs().stream().anyMatch(output -> Arrays.equals(output.script(), poolScript)))
                .toList();
    }

    /** Collects those since the last finished restore, because any start may have been the first one of an unmarked copy. */
    private static final class Downtimes {
        private final boolean hasRegions;
        private final List<Downtime> found = new ArrayList<>();

        /** The boot numbers from the last run that mined on. */
        private final List<Long> boots = new ArrayList<>(List.of(0L));

        private @Nullable Tip lastTip;

        Downtimes(boolean hasRegions) {
            this.hasRegions = hasRegions;
        }

        void read(RecordView record) {
            if (record.type() == RecordType.BOOT) {
                boots.add(BootRecord.of(record).bootNumber());
            } else if (record.type() == RecordType.JOB) {
                onJob(JobRecord.of(record));
            } else if (BackupEndSearch.finishesRestore(record)) {
                found.clear();
            }
        }

        private void onJob(JobRecord job) {
            if (job.hasTemplate() && !job.ownTip().equals(Hash256.ZERO)) {
                Tip tip = new Tip(job.ownTip(), job.height() - 1);
                if (boots.size() > 1 && (lastTip == null || lastTip.height() < tip.height())) {
                    onRun(tip, boots.get(boots.size() - 1));
                }
                boots.subList(0, boots.size() - 1).clear();
                lastTip = tip;
            }
        }

        void onRun(Tip tip, long boot) {
            List<Long> known = List.copyOf(boots);
            long first = known.get(0);
            if (lastTip != null) {
                // Regional servers have boot numbers of their own, and send their blocks themselves.
                found.add(new Downtime(
                        lastTip,
                        tip,
                        other -> other != boot
                                && (hasRegions ? known.contains(other) : other >= first && other < boot)));
            }
        }
    }
}
