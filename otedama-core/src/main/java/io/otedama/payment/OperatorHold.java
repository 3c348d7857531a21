package io.otedama.payment;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.SafetyHold;
import io.otedama.operation.PrintedCommand;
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

    /** The reason for a hold that is not in the journal. */
    private Optional<String> unsaved = Optional.empty();

    OperatorHold(PaymentLedger ledger) {
        this.ledger = ledger;
    }

    /** See {@link PayoutRun#hold}. */
    synchronized void place(String reason) {
        if (SafetyHold.describe(unsaved).isEmpty()) {
            unsaved = Optional.of(reason); // It applies even if the ledger does not respond.
        }
        // The operator's reason must not replace the pool's, which stops more.
        Optional<String> ofPool =
                saved().filter(text -> SafetyHold.describe(Optional.of(text)).isPresent());
        write(ofPool.or(() -> unsaved).orElse(reason));
    }

    /** Places a hold of the pool's own, and returns false if it was in force already. */
    synchronized boolean place(SafetyHold hold) {
        Optional<String> saved = saved();
        boolean isNew = !hold.isIn(unsaved.or(() -> saved));
        if (isNew || unsaved.isPresent()) {
            write(isNew ? hold.addedTo(unsaved.or(() -> saved)) : unsaved.get());
        }
        return isNew;
    }

    private void write(String reason) {
        unsaved = Optional.of(reason);
        if (ledger.query(Accounting::tracksFunds)) {
            ledger.writeDurably(
                    PaymentNoteRecord.payoutsHeld(ledger.clock().epochMillis(), reason),
                    "the hold, which therefore ends with the next restart");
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
        Optional<String> pause = unsaved.or(this::saved);
        String duration = unsaved.isPresent() ? UNSAVED : "";
        return SafetyHold.describe(pause)
                .map(hold -> Obstacle.SAFETY_HOLD.withDetail(PrintedCommand.forCoin(ledger.network(), hold) + duration))
                .or(() -> pause.map(reason -> Obstacle.OPERATOR.withDetail(describe(reason) + duration)));
    }

    static String describe(String reason) {
        return reason.isBlank() ? "held by the operator" : "held by the operator: " + reason;
    }

    private Optional<String> saved() {
        return ledger.query(accounting -> accounting.payments().hold());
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
