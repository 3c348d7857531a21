package io.otedama.pool.payout;

import io.otedama.payment.PayoutRun;
import io.otedama.pool.console.CommandOutput;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Takes the wallet's transactions for payments that the journal does not know. */
@Command(
        name = "book",
        description =
                "Counts a transaction of the wallet that the journal does not know as a payment. For a stopped pool.",
        footer = {
            "",
            "After a data directory was restored from a copy, payments that the copy has forgotten hold all new ones:"
                    + " 'book all' is the way on. Their payees are owed that much less. Begin with the oldest when you"
                    + " book them one by one. It is refused while older blocks are not mature: let the pool run, then"
                    + " repeat it. Where 'payout paid' has booked more than the chain has, it owes the difference again."
        })
public final class PayoutBookCommand extends PayingCommand {
    @Parameters(paramLabel = "TXID", description = "The transaction, or 'all' for every one that holds payments.")
    private String transaction = "";

    public PayoutBookCommand(CommandOutput output) {
        super(output);
    }

    @Override
    protected int pay(PayoutRun run) {
        return awaitExplained(run.bookSends(TransactionIds.parse(transaction)), "booked", transaction);
    }
}
