package io.otedama.pool.payout;

import io.otedama.payment.PayoutRun;
import io.otedama.pool.console.CommandOutput;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Gives up a payment that cannot confirm. */
@Command(
        name = "cancel",
        description = "Gives up a payment that cannot confirm, or that you abandoned in the wallet; its payees are owed"
                + " their amounts again. For a stopped pool.",
        footer = {
            "",
            "Refused, with exit code 1, while any of its transactions may still confirm and was not abandoned, and"
                    + " when what spent its coins pays one of its payees: nobody can be paid twice by it."
        })
public final class PayoutCancelCommand extends PayingCommand {
    @Parameters(paramLabel = "PAYMENT", description = "Its number in 'payout status'.")
    private long payment;

    public PayoutCancelCommand(CommandOutput output) {
        super(output);
    }

    @Override
    protected int pay(PayoutRun run) {
        return await(run.cancel(payment), "cancelled", payment);
    }
}
