package io.otedama.simulation.oracle;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/**
 * Where the earnings in one coin may go. A miner without a named account is paid at the address that has its name. A
 * named account is paid at the addresses that it lists, or settled in the application's own ledger; the address that has
 * its name belongs to somebody else.
 */
public final class Destinations {
    /** 100 %, in basis points. */
    public static final int WHOLE = 10_000;

    /** Each transfer rounds a part by less than one base unit, and no simulation has more transfers to an address. */
    private static final long SPLIT_ROUNDING = 10_000;

    private final ObservedChain chain;
    private final Function<String, Bounds> earned;

    /** The address lists that each named account has had, oldest first. */
    private final Map<String, List<Route>> routes = new HashMap<>();

    private final Map<String, Long> settled = new HashMap<>();

    /** The most that could have been paid for each held account when its hold began. */
    private final Map<String, Long> holds = new HashMap<>();

    /** What each named account had earned at the latest restore, which can lose one part of a transfer. */
    private final Map<String, Long> unevenlySplit = new HashMap<>();

    /** What payments included of each held name's money when its hold began. No later payment may take more. */
    private final Map<String, Long> inPaymentsAtHold = new HashMap<>();

    /** The addresses that a restored pool has for each name, until the application stores that account again. */
    private final Map<String, Route> restored = new HashMap<>();

    private static final class Route {
        private final Map<String, Integer> parts;
        private long effectiveMillis;

        /** The most that the account had earned when these addresses were replaced; 0 if they never took effect. */
        private long limit = Long.MAX_VALUE;

        /** What payments included of the account's money at that time. No later payment may use these addresses. */
        private long inPayments = Long.MAX_VALUE;

        Route(Map<String, Integer> parts, long effectiveMillis) {
            this.parts = Map.copyOf(parts);
            this.effectiveMillis = effectiveMillis;
        }

        boolean mayPay(long nowMillis) {
            return limit > 0 && nowMillis >= effectiveMillis;
        }
    }

    Destinations(ObservedChain chain, Function<String, Bounds> earned) {
        this.chain = chain;
        this.earned = earned;
    }

    /** Makes a miner a named account, which has no addresses yet. */
    public void register(String name) {
        routes.put(name, new ArrayList<>());
    }

    public boolean isNamed(String miner) {
        return routes.containsKey(miner);
    }

    /**
     * Notes that an account has asked for these addresses. Earlier ones count until {@link #confirm}.
     *
     * @param parts basis points by address
     * @param delayEndMillis does not apply to addresses that were in effect before, or that a restored pool already has
     */
    public void request(String name, Map<String, Integer> parts, long delayEndMillis) {
        Route inBackup = restored.remove(name);
        long effectiveMillis =
                inBackup != null && inBackup.parts.equals(parts) ? inBackup.effectiveMillis : delayEndMillis;
        List<Route> earlier = routes.get(name);
        Route newest = earlier.isEmpty() ? null : earlier.get(earlier.size() - 1);
        if (newest != null && newest.parts.equals(parts)) {
            newest.effectiveMillis = Math.min(newest.effectiveMillis, effectiveMillis);
        } else {
            earlier.add(new Route(
                    parts,
                    earlier.stream()
                            .filter(route -> route.parts.equals(parts) && route.limit > 0)
                            .mapToLong(route -> route.effectiveMillis)
                            .reduce(effectiveMillis, Math::min)));
        }
    }

    /** Notes that the pool has stored an account's newest addresses, so that the others get no later earnings. */
    public void confirm(String name, long nowMillis) {
        List<Route> all = routes.get(name);
        for (Route route : all.subList(0, Math.max(0, all.size() - 1))) {
            if (route.limit == Long.MAX_VALUE) {
                // An account that has earned nothing yet must not look as if its addresses had never been in effect
                route.limit =
                        route.mayPay(nowMillis) ? Math.max(1, earned.apply(name).most()) : 0;
            }
        }
    }

    /**
     * Notes how much of a name's money is in payments, after {@link #confirm} and any {@link #hold}. The rest must reach
     * neither replaced addresses nor, during a hold, any other.
     */
    public void limitToExistingPayments(String name, long inPayments) {
        if (unevenlySplit.containsKey(name)) { // A restored pool does not know all payments.
            return;
        }
        routes.get(name).stream()
                .filter(route -> route.limit != Long.MAX_VALUE && route.inPayments == Long.MAX_VALUE)
                .forEach(route -> route.inPayments = inPayments);
        if (holds.containsKey(name)) {
            inPaymentsAtHold.putIfAbsent(name, inPayments);
        }
    }

