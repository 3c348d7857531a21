package io.otedama.operator;

import io.otedama.chain.Network;
import io.otedama.coin.OfflineReplay;
import io.otedama.error.JournalException;
import io.otedama.error.PoolException;
import io.otedama.internal.FutureResults;
import io.otedama.internal.JournalEndedException;
import io.otedama.payment.PayoutRun;
import io.otedama.pipeline.BooksGate;
import io.otedama.spi.PoolClock;
import io.otedama.spi.RecordView;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * One coin's ledger as an operator action sees it.
 *
 * @param gate queries the current ledger and appends to its journal
 * @param replay recomputes earlier states of the ledger
 * @param payouts the service that is paying from this ledger; null without a wallet or while the pool is stopped
 */
public record CoinLedger(
        Network chain,
        BooksGate gate,
        OfflineReplay replay,
        PoolClock clock,
        @Nullable PayoutRun payouts) {

    /**
     * Writes an action's record, and returns its sequence once it is durable.
     *
     * @throws PoolException whose message distinguishes a rejected record from one whose outcome is unknown, which must
     *     not be repeated blindly
     */
    long write(RecordView record) {
        String name = "the " + record.type().name().toLowerCase(Locale.ROOT).replace('_', '-');
        try {
            return FutureResults.await(
                    gate.publish(record),
                    "the journal did not confirm " + name
                            + ", but may have stored it; check the ledger before you try again");
        } catch (PoolException e) {
            // A cluster's next leader may commit what a deposed leader could not confirm.
            if (e.getCause() instanceof JournalException rejection && !JournalEndedException.isCauseOf(rejection)) {
                throw new PoolException(name + " could not be written to the journal, and has no effect", rejection);
            }
            throw e;
        }
    }
}
