package io.otedama.operator;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.PayoutPause;
import io.otedama.activity.Details;
import io.otedama.chain.Network;
import io.otedama.operation.Operation;
import io.otedama.payment.PayoutRun;
import io.otedama.payment.PayoutStatus;
import io.otedama.spi.PaymentNoteRecord;
import java.util.concurrent.CompletableFuture;

/**
 * Pauses or resumes one coin's payouts, whether or not a wallet is paying them now. Its report is whether they were paused
 * before.
 *
 * @param reason why they are paused; may be empty
 */
public record PayoutHoldAction(boolean held, String reason) implements OperatorAction<Boolean> {
    @Override
    public Operation operation() {
        return held ? Operation.PAYOUT_HOLD : Operation.PAYOUT_RELEASE;
    }

    /** A pause must not wait for a booking and the payments that follow it. */
    @Override
    public boolean takesTurns() {
        return !held;
    }

    @Override
    public String describeArguments(Network chain) {
        return new Details().add("reason", reason).toString();
    }

    @Override
    public Boolean preview(CoinLedger ledger) {
        JournalFormat.require(!held || ledger.gate().ask(Accounting::tracksFunds), "lasting holds");

        PayoutRun payouts = ledger.payouts();
        return payouts == null
                ? ledger.gate().ask(accounting -> accounting.payments().hold().isPresent())
                : payouts.isHeldByOperator();
    }

    @Override
    public Boolean apply(CoinLedger ledger) {
        boolean wasHeld = preview(ledger);
        PayoutRun payouts = ledger.payouts();
        if (payouts != null) {
            var unused = submit(payouts);
        } else if (held) {
            if (ledger.gate().ask(PayoutPause::of).filter(PayoutPause::isByPool).isEmpty()) {
                ledger.write(PaymentNoteRecord.payoutsHeld(
                        ledger.clock().epochMillis(),
                        PayoutPause.byOperator(reason).encode()));
            }
        } else if (wasHeld) {
            ledger.write(PaymentNoteRecord.payoutsReleased(ledger.clock().epochMillis()));
        }
        return wasHeld;
    }

    /** Changes the hold of a coin with a wallet, even if its ledger does not respond, and returns the status after the next round. */
    public CompletableFuture<PayoutStatus> submit(PayoutRun payouts) {
        if (held) {
            payouts.hold(reason);
        } else {
            payouts.release();
        }
        return payouts.refresh();
    }
}
