package io.otedama.payment;

import io.otedama.accounting.Accounting;
import io.otedama.annotation.Internal;
import io.otedama.chain.CoinUnit;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.error.JournalException;
import io.otedama.error.PoolException;
import io.otedama.internal.Apportionment;
import io.otedama.ledger.PaymentBook.Payment;
import io.otedama.payment.PaymentJournal.KnownTransactions;
import io.otedama.pipeline.BooksGate;
import io.otedama.security.WorkerNames;
import io.otedama.spi.PaymentIntentRecord.Output;
import io.otedama.spi.PaymentStatusRecord.Status;
import io.otedama.spi.PoolClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
     * @param paid base units by account name; an address may be in any valid spelling
     * @throws PoolException if {@code paid} is empty, an account is owed less, or the transaction was already recorded
     *     for it. In that case nothing is recorded
     * @throws JournalException if the journal cannot store it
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
        Map<String, Integer> accounts = payees(paid, deductedFee);
        List<Payment> interrupted = interrupted(txid);
        interrupted.forEach(payment -> ledger.recordStatus(payment.id(), Status.CONFIRMED, 0, txid));
        if (!covers(interrupted, accounts)) {
            ledger.recordManualPayment(txid, checkedOutputs(txid, accounts, paid, deductedFee));
        }
    }

    /** Throws what {@link #book(Hash256, Map, long)} would throw now, and writes nothing. */
    public void check(Hash256 txid, Map<String, Long> paid, long deductedFee) {
        Map<String, Integer> accounts = payees(paid, deductedFee);
        if (!covers(interrupted(txid), accounts)) {
            checkedOutputs(txid, accounts, paid, deductedFee);
        }
    }

    private Map<String, Integer> payees(Map<String, Long> paid, long deductedFee) {
        if (deductedFee < 0) {
            throw new PoolException("nothing was booked: the deducted fee is negative");
        }
        if (paid.isEmpty()) {
            throw new PoolException("nothing was booked: no miner was given; list at least one ADDRESS=AMOUNT");
        }
        return accounts(paid.keySet());
    }

    private List<Output> checkedOutputs(
            Hash256 txid, Map<String, Integer> accounts, Map<String, Long> paid, long deductedFee) {
        List<Output> outputs = withFee(outputs(accounts, paid), deductedFee);
        requireNotRecorded(
                txid,
                accounts,
                ledger.history().transactionsSince(ledger.clock().epochMillis() - DUPLICATE_LOOKBACK.toMillis()));
        return outputs;
    }

    /** Returns the account numbers by name, with -1 for an unknown name. */
    private Map<String, Integer> accounts(Set<String> names) {
        Map<String, Integer> byName = new HashMap<>();
        ledger.miners().forEach((account, name) -> byName.put(name, account));
        Map<String, Integer> accounts = new LinkedHashMap<>();
        names.forEach(name -> accounts.put(
                name,
                byName.getOrDefault(name, byName.getOrDefault(WorkerNames.canonical(name, ledger.network()), -1))));
        return accounts;
    }

    /** Returns the earlier bookings of this transaction that a crash interrupted after their first record. */
    private List<Payment> interrupted(Hash256 txid) {
        return ledger.open().stream()
                .filter(payment -> payment.isByHand() && PaymentTransactions.hasVersion(payment, txid))
                .toList();
    }

    private static boolean covers(List<Payment> payments, Map<String, Integer> accounts) {
        return payments.stream()
                .flatMap(payment -> payment.outputs().stream())
                .map(Output::account)
                .collect(Collectors.toSet())
                .containsAll(accounts.values());
    }

    private static void requireNotRecorded(Hash256 txid, Map<String, Integer> accounts, KnownTransactions known) {
        Set<Integer> alreadyPaid = known.manual().getOrDefault(txid, Map.of()).keySet();
        List<String> duplicates = accounts.keySet().stream()
                .filter(name -> alreadyPaid.contains(accounts.get(name)))
                .toList();
        if (known.accounted().contains(txid) || !duplicates.isEmpty()) {
            throw new PoolException("transaction " + txid + " is in the journal already"
                    + (duplicates.isEmpty() ? "" : " for " + String.join(", ", duplicates)) + "; nothing was booked");
        }
    }

    private List<Output> outputs(Map<String, Integer> accounts, Map<String, Long> paid) {
        Map<Integer, Long> owed = new HashMap<>(ledger.payable());
        List<Output> outputs = new ArrayList<>();
        Map<String, String> errors = new LinkedHashMap<>();
        accounts.forEach((name, account) -> {
            long amount = Objects.requireNonNull(paid.get(name));
            long remaining = owed.getOrDefault(account, 0L);
            if (amount > 0 && amount <= remaining) {
                owed.put(account, remaining - amount); // Two spellings of an address may be the same account.
                outputs.add(new Output(account, amount, amount));
            } else if (account < 0) {
                errors.put(name, "there is no account " + name);
            } else {
                errors.put(
                        name,
                        name + " is owed " + CoinUnit.of(ledger.network()).format(remaining) + ", not "
                                + CoinUnit.of(ledger.network()).format(amount));
            }
        });
        if (!errors.isEmpty()) {
            throw new PoolException("nothing was booked: " + String.join("; ", errors.values())
                    + ". Run `payout plan` to see the balances; add --coin for a merge-mined coin"
                    + namedAccountAdvice(errors.keySet()) + regionAdvice());
        }
        return outputs;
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
                .map(account -> ". An address's row there includes what named accounts have yet to transfer to it."
                        + " Book that part under the account's name, such as " + account.name() + "=AMOUNT")
                .orElse("");
    }

    /**
     * Adds each payee's share of the fee to its debit. If the fee equals the sum of the remaining balances, it empties
     * them, however the shares were rounded.
     */
    private List<Output> withFee(List<Output> outputs, long fee) {
        Map<Integer, Long> owed = new HashMap<>(ledger.payable());
        outputs.forEach(output -> owed.merge(output.account(), -output.sent(), Math::addExact));
        long[] remaining = outputs.stream() // Two spellings may be the same account, whose remainder must count once.
                .mapToLong(output -> Objects.requireNonNull(owed.put(output.account(), 0L)))
                .toArray();
        long totalRemaining = Arrays.stream(remaining).sum();
        long sent = outputs.stream().mapToLong(Output::sent).sum();
        // After a restore, the balances may cover only a fraction of the payment. No fee is then left to debit.
        if (fee > sent && totalRemaining > 0) {
            throw new PoolException("nothing was booked: the deducted fee of "
                    + CoinUnit.of(ledger.network()).format(fee)
                    + " is more than the miners received; give it in coins");
        }
        long[] shares = totalRemaining == fee
                ? remaining
                : Apportionment.divide(
                        fee, outputs.stream().mapToLong(Output::sent).toArray());
        return IntStream.range(0, outputs.size())
                .mapToObj(i -> new Output(
                        outputs.get(i).account(),
                        outputs.get(i).sent() + Math.min(shares[i], remaining[i]),
                        outputs.get(i).sent()))
                .toList();
    }
}
