package io.otedama.pipeline;

import io.otedama.accounting.Accounting;
import io.otedama.annotation.Internal;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.Bucket;
import io.otedama.payout.PayoutBook;
import io.otedama.spi.ComponentHealth;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Why the pool refuses good shares of every miner: the reserve is spent that pays for each of them, or the duplicate filter is full.
 * The pipeline's threads tell, any thread asks.
 */
@Internal
public final class Refusals {
    private static final Logger LOG = LoggerFactory.getLogger(Refusals.class);
    private static final String RESERVE = "reserve";
    private static final String SPENT =
            "the payout reserve is spent: every share is refused until the pool finds a block. "
                    + "To go on at once, raise reserve= in payout and restart";

    /** A tenth of the deposit is little: if all of it is lost once in a thousand times, the last tenth is every second time. */
    private static final int LITTLE = 10;

    private volatile boolean reserveSpent;
    private volatile boolean filterFull;
    private volatile @Nullable ComponentHealth reserve;

    Refusals() {}

    /**
     * The books have gone on.
     *
     * @param byShare whether by a share: then money has not moved
     */
    void onBooks(Accounting books, boolean byShare) {
        boolean before = reserveSpent;
        boolean spent = books.isReserveSpent();
        if (!byShare || spent != before) {
            reserveSpent = spent;
            reserve = reserveOf(books, spent);
        }
        if (spent && !before) {
            LOG.warn(SPENT);
        }
    }

    private static @Nullable ComponentHealth reserveOf(Accounting books, boolean spent) {
        PayoutBook book = books.book();
        if (book == null || !book.bearsRisk()) {
            return null;
        }
        long balance = books.ledger().balance(AccountTable.RESERVE, Bucket.PAYABLE)
                + books.ledger().balance(AccountTable.RESERVE, Bucket.IMMATURE);
        if (spent) {
            return ComponentHealth.down(RESERVE, SPENT)
                    .because(
                            "the reserve is spent, and every share is refused",
                            "Raise reserve= in payout and restart, or wait for a block.")
                    .with("balance", Math.min(balance, 0)); // shares are booked later
        }
        ComponentHealth health = balance < book.deposit() / LITTLE
                ? ComponentHealth.degraded(RESERVE, "little is left; once it is spent, every share is refused")
                        .because("little of the reserve is left", "Raise reserve= in payout and restart.")
                : ComponentHealth.up(RESERVE, "pays for every share");
        return health.with("balance", balance);
    }

    void onFilter(boolean full) {
        filterFull = full;
    }

    boolean isReserveSpent() {
        return reserveSpent;
    }

    /** Whether there were too many shares on this block to tell new ones from those that came before. */
    public boolean isFilterFull() {
        return filterFull;
    }

    /** Null when the payout scheme needs no reserve. */
    public @Nullable ComponentHealth reserve() {
        return reserve;
    }
}
