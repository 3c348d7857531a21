package io.otedama.pool.data.payout;

import static io.otedama.operation.Operation.PAYOUT_RELEASE;

import io.otedama.chain.CoinUnit;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.error.ConfigurationException;
import io.otedama.internal.Calls;
import io.otedama.operator.BookSendsAction;
import io.otedama.operator.CancelPaymentAction;
import io.otedama.operator.FeeBumpAction;
import io.otedama.operator.HandPaymentAction;
import io.otedama.operator.IgnoreSendsAction;
import io.otedama.operator.OperatorAction;
import io.otedama.operator.PayoutAction;
import io.otedama.operator.RunPayoutsAction;
import io.otedama.payment.PayoutStatus;
import io.otedama.pool.console.CommandGroup;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.data.ActionCommand;
import io.otedama.pool.data.amounts.PaidAmounts;
import io.otedama.pool.data.amounts.WrittenAmounts;
import io.otedama.pool.data.simulate.SimulateCommand;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code payout} command group. Its nested subcommands each perform one payment operation, such as paying all due
 * balances or cancelling a payment.
 */
@Command(
        name = "payout",
        description = "Shows and manages payments, and simulates payout schemes.",
        subcommands = {
            PayoutPlanCommand.class,
            PayoutCommands.Run.class,
            PayoutHoldCommand.Hold.class,
            PayoutHoldCommand.Release.class,
            PayoutCommands.Raise.class,
            PayoutCommands.Cancel.class,
            PayoutCommands.Book.class,
            PayoutCommands.Ignore.class,
            PayoutCommands.Paid.class,
            PayoutStatusCommand.class,
            SimulateCommand.class
        })
public final class PayoutCommands extends CommandGroup {
    /** The {@code payout run} command: pays all due balances now. */
    @Command(
            name = "run",
            description = "Resumes the pending payments, then pays everybody that 'payout plan'"
                    + " lists. It counts as the approval that 'approval: held' requires.",
            footer = {
                "",
                "Prints 'payout: state=S payments=N payees=M amount=A open=K': N transactions made now, A in"
                        + " base units, K not confirmed yet. The pool, or this command, continues to track them on its"
                        + " next run. Safe to repeat, even after a crash.",
                "Exit code 0 if the payments were made, 1 with the reason if not, 2 if the journal is"
                        + " unreadable or no running pool took the request.",
                "",
                "Manual: docs/guides/approve-payouts.md#approve-each-payout"
            })
    static final class Run extends PayoutActionCommand<RunPayoutsAction.Report> {
        private boolean isPoolRunning;
        private boolean isCompleted;

        Run() {
            super(RunPayoutsAction.Report.class);
        }

        @Override
        protected int run() {
            isPoolRunning = isInUse();
            int exitCode = super.run();
            return isCompleted ? exitCode : ExitCode.FAILURE;
        }

        @Override
        protected RunPayoutsAction action(Network chain) {
            return new RunPayoutsAction();
        }

        @Override
        protected void print(RunPayoutsAction.Report run, Network chain) {
            PayoutStatus status = run.status();
            isCompleted = run.completed();
            Map<String, Object> result = new LinkedHashMap<>();
            result.put("state", status.state().name().toLowerCase(Locale.ROOT));
            result.put("payments", run.payments());
            result.put("payees", run.paid().size());
            result.put("amount", run.paid().values().stream().reduce(0L, Math::addExact));
            result.put("open", status.openPayments());
            if (isJson()) {
                result.put("reason", status.reason());
            }
            report("payout", result);
            if (isCompleted) {
                run.paid()
                        .forEach((address, amount) ->
                                output().note(address + " " + CoinUnit.of(chain).format(amount)));
            } else {
                output().printMessage("not everything is paid: " + status.reason()
                        + (isPoolRunning
                                ? ". The pool finishes a run that has started; otherwise, repeat this command later"
                                : "")
                        + (run.paused() ? ". End the hold with " + suggest(PAYOUT_RELEASE.command()) : ""));
            }
        }
    }

