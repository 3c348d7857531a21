package io.otedama.pool.data.payout;

import io.otedama.error.ConfigurationException;
import io.otedama.operator.NoWalletException;
import io.otedama.payment.PayoutStatus;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.data.ActionCommand;
import io.otedama.spi.LedgerStore;
import io.otedama.spi.ShareJournal;
import java.util.function.LongConsumer;
import picocli.CommandLine.Mixin;

/** The base of the commands whose action needs the wallet: that of the running pool, or else one that they open. */
abstract class PayoutActionCommand<R> extends ActionCommand<R> {

    @Mixin
    private final WalletOptions wallet = new WalletOptions();

    PayoutActionCommand(Class<R> reportType) {
        super(reportType);
    }

    @Override
    protected int run() {
        if (isInUse()) {
            wallet.requireUnset();
        }
        return super.run();
    }

    @Override
    protected final int write(ShareJournal journal, LedgerStore snapshots, LongConsumer progress) {
        boolean hasWallet = wallet.withPayouts(
                location(),
                coin,
                journal,
                snapshots,
                progress,
                (payouts, chain) -> print(payouts.operatorLedger().apply(action(chain)), chain));
        if (hasWallet) {
            return ExitCode.OK;
        }
        if (needsWallet()) {
            throw missingWallet();
        }
        try {
            return super.write(journal, snapshots, progress);
        } catch (NoWalletException e) {
            throw missingWallet();
        }
    }

    /** Returns false if the action may succeed without a wallet, so that it is worth replaying the journal. */
    protected boolean needsWallet() {
        return true;
    }

    private static ConfigurationException missingWallet() {
        return new ConfigurationException(
                "--wallet", "is missing", "Name the pool's wallet, or its settings with --config");
    }

    /**
     * Returns the transaction to report for a request that resolves unknown wallet transactions, or {@code none} with a
     * message if it matched none, as {@code all} may.
     */
    protected final String resolvedTransaction(PayoutStatus status, String transaction) {
        if (status.explained() > 0) {
            if (status.state() == PayoutStatus.State.HELD) {
                output().printMessage("payouts are still held: " + status.reason());
            }
            return transaction;
        }
        output().printMessage(status.reason() + ". A merge-mined coin needs --coin");
        return "none";
    }
}
