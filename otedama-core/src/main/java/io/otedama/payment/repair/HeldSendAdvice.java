package io.otedama.payment.repair;

import static io.otedama.operation.Operation.LEDGER_RECONCILE;
import static io.otedama.operation.Operation.LEDGER_REWARDS;
import static io.otedama.operation.Operation.LEDGER_WITHDRAW;
import static io.otedama.operation.Operation.PAYOUT_BOOK;
import static io.otedama.operation.Operation.PAYOUT_IGNORE;
import static io.otedama.operation.Operation.PAYOUT_PAID;
import static io.otedama.operation.Operation.PAYOUT_PLAN;

import io.otedama.accounting.OutsideSend;
import io.otedama.accounting.RestoreState.Procedure;
import io.otedama.chain.CoinUnit;
import io.otedama.chain.Network;
import io.otedama.internal.Plurals;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.Bucket;
import io.otedama.operation.Reload;
import io.otedama.payment.context.Obstacle;
import io.otedama.payment.context.ObstacleException.PaymentsHeldException;
import io.otedama.payment.context.PaymentContext;
import io.otedama.payment.context.PaymentLedger;
import io.otedama.spi.TransactionPlan.FeePayer;
import io.otedama.spi.WalletSend;
import java.time.Instant;
import java.util.List;

/** Words the hold that unrecorded wallet transactions cause, with the remedy for the oldest of them. */
final class HeldSendAdvice {
    private static final String ON_HOLD = "payouts are on hold: ";

    private final PaymentContext context;
    private final PaymentLedger ledger;
    private final Network network;
    private final WalletSend first;
    private final String count;

    HeldSendAdvice(PaymentContext context, List<WalletSend> unrecorded) {
        this.context = context;
        this.ledger = context.ledger();
        this.network = ledger.network();
        this.first = unrecorded.get(0);
        this.count = Plurals.count(unrecorded.size(), "transaction");
    }

    PaymentsHeldException forSheet() {
        return new PaymentsHeldException(
                first.payeesUnknown() ? Obstacle.RESTORED_UNKNOWN_PAYEES : Obstacle.RESTORED_SENDS,
                describeRestore() + ". Run " + LEDGER_RECONCILE.command().coin(network));
    }

    PaymentsHeldException forDeprecatedRestore() {
        return new PaymentsHeldException(
                Obstacle.UNKNOWN_SENDS,
                describeRestore() + ". Run "
                        + PAYOUT_IGNORE
                                .command()
                                .with("--reason", "own-withdrawal")
                                .coin(network)
                        + " for each one that was your own withdrawal, then "
                        + PAYOUT_BOOK.command("all").coin(network) + " to count the others as payments"
                        + adviseAccounts());
    }

    private String describeRestore() {
        return ON_HOLD + "this data directory was restored from a backup, and the wallet has sent " + count
                + " that the journal lacks, " + describeFirst();
    }

    private String describeFirst() {
        return "starting with " + first.txid() + " at " + Instant.ofEpochMilli(first.epochMillis());
    }

    /** @param mayBeLostPayout whether an old copy is the likeliest cause, so that its remedy comes first */
    PaymentsHeldException forPayment(boolean mayBeLostPayout) {
        String finding = describePayments();
        if (mayBeLostPayout && ledger.restore().procedure() == Procedure.SHEET) {
            return new PaymentsHeldException(
                    Obstacle.UNKNOWN_SENDS,
                    finding + ". Only a sheet can book that, even if this data directory is current: " + mark()
                            + ". If that one was not a payout of this pool, run " + ignore("not-a-payout"));
        }
        String remedy = "a manual booking may have been incomplete, or another program may use the wallet. Run "
                + PAYOUT_BOOK.command("all").coin(network) + " to count them as payments, or " + ignore("not-a-payout")
                + " if that one was not a payout of this pool" + adviseAccounts();
        return new PaymentsHeldException(Obstacle.UNKNOWN_SENDS, finding + withOldCopyAdvice(remedy, mayBeLostPayout));
    }

    PaymentsHeldException forCancelledPayment() {
        return new PaymentsHeldException(
                Obstacle.UNKNOWN_SENDS,
                describePayments() + ". That one was cancelled or abandoned, and has returned. Run "
                        + PAYOUT_BOOK.command(first.txid()).coin(network)
                        + ". Do not ignore it, or its miners are paid twice");
    }

    private String describePayments() {
        return ON_HOLD + "the wallet has sent " + count + " to miners that the journal lacks in whole or in part, "
                + describeFirst();
    }

    /** @param mayBeLostPayout see {@link #forPayment} */
    PaymentsHeldException forOutflow(OutsideSend outflow, boolean mayBeLostPayout) {
        String remedy = adviseBooking(outflow) + ", run " + ignore("own-withdrawal")
                + ". If it paid a miner whom the ledger does not know, run "
                + PAYOUT_BOOK.command(first.txid()).coin(network) + " to count it as a payment" + adviseAccounts();
        return new PaymentsHeldException(
                Obstacle.UNSEEN_OUTFLOW,
                ON_HOLD + "the wallet has sent " + count + " that the journal lacks, " + describeFirst()
                        + ", which pays no known miner" + withOldCopyAdvice(remedy, mayBeLostPayout));
    }

