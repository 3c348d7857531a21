package io.otedama.pool.payout;

import io.otedama.payment.PayoutRun;
import io.otedama.pool.console.CommandOutput;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Says that transactions of the wallet are no payments of the pool. */
@Command(
        name = "ignore",
        description = "Says that a transaction of the wallet was no payment of this pool. For a stopped pool.",
        footer = {
            "",
            "For what you sent yourself to an address that also mines here. Its payees are owed what they were."
                    + " What 'payout paid' has booked stays so."
        })
public final class PayoutIgnoreCommand extends PayingCommand {
    @Parameters(paramLabel = "TXID", description = "The transaction, or 'all' for every one that holds payments.")
    private String transaction = "";

    @Option(names = "--reason", paramLabel = "TEXT", required = true, description = "Kept in the journal.")
    private String reason = "";

    public PayoutIgnoreCommand(CommandOutput output) {
        super(output);
    }

    @Override
    protected int pay(PayoutRun run) {
        return awaitExplained(run.ignoreSends(TransactionIds.parse(transaction), reason), "ignored", transaction);
    }
}
