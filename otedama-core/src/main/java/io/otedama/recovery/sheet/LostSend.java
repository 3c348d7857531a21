package io.otedama.recovery.sheet;

import static io.otedama.operation.Operation.PAYOUT_CANCEL;

import io.otedama.Reconciliation.Edits;
import io.otedama.Reconciliation.Kind;
import io.otedama.accounting.Accounting;
import io.otedama.accounting.RestoreState.Stage;
import io.otedama.chain.Address;
import io.otedama.chain.CoinUnit;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.coin.BackupGap;
import io.otedama.funds.AuditedCoin;
import io.otedama.ledger.PaymentBook.Payment;
import io.otedama.operation.Operation;
import io.otedama.payment.WalletAccess;
import io.otedama.payment.context.PaymentTransactions;
import io.otedama.recovery.frozen.payment.Sighting;
import io.otedama.spi.JournalSource;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.RecordType;
import io.otedama.spi.TransactionPlan.FeePayer;
import io.otedama.spi.TransactionState.Status;
import io.otedama.spi.TxOutPoint;
import io.otedama.spi.Wallet;
import io.otedama.spi.WalletSend;
import io.otedama.spi.WalletTransaction;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * A transaction that the wallet made in the period that a restored ledger lacks. Amounts are in base units.
 *
 * @param transaction without its outputs; its fee is 0 if a manual booking has dealt with that
 * @param outputs what it paid outside the wallet, by canonical address
 * @param total what it sent outside the wallet, without the fee; may be empty if its payees are unknown
 * @param payeesFee the part of the fee that was deducted from the payees
 * @param fundedByOthers the part of what it sent that was no coin of the pool
 * @param isWithdrawn whether the ledger has a withdrawal with its id as the reference
 * @param firstSeen empty for a transfer that the wallet does not list
 * @param mayFollowRestore whether it may instead have been made since the restore
 */