    /** Booking a lost payout would commit the ledger to the deprecated procedure. */
    private String withOldCopyAdvice(String remedy, boolean comesFirst) {
        String oldCopy = ". If this data directory is an older copy, book nothing: " + mark();
        return comesFirst
                ? oldCopy + ". If it is current: " + remedy
                : ". " + Character.toUpperCase(remedy.charAt(0)) + remedy.substring(1) + oldCopy;
    }

    private String mark() {
        return "stop the pool, make journal/RESTORED in it an empty file, start the pool and run "
                + LEDGER_RECONCILE.command().coin(network);
    }

    /** Returns the advice up to the case for {@code payout ignore}, without a booking that would be rejected or count coins twice. */
    private String adviseBooking(OutsideSend outflow) {
        long declared = ledger.query(accounting -> accounting.outsideSends().coldStorage());
        long unmatched = ledger.query(accounting -> accounting.outsideSends().unmatchedColdStorage());
        CoinUnit unit = CoinUnit.of(network);
        if (outflow.total() == 0) {
            return "it spends no coins of the pool. If it paid no miner";
        }
        String coldStorage = "if it went to cold storage, set payments.coldStorage to "
                + unit.format(
                        declared - unmatched + outflow.sent(), network.rules().ticker()) + " and " + Reload.advice();
        long fees = ledger.query(accounting -> accounting.ledger().balance(AccountTable.POOL, Bucket.PAYABLE));
        if (unmatched > 0) {
            return "no transaction explains the last "
                    + unit.format(unmatched, network.rules().ticker()) + " of payments.coldStorage; " + coldStorage
                    + ". If it was another withdrawal of yours";
        }
        if (outflow.total() > fees) {
            return "it exceeds pool:fee; " + coldStorage + ". If it was another withdrawal of yours";
        }
        return coldStorage + ". If it was your own withdrawal, book it with "
                + LEDGER_WITHDRAW
                        .command()
                        .with("--amount", outflow.total())
                        .with("--reason", "own-withdrawal")
                        .with("--reference", first.txid())
                        .coin(network)
                + ". If it is booked already or needs no booking";
    }

    private String adviseAccounts() {
        return ledger.hasNamedAccounts()
                ? ". Before you book, repeat any changes of payout addresses that this data directory lacks"
                : "";
    }

    private String ignore(String reason) {
        return PAYOUT_IGNORE
                .command(first.txid())
                .with("--reason", reason)
                .coin(network)
                .toString();
    }

    PaymentsHeldException forUnknownPayees(FeePayer feePayer) {
        return new PaymentsHeldException(
                Obstacle.UNKNOWN_PAYEES, ON_HOLD + explainUnknownPayees() + adviseFee(feePayer));
    }

    /** Explains why a send with unknown payees cannot be recorded, and what to do instead. */
    String explainUnknownPayees() {
        String finding = "the wallet sent transaction " + first.txid() + " at "
                + Instant.ofEpochMilli(first.epochMillis())
                + ", which the journal lacks, and has no record of whom it paid. ";
        if (first.height() == WalletSend.WAITS) {
            return finding + "If it paid no miner, run " + ignore("not-a-payout")
                    + ". Otherwise do not book it while it is not confirmed: the pool cannot track a manual booking."
                    + " If ten blocks that were not full have omitted it, remove it. For Monero, run `flush_txpool "
                    + first.txid() + "` in every monerod of the pool and of its wallet; for other coins, run"
                    + " `abandontransaction " + first.txid() + "` once it has left the mempool. The pool then pays its"
                    + " miners, so they are paid twice if another node still mines it";
        }
        return finding + "If it paid miners, wait until any regional servers have caught up, share the rewards that "
                + LEDGER_REWARDS.command().coin(network)
                + " lists while the pool runs, repeat any corrections that a"
                + " restore has lost, and book their amounts with "
                + PAYOUT_PAID.command(first.txid()).coin(network) + ", up to the balances that "
                + PAYOUT_PLAN.command().coin(network) + " shows. Book a named account's money under its name,"
                + " not its address. Then, or if it paid none, run " + ignore("payees-reviewed");
    }

    /** {@code payout paid} does not query the wallet, so the operator must supply a fee that the miners bore. */
    private String adviseFee(FeePayer feePayer) {
        if (first.height() == WalletSend.WAITS || feePayer != FeePayer.OUTPUTS) {
            return "";
        }
        return context.wallet()
                .find(first.txid())
                .filter(transaction -> transaction.fee() > 0)
                .map(transaction -> ". If the pool made it, the miners bore its fee: add `--deducted-fee "
                        + CoinUnit.of(network).format(transaction.fee()) + "` to " + PAYOUT_PAID.mention())
                .orElse("");
    }
}
