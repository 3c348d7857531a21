package io.otedama.recovery.frozen.coin;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.CoinbaseClaims.Payment;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.internal.Log;
import io.otedama.ledger.BlockBook;
import io.otedama.spi.ChainView;
import io.otedama.spi.JournalSource;
import io.otedama.spi.PoolClock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** All that {@link MissingCoinbases} may use of a running coin. Implementations are thread-safe, and may block. */
public interface CoinAccess {
    Network chain();

    ChainView view();

    /** Returns the confirmations after which a block can be spent. */
    int maturity();

    JournalSource journal();

    /** Returns the record that noted a restore whose coinbases have not been checked yet; 0 if there is none. */
    long uncheckedSince();

    /** Returns the number of this start of the pool. */
    long bootNumber();

    Optional<BlockBook.Entry> findBlock(Hash256 block);

    /** Returns the payees of a coinbase split; empty if the ledger no longer has it. */
    Optional<List<Payment>> splitPayments(long splitId);

    PoolClock clock();

    /** Logs a warning with the coin's label. */
    void warn(Log log, String text);

    /**
     * Recomputes the ledger as of a record; the caller closes it.
     *
     * @param shouldStop tested after each record
     * @return empty if those records were deleted
     */
    Optional<Accounting> ledgerAt(long sequence, Predicate<Accounting> shouldStop);

    /** Returns whether the block is being recorded from its claim in the data directory. */
    boolean isRecovering(Hash256 block);

    /**
     * Journals a block whose finder is unknown, and tracks it like any other.
     *
     * @param value what the pool and the payees received, in base units
     * @param nowMillis the time of the records that precede the block's own
     */
    void recordBlock(Hash256 block, int height, long foundMillis, long value, List<Payment> payees, long nowMillis);

    /**
     * Journals what a coinbase paid beyond the balances of an old copy. A current backup lacks no correction that this could
     * have paid.
     *
     * @param excess base units by account name
     */
    void recordOverpayment(Hash256 block, Map<String, Long> excess, long nowMillis);

    /** Reports deductions from balances that may have been the payees' parts of the block instead. */
    void recordEstimate(Hash256 block, List<Payment> payees);

    /** Reports the heights of the blocks that the backup lacks to the payout scheme. */
    void recordLostBlocks(List<Integer> heights, int tipHeight);

    /** Journals that the ledger has every coinbase of this pool. */
    void recordCoinbasesChecked();
}
