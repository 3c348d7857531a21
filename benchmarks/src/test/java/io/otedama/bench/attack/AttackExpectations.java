package io.otedama.bench.attack;

import java.util.Set;
import java.util.TreeSet;

/**
 * The single definition of how a pool treats attackers, through its server limits and its guard; {@link AttackIT}
 * asserts both. Guessing names disconnects nobody: attack detection raises an alarm instead.
 */
final class AttackExpectations {
    /** Whether the pool under test has a guard: scores and bans, a connection rate limit and per-network limits. */
    static final boolean GUARDED = true;

    /**
     * Attacks that the server limits disconnect: connections per address, handshake timeout, line length, strikes and
     * slow consumers.
     */
    private static final Set<String> DISCONNECTED_BY_LIMITS = Set.of(
            "connection-hoard",
            "slow-handshakes",
            "giant-lines",
            "slow-readers",
            "garbage-noise",
            "malformed-json",
            "job-probing",
            "ban-evasion");

    /**
     * Attacks that the guard disconnects, or rejects on reconnection: shares that are never valid, and endless
     * connection attempts.
     */
    private static final Set<String> DISCONNECTED_BY_GUARD =
            Set.of("connect-flood", "share-flood", "bad-neighbour", "duplicate-storm");

    /** Attacks for which the guard bans the address, so that reconnections are rejected. */
    private static final Set<String> BANNED_BY_GUARD = Set.of("giant-lines", "malformed-json");

    private AttackExpectations() {}

    /** Returns the attacks for which the pool closes some connections, before or after responding. */
    static Set<String> disconnected() {
        Set<String> names = new TreeSet<>(DISCONNECTED_BY_LIMITS);
        if (GUARDED) {
            names.addAll(DISCONNECTED_BY_GUARD);
        }
        return names;
    }

    /** Returns the attacks for which the pool closes some connections without any response. */
    static Set<String> rejected() {
        Set<String> names = new TreeSet<>(Set.of("connection-hoard", "slow-handshakes"));
        if (GUARDED) {
            names.addAll(BANNED_BY_GUARD);
        }
        return names;
    }
}
