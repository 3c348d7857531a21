package io.otedama.recovery.frozen.payment;

import io.otedama.accounting.MinerScripts;
import io.otedama.accounting.WaitingTransfer;
import io.otedama.internal.Apportionment;
import io.otedama.recovery.frozen.payment.Charges.Excess;
import io.otedama.spi.PaymentIntentRecord.Output;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.TransactionPlan.FeePayer;
import io.otedama.spi.WalletSend;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Computes what one wallet transaction that the journal lacks takes from each account. What an address received is
 * debited from its own balance first, then from the named accounts that are {@linkplain Charges charged} for it. The rest
 * is an excess of those accounts, or of the address if none is charged. Amounts are in base units. Not thread-safe.
 *
 * <p>A transfer that the ledger shows as unpaid may have returned after a change of addresses, and gone into this
 * transaction. It therefore covers what its account's balance does not, or it would be paid a second time.
 */
final class Booking {
    private final WalletSend send;
    private final MinerScripts miners;
    private final Map<Integer, Long> owed;
    private final Map<List<Integer>, Long> feeShares = new HashMap<>();

    /** The transfers that remain to be journaled, by named account and then by address. */
    private final Map<Integer, Map<String, Long>> transfers = new TreeMap<>();

    /** The transfers that no payment includes, by the name of their account. */
    private final Map<String, List<WaitingTransfer>> waiting;

    private final Map<WaitingTransfer, Long> returns = new LinkedHashMap<>();
    private final Map<Integer, Long> excess = new TreeMap<>();
    private final Set<Integer> overpaid = new HashSet<>();

    /** A transfer from a named account that a booking has journaled, in base units by address. */
    record JournaledCharge(String account, Map<String, Long> amounts) {}

    /**
     * @param owed the payable balances when the transaction was made
     * @param journaled the charges of an interrupted booking. They are taken back, so that the same command gives the
     *     same result, and are not journaled again
     */
    Booking(
            WalletSend send,
            MinerScripts miners,
            Map<Integer, Long> owed,
            List<WaitingTransfer> waiting,
            List<JournaledCharge> journaled) {
        this.waiting = waiting.stream()
                .collect(Collectors.groupingBy(transfer -> transfer.source().name()));
        this.send = send;
        this.miners = miners;
        this.owed = new HashMap<>(owed);
        Set<List<Integer>> addresses = miners.paid(send.outputs()).keySet();
        Map<String, Integer> byName = new HashMap<>();
        addresses.forEach(spellings -> byName.put(miners.name(spellings.get(0)), spellings.get(0)));
        for (JournaledCharge charge : journaled) {
            int source = Objects.requireNonNull(miners.named().get(charge.account()));
            charge.amounts().forEach((name, amount) -> {
                Integer address = byName.get(name);
                if (address != null) {
                    move(source, address, -Math.min(amount, owed.getOrDefault(address, 0L)));
                }
            });
        }
    }

    private void move(int source, int address, long amount) {
        owed.merge(source, -amount, Math::addExact);
        owed.merge(address, amount, Math::addExact);
        transfers
                .computeIfAbsent(source, key -> new LinkedHashMap<>())
                .merge(miners.name(address), amount, Math::addExact);
    }

    /** Works out each address's share of the fee. Call this before {@link #debit}. */
    void shareFee(long fee, FeePayer payer) {
        if (fee > 0) {
            long[] parts = inferFeeShares(
                    send.outputs().stream().mapToLong(PaymentOutput::amount).toArray(),
                    send.outputs().stream()
                            .mapToLong(output -> sum(owed, miners.accounts(output)))
                            .toArray(),
                    fee,
                    payer);
            for (int i = 0; i < parts.length; i++) {
                feeShares.merge(miners.accounts(send.outputs().get(i)), parts[i], Math::addExact);
            }
        }
    }

