package io.otedama.simulation.customers;

import io.otedama.simulation.world.Coin;
import io.otedama.simulation.world.UndividedDebts;
import io.otedama.simulation.world.World;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The payout addresses that each name has had, for the invariants of signers. */
final class AddressHistory {
    private final World world;
    private final List<Customer> customers;

    /** The version of each account that first had an address. */
    private final Map<Customer, Map<String, Long>> firstVersions = new HashMap<>();

    AddressHistory(World world, List<Customer> customers) {
        this.world = world;
        this.customers = customers;
    }

    /** Call before a customer's settings replace this version of its account. */
    void beforeStoring(Customer customer, long storedVersion) {
        boolean isSignUp = !firstVersions.containsKey(customer);
        Map<String, Long> versions = firstVersions.computeIfAbsent(customer, unused -> new HashMap<>());
        Set<String> earlier = Set.copyOf(versions.keySet());
        Set<String> current = customer.payTo.keySet();
        versions.values().removeIf(version -> version > storedVersion); // An old copy lacks them.
        current.forEach(address -> versions.putIfAbsent(address, storedVersion + 1));
        boolean isUntraceable =
                (earlier.isEmpty() && !isSignUp) || !versions.keySet().containsAll(earlier);
        for (Coin coin : world.coins()) {
            UndividedDebts debts = world.undividedDebts(coin);
            debts.setReplacedAddresses(() -> inCoin(coin, replaced()));
            for (String address : inCoin(coin, current)) {
                if (isUntraceable) {
                    debts.addAnyAmount(address);
                }
                if (!earlier.isEmpty() && !earlier.equals(current)) {
                    debts.addPredecessors(address, inCoin(coin, earlier));
                }
            }
        }
    }

    private Set<String> replaced() {
        Set<String> replaced = new HashSet<>();
        firstVersions.values().forEach(versions -> replaced.addAll(versions.keySet()));
        customers.forEach(
                customer -> replaced.removeAll(customer.isNamed() ? customer.payTo.keySet() : Set.of(customer.miner)));
        return replaced;
    }

    private static Set<String> inCoin(Coin coin, Set<String> addresses) {
        return addresses.stream().map(coin::addressOf).collect(Collectors.toSet());
    }
}
