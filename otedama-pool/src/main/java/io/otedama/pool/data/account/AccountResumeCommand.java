package io.otedama.pool.data.account;

import io.otedama.chain.Network;
import io.otedama.operator.OperatorAction;
import io.otedama.operator.ResumeTransfersAction;
import java.util.Map;
import picocli.CommandLine.Command;

/** The {@code account resume} command. */
@Command(
        name = "resume",
        description = "Lets the pool pay named accounts again after a restore, in every coin.",
        footer = {
            "",
            "First repeat the account changes that the backup lacks: it may list a payout address that was since replaced.",
            "This also revokes all owner's links, and cancels the address requests that were pending in the backup."
        })
final class AccountResumeCommand extends AccountActionCommand<Boolean> {
    AccountResumeCommand() {
        super(Boolean.class);
    }

    @Override
    protected OperatorAction<Boolean> action(Network chain) {
        coin.requireUnset();
        return new ResumeTransfersAction();
    }

    @Override
    protected void print(Boolean wasSuspended, Network chain) {
        report("transfers", Map.of("wasSuspended", wasSuspended));
    }
}
