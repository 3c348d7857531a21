package io.otedama.pool.data.payout;

import io.otedama.payment.PayoutStatus;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.data.ActionCommand;
import io.otedama.spi.LedgerStore;
import io.otedama.spi.ShareJournal;
import java.util.function.LongConsumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The base of the commands whose action needs the wallet: that of the running pool, or else one that they open. */
abstract class PayoutActionCommand extends ActionCommand<PayoutStatus> {

    @Mixin
    private final WalletOptions wallet = new WalletOptions();

    PayoutActionCommand() {
        super(PayoutStatus.class);
    }

    @Override
    protected final int run() {
        if (isInUse()) {
            wallet.requireUnset();
        }
        return super.run();
    }

    @Override
    protected final int write(ShareJournal journal, LedgerStore snapshots, LongConsumer progress) {
        return wallet.withPayouts(location(), coin, journal, snapshots, progress, (payouts, chain) -> {
            print(payouts.operatorLedger().apply(action(chain)), chain);
            return ExitCode.OK;
        });
    }

    @Override
    protected final String route() {
        return "payout/" + getClass().getAnnotation(Command.class).name();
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
