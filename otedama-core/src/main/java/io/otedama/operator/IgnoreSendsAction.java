package io.otedama.operator;

import io.otedama.chain.Hash256;
import io.otedama.payment.PayoutRun;
import io.otedama.payment.PayoutStatus;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Declares that wallet transactions were not payouts of this pool; see {@link PayoutRun#ignoreSends}. */
public record IgnoreSendsAction(List<Hash256> transactions, String reason) implements PayoutAction {

    @Override
    public CompletableFuture<PayoutStatus> submit(PayoutRun payouts) {
        return payouts.ignoreSends(transactions, reason);
    }
}
