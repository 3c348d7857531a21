package io.otedama.pool.payout;

import io.otedama.OfflineHandPayments;
import io.otedama.chain.Amount;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.pool.console.CommandOutput;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.console.Json;
import io.otedama.pool.data.StoppedPoolCommand;
import io.otedama.spi.LedgerStore;
import io.otedama.storage.journal.FileJournal;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Tells the books what was paid without them. */
@Command(
        name = "paid",
        description =
                "Counts what you paid yourself, without a wallet of the pool, so that nobody is paid it again. For a"
                        + " stopped pool.",
        footer = {
            "",
            "Once for each miner that a transaction pays, in one order or several. Refused, with exit code 1, when a"
                    + " miner is owed less than that, or the transaction was booked for it before. What the pool's own"
                    + " wallet sent is for 'payout book'."
        })
public final class PayoutPaidCommand extends StoppedPoolCommand {
    @Parameters(index = "0", paramLabel = "TXID", description = "The transaction.")
    private String transaction = "";

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "ADDRESS=AMOUNT",
            description = "A miner and what it got, in coins as 'payout plan' shows them. @FILE reads a list.")
    private List<String> payees = List.of();

    public PayoutPaidCommand(CommandOutput output) {
        super(output);
    }

    @Override
    protected int write(FileJournal journal, LedgerStore snapshots, LongConsumer progress) {
        Network chain = coin.chain(journal, snapshots);
        Hash256 txid = TransactionIds.one(transaction);
        Map<String, Long> paid = PaidAmounts.parse(payees, chain.rules().ticker());
        new OfflineHandPayments(snapshots, progress).book(chain, journal, txid, paid);
        long all = paid.values().stream().mapToLong(Long::longValue).sum();
        output.note("booked " + Amount.toCoins(all) + " for " + paid.size() + " miners");
        output.contract(isJson() ? Json.line(Map.of("paid", transaction)) : "payout: paid=" + transaction);
        return ExitCode.OK;
    }
}
