package io.otedama.simulation.customers;

import io.otedama.LedgerFeed;
import io.otedama.ledger.LedgerEntry;
import io.otedama.ledger.LedgerPosition;
import io.otedama.simulation.world.Coin;
import io.otedama.simulation.world.World;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Whose money each payment of one coin carried, as the application knows from the ledger feed. After a restore the
 * operator needs this for addresses that the backup does not attribute to one account.
 */
public final class PaymentRecords {
    private final Map<String, List<Transfer>> byTransaction = new HashMap<>();

    /** The transfers in payments that were not final, and whose fee bumps have transaction ids that no entry has. */
    private final List<Transfer> unconfirmed = new ArrayList<>();

    /** Money that moved from a named account to an address. */
    private record Transfer(String name, String address, long amount) {}

    public PaymentRecords(World world, Coin coin) {
        world.on(World.Hook.BEFORE_RESTORE, () -> {
            try (LedgerFeed feed = LedgerFeed.open(world.poolCoin(coin), LedgerPosition.START)) {
                read(feed);
            }
        });
    }

    private void read(LedgerFeed feed) {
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
                    carried.addAll(take(unpaid, entry.account(), -entry.payable()));
                    found.put(entry.reference(), carried);
                }
                case PAYMENT_CONFIRMED ->
                    Optional.ofNullable(open.remove(entry.number()))
                            .ifPresent(carried -> found.put(entry.reference(), carried));
                case PAYMENT_CANCELLED ->
                    Optional.ofNullable(open.remove(entry.number())).ifPresent(unpaid::addAll);
                default -> {}
            }
        }
        // A booking after an earlier restore has only the part that the restored balances covered
        found.forEach(byTransaction::putIfAbsent);
        open.values().forEach(unconfirmed::addAll);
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
     * Returns whose money a transaction paid to an address beyond its restored balance, in base units by name. The backup
     * has the oldest transfers, if any, so that excess consists of the newest ones and of the address's own earnings.
     */
    public Map<String, Long> attribute(String txid, String address, long excess) {
        List<Transfer> newestFirst = new ArrayList<>(byTransaction.getOrDefault(txid, unconfirmed));
        Collections.reverse(newestFirst);
        return take(newestFirst, address, excess).stream()
                .collect(Collectors.toMap(Transfer::name, Transfer::amount, Long::sum, TreeMap::new));
    }
}
