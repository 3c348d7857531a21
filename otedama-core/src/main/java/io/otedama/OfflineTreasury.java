package io.otedama;

import io.otedama.annotation.Internal;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.funds.Withdrawable;
import io.otedama.offline.StoredLedger;
import io.otedama.operator.AssignmentAction;
import io.otedama.operator.LedgerReports;
import io.otedama.operator.Receipts;
import io.otedama.operator.ReversalAction;
import io.otedama.operator.WithdrawalAction;
import io.otedama.operator.WriteOffAction;
import io.otedama.spi.JournalSource;
import io.otedama.spi.LedgerStore;
import io.otedama.spi.ShareJournal;
import java.util.List;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The operations of {@link Treasury} on a pool's stored data. Those that take a {@link JournalSource} only read
 * and may run beside the pool; those that take a {@link ShareJournal} need it stopped. Not thread-safe.
 */
@Internal
public final class OfflineTreasury {
    private final Network chain;
    private final StoredLedger ledger;

    /**
     * @param chain the chain of the primary or a merge-mined coin
     * @param snapshots ledger snapshots, or null. Not closed by this class
     * @param progress periodically receives the current journal sequence
     */
    public OfflineTreasury(Network chain, @Nullable LedgerStore snapshots, LongConsumer progress) {
        this.chain = chain;
        this.ledger = new StoredLedger(chain, snapshots, progress, note -> {});
    }

    /** Returns the finances without the wallet's funds; see {@link Finances#withWallet}. */
    public Finances finances(JournalSource journal) {
        return ledger.read(journal, LedgerReports::finances);
    }

    /** See {@link Treasury#withdrawable}. */
    public long withdrawable(JournalSource journal) {
        return ledger.read(journal, accounting -> Withdrawable.ofFees(accounting, chain));
    }

    /** See {@link Treasury#preview(Withdrawal)}. */
    public Withdrawal.Report preview(JournalSource journal, Withdrawal withdrawal) {
        return ledger.preview(journal, new WithdrawalAction(withdrawal));
    }

    /** See {@link Treasury#preview(Reversal)}. */
    public Reversal.Report preview(JournalSource journal, Reversal reversal) {
        return ledger.preview(journal, new ReversalAction(reversal));
    }

    /** See {@link Treasury#withdraw}. */
    public Withdrawal.Report withdraw(ShareJournal journal, Withdrawal withdrawal) {
        return ledger.apply(journal, new WithdrawalAction(withdrawal));
    }

    /** See {@link Treasury#reverse}. */
    public Reversal.Report reverse(ShareJournal journal, Reversal reversal) {
        return ledger.apply(journal, new ReversalAction(reversal));
    }

    /** Like {@link #earnings(JournalSource, long)}, but any amount of work becomes overdue. */
    public EarningsReport earnings(JournalSource journal) {
        return earnings(journal, 0);
    }

    /**
     * See {@link Treasury#earnings}.
     *
     * @param minimumPayout the pool's, in base units
     */
    public EarningsReport earnings(JournalSource journal, long minimumPayout) {
        return ledger.read(journal, accounting -> LedgerReports.earnings(accounting, minimumPayout));
    }

    /**
     * Returns how a transaction from an upstream pool was divided, once for each earnings account that it paid. Empty
     * if it is unknown or unassigned, or was shared before the oldest journal record.
     */
    public List<ReceiptStatement> explain(JournalSource journal, Hash256 txid) {
        return Receipts.explain(ledger.replay(journal), txid);
    }

    /** See {@link Treasury#preview(Assignment)}. */
    public ReceiptStatement preview(JournalSource journal, Assignment assignment) {
        return ledger.preview(journal, new AssignmentAction(assignment));
    }

    /** See {@link Treasury#assign}. */
    public ReceiptStatement assign(ShareJournal journal, Assignment assignment) {
        return ledger.apply(journal, new AssignmentAction(assignment));
    }

    /** See {@link Treasury#preview(WriteOff)}. */
    public WriteOff.Report preview(JournalSource journal, WriteOff writeOff) {
        return ledger.preview(journal, new WriteOffAction(writeOff));
    }

    /** See {@link Treasury#writeOff}. */
    public WriteOff.Report writeOff(ShareJournal journal, WriteOff writeOff) {
        return ledger.apply(journal, new WriteOffAction(writeOff));
    }
}
