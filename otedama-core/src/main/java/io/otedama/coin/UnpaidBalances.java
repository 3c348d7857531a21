package io.otedama.coin;

import static io.otedama.operation.Operation.PAYOUT_PAID;
import static io.otedama.operation.Operation.PAYOUT_PLAN;

import io.otedama.accounting.Accounting;
import io.otedama.chain.CoinUnit;
import io.otedama.health.HealthCode;
import io.otedama.internal.Log;
import io.otedama.internal.Threads;
import io.otedama.ledger.Bucket;
import io.otedama.operation.Reload;
import io.otedama.payment.PaymentPlanner.Owed;
import io.otedama.payment.Standing;
import io.otedama.pipeline.BooksGate;
import io.otedama.recovery.frozen.coin.OffsetCredits;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.PoolClock;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Monitors the mature balances that no wallet will pay: those of a coin without a wallet, those of
 * {@linkplain NamedBalances unregistered names}, those of {@linkplain SuspendedTransfers suspended
 * transfers}, and {@linkplain OffsetCredits offset credits}. It polls the ledger on its own thread, because a health check
 * must not wait for the pipeline. Thread-safe.
 */
final class UnpaidBalances implements AutoCloseable {
    private static final String COMPONENT = "unpaid balances";
    private static final long POLL_MS = 5_000;
    private static final Log LOG = Log.of(UnpaidBalances.class);

    private final MinedCoin coin;
    private final BooksGate gate;
    private final PoolClock clock;
    private final ScheduledExecutorService scheduler = Threads.sharedScheduler("otedama-balances");
    private final OffsetCredits offsetCredits;
    private volatile boolean canGrow;
    private volatile @Nullable ComponentHealth health;
    private volatile @Nullable ComponentHealth namedHealth;
    private volatile @Nullable ComponentHealth suspendedHealth;

    UnpaidBalances(MinedCoin coin, BooksGate gate, PoolClock clock) {
        this.clock = clock;
        this.coin = coin;
        this.gate = gate;
        this.offsetCredits = new OffsetCredits(coin.chain());
    }

    /** Reads the initial balances, before the pipeline owns the ledger. */
    void read(Accounting accounting) {
        if (coin.wallet() == null) {
            canGrow = coin.terms() != null || CoinSummary.miners(accounting, Bucket.IMMATURE) > 0;
            update(awaitingWallet(accounting));
        }
    }

    /** Adds up the payable balances, except those that are on hold or that the application settles. */
    private long awaitingWallet(Accounting accounting) {
        String ticker = coin.chain().rules().ticker();
        String paidByBlocks = coin.paidByBlocks();
        long sum = 0;
        for (Owed owed : Owed.all(accounting)) {
            Standing standing = Standing.of(accounting.customers().find(owed.name()));
            if (!standing.isHeld()
                    && !standing.isSettledElsewhere(ticker)
                    && !owed.name().equals(paidByBlocks)) {
                sum = Math.addExact(sum, owed.payable());
            }
        }
        return sum;
    }

    void start() {
        if (canGrow || health != null) {
            var unused = scheduler.scheduleWithFixedDelay(this::poll, POLL_MS, POLL_MS, TimeUnit.MILLISECONDS);
        }
        if (coin.wallet() != null) {
            pollSuspended(); // They can also be suspended later, when any coin's wallet reveals a cut backup.
            var unusedSuspended =
                    scheduler.scheduleWithFixedDelay(this::pollSuspended, POLL_MS, POLL_MS, TimeUnit.MILLISECONDS);
            var unused = scheduler.scheduleWithFixedDelay(this::pollOffsets, 0, POLL_MS, TimeUnit.MILLISECONDS);
        }
        if (coin.terms() != null && !coin.hasAddresses()) {
            pollNamed();
            var unused = scheduler.scheduleWithFixedDelay(this::pollNamed, POLL_MS, POLL_MS, TimeUnit.MILLISECONDS);
        }
    }

    /** Polls the balances ahead of schedule. */
    void onBlockMatured() {
        if (canGrow) {
            Threads.offer(scheduler, this::poll);
        }
    }

