package io.otedama.operator;

import io.otedama.error.BackupPendingException;
import io.otedama.error.PoolException;
import io.otedama.payment.PayoutRun;
import io.otedama.payment.PayoutStatus;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * An action that needs the wallet, and so runs on the payment thread, between two rounds. Its report is the payout status
 * after the round that follows it.
 */
public interface PayoutAction extends OperatorAction<PayoutStatus> {

    /** Queues the action for the payment thread. */
    CompletableFuture<PayoutStatus> submit(PayoutRun payouts);

    /** Always throws, because a status cannot show the effect. {@link PayoutRun} has the dry runs, each with its own report. */
    @Override
    default PayoutStatus preview(CoinLedger ledger) {
        throw new PoolException("this action has no dry run here. Use the Operator page or the admin API");
    }

    /** Waits without a time limit, because a booking replays the journal. Closing the payout service ends the wait. */
    @Override
    default PayoutStatus apply(CoinLedger ledger) {
        return await(submit(ledger.requirePayouts()));
    }

    /** Waits for a request to the payment thread. */
    static <T> T await(CompletableFuture<T> request) {
        try {
            return request.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof BackupPendingException pending) {
                throw pending;
            }
            // Every rejection is a failed operation, including those whose type would stand for invalid arguments.
            throw e.getCause() instanceof PoolException rejection
                    ? new PoolException(String.valueOf(rejection.getMessage()), rejection)
                    : e;
        }
    }
}
