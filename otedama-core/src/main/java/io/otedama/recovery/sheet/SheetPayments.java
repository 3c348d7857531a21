package io.otedama.recovery.sheet;

import static io.otedama.operation.Operation.LEDGER_WITHDRAW;

import io.otedama.Reconciliation.Kind;
import io.otedama.Reconciliation.Transaction;
import io.otedama.Reconciliation.TransactionEdit;
import io.otedama.accounting.SheetBooking;
import io.otedama.accounting.SheetBooking.Debit;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.error.ConfigurationException;
import io.otedama.internal.Plurals;
import io.otedama.operation.Operation;
import io.otedama.spi.PaymentIntentRecord;
import io.otedama.spi.RecordView;
import io.otedama.spi.Wallet;
import io.otedama.spi.WalletSend;
import io.otedama.spi.WalletTransaction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The debit side of a sheet: the kind of each lost wallet transaction, the operator's manual payments, and the bookings
 * that they make. Amounts are in base units. Not modified after its construction.
 */
final class SheetPayments {
    /** Leaves room for the wrapper of a merge-mined coin's record. */
    private static final int MAX_PAYMENT_BYTES = RecordView.MAX_BYTES - 1_024;

    private final Network chain;
    private final RestoredLedger ledger;
    private final SheetEdits edits;
    private final PaidAddresses addresses;
    private final Findings findings;

    final List<Transaction> transactions = new ArrayList<>();
    final List<SheetBooking> bookings = new ArrayList<>();

    /**
     * What each payment takes from each miner, in the order of the transactions. In doubt an amount is in the
     * {@linkplain PaidAddresses#lastCarrier later one}, which can have paid more earnings, so that none are paid twice.
     */
    final Map<Hash256, Map<String, Long>> paidByTxid = new LinkedHashMap<>();

    /** What the bookings take from each account, including the fees that the pool bears. */
    final Map<String, Long> paid = new HashMap<>();

    /** @throws ConfigurationException if an edit names a transaction that it cannot apply to */
    SheetPayments(
            Network chain,
            List<LostSend> sends,
            RestoredLedger ledger,
            SheetEdits edits,
            PaidAddresses addresses,
            Findings findings) {
        this.chain = chain;
        this.ledger = ledger;
        this.edits = edits;
        this.addresses = addresses;
        this.findings = findings;
        Map<Hash256, LostSend> byTxid = new LinkedHashMap<>();
        sends.forEach(send -> byTxid.put(send.txid(), send));
        sends.forEach(send -> transactions.add(classify(send)));
        checkEdits(byTxid);

        List<LostSend> lost = new ArrayList<>();
        for (int i = 0; i < sends.size(); i++) {
            if (transactions.get(i).kind() == Kind.PAYMENT) {
                lost.add(sends.get(i));
            }
        }
        addresses.attribute(lost, edits);
        sends.forEach(send -> paidByTxid.put(send.txid(), new HashMap<>()));
        for (int i = 0; i < sends.size(); i++) {
            book(sends.get(i), transactions.get(i));
        }
        edits.payments.forEach((txid, received) -> {
            if (!byTxid.containsKey(txid)) {
                add(new SheetBooking.Payment(LostSend.untracked(txid, 0), ledger.boundaryMillis, debits(received, 0)));
            }
        });
    }

    /** Returns what the bookings take from the ledger, including those that are left until after the approval. */
    long outflow() {
        return Proposal.sum(paid)
                + transactions.stream()
                        .filter(line -> line.kind() == Kind.LATER)
                        .mapToLong(line -> line.amount() + line.fee())
                        .sum();
    }

    private void checkEdits(Map<Hash256, LostSend> sends) {
        if (findings.isWaiting()) {
            return; // The wallet may not have been read.
        }
        for (Hash256 txid : edits.transactions.keySet()) {
            if (!sends.containsKey(txid)) {
                throw new ConfigurationException(
                        "transaction " + txid,
                        "is not a wallet transaction that waits for this sheet",
                        "Remove its line. For a payment from another wallet, add payment lines");
            }
        }
        for (Hash256 txid : edits.payments.keySet()) {
            LostSend send = sends.get(txid);
            if (send == null ? ledger.knownTransactions.contains(txid) : !takesPaymentLines(send)) {
                throw new ConfigurationException(
                        "payment " + txid,
                        send == null ? "is in the journal already" : "is booked by its transaction line",
                        "Remove its payment lines");
            }
        }
    }

    private boolean takesPaymentLines(LostSend send) {
        Kind kind = classify(send).kind();
        return send.send().payeesUnknown()
                && (kind == Kind.PAYMENT
                        || (kind == Kind.WITHDRAWAL && send.total().isPresent()));
    }

