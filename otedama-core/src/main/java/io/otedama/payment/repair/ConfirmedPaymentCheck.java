package io.otedama.payment.repair;

import static io.otedama.operation.Operation.PAYOUT_BOOK;
import static io.otedama.operation.Operation.PAYOUT_IGNORE;
import static io.otedama.payment.repair.OutputMatching.byScript;

import io.otedama.chain.CoinUnit;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.error.PoolException;
import io.otedama.internal.Plurals;
import io.otedama.ledger.PaymentBook.Payment;
import io.otedama.payment.context.PaymentContext;
import io.otedama.payment.context.PaymentLedger;
import io.otedama.payment.context.PaymentTransactions;
import io.otedama.payment.repair.OutputMatching.Evidence;
import io.otedama.payment.repair.OutputMatching.Row;
import io.otedama.recovery.frozen.payment.StatedCharge;
import io.otedama.spi.PaymentIntentRecord.Output;
import io.otedama.spi.PaymentStatusRecord.Status;
import io.otedama.spi.TransactionState;
import io.otedama.spi.TxOutPoint;
import io.otedama.spi.Wallet;
import io.otedama.spi.WalletTransaction;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Verifies confirmed payments against the wallet: once, and again after each reorganisation. A pool payment that has
 * left the chain is reopened, and so tracked again. A manual payment that the chain contradicts is reported for
 * the operator to decide. Confined to the payment thread.
 */
public final class ConfirmedPaymentCheck {
    private final PaymentContext context;
    private final Wallet wallet;
    private final PaymentLedger ledger;

    /**
     * The chain position of each verified payment, by payment id. If the highest is still in the same block, all of
     * them are.
     */
    private final Map<Long, ChainPosition> positions = new HashMap<>();

    /** The position of a transaction in the wallet's chain. */
    record ChainPosition(Hash256 txid, List<TxOutPoint> inputs, TransactionState state) {
        boolean isDropped() {
            return state.status() == TransactionState.Status.UNKNOWN
                    || state.status() == TransactionState.Status.CONFLICTED;
        }
    }

    ConfirmedPaymentCheck(PaymentContext context) {
        this.context = context;
        this.wallet = context.wallet();
        this.ledger = context.ledger();
    }

    /**
     * Verifies the confirmed payments against the wallet.
     *
     * @return the manual payments that the wallet contradicts, oldest first
     * @throws io.otedama.payment.context.ObstacleException.PaymentsWaitException if the wallet is behind its chain and a payment is not in a block
     */
    public List<Discrepancy> verify() {
        for (Payment payment : ledger.open()) {
            // A correction was interrupted; the error will be detected again.
            if (payment.isByHand() && payment.status() == Status.UNDONE) {
                Hash256 txid = payment.newest().txid();
                ledger.recordStatus(payment, Status.CONFIRMED, 0, txid);
            }
        }
        Map<Hash256, List<Payment>> confirmed = ledger.lastConfirmed();
        positions.values().removeIf(position -> !confirmed.containsKey(position.txid));
        Optional<ChainPosition> highest = positions.values().stream()
                .filter(position -> position.state.height() >= 0)
                .max(Comparator.comparingInt(position -> position.state.height()));
        List<Discrepancy> wrong = verifyNewPayments(confirmed);
        // This is checked last, so that no reorganisation is missed.
        if (highest.isPresent() && hasMoved(highest.get())) {
            positions.clear();
            return verifyNewPayments(ledger.lastConfirmed());
        }
        return wrong;
    }

    private boolean hasMoved(ChainPosition position) {
        TransactionState current = wallet.state(position.txid, position.inputs);
        return current.height() != position.state.height() || !Objects.equals(current.block(), position.state.block());
    }