    /** Notes that the pool has stored a hold, so that no later earnings are paid. */
    public void hold(String miner, long nowMillis) {
        if (!holds.containsKey(miner)) {
            holds.put(miner, isNamed(miner) ? earned.apply(miner).most() : mostAt(miner, nowMillis));
        }
    }

    public void release(String miner) {
        holds.remove(miner);
        inPaymentsAtHold.remove(miner);
    }

    /** Notes the total that the application has credited to a customer in its own ledger. */
    public void settle(String name, long total) {
        settled.merge(name, total, Math::max);
    }

    public Map<String, Long> settled() {
        return Map.copyOf(settled);
    }

    /** Returns the action that restores a backup taken now, which lacks every later restart of a delay. */
    Runnable backup() {
        Map<String, Route> inBackup = new HashMap<>();
        routes.forEach((name, all) -> all.forEach(route -> inBackup.put(name, route)));
        inBackup.putAll(restored);
        return () -> onRestore(inBackup);
    }

    /** The backup may lack any hold, until the application repeats it. */
    private void onRestore(Map<String, Route> inBackup) {
        restored.clear();
        restored.putAll(inBackup);
        holds.clear();
        inPaymentsAtHold.clear();
        routes.keySet()
                .forEach(name -> unevenlySplit.put(name, earned.apply(name).most()));
    }

    /** Returns a miner with every address and miner that shared addresses link it to. The chain cannot tell them apart. */
    public Set<String> partyOf(String miner) {
        Set<String> party = new TreeSet<>();
        Deque<String> found = new ArrayDeque<>(List.of(miner));
        while (!found.isEmpty()) {
            String member = found.remove();
            if (party.add(member)) {
                routes.getOrDefault(member, List.of()).forEach(route -> found.addAll(route.parts.keySet()));
                found.addAll(namesListing(member));
            }
        }
        return party;
    }

    private List<String> namesListing(String address) {
        return routes.keySet().stream()
                .filter(name -> routes.get(name).stream().anyMatch(route -> route.parts.containsKey(address)))
                .toList();
    }

    /** Returns what the chain has paid to a party, and what the application has credited to it. */
    public long received(Set<String> party) {
        return party.stream()
                .mapToLong(member -> chain.received(member) + settled.getOrDefault(member, 0L))
                .sum();
    }

    /** Returns whether a hold or an address delay limits what an account is paid. */
    public boolean isRestricted(String miner, long nowMillis) {
        return holds.containsKey(miner)
                || routes.getOrDefault(miner, List.of()).stream().anyMatch(route -> nowMillis < route.effectiveMillis);
    }

    /** Returns the most that the chain may have paid to one address. */
    public long mostAt(String address, long nowMillis) {
        long most = isNamed(address) ? 0 : earned.apply(address).most();
        for (String name : namesListing(address)) {
            List<Route> paying = routes.get(name).stream()
                    .filter(route -> route.parts.containsKey(address) && route.mayPay(nowMillis))
                    .toList();
            long part = paying.stream()
                    .mapToLong(route -> route.parts.get(address))
                    .max()
                    .orElse(0);
            long limit = paying.stream().mapToLong(route -> route.limit).max().orElse(0);
            long payable =
                    Math.min(Math.min(limit, holdOf(name)), earned.apply(name).most());
            long inPayments = Math.min(
                    paying.stream().mapToLong(route -> route.inPayments).max().orElse(0),
                    inPaymentsAtHold.getOrDefault(name, Long.MAX_VALUE));
            most += Math.min(Math.min(payable, inPayments), payable * part / WHOLE + splitError(name));
        }
        return isNamed(address) ? most : Math.min(most, holdOf(address));
    }

    /**
     * Returns the least that the chain must pay to one address.
     *
     * @param threshold the balance that may stay unpaid in each account
     */
    public long leastAt(String address, ToLongFunction<String> threshold) {
        ToLongFunction<String> due = miner -> Math.max(0, earned.apply(miner).least() - threshold.applyAsLong(miner));
        long least = isNamed(address) ? 0 : due.applyAsLong(address);
        for (String name : namesListing(address)) {
            long part = routes.get(name).stream()
                    .filter(route -> route.limit > 0 && !route.parts.isEmpty())
                    .mapToLong(route -> route.parts.getOrDefault(address, 0))
                    .min()
                    .orElse(0);
            least += Math.max(0, due.applyAsLong(name) * part / WHOLE - splitError(name));
        }
        return least;
    }

    private long holdOf(String miner) {
        return holds.getOrDefault(miner, Long.MAX_VALUE);
    }

    private long splitError(String name) {
        return SPLIT_ROUNDING + unevenlySplit.getOrDefault(name, 0L);
    }
}
