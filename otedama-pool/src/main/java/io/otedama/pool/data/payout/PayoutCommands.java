package io.otedama.pool.data.payout;

import io.otedama.OfflineHandPayments;
import io.otedama.chain.Amount;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.error.ConfigurationException;
import io.otedama.internal.Calls;
import io.otedama.payment.PayoutPlan;
import io.otedama.payment.PayoutRun;
import io.otedama.payment.PayoutStatus;
import io.otedama.pool.console.CommandGroup;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.data.StoppedPoolCommand;
import io.otedama.spi.LedgerStore;
import io.otedama.storage.journal.FileJournal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.LongConsumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands about payments, and those of them that only hand an order on. */
@Command(
        name = "payout",
        description =
                "Shows payments of a running, stopped or killed pool; the others change them while it does not run.",
        subcommands = {
            PayoutPlanCommand.class,
            PayoutCommands.Run.class,
            PayoutCommands.Raise.class,
            PayoutCommands.Cancel.class,
            PayoutCommands.Book.class,
            PayoutCommands.Ignore.class,
            PayoutCommands.Paid.class,
            PayoutStatusCommand.class
        })
public final class PayoutCommands extends CommandGroup {
    /** Pays now. */
    @Command(
            name = "run",
            description =
                    "Takes up open payments of a stopped or killed pool, then pays everybody whom 'payout plan' lists.",
            footer = {
                "",
                "Prints one line 'payout: state=S payments=N payees=M amount=A open=K': N transactions made now, A in base"
                        + " units, K not final yet. A pool with that wallet follows them on when it runs again; so does this"
                        + " command. Safe to repeat, also after a kill.",
                "Exit code 0 when they are made, 1 when not, with the reason, 2 when the journal cannot be read or is in"
                        + " use."
            })
    static final class Run extends PayingCommand {
        @Override
        protected int pay(PayoutRun run) {
            PayoutStatus status = run.approve().join();
            boolean paid = status.completedRuns() > 0;
            PayoutPlan plan = run.lastMade();
            Map<String, Object> all = new LinkedHashMap<>();
            all.put("state", status.state().name().toLowerCase(Locale.ROOT));
            all.put("payments", plan.batches().size());
            all.put("payees", plan.payees());
            all.put("amount", plan.total());
            all.put("open", status.openPayments());
            if (isJson()) {
                all.put("reason", status.reason());
            }
            report("payout", all);
            if (paid) {
                plan.batches().stream()
                        .flatMap(batch -> batch.payees().stream())
                        .forEach(p -> output().note(p.address() + " "
                                + Amount.toCoins(p.output().amount())));
            } else {
                output().tell("not everything is paid: " + status.reason());
            }
            return paid ? ExitCode.OK : ExitCode.FAILURE;
        }
    }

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
    static final class Raise extends PayingCommand {
        @Parameters(paramLabel = "PAYMENT", description = "Its number in 'payout status'.")
        private long payment;

        @Override
        protected int pay(PayoutRun run) {
            return await(run.raise(payment), "raised", status -> payment);
        }
    }

    /** Gives up a payment that cannot confirm. */
    @Command(
            name = "cancel",
            description =
                    "Gives up a payment that cannot confirm, or that you abandoned in the wallet; its payees are owed"
                            + " their amounts again. For a stopped pool.",
            footer = {
                "",
                "Refused, with exit code 1, while any of its transactions may still confirm and was not abandoned, and"
                        + " when what spent its coins pays one of its payees: nobody can be paid twice by it."
            })
    static final class Cancel extends PayingCommand {
        @Parameters(paramLabel = "PAYMENT", description = "Its number in 'payout status'.")
        private long payment;

        @Override
        protected int pay(PayoutRun run) {
            return await(run.cancel(payment), "cancelled", status -> payment);
        }
    }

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
    static final class Book extends PayingCommand {
        @Parameters(paramLabel = "TXID", description = "The transaction, or 'all' for every one that holds payments.")
        private String transaction = "";

        @Override
        protected int pay(PayoutRun run) {
            return await(run.bookSends(transactions(transaction)), "booked", status -> explained(status, transaction));
        }
    }

    /** Says that transactions of the wallet are no payments of the pool. */
    @Command(
            name = "ignore",
            description = "Says that a transaction of the wallet was no payment of this pool. For a stopped pool.",
            footer = {
                "",
                "For what you sent yourself to an address that also mines here. Its payees are owed what they were."
                        + " What 'payout paid' has booked stays so."
            })
    static final class Ignore extends PayingCommand {
        @Parameters(paramLabel = "TXID", description = "The transaction, or 'all' for every one that holds payments.")
        private String transaction = "";

        @Option(names = "--reason", paramLabel = "TEXT", required = true, description = "Kept in the journal.")
        private String reason = "";

        @Override
        protected int pay(PayoutRun run) {
            return await(
                    run.ignoreSends(transactions(transaction), reason),
                    "ignored",
                    status -> explained(status, transaction));
        }
    }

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
    static final class Paid extends StoppedPoolCommand {
        @Parameters(index = "0", paramLabel = "TXID", description = "The transaction.")
        private String transaction = "";

        @Parameters(
                index = "1..*",
                arity = "1..*",
                paramLabel = "ADDRESS=AMOUNT",
                description = "A miner and what it got, in coins as 'payout plan' shows them. @FILE reads a list.")
        private List<String> payees = List.of();

        @Override
        protected int write(FileJournal journal, LedgerStore snapshots, LongConsumer progress) {
            Network chain = coin.chain(journal, snapshots);
            Hash256 txid = txid(transaction, "");
            Map<String, Long> paid = PaidAmounts.parse(payees, chain.rules().ticker());
            new OfflineHandPayments(snapshots, progress).book(chain, journal, txid, paid);
            long all = paid.values().stream().mapToLong(Long::longValue).sum();
            output().note("booked " + Amount.toCoins(all) + " for " + paid.size() + " miners");
            report("payout", Map.of("paid", transaction));
            return ExitCode.OK;
        }
    }

    /** Empty for {@code all}. */
    private static List<Hash256> transactions(String text) {
        return text.equals("all") ? List.of() : List.of(txid(text, ", or all."));
    }

    private static Hash256 txid(String text, String alternative) {
        return Calls.parsed(() -> Hash256.ofDisplay(text))
                .orElseThrow(() -> new ConfigurationException(
                        "TXID", "'" + text + "' is no transaction id", "Use 64 hexadecimal digits" + alternative));
    }
}
