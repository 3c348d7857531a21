package io.otedama.offline;

import io.otedama.chain.Network;
import io.otedama.coin.MarkedCopy;
import io.otedama.coin.OfflineLedgerWriter;
import io.otedama.coin.PastLedger;
import io.otedama.error.ConfigurationException;
import io.otedama.error.ErrorHandler;
import io.otedama.host.LoggedErrors;
import io.otedama.internal.SafeClose;
import io.otedama.operator.AccountScope;
import io.otedama.operator.CoinLedger;
import io.otedama.operator.OperatorLedger;
import io.otedama.payment.PaymentPolicy;
import io.otedama.payment.PayoutHolds;
import io.otedama.payment.PayoutRun;
import io.otedama.payment.PayoutStatus;
import io.otedama.payment.PayoutStatus.State;
import io.otedama.spi.LedgerStore;
import io.otedama.spi.PoolClock;
import io.otedama.spi.ShareJournal;
import io.otedama.spi.Wallet;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** A payout service on the journal of a stopped pool, which pays only on request. It owns the journal and the wallet. */
public record StoppedPoolPayouts(
        ShareJournal journal, OfflineLedgerWriter writer, PayoutRun run, OperatorLedger operatorLedger)
        implements AutoCloseable {
    /** Replays the journal, then opens the wallet and starts tracking pending payments. */
    public static StoppedPoolPayouts open(
            Network chain,
            ShareJournal journal,
            @Nullable LedgerStore snapshots,
            Function<Network, ? extends Wallet> walletOpener,
            PaymentPolicy policy,
            LongConsumer progress) {
        PaymentPolicy onRequest = policy.forChain(chain).withSchedule(PaymentPolicy.ON_REQUEST, policy.checkInterval());
        if (!onRequest.problems().isEmpty()) {
            throw new ConfigurationException(onRequest.problems());
        }
        StoredLedger ledger = new StoredLedger(chain, snapshots, progress, note -> {});
        OfflineLedgerWriter writer = ledger.openWriter(journal);
        Wallet wallet = SafeClose.onFailure(writer, () -> walletOpener.apply(writer.chain()));
        writer.start();
        SafeClose.onFailure(writer, () -> writer.upgradeIfRestored(journal.bootFormat()));
        PastLedger history =
                new PastLedger(writer.gate().journal(), ledger.records(journal).snapshots(), journal::durableSequence);
        UnlessHeld errors = new UnlessHeld();
        PayoutRun run = new PayoutRun(
                writer.gate(),
                history::oldestState,
                wallet,
                null,
                onRequest,
                writer.chain(),
                PoolClock.system(),
                errors);
        errors.run = run;
        run.replayFrom(history::stateBefore);
        PayoutHolds.holdUnstartedCopy(run, () -> MarkedCopy.hold(writer.gate(), writer.chain()));
        run.start();
        AccountScope noAccounts = new AccountScope(List.of(), Duration.ZERO);
        CoinLedger coin = new CoinLedger(
                writer.chain(), writer.gate(), ledger.replay(journal), PoolClock.system(), run, () -> noAccounts);
        return new StoppedPoolPayouts(journal, writer, run, new OperatorLedger(coin));
    }

    @Override
    public void close() {
        SafeClose.close(run);
        SafeClose.close(writer);
        SafeClose.close(journal);
    }

    /** Logs errors, but not a hold: callers get it as the status, and are usually here to resolve it. */
    private static final class UnlessHeld implements ErrorHandler {
        private final ErrorHandler logged = new LoggedErrors();
        private volatile @Nullable PayoutRun run;

        @Override
        public void onError(String where, Throwable error, boolean fatal) {
            PayoutRun started = run;
            PayoutStatus status = started == null ? null : started.status();
            if (status == null
                    || status.state() != State.HELD
                    || !status.reason().equals(error.getMessage())) {
                logged.onError(where, error, fatal);
            }
        }
    }
}
