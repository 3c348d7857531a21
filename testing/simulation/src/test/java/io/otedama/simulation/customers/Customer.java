package io.otedama.simulation.customers;

import io.otedama.account.Schedule;
import io.otedama.simulation.oracle.Destinations;
import java.util.Map;

/** One miner's account as the application's own database has it, which a restore of the pool does not affect. */
final class Customer {
    final String miner;
    final Role role;

    /** Basis points by address, which has the same name in every coin. Empty while the customer has given none. */
    Map<String, Integer> payTo = Map.of();

    /** Null for the pool's. */
    Integer feeBasisPoints;

    /** Null for the pool's. */
    Long threshold;

    Schedule schedule = Schedule.EVERY_RUN;
    boolean isHeld;

    private int addresses;

    enum Role {
        /** Logs in with an address, and has no account until one of its settings changes. */
        ADDRESS,
        /** A name with one address of its own. */
        NAME,
        /** A name that gives a tenth to its host. */
        SPLIT,
        /** A name that is paid at the same address as the miner before it. */
        SHARED,
        /** A name that the application credits in its own ledger. */
        SETTLED,
        /** A name that gives its address only after some hours. */
        UNDECIDED
    }

    Customer(String miner, Role role) {
        this.miner = miner;
        this.role = role;
    }

    boolean isNamed() {
        return role != Role.ADDRESS;
    }

    boolean needsAccount() {
        return isNamed() || feeBasisPoints != null || threshold != null || isHeld;
    }

    /** Returns an address that nobody has used yet. */
    String newAddress() {
        return miner + "/wallet-" + ++addresses;
    }

    Map<String, Integer> oneNewAddress() {
        return Map.of(newAddress(), Destinations.WHOLE);
    }

    Map<String, Integer> twoNewAddresses(int basisPointsOfSecond) {
        return Map.of(newAddress(), Destinations.WHOLE - basisPointsOfSecond, newAddress(), basisPointsOfSecond);
    }

    @Override
    public String toString() {
        return miner + " (payTo " + payTo + ", fee " + feeBasisPoints + ", threshold " + threshold + ", " + schedule
                + (isHeld ? ", held)" : ")");
    }
}
