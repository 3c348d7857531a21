package io.otedama;

import io.otedama.annotation.Internal;
import io.otedama.chain.Hash256;
import io.otedama.history.StoreComparison;
import io.otedama.offline.AuditReplay;
import io.otedama.offline.LateBlockSearch;
import io.otedama.spi.JournalSource;
import io.otedama.spi.LedgerStore;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The result of an audit, which recomputes the ledger from the journal and compares it with the journal's checkpoints,
 * the stored snapshots and, optionally, a query store.
 *
 * @param ledger the recomputed ledger
 * @param compared the sequences of the stored snapshots that matched, ascending
 * @param unreadable an error message for each snapshot that could not be read
 * @param storeDifference the first mismatch in the query store; empty if there is none or no store was given
 * @param late blocks that were recorded late and whose reward was therefore not distributed as earned; they do not make
 *     the audit fail
 */
@Internal
public record LedgerAudit(
        OfflineLedger ledger,
        List<Long> compared,
        List<String> unreadable,
        Optional<String> storeDifference,
        List<LateBlock> late) {
    public LedgerAudit {
        compared = List.copyOf(compared);
        unreadable = List.copyOf(unreadable);
        late = List.copyOf(late);
    }

    /**
     * A block that was recorded late and needs the operator's review.
     *
     * @param sequence the journal record that first reported it
     */
    public record LateBlock(Hash256 hash, int height, long sequence, Fault fault) {
        /** How the distribution of a late block's reward is wrong. */
        public enum Fault {
            /**
             * The reward was distributed by the shares and payout scheme of when it was recorded, not when it was
             * found.
             */
            WRONG_MOMENT,
            /** The ledger no longer knew which accounts the block's coinbase had paid. */
            SPLIT_FORGOTTEN,
            /**
             * The ledger at the time of the block could not be recomputed, so the reward went to {@code pool:rounding}.
             */
            NOT_SHARED
        }
    }

    /** Creates a result without late blocks. */
    public LedgerAudit(
            OfflineLedger ledger, List<Long> compared, List<String> unreadable, Optional<String> storeDifference) {
        this(ledger, compared, unreadable, storeDifference, List.of());
    }

    /** Creates a result without a query store comparison. */
    public LedgerAudit(OfflineLedger ledger, List<Long> compared, List<String> unreadable) {
        this(ledger, compared, unreadable, Optional.empty());
    }

    /** Like {@link #run(JournalSource, LedgerStore, StoreAudit, LongConsumer, Consumer)}, without a query store. */
    public static LedgerAudit run(
            JournalSource journal, LedgerStore store, LongConsumer progress, Consumer<String> notes) {
        return run(journal, store, null, progress, notes);
    }

    /**
     * Audits the ledger from the first journal record or, if that was pruned, from the oldest valid snapshot.
     *
     * @param queryStore a query store to compare in the same pass, or null; requires the complete journal
     * @param progress periodically receives the current journal sequence
     * @param notes receives notices about the starting snapshot and about unreadable snapshots
     * @throws io.otedama.error.JournalException if the journal is unreadable, or no snapshot covers its pruned part
     * @throws IllegalStateException describing the first mismatch
     */
    public static LedgerAudit run(
            JournalSource journal,
            LedgerStore store,
            @Nullable StoreAudit queryStore,
            LongConsumer progress,
            Consumer<String> notes) {
        StoreComparison comparison = queryStore == null ? null : queryStore.compare(journal);
        AuditReplay.Result result = AuditReplay.run(journal, store, comparison, progress, notes);
        return new LedgerAudit(
                new OfflineLedger(result.accounting()),
                result.compared(),
                result.unreadable(),
                comparison == null ? Optional.empty() : comparison.firstDifference(),
                LateBlockSearch.run(journal).stream()
                        .map(LedgerAudit::lateBlock)
                        .toList());
    }

    private static LateBlock lateBlock(LateBlockSearch.Finding found) {
        LateBlock.Fault fault = switch (found.fault()) {
            case WRONG_MOMENT -> LateBlock.Fault.WRONG_MOMENT;
            case SPLIT_FORGOTTEN -> LateBlock.Fault.SPLIT_FORGOTTEN;
            case NOT_SHARED -> LateBlock.Fault.NOT_SHARED;
        };
        return new LateBlock(found.hash(), found.height(), found.sequence(), fault);
    }
}
