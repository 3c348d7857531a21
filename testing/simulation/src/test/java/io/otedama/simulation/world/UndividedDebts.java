package io.otedama.simulation.world;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * What the history makes a pool pay in one coin beyond what it can have divided at a signer. An entry never expires,
 * because a threshold or a hold can delay its payment for any time.
 */
public final class UndividedDebts {
    private final Map<String, Long> amounts = new HashMap<>();
    private final Set<String> unlimited = new HashSet<>();

    /** The addresses that a name had before each of its addresses. Debts and allowances follow it from there. */
    private final Map<String, Set<String>> predecessors = new HashMap<>();

    private long toEveryAddress;
    private boolean isUnlimited;
    private Supplier<Set<String>> replaced = Set::of;

    public void add(String address, long amount) {
        amounts.merge(address, amount, Long::sum);
    }

    public void addAnyAmount(String address) {
        unlimited.add(address);
    }

    public void addForEveryAddress(long amount) {
        toEveryAddress += amount;
    }

    public void addAnyAmountForEveryAddress() {
        isUnlimited = true;
    }

    public void addPredecessors(String address, Set<String> earlier) {
        predecessors.computeIfAbsent(address, unused -> new HashSet<>()).addAll(earlier);
    }

    public Set<String> predecessorsOf(String address) {
        return predecessors.getOrDefault(address, Set.of());
    }

    public long mostAt(String address) {
        Set<String> origins = new HashSet<>(predecessorsOf(address));
        origins.add(address);
        return isUnlimited || origins.stream().anyMatch(unlimited::contains)
                ? Long.MAX_VALUE
                : origins.stream()
                        .mapToLong(origin -> toEveryAddress + amounts.getOrDefault(origin, 0L))
                        .sum();
    }

    /** Returns the addresses that names have had, which the pool knows, and that nobody uses now. */
    public Set<String> replacedAddresses() {
        return replaced.get();
    }

    public void setReplacedAddresses(Supplier<Set<String>> addresses) {
        replaced = addresses;
    }

    public boolean hasChangedAddresses() {
        return !predecessors.isEmpty();
    }

    public long mostInTotal() {
        return isUnlimited || !unlimited.isEmpty()
                ? Long.MAX_VALUE
                : amounts.values().stream().reduce(toEveryAddress, Long::sum);
    }
}
