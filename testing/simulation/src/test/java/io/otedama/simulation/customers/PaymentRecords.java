package io.otedama.simulation.customers;

import io.otedama.LedgerFeed;
import io.otedama.internal.Apportionment;
import io.otedama.ledger.LedgerEntry;
import io.otedama.ledger.LedgerPosition;
import io.otedama.simulation.world.Coin;
import io.otedama.simulation.world.World;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Whose money each payment of one coin carried, as the application knows from the ledger feed. After a restore the
 * operator needs this for addresses that the backup does not attribute to one account.
 */
public final class PaymentRecords {
    private final World world;
    private final Coin coin;
    private final Map<String, List<Transfer>> byTransaction = new HashMap<>();

    /** The transfers in payments that were not final, and whose fee bumps have transaction ids that no entry has. */
    private final List<Transfer> unconfirmed = new ArrayList<>();

    /** Money that moved from a named account to an address. An address's own earnings have the address as their name. */
    private record Transfer(String name, String address, long amount) {
        boolean isOwn() {
            return name.equals(address);
        }
    }

    /** The transfers that a ledger's payments carried, by transaction id, and those of the payments that are not final. */
    private record Carried(Map<String, List<Transfer>> byTransaction, List<Transfer> unconfirmed) {}

    public PaymentRecords(World world, Coin coin) {
        this.world = world;
        this.coin = coin;
        world.on(World.Hook.BEFORE_RESTORE, () -> {
            Carried carried = readLedger();
            // A booking after an earlier restore has only the part that the restored balances covered
            carried.byTransaction.forEach(byTransaction::putIfAbsent);
            unconfirmed.addAll(carried.unconfirmed);
        });
        world.restores().onApproval(draft -> {
            if (draft.coin().equals(coin)) {
                unconfirmed.clear();
            }
        });
    }

    private Carried readLedger() {
        try (LedgerFeed feed = LedgerFeed.open(world.poolCoin(coin), LedgerPosition.START)) {
            return read(feed);
        }
    }

    private static Carried read(LedgerFeed feed) {
        List<Transfer> unpaid = new ArrayList<>();
        Map<Long, List<Transfer>> open = new HashMap<>();
        Map<String, List<Transfer>> found = new HashMap<>();
        Map<Long, LedgerEntry> corrections = new HashMap<>();
        for (Optional<LedgerEntry> next = feed.poll(); next.isPresent(); next = feed.poll()) {
            LedgerEntry entry = next.get();
            switch (entry.kind()) {
                case TRANSFER -> {
                    if (entry.payable() > 0) {
                        unpaid.add(new Transfer(entry.reference(), entry.account(), entry.payable()));
                    }
                }
                case CORRECTION ->
                    Optional.ofNullable(corrections.put(entry.sequence(), entry))
                            .ifPresent(other -> removeReturned(unpaid, entry, other));
                case PAYMENT_CREATED -> {
                    List<Transfer> carried = open.computeIfAbsent(entry.number(), payment -> new ArrayList<>());
                    List<Transfer> taken = take(unpaid, entry.account(), -entry.payable());
                    long own = -entry.payable()
                            - taken.stream().mapToLong(Transfer::amount).sum();
                    carried.addAll(taken);
                    if (own > 0) {
                        carried.add(new Transfer(entry.account(), entry.account(), own));
                    }
                    found.put(entry.reference(), carried);
                }
                case PAYMENT_CONFIRMED ->
                    Optional.ofNullable(open.remove(entry.number()))
                            .ifPresent(carried -> found.put(entry.reference(), carried));
                case PAYMENT_CANCELLED ->
                    Optional.ofNullable(open.remove(entry.number())).stream()
                            .flatMap(List::stream)
                            .filter(transfer -> !transfer.isOwn())
                            .forEach(unpaid::add);
                default -> {}
            }
        }
        return new Carried(found, open.values().stream().flatMap(List::stream).toList());
    }

    /** A correction from an address to the name that has transferred to it is a return. Its entries come in any order. */
    private static void removeReturned(List<Transfer> unpaid, LedgerEntry one, LedgerEntry other) {
        LedgerEntry credit = one.payable() > 0 ? one : other;
        LedgerEntry debit = one.payable() > 0 ? other : one;
        take(
                unpaid,
                transfer -> transfer.name.equals(credit.account()) && transfer.address.equals(debit.account()),
                credit.payable());
    }

