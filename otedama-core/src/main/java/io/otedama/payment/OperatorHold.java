package io.otedama.payment;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.PayoutPause;
import io.otedama.accounting.SafetyHold;
import io.otedama.payment.context.Obstacle;
import io.otedama.payment.context.Obstacle.Occurrence;
import io.otedama.payment.context.ObstacleException.PaymentsWaitException;
import io.otedama.payment.context.PaymentLedger;
import io.otedama.spi.PaymentNoteRecord;
import java.util.Optional;

/**
 * The operator's pause of one coin's payouts. It is kept in the journal, because the operator may be paying the same
 * balances from another wallet when the pool crashes. A hold that the journal cannot take still applies to this process.
 * It also carries the {@link SafetyHold}s. Thread-safe; methods block on the ledger.
 */
final class OperatorHold {
    private static final String UNSAVED =
            " (only until the next restart or change of leader: the journal has failed, or a cluster node runs an older version)";

    private final PaymentLedger ledger;

    /** A pause that is not in the journal. */
    private Optional<PayoutPause> unsaved = Optional.empty();

    OperatorHold(PaymentLedger ledger) {
        this.ledger = ledger;
    }

    /** See {@link PayoutRun#hold}. */
    synchronized void place(String reason) {
        if (unsaved.filter(PayoutPause::isByPool).isEmpty()) {
            unsaved = Optional.of(PayoutPause.byOperator(reason)); // It applies even if the ledger does not respond.
        }
        // The operator's reason must not replace the pool's, which stops more.
        write(saved().filter(PayoutPause::isByPool).or(() -> unsaved).orElseThrow());
    }

    /** Places a hold of the pool's own, and returns false if it was in force already. */
    synchronized boolean place(SafetyHold hold) {
        Optional<PayoutPause> saved = saved();
        boolean isNew = !hold.isIn(unsaved.or(() -> saved));
        if (isNew || unsaved.isPresent()) {
            write(isNew ? PayoutPause.byPool(hold, unsaved.or(() -> saved)) : unsaved.get());
        }
        return isNew;
    }

    private void write(PayoutPause pause) {
        unsaved = Optional.of(pause);
        if (ledger.query(Accounting::tracksFunds)) {
            ledger.writeDurably(
                    PaymentNoteRecord.payoutsHeld(ledger.clock().epochMillis(), pause.encode()),
                    "the hold, which in that case ends with the next restart");
            unsaved = Optional.empty();
        }
    }

    /** See {@link PayoutRun#release}. */
    synchronized void release() {
        if (saved().isPresent()) {
            ledger.writeDurably(
                    PaymentNoteRecord.payoutsReleased(ledger.clock().epochMillis()), "the release of the hold");
        }
        unsaved = Optional.empty();
    }

    /** Describes the hold for the status, once a change in progress is complete; empty if there is none. */
    synchronized Optional<Occurrence> describe() {
        String duration = unsaved.isPresent() ? UNSAVED : "";
        return unsaved.or(this::saved)
                .map(pause -> obstacleOf(pause).withDetail(pause.describe(ledger.network()) + duration));
    }

    static Obstacle obstacleOf(PayoutPause pause) {
        return pause.isByPool() ? Obstacle.SAFETY_HOLD : Obstacle.OPERATOR;
    }

    private Optional<PayoutPause> saved() {
        return ledger.query(PayoutPause::of);
    }

    /**
     * Stops a run that began before the hold.
     *
     * @throws PaymentsWaitException if there is a hold
     */
    void requireNone() {
        describe().ifPresent(hold -> {
            throw new PaymentsWaitException(hold.obstacle(), hold.detail());
        });
    }
}
