package io.otedama.operator;

import io.otedama.chain.Hash256;
import io.otedama.operation.Operation;
import io.otedama.payment.Charge;
import io.otedama.payment.PayoutRun;
import io.otedama.payment.PayoutStatus;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Records wallet transactions that the journal lacks as payments; see {@link PayoutRun#bookSends(List, List)}. */
public record BookSendsAction(List<Hash256> transactions, List<Charge> charges) implements PayoutAction {

    @Override
    public Operation operation() {
        return Operation.PAYOUT_BOOK;
    }

    @Override
    public CompletableFuture<PayoutStatus> submit(PayoutRun payouts) {
        return payouts.bookSends(transactions, charges);
    }
}