    private Transaction classify(LostSend send) {
        Transaction proposed = propose(send);
        TransactionEdit edit = edits.transactions.get(send.txid());
        if (edit == null || (edit.kind() == proposed.kind() && edit.account().equals(proposed.account()))) {
            return proposed;
        }
        return line(send, edit.kind(), edit.account(), "your choice");
    }

    private Transaction propose(LostSend send) {
        if (send.send().payeesUnknown()) {
            Kind kind = edits.payments.containsKey(send.txid()) ? Kind.PAYMENT : null;
            return line(send, kind, "", "the wallet has no record of whom it paid");
        }
        if (send.mayFollowRestore() && !send.outputs().isEmpty()) {
            return line(send, null, "", "it may have been made after the restore");
        }
        if (send.origin() == Wallet.Origin.POOL && !send.outputs().isEmpty()) {
            return line(send, Kind.PAYMENT, "", "the pool built it");
        }
        long known = send.outputs().keySet().stream().filter(addresses::isKnown).count();
        if (known > 0) {
            return line(
                    send, Kind.PAYMENT, "", "it pays " + Plurals.count(known, "address", "addresses") + " of miners");
        }
        if (send.isWithdrawn()) {
            return line(send, Kind.IGNORE, "", "the ledger has a withdrawal with its id as the reference");
        }
        if (send.fundedByOthers() > 0
                && send.ownAmount() == 0
                && send.transaction().fee() <= 0) {
            return line(send, Kind.IGNORE, "", "it spends no coins of the pool");
        }
        // Wallets report whole seconds.
        if (ledger.fromMillis < ledger.boundaryMillis
                && send.send().epochMillis() / 1_000 < ledger.fromMillis / 1_000) {
            return line(
                    send, Kind.IGNORE, "", "it pays no miner and is older than the backup, which may have booked it");
        }
        // Under a per-share scheme, the pool's profit is in the reserve.
        String account = ledger.paysPerShare ? PoolAccounts.RESERVE : PoolAccounts.FEE;
        return send.outputs().isEmpty()
                ? line(send, Kind.TRANSFER, account, "it pays only the pool's own wallet")
                : line(send, Kind.WITHDRAWAL, account, "it pays no known miner");
    }

    private static Transaction line(LostSend send, @Nullable Kind kind, String account, String reason) {
        return new Transaction(
                send.txid().toString(),
                send.send().epochMillis(),
                send.amount(),
                send.transaction().fee(),
                kind,
                account,
                reason);
    }

    private void book(LostSend send, Transaction line) {
        Kind kind = line.kind();
        if (kind == null) {
            findings.problem(
                    send.send().payeesUnknown()
                            ? "The wallet has no record of whom transaction " + send.txid()
                                    + " paid. Add a payment line"
                                    + " for each account that it paid, or fill the kind in its transaction line."
                            : "Transaction " + send.txid()
                                    + " was not confirmed when the restored pool started. Fill the kind in"
                                    + " its transaction line: later if it was made since, and otherwise payment or withdrawal.");
            return;
        }
        switch (kind) {
            case PAYMENT -> bookPayment(send, line);
            case WITHDRAWAL -> {
                if (edits.payments.containsKey(send.txid())) {
                    bookPaymentLines(send, line);
                } else {
                    bookWithdrawal(send, line.account(), send.ownAmount() + line.fee());
                }
            }
            case TRANSFER -> bookWithdrawal(send, line.account(), line.fee());
            case IGNORE -> bookings.add(new SheetBooking.Ignored(send.txid()));
            case LATER -> checkLater(send);
        }
    }

    /** The wallet's history is read only back to the ledger's last payment, so none may follow a transaction that stays open. */
    private void checkLater(LostSend send) {
        if (!send.mayFollowRestore()) {
            findings.problem("Transaction " + send.txid() + " was made before the restore. Change the kind in its"
                    + " transaction line.");
        }
        transactions.stream()
                .dropWhile(line -> !line.txid().equals(send.txid().toString()))
                .filter(line -> line.kind() == Kind.PAYMENT)
                .findFirst()
                .ifPresent(
                        payment -> findings.problem(
                                "Transaction " + send.txid() + " is older than the payment " + payment.txid()
                                        + ", so it cannot be the only one that was made after the restore. Change the kind of one of them."));
    }