    /** The {@code payout raise} command: bumps the fee of an unconfirmed payment (RBF). */
    @Command(
            name = "raise",
            description = "Bumps the fee of an unconfirmed payment (RBF). The pool pays the difference, and miners"
                    + " receive the same.",
            footer = {
                "",
                "The replacement spends the same inputs, so only one version can confirm. Exit code 1 if the"
                        + " payment is already in a block, the fee would exceed the configured maximum, or the node"
                        + " does not accept replacements (Litecoin Core needs mempoolreplacement=1). A running pool"
                        + " bumps a fee by itself when a node rejects it as too low, and after 6, 12, 24 and 48 hours,"
                        + " by at most payments.maxBumpFee.",
                "",
                "Example:",
                "  payout raise 12",
                "",
                "Manual: docs/concepts/payments.md#fee-bumps-rbf"
            })
    static final class Raise extends PayoutActionCommand<PayoutStatus> {
        @Parameters(paramLabel = "PAYMENT", description = "The payment number shown by 'payout status'.")
        private long payment;

        Raise() {
            super(PayoutStatus.class);
        }

        @Override
        protected PayoutAction action(Network chain) {
            return new FeeBumpAction(payment);
        }

        @Override
        protected void print(PayoutStatus status, Network chain) {
            report("payout", Map.of("raised", payment));
        }
    }

    /** The {@code payout cancel} command: cancels a payment that cannot confirm. */
    @Command(
            name = "cancel",
            description = "Cancels a payment that cannot confirm or that you abandoned in the wallet, and returns its"
                    + " amounts to the miners' balances.",
            footer = {
                "",
                "To prevent paying twice, the command fails with exit code 1 in two cases: a transaction of"
                        + " this payment (the original or a fee bump) could still confirm and has not been abandoned in"
                        + " the wallet, or another transaction has spent the payment's inputs and pays one of the same"
                        + " miners.",
                "",
                "Example:",
                "  payout cancel 12",
                "",
                "Manual: docs/runbooks/payments.md#cancel-a-payment"
            })
    static final class Cancel extends PayoutActionCommand<PayoutStatus> {
        @Parameters(paramLabel = "PAYMENT", description = "The payment number shown by 'payout status'.")
        private long payment;

        Cancel() {
            super(PayoutStatus.class);
        }

        @Override
        protected PayoutAction action(Network chain) {
            return new CancelPaymentAction(payment);
        }

        @Override
        protected void print(PayoutStatus status, Network chain) {
            report("payout", Map.of("cancelled", payment));
        }
    }

    /**
     * The {@code payout book} command: records payments that the wallet has sent but that are missing from the
     * journal.
     */
    @Command(
            name = "book",
            description = "Records a wallet transaction that is missing from the journal as a payment.",
            footer = {
                "",
                "After a restore, use 'ledger reconcile' instead: this command is deprecated for restores, and once it has"
                        + " booked a payment, that restore has no sheet.",
                "",
                "If the wallet has sent payments that the journal does not contain, the pool puts all"
                        + " new payments on hold. 'book all' records the missing payments and deducts them from the"
                        + " miners' balances. To book them one by one, start with the oldest. The command fails while"
                        + " blocks older than the payment are still immature in the ledger: let the pool run, then try"
                        + " again. If 'payout paid' recorded a larger amount than the transaction really paid, the"
                        + " difference is credited back."
            })
    static final class Book extends PayoutActionCommand<PayoutStatus> {
        @Parameters(
                paramLabel = "TXID",
                description = "The transaction id, or 'all' for every transaction that blocks payouts.")
        private String transaction = "";

        @Option(
                names = "--charge",
                paramLabel = "ADDRESS=NAME[:AMOUNT]",
                description =
                        "The named account whose money an address received beyond its own balance, in coins. Repeat it for each address and account. Use the name pool:fee if the address earned the money itself. For all remaining addresses: others=pool:fee if no account lists them, listed=payTo to charge the accounts that do, and mining=payTo if those addresses have earnings of their own. Default: the only account that lists the address; after a restore, only if the amount matches its balance. Deprecated for restores: use 'ledger reconcile'.")
        private List<String> charges = new ArrayList<>();

        Book() {
            super(PayoutStatus.class);
        }

        @Override
        protected PayoutAction action(Network chain) {
            return new BookSendsAction(
                    transactions(transaction),
                    charges.stream()
                            .map(text -> ChargeOption.parse(text, chain.rules().ticker()))
                            .toList());
        }

        @Override
        protected void print(PayoutStatus status, Network chain) {
            report("payout", Map.of("booked", resolvedTransaction(status, transaction)));
        }
    }

