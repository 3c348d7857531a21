package io.otedama.payment;

import static io.otedama.operation.Operation.LEDGER_CORRECT;
import static io.otedama.operation.Operation.PAYOUT_PLAN;

import io.otedama.accounting.Accounting;
import io.otedama.annotation.Internal;
import io.otedama.chain.CoinUnit;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.error.PoolException;
import io.otedama.internal.Apportionment;
import io.otedama.ledger.PaymentBook.Payment;
import io.otedama.payment.PayoutPlan.Transfer;
import io.otedama.payment.context.PaymentJournal.KnownTransactions;
import io.otedama.payment.context.PaymentLedger;
import io.otedama.payment.context.PaymentTransactions;
import io.otedama.pipeline.BooksGate;
import io.otedama.security.WorkerNames;
import io.otedama.spi.PaymentIntentRecord.Output;
import io.otedama.spi.PaymentStatusRecord.Status;
import io.otedama.spi.PoolClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Records payments that the operator made manually, so that the pool's wallet does not pay the same balances again.
 * Each is journaled as a payment that has no transaction inputs and counts as confirmed immediately.
 *
 * <p>While a {@link PayoutRun} pays from the same ledger, book through {@link PayoutRun#bookHandPayment} instead. Not
 * thread-safe; methods block on the ledger.
 */
@Internal
public final class HandPayments {
    /** How far back the journal is searched for an earlier record of the same transaction. */
    static final Duration DUPLICATE_LOOKBACK = Duration.ofDays(100);

    private final PaymentLedger ledger;

    /**
     * @param ledgerGate the ledger of the coin that was paid
     * @param network that coin's chain
     */
    public HandPayments(BooksGate ledgerGate, Network network, PoolClock clock) {
        this(new PaymentLedger(ledgerGate, network, clock, PaymentLedger.TIMEOUT_MS));
    }

    HandPayments(PaymentLedger ledger) {
        this.ledger = ledger;
    }

    /**
     * Records a transaction as paid and reduces the accounts' balances. A transaction that pays several accounts may be
     * recorded in several calls.
     *
     * @param paid base units by account name; an address may be in any valid spelling. The key
     *     {@code NAME:ADDRESS} also says where a named account's money went
     * @throws PoolException if {@code paid} is empty, an account is owed less, the transaction was already recorded
     *     for it, or its amount would count against another account's transfer to the same address. In that case nothing is recorded
     * @throws io.otedama.error.JournalException if the journal cannot store it
     */
    public void book(Hash256 txid, Map<String, Long> paid) {
        book(txid, paid, 0);
    }

    /**
     * Like {@link #book(Hash256, Map)}, for a transaction whose payees bore its fee.
     *
     * @param paid what each account received
     * @param deductedFee base units that are debited in addition, in proportion to those amounts
     */
    public void book(Hash256 txid, Map<String, Long> paid, long deductedFee) {
        List<ManualPayee> payees = payees(paid, deductedFee);
        List<Payment> interrupted = interrupted(txid);
        interrupted.forEach(payment -> ledger.recordStatus(payment.id(), Status.CONFIRMED, 0, txid));
        if (covers(interrupted, payees)) {
            return;
        }
        CheckedPayment payment = check(txid, payees, deductedFee);
        new TransferWriter(ledger)
                .charge(payment.transfers, txid, ledger.clock().epochMillis());
        // A transfer may have opened the account of its address.
        List<ManualPayee> opened = payment.transfers.isEmpty() ? payees : ManualPayee.of(paid, ledger);
        ledger.recordManualPayment(
                txid,
                IntStream.range(0, opened.size())
                        .mapToObj(i -> new Output(
                                opened.get(i).account(),
                                payment.debited.get(i),
                                opened.get(i).amount()))
                        .toList());
    }

    /** Throws what {@link #book(Hash256, Map, long)} would throw now, and writes nothing. */
    public void check(Hash256 txid, Map<String, Long> paid, long deductedFee) {
        List<ManualPayee> payees = payees(paid, deductedFee);
        if (!covers(interrupted(txid), payees)) {
            var unused = check(txid, payees, deductedFee);
        }
    }

    private List<ManualPayee> payees(Map<String, Long> paid, long deductedFee) {
        if (deductedFee < 0) {
            throw new PoolException("nothing was booked: the deducted fee is negative");
        }
        if (paid.isEmpty()) {
            throw new PoolException("nothing was booked: no miner was given; list at least one ADDRESS=AMOUNT");
        }
        return ManualPayee.of(paid, ledger);
    }

    /** @param debited each payee's amount and share of the fee */
    private record CheckedPayment(List<Long> debited, List<Transfer> transfers) {}

    private CheckedPayment check(Hash256 txid, List<ManualPayee> payees, long deductedFee) {
        ManualDebits debits = ledger.query(accounting -> new ManualDebits(accounting, payees));
        takeAmounts(payees, debits);
        List<Long> debited = takeFee(payees, debits, deductedFee);
        requireNotRecorded(
                txid,
                payees,
                ledger.history().transactionsSince(ledger.clock().epochMillis() - DUPLICATE_LOOKBACK.toMillis()));
        payees.forEach(payee -> requireOwnTransfer(payee, debits.displacedBy(payee)));
        return new CheckedPayment(debited, debits.transfers(ledger.query(Accounting::customers)));
    }

    private void requireOwnTransfer(ManualPayee payee, List<Integer> displaced) {
        if (displaced.isEmpty()) {
            return;
        }
        String other = ledger.query(accounting -> accounting.accounts().name(displaced.get(0)));
        throw new PoolException("nothing was booked: " + other + " has an unpaid transfer at " + payee.accountName()
                + " too, and the amount of " + payee.name()
                + " would count against it. If the transaction paid all of that transfer, add "
                + other + ":ADDRESS=AMOUNT. Otherwise keep payouts paused, return the transfer with "
                + LEDGER_CORRECT
                        .command()
                        .with("--from", payee.accountName())
                        .with("--to", other)
                        .without("--amount")
                        .with("--reason", "shared-address")
                        .coin(ledger.network())
                + ", and repeat this booking");
    }

    /** Returns the earlier bookings of this transaction that a crash interrupted after their first record. */
    private List<Payment> interrupted(Hash256 txid) {
        return ledger.open().stream()
                .filter(payment -> payment.isByHand() && PaymentTransactions.hasVersion(payment, txid))
                .toList();
    }

    private static boolean covers(List<Payment> payments, List<ManualPayee> payees) {
        return payments.stream()
                .flatMap(payment -> payment.outputs().stream())
                .map(Output::account)
                .collect(Collectors.toSet())
                .containsAll(payees.stream().map(ManualPayee::account).toList());
    }

    private static void requireNotRecorded(Hash256 txid, List<ManualPayee> payees, KnownTransactions known) {
        Set<Integer> alreadyPaid = known.manual().getOrDefault(txid, Map.of()).keySet();
        List<String> duplicates = payees.stream()
                .filter(payee -> alreadyPaid.contains(payee.account()) || alreadyPaid.contains(payee.source()))
                .map(payee -> alreadyPaid.contains(payee.source()) ? payee.name() : payee.accountName())
                .distinct()
                .toList();
        if (known.accounted().contains(txid) || !duplicates.isEmpty()) {
            throw new PoolException("transaction " + txid + " is in the journal already"
                    + (duplicates.isEmpty() ? "" : " for " + String.join(", ", duplicates)) + "; nothing was booked");
        }
    }

    private void takeAmounts(List<ManualPayee> payees, ManualDebits debits) {
        CoinUnit unit = CoinUnit.of(ledger.network());
        Map<String, String> errors = new LinkedHashMap<>();
        for (ManualPayee payee : payees) {
            long available = debits.available(payee);
            if (payee.amount() > 0 && payee.amount() <= available) {
                debits.take(payee, payee.amount());
            } else if (payee.source() < 0 && payee.address() == null) {
                errors.put(payee.name(), "there is no account " + payee.name());
            } else {
                errors.put(
                        payee.name(),
                        payee.name() + " is owed " + unit.format(available) + ", not " + unit.format(payee.amount()));
            }
        }
        if (!errors.isEmpty()) {
            throw new PoolException("nothing was booked: " + String.join("; ", errors.values())
                    + ". Run " + PAYOUT_PLAN.command().coin(ledger.network()) + " to see the balances"
                    + namedAccountAdvice(errors.keySet()) + regionAdvice());
        }
    }

    /** A transaction can be booked only once for each account, so a partial booking could not be completed later. */
    private String regionAdvice() {
        return ledger.query(accounting -> accounting.regions().hasServers())
                ? ". After a restore, book no smaller amount until the regional servers have caught up and their blocks have matured, or the rest is owed again"
                : "";
    }

    /** The plan shows a payout address with money that is still in a named account, and must be booked there. */
    private String namedAccountAdvice(Set<String> rejected) {
        Set<String> addresses = rejected.stream()
                .map(name -> WorkerNames.canonical(name, ledger.network()))
                .collect(Collectors.toSet());
        String ticker = ledger.network().rules().ticker();
        return ledger.query(Accounting::customers).all().stream()
                .filter(account -> account.settings().payout(ticker).payTo().stream()
                        .anyMatch(part -> addresses.contains(part.address())))
                .findFirst()
                .map(account -> ". An address's row there includes what named accounts have yet to"
                        + " transfer to it. Book that part under the account's name, such as " + account.name()
                        + ":ADDRESS=AMOUNT, or "
                        + account.name() + "=AMOUNT if you do not know the address")
                .orElse("");
    }

    /**
     * Takes each payee's share of the fee, and returns it together with the payee's amount. If the fee equals the sum of
     * the remaining balances, it empties them, however the shares were rounded.
     */
    private List<Long> takeFee(List<ManualPayee> payees, ManualDebits debits, long fee) {
        long[] remaining = debits.remainders(payees);
        long totalRemaining = Arrays.stream(remaining).sum();
        long[] sent = payees.stream().mapToLong(ManualPayee::amount).toArray();
        // After a restore, the balances may cover only a fraction of the payment. No fee is then left to debit.
        if (fee > Arrays.stream(sent).sum() && totalRemaining > 0) {
            throw new PoolException("nothing was booked: the deducted fee of "
                    + CoinUnit.of(ledger.network()).format(fee)
                    + " is more than the miners received; give it in coins");
        }
        long[] shares = totalRemaining == fee ? remaining : Apportionment.divide(fee, sent);
        List<Long> debited = new ArrayList<>();
        for (int i = 0; i < sent.length; i++) {
            long share = Math.min(shares[i], debits.available(payees.get(i)));
            debits.take(payees.get(i), share);
            debited.add(sent[i] + share);
        }
        return debited;
    }
}
