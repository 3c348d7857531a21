package io.otedama.security;

import io.otedama.error.ConfigurationException;
import io.otedama.internal.ConfigChecks;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The rate limits, scoring rules, ban durations and network lists of the pool's abuse protection. Immutable.
 *
 * @param address the rate limits per IPv4 address or IPv6 /64
 * @param subnet the rate limits per IPv4 /24 or IPv6 /48
 * @param global the rate limits for all clients together
 * @param workerShares the share rate limit per worker and address
 * @param points the penalty for each kind of misbehaviour; 0 ignores it
 * @param ladder the score at which each sanction applies
 * @param tolerancePermille how much each good point offsets bad points, in thousandths
 * @param maxGoodPoints the cap on good points, of which each accepted share earns one
 * @param halfLife the time in which good and bad points decay by half
 * @param firstBan the duration of a first automatic ban; each repeat doubles it
 * @param maxBan the maximum duration of an automatic ban
 * @param banMemory each such period without a ban removes one earlier ban from the history
 * @param workQuiet an address from which a share was accepted within this time is not banned as a whole
 * @param maxAddresses the maximum number of addresses remembered without a connection or a worker
 * @param maxSubnets the maximum number of subnets remembered without a connection
 * @param maxWorkers the maximum number of address and worker pairs remembered without a connection
 * @param maxBans the maximum number of automatic bans kept, including expired ones
 * @param exempt networks without any limit or ban
 * @param allow networks that are never banned or denied, but still rate-limited
 * @param deny networks whose connections are always rejected
 */
public record GuardConfig(
        GuardRates address,
        GuardRates subnet,
        GuardRates global,
        RateLimit workerShares,
        Map<Misbehaviour, Integer> points,
        GuardLadder ladder,
        int tolerancePermille,
        int maxGoodPoints,
        Duration halfLife,
        Duration firstBan,
        Duration maxBan,
        Duration banMemory,
        Duration workQuiet,
        int maxAddresses,
        int maxSubnets,
        int maxWorkers,
        int maxBans,
        List<AddressRange> exempt,
        List<AddressRange> allow,
        List<AddressRange> deny) {
    /** The maximum length of each list of networks. */
    public static final int MAX_NETWORKS = 1_000;

    /** The maximum capacity of each of the guard's tables. */
    public static final int MAX_ENTRIES = 1 << 24;

    private static final Duration MAX_DURATION = Duration.ofDays(3_650);

    /**
     * Validates the settings.
     *
     * @throws ConfigurationException listing every invalid value
     */
    public GuardConfig {
        points = Map.copyOf(points);
        exempt = List.copyOf(exempt);
        allow = List.copyOf(allow);
        deny = List.copyOf(deny);
        ConfigChecks checks = new ConfigChecks("guard.");
        checkRates(checks, "address", address);
        checkRates(checks, "subnet", subnet);
        checkRates(checks, "global", global);
        checkRate(checks, "worker.shares", workerShares);
        points.forEach((kind, cost) -> checks.range("points." + kind, cost, 0, GuardLadder.MAX_POINTS));
        checks.require(ladder.isValid(), "ladder", "is " + ladder, "Use ascending scores between 1 and 1000000");
        checks.range("tolerancePermille", tolerancePermille, 0, 1_000_000);
        checks.range("maxGoodPoints", maxGoodPoints, 0, GuardLadder.MAX_POINTS);
        checkDuration(checks, "halfLife", halfLife);
        checkDuration(checks, "firstBan", firstBan);
        checkDuration(checks, "maxBan", maxBan);
        checks.require(maxBan.compareTo(firstBan) >= 0, "maxBan", "is below firstBan", "Use at least " + firstBan);
        checkDuration(checks, "banMemory", banMemory);
        checkDuration(checks, "workQuiet", workQuiet);
        checks.range("maxAddresses", maxAddresses, 1, MAX_ENTRIES);
        checks.range("maxSubnets", maxSubnets, 1, MAX_ENTRIES);
        checks.range("maxWorkers", maxWorkers, 1, MAX_ENTRIES);
        checks.range("maxBans", maxBans, 1, MAX_ENTRIES);
        checks.maxSize("exempt", exempt.size(), MAX_NETWORKS, "networks");
        checks.maxSize("allow", allow.size(), MAX_NETWORKS, "networks");
        checks.maxSize("deny", deny.size(), MAX_NETWORKS, "networks");
        checks.throwIfAny();
    }

    /** Returns the defaults, which suit a public pool and exempt the loopback addresses. */
    public static GuardConfig defaults() {
        return builder().build();
    }

    /** Returns a builder initialised with the defaults. */
    public static GuardConfigBuilder builder() {
        return new GuardConfigBuilder();
    }

    /** Returns the penalty points for a kind of misbehaviour. */
    public int pointsOf(Misbehaviour kind) {
        return points.getOrDefault(kind, kind.defaultPoints());
    }

    long halfLifeMillis() {
        return halfLife.toMillis();
    }

    private static void checkRates(ConfigChecks checks, String scope, GuardRates rates) {
        for (GuardedAction action : GuardedAction.values()) {
            checkRate(checks, scope + "." + action.key(), rates.of(action));
        }
    }

    private static void checkRate(ConfigChecks checks, String key, RateLimit limit) {
        String found = "has burst " + limit.burst() + " and " + limit.perSecond() + " per second";
        checks.require(limit.isValid(), key, found, "Use 1 to " + RateLimit.MAX_TOKENS + " for each");
    }

    private static void checkDuration(ConfigChecks checks, String key, Duration value) {
        boolean valid = value.toMillis() >= 1 && value.compareTo(MAX_DURATION) <= 0;
        checks.require(valid, key, "is " + value, "Use a duration between one millisecond and ten years");
    }
}
