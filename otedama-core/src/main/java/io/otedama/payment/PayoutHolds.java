package io.otedama.payment;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.PayoutPause;
import io.otedama.accounting.SafetyHold;
import io.otedama.annotation.Internal;
import io.otedama.chain.Network;
import io.otedama.ledger.BlockBook;
import io.otedama.payment.context.PaymentLedger;
import io.otedama.payment.repair.BlocksNotInChain;
import io.otedama.pipeline.BooksGate;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.PoolClock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The engine's access to the holds on one coin's payouts, with or without a wallet. Thread-safe. */
@Internal
@SuppressWarnings("exports") // only other packages of this module use it
public final class PayoutHolds {
    private record StartupCheck(BooleanSupplier isRunning, String reason) {}

    private final List<StartupCheck> startupChecks = new CopyOnWriteArrayList<>();
    private final @Nullable PayoutRun payouts;
    private final OperatorHold pause;

    /** @param payouts null if the coin has no wallet */
    public PayoutHolds(BooksGate gate, Network chain, PoolClock clock, @Nullable PayoutRun payouts) {
        this.payouts = payouts;
        this.pause = payouts == null
                ? new OperatorHold(new PaymentLedger(gate, chain, clock, PaymentLedger.TIMEOUT_MS))
                : payouts.rounds().operatorHold();
    }

    /** Stops the payouts, and blocks until that is durable. */
    public void place(SafetyHold hold) {
        if (pause.place(hold) && payouts != null) {
            var unused = payouts.refresh();
        }
    }

    /** Delays the wallet's runs and settlements until a check after the start has ended. That check reports its own health. */
    public void waitWhile(BooleanSupplier isChecking, String reason) {
        startupChecks.add(new StartupCheck(isChecking, reason));
        if (payouts != null) {
            payouts.rounds().readiness().waitFor(this::startupCheck);
        }
    }

    /** Describes a check that may still put the payouts on hold. Do not call it on the ledger's thread. */
    public Optional<String> startupCheck() {
        return startupChecks.stream()
                .filter(check -> check.isRunning().getAsBoolean())
                .map(StartupCheck::reason)
                .findFirst();
    }

    /** Withholds transfers until an address delay has also ended by this clock, in epoch milliseconds. */
    public void confirmDelaysBy(LongSupplier secondClock) {
        if (payouts != null) {
            payouts.rounds().transfers().confirmDelaysBy(secondClock);
        }
    }

    /** Returns the issue of a coin without a wallet whose payouts are paused. */
    public static Optional<ComponentHealth> health(Optional<PayoutPause> pause, Network chain) {
        return pause.map(hold -> OperatorHold.obstacleOf(hold)
                .explain(ComponentHealth.degraded(PayoutRun.NAME, hold.describe(chain)), chain));
    }

    /** Returns the status of a coin without a wallet. Call on the ledger's thread. */
    public static PayoutStatus status(Accounting accounting, Network chain, int explained) {
        Optional<String> hold = SafetyHold.whyBalancesWait(accounting)
                .map(reason -> reason.apply(chain))
                .or(() -> PayoutPause.of(accounting).map(pause -> pause.describe(chain)))
                .or(() -> accounting.reconciliations().oldCopyHold(chain));
        return new PayoutStatus(
                hold.isPresent() ? PayoutStatus.State.HELD : PayoutStatus.State.IDLE,
                hold.orElse(""),
                0,
                0,
                0,
                explained);
    }

    /** Holds a stopped pool's payouts like those of an old copy, whenever there is a reason. Only a start journals that hold. */
    public static void holdUnstartedCopy(PayoutRun payouts, Supplier<Optional<String>> reason) {
        payouts.rounds().holdUnstartedCopy(reason);
    }

    /** Describes the hold of a wallet that has seen credited income leave the chain. */
    public static Optional<String> forLostIncome(PayoutRun payouts) {
        return payouts.rounds().holdForLostIncome();
    }

    /**
     * Records that a pool without a wallet pays the miners of a lost block anyway.
     *
     * @param oldestState loads the oldest ledger state from which a pruned journal can be replayed
     */
    public static void acceptLoss(
            BooksGate gate,
            Supplier<Optional<byte[]>> oldestState,
            Network chain,
            PoolClock clock,
            BlockBook.Entry block,
            String reason) {
        BlocksNotInChain.recordAccepted(
                new PaymentLedger(gate, oldestState, chain, clock, PaymentLedger.TIMEOUT_MS), block, reason);
    }
}