    private void bookWithdrawal(LostSend send, String account, long amount) {
        if (send.send().height() == WalletSend.WAITS) { // Unlike a payment, it cannot be cancelled once it is booked.
            findings.waitFor(
                    Operation.LEDGER_WITHDRAW,
                    "Transaction " + send.txid()
                            + " must confirm first. To go on without it, set its kind to ignore, and book it later with "
                            + LEDGER_WITHDRAW.command().coin(chain) + ".");
        }
        if (send.total().isEmpty()) {
            findings.note(
                    "Only the fee of transaction " + send.txid() + " is booked, because the wallet has no record of its"
                            + " amount. If that has left the wallet, book it with "
                            + LEDGER_WITHDRAW.command().coin(chain) + " after the approval.");
        }
        if (amount > 0) {
            bookings.add(new SheetBooking.Withdrawal(send.txid(), account, amount));
            paid.merge(account, amount, Math::addExact);
        }
        bookings.add(new SheetBooking.Ignored(send.txid()));
    }

    private void bookPayment(LostSend send, Transaction line) {
        boolean hasLines = edits.payments.containsKey(send.txid());
        if (send.send().payeesUnknown() ? !hasLines : send.outputs().isEmpty()) {
            findings.problem("Transaction " + send.txid() + " pays nobody that the pool can see. Change the kind in its"
                    + " transaction line" + (send.send().payeesUnknown() ? ", or add its payment lines." : "."));
        } else if (hasLines) {
            bookPaymentLines(send, line);
        } else {
            Map<String, Long> fees = shareFee(send.payeesFee(), new TreeMap<>(send.outputs()));
            List<Debit> debits = new ArrayList<>();
            send.outputs()
                    .forEach((address, sent) ->
                            debits.addAll(addresses.divide(address, sent, fees.getOrDefault(address, 0L))));
            add(new SheetBooking.Payment(send.transaction(), send.send().epochMillis(), debits));
        }
    }

    /**
     * A payee without a line would be paid again, so the lines must add up to what the transaction sent. Only in a
     * withdrawal may they leave a rest. The pool then bears that and the fee.
     */
    private void bookPaymentLines(LostSend send, Transaction line) {
        SortedMap<String, Long> stated = Objects.requireNonNull(edits.payments.get(send.txid()));
        boolean isWithdrawal = line.kind() == Kind.WITHDRAWAL;
        long listed = Proposal.sum(stated);
        long rest = send.total().orElse(listed) - listed;
        if (rest < 0 || (rest > 0 && !isWithdrawal)) {
            findings.problem("The payment lines of transaction " + send.txid() + " add up to " + send.format(listed)
                    + ", but it sent " + send.format(send.amount()) + ". "
                    + (rest < 0
                            ? "Correct them."
                            : "Add who received the other " + send.format(rest)
                                    + ". To have the pool bear that instead,"
                                    + " set the transaction's kind to withdrawal."));
        }
        add(new SheetBooking.Payment(
                send.transaction(), send.send().epochMillis(), debits(stated, isWithdrawal ? 0 : send.payeesFee())));
        if (isWithdrawal) {
            bookWithdrawal(send, line.account(), rest);
        } else {
            bookings.add(new SheetBooking.Ignored(send.txid()));
        }
    }

    private static List<Debit> debits(SortedMap<String, Long> received, long fee) {
        Map<String, Long> fees = shareFee(fee, received);
        return received.entrySet().stream()
                .map(payee -> new Debit(
                        payee.getKey(),
                        payee.getKey(),
                        payee.getValue() + fees.getOrDefault(payee.getKey(), 0L),
                        payee.getValue()))
                .toList();
    }

    /** A run divides the fee in proportion to the amounts before it is deducted, which the first pass restores. */
    private static Map<String, Long> shareFee(long fee, SortedMap<String, Long> sent) {
        SortedMap<String, Long> gross = new TreeMap<>(sent);
        Proposal.divide(fee, sent).forEach((payee, part) -> gross.merge(payee, part, Math::addExact));
        return Proposal.divide(fee, gross);
    }

    private void add(SheetBooking.Payment payment) {
        WalletTransaction transaction = payment.transaction();
        long payees = payment.debits().stream().map(Debit::payee).distinct().count();
        if (PaymentIntentRecord.bytes(transaction.inputs().size(), (int) payees, transaction.raw().length)
                > MAX_PAYMENT_BYTES) {
            findings.problem("The payment " + payment.txid() + " with its " + payees + " payees is too large for the"
                    + " journal. List each real transaction under its own id.");
        }
        bookings.add(payment);
        long poolsFee = payment.transaction().fee();
        for (Debit debit : payment.debits()) {
            paid.merge(debit.account(), debit.debited(), Math::addExact);
            if (!PoolAccounts.contains(debit.account())) {
                paidByTxid
                        .computeIfAbsent(addresses.lastCarrier(debit.payee(), payment.txid()), txid -> new HashMap<>())
                        .merge(debit.account(), debit.debited(), Math::addExact);
            }
            poolsFee -= debit.debited() - debit.sent();
        }
        paid.merge(PoolAccounts.FEE, poolsFee, Math::addExact);
    }
}