    /**
     * Returns the named accounts whose balances do not cover what an address that they list received beyond its own. Call
     * this before {@link #debit}.
     */
    Set<Integer> underfundedAccounts() {
        Set<Integer> accounts = new HashSet<>();
        for (Excess beyond : beyondBalance(miners.paid(send.outputs())).values()) {
            List<Integer> listing = miners.listing(beyond.output());
            if (beyond.amount() > sum(owed, listing)) {
                accounts.addAll(listing);
            }
        }
        return accounts;
    }

    /**
     * Returns the outputs of the payment. Call this once.
     *
     * @param mayBeLost whether a restore may have removed the transaction from the journal
     * @param hasEarned whether the account of an address has mined or been credited, apart from transfers
     * @throws io.otedama.error.PoolException if a charge is missing or wrong
     */
    List<Output> debit(Charges charges, boolean mayBeLost, IntPredicate hasEarned) {
        Map<List<Integer>, Long> paid = miners.paid(send.outputs());
        Map<List<Integer>, Excess> beyondBalance = beyondBalance(paid);
        ListedAccounts listed = new ListedAccounts(beyondBalance.values(), miners, owed, hasEarned);
        charges.requireComplete(send, beyondBalance.values(), miners, listed, mayBeLost);
        List<Output> outputs = new ArrayList<>();
        paid.forEach((spellings, sent) -> {
            Excess beyond = beyondBalance.get(spellings);
            Map<Integer, Long> charged = beyond == null ? Map.of() : charges.divide(beyond, miners, listed);
            charged.forEach((source, amount) -> returnToCover(source, amount, miners.name(spellings.get(0)), paid));
            Map<Integer, Long> uncovered = charge(spellings.get(0), charged);
            long fee = feeShares.getOrDefault(spellings, 0L);
            List<Output> debits = debit(spellings, sent, fee, owed);
            outputs.addAll(debits);
            if (debits.stream().anyMatch(output -> output.sent() > output.debited())) {
                addExcess(
                        spellings,
                        sent + fee - debits.stream().mapToLong(Output::debited).sum(),
                        uncovered);
            }
        });
        return outputs;
    }

    private Map<List<Integer>, Excess> beyondBalance(Map<List<Integer>, Long> paid) {
        Map<List<Integer>, Excess> beyond = new LinkedHashMap<>();
        for (PaymentOutput output : send.outputs()) {
            List<Integer> spellings = miners.accounts(output);
            long shortfall = paid.getOrDefault(spellings, 0L) - sum(owed, spellings);
            long amount = shortfall + feeShares.getOrDefault(spellings, 0L);
            if (!spellings.isEmpty() && amount > 0) {
                beyond.put(spellings, new Excess(output, amount, shortfall <= 0));
            }
        }
        return beyond;
    }

    /**
     * Returns an account's transfers until its balance covers a charge. Each address keeps what this transaction pays it.
     */
    private void returnToCover(int source, long charge, String payee, Map<List<Integer>, Long> paid) {
        for (WaitingTransfer transfer : waiting.getOrDefault(miners.name(source), List.of())) {
            List<Integer> spellings = miners.accounts(transfer.address());
            long unspent =
                    sum(owed, spellings) - paid.getOrDefault(spellings, 0L) - feeShares.getOrDefault(spellings, 0L);
            long left = transfer.amount() - returns.getOrDefault(transfer, 0L);
            long amount = Math.min(charge - owed.getOrDefault(source, 0L), Math.min(left, unspent));
            if (amount > 0 && transfer.mayHaveGoneTo(payee, miners.ticker(), send.epochMillis())) {
                owed.merge(spellings.get(0), -amount, Math::addExact);
                owed.merge(source, amount, Math::addExact);
                returns.merge(transfer, amount, Math::addExact);
            }
        }
    }

    /** Moves the charged amounts to an address, and returns the parts that the named accounts' balances do not cover. */
    private Map<Integer, Long> charge(int address, Map<Integer, Long> amounts) {
        Map<Integer, Long> uncovered = new TreeMap<>();
        amounts.forEach((source, amount) -> {
            long covered = Math.min(amount, owed.getOrDefault(source, 0L));
            move(source, address, covered);
            if (covered < amount) {
                uncovered.put(source, amount - covered);
            }
        });
        return uncovered;
    }