    private void poll() {
        try {
            update(gate.ask(this::awaitingWallet));
        } catch (RuntimeException e) {
            LOG.debug("Cannot read the miners' balances: {}", e.toString()); // The pipeline reports its own health.
        }
    }

    private void pollNamed() {
        try {
            long threshold = coin.payments().threshold();
            ComponentHealth latest = gate.ask(accounting -> NamedBalances.read(accounting, threshold))
                    .health(coin);
            if (namedHealth == null && latest != null && latest.status() != ComponentHealth.Status.UP) {
                coin.warn(LOG, latest.detail() + ". " + latest.remedy());
            }
            namedHealth = latest;
        } catch (RuntimeException e) {
            LOG.debug("Cannot read the named accounts' balances: {}", e.toString());
        }
    }

    private void pollSuspended() {
        try {
            ComponentHealth latest = SuspendedTransfers.health(
                    NamedBalances.COMPONENT, coin.chain(), coin.payments(), gate, clock.epochMillis());
            if (suspendedHealth == null && latest != null) {
                coin.warn(LOG, latest.detail() + ". " + latest.remedy());
            }
            suspendedHealth = latest;
        } catch (RuntimeException e) {
            LOG.debug("Cannot read the named accounts' balances: {}", e.toString());
        }
    }

    private void pollOffsets() {
        try {
            long now = clock.epochMillis();
            offsetCredits.update(
                    gate.ask(accounting -> accounting.restoreOffsets().lateOffsets(now)));
            offsetCredits.updateDoubled(
                    gate.ask(accounting -> accounting.restoreOffsets().doubledCredits(now)));
            offsetCredits.updateReduced(
                    gate.ask(accounting -> accounting.restoreOffsets().recentReductions(now)));
        } catch (RuntimeException e) {
            LOG.debug("Cannot read the offset credits: {}", e.toString());
        }
    }

    private void update(long payable) {
        ComponentHealth latest = assess(payable);
        if (health == null && latest != null && !coin.manualPayments()) {
            coin.warn(LOG, latest.detail() + ". " + latest.remedy());
        }
        health = latest;
    }

    /**
     * Returns the health for a total payable balance. A total below the minimum payout is not an issue, since a wallet
     * would not pay it either.
     */
    private @Nullable ComponentHealth assess(long payable) {
        if (payable < coin.payments().threshold()) {
            return null;
        }
        String owed =
                "miners are owed " + CoinUnit.of(coin.chain()).format(payable) + " " + CoinUnit.symbolOf(coin.chain());
        if (coin.manualPayments()) {
            return ComponentHealth.up(COMPONENT, owed + ", which the operator pays manually");
        }
        return ComponentHealth.degraded(COMPONENT, owed + ", and no wallet is set to pay them")
                .dueTo(
                        HealthCode.WALLET_NOT_SET,
                        (coin.terms() == null ? "Set payout and wallet" : "Set wallet")
                                + ", fund that wallet with what the pool's address has received for"
                                + " them, and " + Reload.advice() + ". If you pay miners yourself, with "
                                + PAYOUT_PLAN.command().coin(coin.chain()) + " and "
                                + PAYOUT_PAID.command().coin(coin.chain())
                                + ", set manualPayments to true.");
    }

    /** Returns the current issue, or null if there is nothing to report. */
    @Nullable
    ComponentHealth health() {
        return health;
    }

    /** Returns the issue for accounts that are not addresses, or null if there is nothing to report. */
    @Nullable
    ComponentHealth namedHealth() {
        ComponentHealth suspended = suspendedHealth;
        ComponentHealth named = namedHealth;
        return named == null || (suspended != null && suspended.status() != ComponentHealth.Status.UP)
                ? suspended
                : named;
    }

    /** Returns {@link OffsetCredits#health}. */
    @Nullable
    ComponentHealth offsetHealth() {
        return offsetCredits.health();
    }

    @Override
    public void close() {
        Threads.shutdownOrInterrupt(scheduler, 0);
    }
}
