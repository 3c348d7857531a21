package io.otedama.pipeline;

import io.otedama.accounting.Accounting;
import io.otedama.annotation.Internal;
import io.otedama.health.HealthCode;
import io.otedama.internal.Log;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.Bucket;
import io.otedama.operation.Reload;
import io.otedama.payout.PayoutBook;
import io.otedama.payout.ReserveBudget;
import io.otedama.payout.ReserveUse;
import io.otedama.spi.ComponentHealth;
import java.math.BigInteger;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the two conditions under which the pool rejects all valid shares: an exhausted pay-per-share reserve and a
 * full duplicate filter. Pipeline threads write it, and any thread may read it.
 */
@Internal
public final class Refusals {
    /** @deprecated constants are inlined, so this one cannot advise a reload; use {@link #raiseReserve()} */
    @Deprecated
    public static final String RESERVE_REMEDY =
            "Send more coins to the wallet. Raise reserve= in payout by that amount, and restart.";

    private static final Log LOG = Log.of(Refusals.class);
    private static final String RESERVE = "reserve";
    private static final String EXHAUSTED_MESSAGE =
            "the payout reserve is exhausted: all shares of the pool's own jobs are rejected until it finds a block. "
                    + "To resume now, fund the wallet, ";
    private static final String LOW_MESSAGE = "less than 10% of the payout reserve is left";
    private static final String DEFICIT_MESSAGE =
            "less than 10% of the payout reserve is left after the deficit of pool:fee, which bears transaction fees "
                    + "and payments that a restored backup lacked; the wallet may be unable to pay for new shares";

    /**
     * Warn below a tenth of the deposit: if the risk of losing all of it is 1 in 1,000, that of losing the last tenth
     * is 1 in 2.
     */
    private static final int LOW_RESERVE_DIVISOR = 10;

    final ReserveBudget budget = new ReserveBudget();

    private volatile boolean reserveIgnored;
    private volatile boolean reserveSpent;
    private volatile boolean filterFull;
    private volatile @Nullable ComponentHealth reserve;

    // The book of the current terms, and what they imply. Finding that out for each record would open the scheme again.
    private @Nullable PayoutBook knownBook;
    private volatile ReserveUse use = new ReserveUse(true, true);

    Refusals() {}

    /** Updates the state after the ledger has applied a share, or a record that belongs to one. These change no balance. */
    void onShare(Accounting accounting) {
        if (!reserveIgnored) {
            update(accounting, true);
        }
    }

    /**
     * Updates the state after the ledger has applied any other record.
     *
     * @param admittedBefore see {@link ReserveBudget#update}
     */
    void onRecord(Accounting accounting, @Nullable BigInteger admittedBefore) {
        if (!reserveIgnored) {
            budget.update(accounting.book(), admittedBefore);
            update(accounting, false);
        }
    }

    private void update(Accounting accounting, boolean isShare) {
        boolean wasSpent = reserveSpent;
        boolean spent = accounting.isReserveSpent();
        if (!isShare || spent != wasSpent) {
            reserveSpent = spent;
            reserve = reserveHealth(accounting, spent);
        }
        if (spent && !wasSpent) {
            LOG.warn(exhaustedMessage());
        }
    }

    /** Returns the remedy for a low or exhausted reserve. The setting alone only declares a deposit. */
    public static String raiseReserve() {
        return "Send more coins to the wallet. Raise reserve= in payout by that amount, and " + Reload.advice() + ".";
    }

    private String exhaustedMessage() {
        return EXHAUSTED_MESSAGE
                + (use.hasParameter()
                        ? "raise reserve= in payout and " + Reload.advice()
                        : "and run " + ReserveUse.DEPOSIT_COMMAND);
    }

    /** Returns how to add to the reserve of the current scheme. */
    public String reserveRemedy() {
        return use.hasParameter()
                ? raiseReserve()
                : "Send more coins to the wallet, and book them with " + ReserveUse.DEPOSIT_COMMAND + ".";
    }

    private @Nullable ComponentHealth reserveHealth(Accounting accounting, boolean spent) {
        PayoutBook book = accounting.book();
        if (book == null || !book.bearsRisk()) {
            return null;
        }
        if (book != knownBook) {
            knownBook = book;
            use = ReserveUse.of(accounting.terms().orElseThrow());
        }
        long balance = accounting.ledger().balance(AccountTable.RESERVE, Bucket.PAYABLE)
                + accounting.ledger().balance(AccountTable.RESERVE, Bucket.IMMATURE);
        if (spent) {
            return ComponentHealth.down(RESERVE, exhaustedMessage())
                    .dueTo(
                            HealthCode.RESERVE_EXHAUSTED,
                            "the payout reserve is exhausted, so all shares are rejected",
                            reserveRemedy() + " A block also refills the reserve.")
                    // Shares are debited from the reserve later, so the ledger may still show a positive balance.
                    .with("balance", Math.min(balance, 0));
        }
        // These schemes give pool:fee no income, so what it bears has left the wallet at the reserve's expense.
        long deficit = Math.max(0, -accounting.ledger().balance(AccountTable.POOL, Bucket.PAYABLE));
        long lowBalance = book.deposit() / LOW_RESERVE_DIVISOR;
        boolean isEmptyByDesign = !use.rejectsShares() && book.deposit() == 0 && balance >= 0;
        String low = LOW_MESSAGE + (use.rejectsShares() ? "; once it is exhausted, all shares are rejected" : "");
        ComponentHealth health = balance - deficit < lowBalance && !isEmptyByDesign
                ? ComponentHealth.degraded(RESERVE, balance < lowBalance ? low : DEFICIT_MESSAGE)
                        .dueTo(HealthCode.RESERVE_LOW, reserveRemedy())
                : ComponentHealth.up(RESERVE, "the payout reserve is sufficient");
        return health.with("balance", balance);
    }

    void setFilterFull(boolean full) {
        filterFull = full;
    }

    /** Ignores the reserve, which pays only for the pool's own jobs. Call before the journal is replayed. */
    public void ignoreReserve() {
        reserveIgnored = true;
    }

    /** Sets the state of the main pool's reserve, in a regional server that {@linkplain #ignoreReserve ignores} its own. */
    public void setMainReserveSpent(boolean spent) {
        reserveSpent = spent;
        reserve = spent
                ? ComponentHealth.down(
                                RESERVE, "the main pool's payout reserve is exhausted, so all shares are rejected")
                        .dueTo(
                                HealthCode.MAIN_POOL_RESERVE_EXHAUSTED,
                                "Apply the remedy that the main pool's health gives.")
                : null;
    }

    /** Returns whether shares of the pool's own jobs are rejected because the reserve cannot pay for them. */
    public boolean isReserveSpent() {
        return reserveSpent;
    }

    /** Returns whether the duplicate filter is full for the current block. */
    public boolean isFilterFull() {
        return filterFull;
    }

    /** Returns the health of the reserve, or null if the payout scheme needs none. */
    public @Nullable ComponentHealth reserve() {
        return reserve;
    }
}
