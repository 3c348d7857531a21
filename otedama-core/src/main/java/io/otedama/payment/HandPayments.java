package io.otedama.payment;

import io.otedama.annotation.Internal;
import io.otedama.chain.Amount;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.error.JournalException;
import io.otedama.error.PoolException;
import io.otedama.ledger.PaymentBook.Payment;
import io.otedama.payment.PaymentJournal.KnownTransactions;
import io.otedama.pipeline.BooksGate;
import io.otedama.security.WorkerNames;
import io.otedama.spi.PaymentIntentRecord.Output;
import io.otedama.spi.PaymentStatusRecord.Status;
import io.otedama.spi.PoolClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * What an operator paid without a wallet of the pool. The journal has it as a payment that spends none of the pool's coins and is final
 * at once, so that no wallet pays it again. For a pool that does not run: a {@link PayoutRun} does not learn of it before the next start.
 * One thread; waits for the books.
 */
@Internal
public final class HandPayments {
    /** For so long a transaction that was booked is known: who repeats an order does so soon. Older records are not read for it. */
    static final Duration MEMORY = Duration.ofDays(100);

    private final PaymentLedger ledger;

    /**
     * @param books of the coin that was paid
     * @param network its chain
     */
    public HandPayments(BooksGate books, Network network, PoolClock clock) {
        this.ledger = new PaymentLedger(books, network, clock, PaymentLedger.WAIT_MS);
    }

    /**
     * Counts a transaction as paid: the accounts are owed that much less. One that pays several accounts may be booked in several orders.
     *
     * @param paid base units by the name of the account, in any spelling of an address
     * @throws PoolException when it names nobody, an account is owed less, or the transaction was booked for it before; nothing is booked then
     * @throws JournalException when the journal does not take it
     */
    public void book(Hash256 txid, Map<String, Long> paid) {
        if (paid.isEmpty()) {
            throw new PoolException("nothing was booked: the order names no miner");
        }
        Map<String, Integer> accounts = accounts(paid.keySet());
        if (!complete(txid).containsAll(accounts.values())) {
            List<Output> outputs = outputs(accounts, paid);
            requireOthers(
                    txid, accounts, ledger.transactionsSince(ledger.clock().epochMillis() - MEMORY.toMillis()));
            ledger.paidByHand(txid, outputs);
        }
    }

    /** Numbers by name; -1 where there is none. */
    private Map<String, Integer> accounts(Set<String> names) {
        Map<String, Integer> all = new HashMap<>();
        ledger.miners().forEach((account, name) -> all.put(name, account));
        Map<String, Integer> accounts = new LinkedHashMap<>();
        names.forEach(name -> accounts.put(
                name, all.getOrDefault(name, all.getOrDefault(WorkerNames.canonical(name, ledger.network()), -1))));
        return accounts;
    }

    /**
     * An order of which a power failure has left the first record alone: the next one for that transaction completes it.
     *
     * @return whom it pays
     */
    private Set<Integer> complete(Hash256 txid) {
        Set<Integer> accounts = new HashSet<>();
        for (Payment payment : ledger.open()) {
            if (payment.isByHand() && PaymentTransactions.has(payment, txid)) {
                ledger.mark(payment.id(), Status.CONFIRMED, 0, txid);
                payment.outputs().forEach(output -> accounts.add(output.account()));
            }
        }
        return accounts;
    }

    private static void requireOthers(Hash256 txid, Map<String, Integer> accounts, KnownTransactions known) {
        Set<Integer> before = known.byHand().getOrDefault(txid, Map.of()).keySet();
        List<String> again = accounts.keySet().stream()
                .filter(name -> before.contains(accounts.get(name)))
                .toList();
        if (known.whole().contains(txid) || !again.isEmpty()) {
            throw new PoolException("transaction " + txid + " is in the journal already"
                    + (again.isEmpty() ? "" : " for " + String.join(", ", again)) + "; nothing was booked");
        }
    }

    private List<Output> outputs(Map<String, Integer> accounts, Map<String, Long> paid) {
        Map<Integer, Long> owed = new HashMap<>(ledger.payable());
        List<Output> outputs = new ArrayList<>();
        List<String> wrong = new ArrayList<>();
        accounts.forEach((name, account) -> {
            long amount = Objects.requireNonNull(paid.get(name));
            long left = owed.getOrDefault(account, 0L);
            if (amount > 0 && amount <= left) {
                owed.put(account, left - amount); // two spellings may be one account
                outputs.add(new Output(account, amount, amount));
            } else if (account < 0) {
                wrong.add("there is no account " + name);
            } else {
                wrong.add(name + " is owed " + Amount.toCoins(left) + ", not " + Amount.toCoins(amount));
            }
        });
        if (!wrong.isEmpty()) {
            throw new PoolException("nothing was booked: " + String.join("; ", wrong)
                    + ". See payout plan; a coin that is mined along needs --coin");
        }
        return outputs;
    }
}