    private void addExcess(List<Integer> spellings, long total, Map<Integer, Long> ofNamedAccounts) {
        ofNamedAccounts.forEach((source, amount) -> excess.merge(source, amount, Math::addExact));
        overpaid.addAll(ofNamedAccounts.keySet());
        overpaid.addAll(spellings);
        long own = total
                - ofNamedAccounts.values().stream().mapToLong(Long::longValue).sum();
        if (own > 0) {
            excess.put(spellings.get(0), own);
        }
    }

    /** Returns the parts of unpaid transfers that must return to their accounts before the {@link #transfers}. */
    List<WaitingTransfer> returns() {
        return returns.entrySet().stream()
                .map(part -> new WaitingTransfer(
                        part.getKey().source(), part.getKey().address(), part.getValue()))
                .toList();
    }

    /** Returns the transfers that must precede the payment, by named account and then by address. */
    Map<String, Map<String, Long>> transfers() {
        Map<String, Map<String, Long>> pending = new LinkedHashMap<>();
        transfers.forEach((source, amounts) -> {
            amounts.values().removeIf(amount -> amount <= 0);
            if (!amounts.isEmpty()) {
                pending.put(miners.name(source), amounts);
            }
        });
        return pending;
    }

    /** Returns what each account was paid beyond its balance, including its share of the fee. */
    Map<Integer, Long> excess() {
        return excess;
    }

    /** Returns the accounts whose older earnings would reduce the {@link #excess}. */
    Set<Integer> overpaid() {
        return overpaid;
    }

    /**
     * Debits what an address received from the accounts of all its spellings. Any excess over their balances is
     * attributed to the first.
     *
     * @param feeShare the address's share of the fee, which is also debited as far as the balance allows
     */
    private static List<Output> debit(List<Integer> spellings, long sent, long feeShare, Map<Integer, Long> owed) {
        List<Output> outputs = new ArrayList<>();
        long remaining = sent;
        long remainingFee = feeShare;
        for (int i = spellings.size() - 1; i >= 0 && remaining > 0; i--) {
            long balance = owed.getOrDefault(spellings.get(i), 0L);
            long part = i == 0 ? remaining : Math.min(remaining, balance);
            long debited = Math.min(balance, part + remainingFee);
            if (part > 0) {
                outputs.add(new Output(spellings.get(i), debited, part));
                remaining -= part;
                remainingFee -= Math.max(0, debited - part);
            }
        }
        return outputs;
    }

    static long sum(Map<Integer, Long> owed, List<Integer> spellings) {
        return spellings.stream()
                .mapToLong(account -> owed.getOrDefault(account, 0L))
                .sum();
    }

    /**
     * Infers each payee's share of the fee from the transaction alone. A run pays whole balances, so if each amount
     * falls short by exactly its proportional share, the payees paid the fee. Otherwise the policy decides.
     *
     * @param sent base units of each output
     * @param owed the balance of each output's account
     * @return base units for each output
     */
    private static long[] inferFeeShares(long[] sent, long[] owed, long fee, FeePayer payer) {
        long[] shortfalls = IntStream.range(0, sent.length)
                .mapToLong(i -> owed[i] - sent[i])
                .toArray();
        long totalShortfall = Arrays.stream(shortfalls).sum();
        // The pool pays for a fee bump, so the payees may have borne less than the whole fee.
        boolean mayBeFee =
                payer == FeePayer.OUTPUTS ? totalShortfall >= 0 && totalShortfall <= fee : totalShortfall == fee;
        if (mayBeFee && Arrays.equals(shortfalls, Apportionment.divide(totalShortfall, owed))) {
            return shortfalls;
        }
        if (payer == FeePayer.WALLET) {
            return new long[sent.length];
        }
        // The fee was divided in proportion to the amounts before it was deducted.
        long[] estimate = Apportionment.divide(fee, sent);
        return Apportionment.divide(
                fee,
                IntStream.range(0, sent.length)
                        .mapToLong(i -> sent[i] + estimate[i])
                        .toArray());
    }
}
