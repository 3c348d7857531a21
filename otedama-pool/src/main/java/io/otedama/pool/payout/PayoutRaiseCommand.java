package io.otedama.pool.payout;

import io.otedama.payment.PayoutRun;
import io.otedama.pool.console.CommandOutput;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Makes a payment dearer that waits for a block. */
@Command(
        name = "raise",
        description =
                "Raises the fee of a payment that waits for a block; the pool bears the difference, its payees get the"
                        + " same. For a stopped pool.",
        footer = {
            "",
            "The dearer transaction spends the same coins: only one of the two can confirm. Refused, with exit code 1"
                    + " and the reason, when the payment is in a block already, when the fee would be above the greatest"
                    + " that is allowed, or when the node does not replace transactions that wait (Litecoin Core:"
                    + " mempoolreplacement=1). The pool does the same by itself when a node refuses a payment for its fee,"
                    + " and after 6, 12, 24 and 48 hours of waiting."
        })
public final class PayoutRaiseCommand extends PayingCommand {
    @Parameters(paramLabel = "PAYMENT", description = "Its number in 'payout status'.")
    private long payment;

    public PayoutRaiseCommand(CommandOutput output) {
        super(output);
    }

    @Override
    protected int pay(PayoutRun run) {
        return await(run.raise(payment), "raised", payment);
    }
}
