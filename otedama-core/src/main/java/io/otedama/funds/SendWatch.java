package io.otedama.funds;

import io.otedama.payment.WalletAccess;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Has the wallet's new transactions classified between payout runs. A wallet can be slow to list its history, so that is read only
 * when the funds and the ledger have moved apart, after a withdrawal was booked, and once an hour. Confined to the payment thread.
 */
final class SendWatch {
    private static final Duration MAX_PAUSE = Duration.ofHours(1);

    private final AuditedCoin coin;

    private boolean isStartup = true;
    private @Nullable Totals lastTotals;
    private long lastReadNs;

    private record Totals(long surplus, long withdrawn, long settled) {}

    SendWatch(AuditedCoin coin) {
        this.coin = coin;
    }

    /** Returns whether it has read the history, which may have changed the ledger. */
    boolean update(WalletAccess access, long funds, Liabilities owed) {
        // A new ledger can tell the wallet's past from its own only once it has journaled a job.
        boolean isTooEarly = isStartup && !access.hasMiners();
        isStartup = false;
        Totals totals =
                new Totals(funds + owed.maturing() - owed.early() - owed.total(), owed.withdrawn(), owed.settled());
        long nowNs = coin.clock().nanoTime();
        if (isTooEarly || (totals.equals(lastTotals) && nowNs - lastReadNs < MAX_PAUSE.toNanos())) {
            return false;
        }
        access.classifySends();
        lastTotals = totals;
        lastReadNs = nowNs;
        return true;
    }
}
