package io.otedama.operator;

import io.otedama.operation.Operation;
import io.otedama.payment.PayoutRun;
import io.otedama.payment.PayoutStatus;
import java.util.concurrent.CompletableFuture;

/** Bumps the fee of an unconfirmed payment; see {@link PayoutRun#raise}. */
public record FeeBumpAction(long payment) implements PayoutAction {

    @Override
    public Operation operation() {
        return Operation.PAYOUT_RAISE;
    }

    @Override
    public CompletableFuture<PayoutStatus> submit(PayoutRun payouts) {
        return payouts.raise(payment);
    }
}