    /** The {@code payout ignore} command: marks wallet transactions as not being payments of this pool. */
    @Command(
            name = "ignore",
            description = "Marks a wallet transaction as not being a payment of this pool, or accepts the loss of a"
                    + " block.",
            footer = {
                "",
                "Use it for money that you sent to an address that also mines here. No balance changes, and"
                        + " what 'payout paid' recorded stays recorded.",
                "",
                "Example:",
                "  payout ignore TXID --reason 'not a payout'"
            })
    static final class Ignore extends PayoutActionCommand<PayoutStatus> {
        @Parameters(
                paramLabel = "TXID",
                description = "The transaction id, or 'all' for every transaction that blocks payouts.")
        private String transaction = "";

        @Option(
                names = "--reason",
                paramLabel = "TEXT",
                required = true,
                description = "The reason, which is recorded in the journal.")
        private String reason = "";

        Ignore() {
            super(PayoutStatus.class);
        }

        @Override
        protected PayoutAction action(Network chain) {
            return new IgnoreSendsAction(transactions(transaction), reason);
        }

        @Override
        protected boolean needsWallet() {
            return transactions(transaction).isEmpty();
        }

        @Override
        protected void print(PayoutStatus status, Network chain) {
            report("payout", Map.of("ignored", resolvedTransaction(status, transaction)));
        }
    }

    /** The {@code payout paid} command: records a payment that was made outside the pool. */
    @Command(
            name = "paid",
            description = "Records a payment that you made outside the pool's wallet, so that it is not paid again.",
            footer = {
                "",
                "List each miner that the transaction pays, in one call or several. Exit code 1 if a miner is"
                        + " owed less, or this transaction is already recorded for that miner. For transactions of the"
                        + " pool's own wallet, use 'payout book'.",
                "If a running pool pays from a wallet or in its coinbases, run 'payout hold' before you send the transaction. With coinbases, also wait for the network's next block.",
                "",
                "Example:",
                "  payout paid TXID ADDRESS=0.25",
                "",
                "Manual: docs/guides/manual-payments.md"
            })
    static final class Paid extends ActionCommand<Long> {
        @Parameters(index = "0", paramLabel = "TXID", description = "The transaction.")
        private String transaction = "";

        @Parameters(
                index = "1..*",
                arity = "1..*",
                paramLabel = "ADDRESS=AMOUNT",
                description =
                        "A miner and the amount paid, in coins as in 'payout plan'; for a named account, NAME:ADDRESS=AMOUNT."
                                + " @FILE reads a list or a CSV file.")
        private List<String> payees = List.of();

        @Option(
                names = "--deducted-fee",
                paramLabel = "AMOUNT",
                description = "The transaction fee in coins, if it was deducted from what these miners received. It is"
                        + " debited from their balances in proportion. Default: 0.")
        private String deductedFee = "0";

        private int payeeCount;

        Paid() {
            super(Long.class);
        }

        @Override
        protected OperatorAction<Long> action(Network chain) {
            Hash256 txid = txid(transaction, "");
            Map<String, Long> paid = PaidAmounts.parse(payees, chain.rules().ticker(), output()::printWarning);
            payeeCount = paid.size();
            return new HandPaymentAction(txid, paid, deductedFee(chain));
        }

        @Override
        protected void print(Long total, Network chain) {
            output().note("booked " + CoinUnit.of(chain).format(total) + " for " + payeeCount + " miners");
            report("payout", Map.of("paid", transaction));
        }

        private long deductedFee(Network chain) {
            WrittenAmounts amounts = new WrittenAmounts(chain.rules().ticker());
            String number = amounts.withoutTicker(deductedFee);
            long units = number.matches("[0-9]*\\.?[0-9]+") ? amounts.baseUnits(number, false) : -1;
            if (units < 0) {
                throw new ConfigurationException(
                        "--deducted-fee",
                        "'" + deductedFee + "' is not an amount with at most "
                                + CoinUnit.of(chain).decimals() + " decimals",
                        "Write it in " + amounts.describeUnit() + ", such as 0.0002");
            }
            return units;
        }
    }

    /** Parses a transaction ID argument; returns an empty list for {@code all}. */
    private static List<Hash256> transactions(String text) {
        return text.equals("all") ? List.of() : List.of(txid(text, ", or all."));
    }

    private static Hash256 txid(String text, String alternative) {
        return Calls.parsed(() -> Hash256.ofDisplay(text))
                .orElseThrow(() -> new ConfigurationException(
                        "TXID", "'" + text + "' is not a transaction id", "Use 64 hexadecimal digits" + alternative));
    }
}