    private static List<Transfer> take(List<Transfer> unpaid, String address, long amount) {
        return take(unpaid, transfer -> transfer.address.equals(address), amount);
    }

    /** Removes the first matching transfers up to an amount, and splits the last of them if necessary. */
    private static List<Transfer> take(List<Transfer> unpaid, Predicate<Transfer> matches, long amount) {
        List<Transfer> taken = new ArrayList<>();
        long left = amount;
        for (int i = 0; i < unpaid.size() && left > 0; i++) {
            Transfer transfer = unpaid.get(i);
            if (matches.test(transfer)) {
                long part = Math.min(left, transfer.amount);
                taken.add(new Transfer(transfer.name, transfer.address, part));
                unpaid.set(i, new Transfer(transfer.name, transfer.address, transfer.amount - part));
                left -= part;
            }
        }
        unpaid.removeIf(transfer -> transfer.amount == 0);
        return taken;
    }

    /**
     * Divides what some transactions paid to an address among the accounts whose money they carried. The amount is less than
     * that money if miners bear the fee, or somebody has replaced a payment with a smaller one.
     */
    public Map<String, Long> divide(List<String> txids, String address, long received) {
        // An unconfirmed payment may also be among the known ones
        Set<Transfer> carried = Collections.newSetFromMap(new IdentityHashMap<>());
        txids.forEach(txid -> carried.addAll(byTransaction.getOrDefault(txid, unconfirmed)));
        Map<String, Long> weights = carried.stream()
                .filter(transfer -> transfer.address.equals(address))
                .collect(Collectors.toMap(Transfer::name, Transfer::amount, Long::sum, TreeMap::new));
        if (weights.isEmpty()) {
            throw new AssertionError("the records do not show what " + txids + " paid to " + address);
        }
        long[] parts = Apportionment.divide(
                received, weights.values().stream().mapToLong(Long::longValue).toArray());
        Map<String, Long> amounts = new TreeMap<>();
        weights.keySet().forEach(name -> amounts.put(name, parts[amounts.size()]));
        amounts.values().removeIf(amount -> amount == 0);
        return amounts;
    }

    /**
     * Returns whose money a transaction paid to an address beyond its restored balance, in base units by name. The backup
     * has the oldest transfers, if any, so that excess consists of the newest ones and of the address's own earnings.
     */
    public Map<String, Long> attribute(String txid, String address, long excess) {
        List<Transfer> newestFirst = new ArrayList<>(byTransaction.getOrDefault(txid, unconfirmed));
        newestFirst.removeIf(Transfer::isOwn);
        Collections.reverse(newestFirst);
        if (byTransaction.containsKey(txid)) {
            newestFirst.addAll(uncharged(address));
        }
        return take(newestFirst, address, excess).stream()
                .collect(Collectors.toMap(Transfer::name, Transfer::amount, Long::sum, TreeMap::new));
    }

    /** Returns the transfers in booked transactions that the pool has deducted from the address's own balance instead. */
    private List<Transfer> uncharged(String address) {
        Map<String, Long> byName = new TreeMap<>();
        // A payment's fee bumps share its list
        Set<List<Transfer>> payments = Collections.newSetFromMap(new IdentityHashMap<>());
        readLedger().byTransaction.forEach((txid, booked) -> {
            if (byTransaction.containsKey(txid) && payments.add(booked)) {
                add(byName, byTransaction.get(txid), address, 1);
                add(byName, booked, address, -1);
            }
        });
        return byName.entrySet().stream()
                .filter(name -> name.getValue() > 0)
                .map(name -> new Transfer(name.getKey(), address, name.getValue()))
                .toList();
    }

    private static void add(Map<String, Long> byName, List<Transfer> transfers, String address, int sign) {
        transfers.stream()
                .filter(transfer -> transfer.address.equals(address) && !transfer.isOwn())
                .forEach(transfer -> byName.merge(transfer.name, sign * transfer.amount, Long::sum));
    }
}
