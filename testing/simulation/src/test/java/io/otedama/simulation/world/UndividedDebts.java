package io.otedama.simulation.world;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * What the history makes a pool pay in one coin beyond what it can have divided at a signer. An entry never expires,
 * because a threshold or a hold can delay its payment for any time.
 */
public final class UndividedDebts {
    private final Map<String, Long> amounts = new HashMap<>();
    private final Set<String> unlimited = new HashSet<>();
    private long toEveryAddress;
    private boolean isUnlimited;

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

    public long mostAt(String address) {
        return isUnlimited || unlimited.contains(address)
                ? Long.MAX_VALUE
                : toEveryAddress + amounts.getOrDefault(address, 0L);
    }

    public long mostInTotal() {
        return isUnlimited || !unlimited.isEmpty()
                ? Long.MAX_VALUE
                : amounts.values().stream().reduce(toEveryAddress, Long::sum);
    }
}