    /** Verifies the payments that have not been verified yet. */
    private List<Discrepancy> verifyNewPayments(Map<Hash256, List<Payment>> confirmed) {
        List<Discrepancy> wrong = new ArrayList<>();
        Map<Long, ChainPosition> foreign = new HashMap<>();
        confirmed.forEach((txid, payments) -> {
            if (payments.stream().allMatch(payment -> positions.containsKey(payment.id()))) {
                return;
            }
            Optional<WalletTransaction> walletTransaction = wallet.find(txid);
            if (walletTransaction.isPresent()) {
                verify(walletTransaction.get(), payments).ifPresent(wrong::add);
            } else if (isLostInUnseenReorg(txid, payments)) {
                reopen(txid, payments);
            } else { // Another wallet made the transaction, so this one cannot verify it.
                payments.forEach(
                        p -> foreign.put(p.id(), new ChainPosition(txid, List.of(), TransactionState.UNKNOWN)));
            }
        });
        if (!foreign.isEmpty() && context.lag().isEmpty()) { // A wallet that is still syncing may yet find them.
            positions.putAll(foreign);
        }
        if (!wrong.isEmpty()) {
            context.requireWalletSynced();
        }
        return wrong;
    }

    /** Whether a payment left the chain in a reorganisation that a restored wallet knows nothing about. */
    private boolean isLostInUnseenReorg(Hash256 txid, List<Payment> payments) {
        if (!context.isMissing(txid, payments)) {
            return false;
        }
        TransactionState state = wallet.state(txid, PaymentTransactions.inputs(payments, txid));
        return switch (state.status()) {
            case UNKNOWN, IN_MEMPOOL -> true;
            // Without a known conflict, the transaction itself may have spent its inputs.
            case CONFLICTED -> state.conflict() != null;
            case CONFIRMED -> false;
        };
    }

    /**
     * Reopens the pool's own payments of a transaction that has left the wallet's chain.
     *
     * @return false if the wallet is on another branch, so that the pool's chain may still have the transaction
     */
    private boolean reopen(Hash256 txid, List<Payment> payments) {
        context.requireWalletSynced();
        if (context.otherBranch().isPresent()) {
            return false;
        }
        payments.stream().filter(p -> !p.isByHand()).forEach(p -> ledger.reopen(p.id(), txid));
        return true;
    }

    /**
     * Verifies the payments of one transaction.
     *
     * @param payments all payments that this transaction has confirmed
     */
    private Optional<Discrepancy> verify(WalletTransaction transaction, List<Payment> payments) {
        Hash256 txid = transaction.txid();
        TransactionState state = wallet.state(txid, transaction.inputs());
        ChainPosition position = new ChainPosition(txid, transaction.inputs(), state);
        boolean isInBlock = state.status() == TransactionState.Status.CONFIRMED;
        if (!isInBlock && !reopen(txid, payments)) {
            return Optional.empty();
        }
        Optional<Discrepancy> wrong = findDiscrepancy(transaction, position, payments, List.of());
        if (isInBlock && wrong.isEmpty()) {
            payments.forEach(p -> positions.put(p.id(), position));
        }
        return wrong;
    }

    /**
     * Returns the discrepancy between the transaction and its manual payments, if there is one.
     *
     * @param payments all payments that this transaction has confirmed, manual or not
     */
    private Optional<Discrepancy> findDiscrepancy(
            WalletTransaction transaction, ChainPosition position, List<Payment> payments, List<StatedCharge> charges) {
        List<Payment> manualPayments =
                payments.stream().filter(Payment::isByHand).toList();
        if (manualPayments.isEmpty()) {
            return Optional.empty();
        }
        if (position.isDropped()) {
            Map<Payment, List<Output>> affected = new LinkedHashMap<>();
            manualPayments.forEach(payment -> affected.put(payment, List.of()));
            String conflictNote =
                    position.state.conflict() == null ? "" : "; " + position.state.conflict() + " spent its input";
            return Optional.of(new Discrepancy(
                    position, affected, "is in neither the chain nor the mempool" + conflictNote, List.of()));
        }
        // The wallet no longer knows the payees, so it cannot contradict the ledger.
        if (transaction.outputs().isEmpty()) {
            return Optional.empty();
        }
        long fee = Math.max(0, transaction.fee()); // A wallet cannot work it out unless it owns every input.
        if (compare(position, fee, payments, byScript(transaction.outputs()), charges)
                .isEmpty()) {
            return Optional.empty();
        }
        // An MWEB peg-out is not an output of the transaction; only the wallet's history shows it.
        Map<ByteBuffer, Long> paid = byScript(transaction.outputs());
        byScript(wallet.sentBy(transaction.txid())).forEach((script, units) -> paid.merge(script, units, Math::max));
        return compare(position, fee, payments, paid, charges);
    }

