package io.otedama.operator;

import io.otedama.operation.Operation;
import io.otedama.payment.PayoutRun;
import io.otedama.payment.PayoutStatus;
import java.util.concurrent.CompletableFuture;

/** Cancels a payment that can no longer confirm; see {@link PayoutRun#cancel}. */
public record CancelPaymentAction(long payment) implements PayoutAction {

    @Override
    public Operation operation() {
        return Operation.PAYOUT_CANCEL;
    }

    @Override
    public CompletableFuture<PayoutStatus> submit(PayoutRun payouts) {
        return payouts.cancel(payment);
    }
}