record LostSend(
        Network chain,
        WalletSend send,
        WalletTransaction transaction,
        Map<String, Long> outputs,
        OptionalLong total,
        Wallet.Origin origin,
        long payeesFee,
        long fundedByOthers,
        boolean isWithdrawn,
        Optional<Sighting> firstSeen,
        boolean mayFollowRestore) {
    /** Reads the wallet's history, oldest first. */
    static List<LostSend> read(AuditedCoin coin, WalletAccess access, Findings findings) {
        List<LostSend> sends = new ArrayList<>();
        for (WalletSend send : access.sendsOfRestore()) {
            Optional<WalletTransaction> found = access.wallet().find(send.txid());
            if (send.payeesUnknown() && send.height() == WalletSend.WAITS) {
                findings.waitFor(
                        "Transaction " + send.txid() + " must confirm first, because the wallet has no record"
                                + " of whom it paid. If it never does, see docs/runbooks/payments.md#remove-an-invalid-transaction.");
            } else if (!send.payeesUnknown()
                    && found.filter(known -> !known.inputs().isEmpty()).isEmpty()) {
                findings.waitFor("The wallet lists transaction " + send.txid() + ", but cannot return it.");
            } else if (found.filter(known -> mayNeedLostBytes(access.wallet(), known))
                    .isPresent()) {
                findings.waitFor("Transaction " + send.txid() + " must confirm first, because the pool could not"
                        + " broadcast it again. If it never does, remove it as"
                        + " docs/runbooks/payments.md#remove-an-invalid-transaction describes.");
            }
            sends.add(of(coin, access, send, found));
        }
        checkRivals(sends, findings);
        checkOpenPayments(coin, access.wallet(), sends, findings);
        return sends;
    }

    private static LostSend of(
            AuditedCoin coin, WalletAccess access, WalletSend send, Optional<WalletTransaction> found) {
        Wallet wallet = access.wallet();
        long fee = access.isPartlyRecorded(send)
                ? 0
                : found.map(WalletTransaction::fee).orElse(0L);
        WalletTransaction transaction = found.filter(known -> !send.payeesUnknown())
                .map(known -> new WalletTransaction(send.txid(), known.raw(), known.inputs(), List.of(), fee))
                .orElseGet(() -> untracked(send.txid(), fee));
        Wallet.Origin origin = wallet.origin(send.txid());
        Map<String, Long> outputs = new LinkedHashMap<>();
        for (PaymentOutput output : send.outputs()) {
            Address.ofScript(output.script(), coin.chain())
                    .map(Address::canonical)
                    .filter(address -> output.amount() > 0)
                    .ifPresent(address -> outputs.merge(address, output.amount(), Math::addExact));
        }
        return new LostSend(
                coin.chain(),
                send,
                transaction,
                outputs,
                send.payeesUnknown() ? totalOfUnknownPayees(access, send) : OptionalLong.of(Proposal.sum(outputs)),
                origin,
                // A wallet that has forgotten the payees has also forgotten who built the transaction.
                (origin != Wallet.Origin.OTHER || send.payeesUnknown())
                                && coin.policy().feePayer() == FeePayer.OUTPUTS
                        ? feeBeforeBumps(wallet, send, fee)
                        : 0,
                wallet.fundedByOthers(send.txid()),
                coin.ledger().ask(accounting -> hasReference(accounting, send.txid())),
                access.firstSeen(send),
                mayFollowRestore(coin, access, send, origin));
    }

    /** Unless something shows that it is older than the restore, it may have paid later earnings, and only the operator knows. */
    private static boolean mayFollowRestore(
            AuditedCoin coin, WalletAccess access, WalletSend send, Wallet.Origin origin) {
        int height = coin.ledger().ask(Accounting::restore).height().orElseThrow();
        return (send.height() <= 0 || send.height() > height)
                && access.firstSeen(send)
                        .filter(seen -> seen.isWitnessed()
                                || (seen.height() > height && origin != Wallet.Origin.POOL)
                                || hasRestartedBefore(coin, seen))
                        .isPresent();
    }

    /** Whether the pool has been stopped between the restore and a sighting, so that the operator may have paid meanwhile. */
    private static boolean hasRestartedBefore(AuditedCoin coin, Sighting seen) {
        JournalSource journal = coin.ledger().journal();
        long opened = coin.ledger().ask(accounting -> accounting.restores().openedSequence());
        return coin.ledger().ask(Accounting::restore).stage() == Stage.FIRST_SHEET
                && BackupGap.hasRecordBetween(journal, opened, seen.sequence(), RecordType.BOOT);
    }

    /** Returns what has left the pool's coins, without the fee. */
    long ownAmount() {
        return Math.max(0, amount() - fundedByOthers);
    }

    /** Whether the operator has declared it a payment, and no running pool saw it being made. */
    boolean isStatedAsLost(Edits edits) {
        return firstSeen.filter(Sighting::isWitnessed).isEmpty()
                && edits.transactions().stream()
                        .anyMatch(edit ->
                                edit.kind() == Kind.PAYMENT && edit.txid().equals(txid().toString()));
    }

    /** The pool pays for a fee bump, so the payees bore the fee of the cheapest version with the same amounts. */
    private static long feeBeforeBumps(Wallet wallet, WalletSend send, long fee) {
        return wallet.conflicts(send.txid()).stream()
                .flatMap(other -> wallet.find(other).stream())
                .filter(version -> !send.payeesUnknown() && version.outputs().containsAll(send.outputs()))
                .mapToLong(WalletTransaction::fee)
                .reduce(fee, Math::min);
    }

    private static OptionalLong totalOfUnknownPayees(WalletAccess access, WalletSend send) {
        return send.height() == WalletSend.WAITS || access.isPartlyRecorded(send)
                ? OptionalLong.empty()
                : access.wallet().amountSent(send.txid());
    }

    /** The node decides whether it is confirmed, because the wallet's own may be on another branch. */
    private static boolean mayNeedLostBytes(Wallet wallet, WalletTransaction transaction) {
        return transaction.raw().length == 0
                && wallet.state(transaction.txid(), transaction.inputs()).status() != Status.CONFIRMED;
    }

    /** Returns a transaction that is booked like a manual payment. */
    static WalletTransaction untracked(Hash256 txid, long fee) {
        return new WalletTransaction(txid, new byte[0], List.of(), List.of(), fee);
    }

    private static boolean hasReference(Accounting accounting, Hash256 txid) {
        return accounting.correctionReferences().find(txid.toString()) != null;
    }

    /** A wallet lists every version of a payment whose fee was bumped, until one of them confirms. */
    private static void checkRivals(List<LostSend> sends, Findings findings) {
        Map<TxOutPoint, Hash256> spentBy = new HashMap<>();
        for (LostSend lost : sends) {
            List<TxOutPoint> inputs = lost.transaction.inputs();
            inputs.stream()
                    .filter(spentBy::containsKey)
                    .findFirst()
                    .ifPresent(input -> findings.waitFor("The transactions " + spentBy.get(input) + " and "
                            + lost.txid() + " spend the same input. One of them must confirm first."));
            inputs.forEach(input -> spentBy.put(input, lost.txid()));
        }
    }

    /** A payment of the backup that was given up since must return its amounts first, or its miners are debited twice. */
    private static void checkOpenPayments(AuditedCoin coin, Wallet wallet, List<LostSend> sends, Findings findings) {
        if (sends.isEmpty()) {
            return;
        }
        Set<TxOutPoint> spent = new HashSet<>();
        sends.forEach(lost -> spent.addAll(lost.transaction.inputs()));
        for (Payment payment :
                coin.ledger().ask(accounting -> accounting.payments().open())) {
            if (payment.isByHand()) {
                continue;
            }
            List<Status> states = payment.transactions().stream()
                    .map(version -> wallet.state(version.txid(), PaymentTransactions.inputs(version))
                            .status())
                    .toList();
            if (states.contains(Status.CONFIRMED) || states.contains(Status.IN_MEMPOOL)) {
                continue;
            }
            if (!states.contains(Status.UNKNOWN)
                    || !Collections.disjoint(spent, PaymentTransactions.inputs(List.of(payment)))
                    || payment.transactions().stream().anyMatch(version -> wallet.isAbandoned(version.txid()))) {
                findings.waitFor(
                        Operation.PAYOUT_CANCEL,
                        "Payment " + payment.id() + " of the backup was replaced or abandoned. Run "
                                + PAYOUT_CANCEL.command(payment.id()).coin(coin.chain())
                                + " once the transaction that replaced it is final.");
            } else {
                findings.note("Payment " + payment.id() + " of the backup is in no mempool, and is broadcast after the"
                        + " approval. If one of these transactions has paid its miners instead, abandon it in the wallet"
                        + " and cancel it first.");
            }
        }
    }

    String format(long amount) {
        return CoinUnit.of(chain).format(amount, chain.rules().ticker());
    }

    Hash256 txid() {
        return send.txid();
    }

    /** Returns the {@link #total}, or 0 if that is unknown. */
    long amount() {
        return total.orElse(0);
    }
}