    /**
     * Compares the recorded amounts with those actually paid. If every miner received something, a total shortfall up
     * to the fee is accepted, because wallets can deduct the fee from the outputs.
     *
     * @param paid base units by output script
     */
    private Optional<Discrepancy> compare(
            ChainPosition position,
            long fee,
            List<Payment> payments,
            Map<ByteBuffer, Long> paid,
            List<StatedCharge> charges) {
        OutputMatching matching = new OutputMatching(paid);
        Map<Payment, List<Row>> rows = addRows(payments, matching);
        // A former payout address looks like any miner's. SendsNotInJournal has checked it while it was listed.
        List<String> doubtful = matching.hasNames()
                ? matching.matchNames(
                        new Evidence(wallet.sentBy(position.txid), output -> true, fee, charges), ledger.minerScripts())
                : List.of();
        Map<Payment, List<Output>> wrong = new LinkedHashMap<>();
        Map<Integer, Long> shortfalls = new LinkedHashMap<>();
        boolean areAllPaid = true;
        for (Map.Entry<Payment, List<Row>> matched : rows.entrySet()) {
            Payment payment = matched.getKey();
            List<Output> correctOutputs = matched.getValue().stream()
                    .filter(row -> row.paid() > 0)
                    .map(row -> new Output(row.account(), row.paid(), row.paid()))
                    .toList();
            if (payment.isByHand() && !correctOutputs.equals(payment.outputs())) {
                wrong.put(payment, correctOutputs);
                payment.outputs().forEach(output -> shortfalls.merge(output.account(), output.sent(), Math::addExact));
                correctOutputs.forEach(output -> shortfalls.merge(output.account(), -output.sent(), Math::addExact));
                areAllPaid &= correctOutputs.size() == payment.outputs().size();
            }
        }
        shortfalls.values().removeIf(units -> units == 0);
        long totalShortfall =
                shortfalls.values().stream().mapToLong(Long::longValue).sum();
        if (wrong.isEmpty() || (areAllPaid && totalShortfall <= fee)) {
            return Optional.empty();
        }
        String problem = "pays " + Plurals.count(shortfalls.size(), "miner") + " "
                + CoinUnit.of(ledger.network()).format(totalShortfall) + " less than was booked, starting with "
                + ledger.name(shortfalls.keySet().iterator().next());
        return Optional.of(new Discrepancy(position, wrong, problem, doubtful));
    }

    /** Adds each payment's amounts to the matching. The pool's own payments take their outputs first. */
    private Map<Payment, List<Row>> addRows(List<Payment> payments, OutputMatching matching) {
        Map<Payment, List<Row>> matched = new LinkedHashMap<>();
        for (Payment payment : payments.stream()
                .sorted(Comparator.comparing(Payment::isByHand))
                .toList()) {
            List<byte[]> scripts = ledger.scripts(payment);
            List<Row> rows = new ArrayList<>();
            for (int i = 0; i < scripts.size(); i++) {
                Output booked = payment.outputs().get(i);
                rows.add(matching.add(booked.account(), scripts.get(i), booked.sent()));
            }
            matched.put(payment, rows);
        }
        return matched;
    }

