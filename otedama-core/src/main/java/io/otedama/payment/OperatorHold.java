package io.otedama.payment;

import io.otedama.accounting.Accounting;
import io.otedama.payment.ObstacleException.PaymentsWaitException;
import io.otedama.spi.PaymentNoteRecord;
import java.util.Optional;

/**
 * The operator's pause of one coin's payouts. It is kept in the journal, because the operator may be paying the same
 * balances from another wallet when the pool crashes. A hold that the journal cannot take still applies to this process.
 * Thread-safe; methods block on the ledger.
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
    synchronized Optional<String> describe() {
        return unsaved.map(reason -> describe(reason) + UNSAVED).or(() -> saved().map(OperatorHold::describe));
    }

    private static String describe(String reason) {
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
        describe().ifPresent(reason -> {
            throw new PaymentsWaitException(Obstacle.OPERATOR, reason);
        });
    }
}
