package io.otedama.funds;

import static io.otedama.operation.Operation.LEDGER_DEPOSIT;

import io.otedama.chain.CoinUnit;
import io.otedama.error.PoolException;
import io.otedama.internal.Log;
import io.otedama.payment.WalletAccess;

/** Logs coins that belong to no account, such as a payout that a miner has sent back. Confined to the payment thread. */
final class SurplusLog {
    private static final Log LOG = Log.of(SurplusLog.class);

    private final AuditedCoin coin;
    private long previous;
    private long examined;
    private long logged;

    SurplusLog(AuditedCoin coin) {
        this.coin = coin;
    }

    /** The exact amount takes the wallet's history, so that is read only when two readings agree on a new surplus. */
    void update(WalletAccess access, FundsReading reading) {
        long surplus = reading.surplus(coin.policy().coldStorage());
        boolean isNew = surplus == previous && surplus != examined;
        previous = surplus;
        if (!isNew) {
            return;
        }
        try {
            report(
                    surplus == 0
                            ? 0
                            : Surplus.read(coin, access.wallet(), reading.funds())
                                    .unexplained());
            examined = surplus;
        } catch (PoolException e) {
            LOG.debug("The wallet's surplus is examined in the next audit: {}", e.getMessage());
        }
    }

    private void report(long unbooked) {
        if (unbooked > logged) {
            LOG.info(
                    "The pool has {} more than its ledger accounts for. If that is a deposit or a returned payout, book it with {}",
                    CoinUnit.of(coin.chain())
                            .format(unbooked, coin.chain().rules().ticker()),
                    LEDGER_DEPOSIT
                            .command()
                            .with("--amount", unbooked)
                            .with("--reason", "deposit")
                            .coin(coin.chain()));
        }
        logged = Math.max(0, unbooked);
    }
}