    /**
     * Applies the operator's charges to a discrepancy whose outputs are in doubt.
     *
     * @throws PoolException if they leave a doubt, or no shortfall
     */
    Discrepancy attribute(Discrepancy discrepancy, List<StatedCharge> charges) {
        if (discrepancy.doubtful.isEmpty()) {
            return discrepancy;
        }
        Hash256 txid = discrepancy.txid();
        List<Payment> payments = ledger.lastConfirmed().getOrDefault(txid, List.of());
        Discrepancy attributed = wallet.find(txid)
                .flatMap(transaction -> findDiscrepancy(transaction, discrepancy.position, payments, charges))
                .orElseThrow(() -> new PoolException("nothing more was booked: with these charges, transaction " + txid
                        + " pays all that was booked. Run "
                        + PAYOUT_IGNORE
                                .command(txid)
                                .with("--reason", "booking-confirmed")
                                .coin(ledger.network()) + " to keep the booking"));
        if (!attributed.doubtful.isEmpty()) {
            throw new PoolException("nothing more was booked: transaction " + txid + " " + attributed.problem
                    + attributed.chargeAdvice(ledger.network()));
        }
        return attributed;
    }

    /**
     * Reverses the wrongly recorded payments and records what the transaction really paid.
     *
     * @throws PoolException if the transaction has disappeared but may still confirm
     */
    void correct(Discrepancy discrepancy) {
        ChainPosition position = discrepancy.position;
        if (position.isDropped()
                && !context.canNeverConfirm(position.state, position.inputs, wallet.isAbandoned(position.txid))) {
            throw new PoolException("transaction " + position.txid
                    + " may still confirm. Rebroadcast it, or run abandontransaction in the wallet; if its input"
                    + " is spent or gone, wait for " + context.confirmations() + " confirmations");
        }
        discrepancy.wrong.forEach((payment, correctOutputs) -> {
            ledger.recordStatus(payment.id(), Status.UNDONE, 0, position.txid);
            ledger.recordStatus(payment, Status.CANCELLED, 0, position.txid);
            // After a crash at this point, the transaction is detected as unrecorded.
            if (!correctOutputs.isEmpty()) {
                ledger.recordManualPayment(position.txid, correctOutputs);
            }
        });
    }

    /**
     * A manual payment recorded for more than its transaction pays, because the amounts were wrong or it left the
     * chain.
     *
     * @param wrong the affected payments, each with its correct outputs
     * @param problem a description for the operator
     * @param doubtful the addresses whose outputs may or may not be the money of a name that is short
     */
    public record Discrepancy(
            ChainPosition position, Map<Payment, List<Output>> wrong, String problem, List<String> doubtful) {
        private static final int MAX_LISTED = 20;

        Hash256 txid() {
            return position.txid;
        }

        /** Returns a message that explains why payouts are on hold and how to resume them. */
        public String explain(Network chain) {
            return "payouts are on hold: transaction " + txid() + " was booked as a manual payment, but " + problem
                    + ". " + PAYOUT_BOOK.command(txid()).coin(chain)
                    + " returns the shortfall to the miners' balances; use "
                    + PAYOUT_IGNORE
                            .command(txid())
                            .with("--reason", "paid-another-way")
                            .coin(chain) + " if they received it in another way" + chargeAdvice(chain);
        }

        private String chargeAdvice(Network chain) {
            return doubtful.isEmpty()
                    ? ""
                    : ". The booking does not say whose money went to "
                            + String.join(
                                    ", ", doubtful.stream().limit(MAX_LISTED).toList())
                            + ". Say so with "
                            + PAYOUT_BOOK
                                    .command(txid())
                                    .with("--charge", "ADDRESS=NAME")
                                    .coin(chain) + ". Write NAME:AMOUNT for a part, and add"
                            + " `--charge others=pool:fee` if the remaining outputs were not the named accounts' money";
        }
    }
}
