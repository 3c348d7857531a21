package io.otedama.security;

import io.otedama.error.ConfigurationException;
import io.otedama.internal.ConfigChecks;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Every bound of a {@link Guard}. Immutable.
 *
 * @param address what one address (IPv4 address, IPv6 /64) may do
 * @param subnet what one subnet (IPv4 /24, IPv6 /48) may do
 * @param global what everybody together may do
 * @param workerShares shares of one worker from one address
 * @param points what each misbehaviour costs; 0 ignores it
 * @param ladder from how many points on what is done
 * @param tolerancePermille of the points of good work, so many thousandths excuse bad ones
 * @param maxGoodPoints good work that is remembered at most, a point per accepted share
 * @param halfLife after which half of what was done is forgotten
 * @param firstBan how long the first ban lasts; each further one twice as long
 * @param maxBan how long a ban by behaviour lasts at most
 * @param banMemory after each such time without a ban, one earlier ban is forgotten
 * @param workQuiet an address from which a share was accepted within this time is not banned as a whole
 * @param maxAddresses addresses remembered at one time
 * @param maxSubnets subnets remembered at one time
 * @param maxWorkers pairs of address and worker remembered at one time
 * @param maxBans bans remembered at one time, earlier ones included
 * @param exempt networks without any limit or ban
 * @param allow networks that are never banned and never denied; limits hold
 * @param deny networks that are not let in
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
    /** Longest of the lists of networks. */
    public static final int MAX_NETWORKS = 1_000;

    /** Largest table. */
    public static final int MAX_ENTRIES = 1 << 24;

    private static final Duration LONGEST = Duration.ofDays(3_650);

    /**
     * @throws ConfigurationException listing every value that makes no sense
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
        checks.require(ladder.isSound(), "ladder", "is " + ladder, "Use rising points from 1 to 1000000");
        checks.range("tolerancePermille", tolerancePermille, 0, 1_000_000);
        checks.range("maxGoodPoints", maxGoodPoints, 0, GuardLadder.MAX_POINTS);
        duration(checks, "halfLife", halfLife);
        duration(checks, "firstBan", firstBan);
        duration(checks, "maxBan", maxBan);
        checks.require(maxBan.compareTo(firstBan) >= 0, "maxBan", "is below firstBan", "Use at least " + firstBan);
        duration(checks, "banMemory", banMemory);
        duration(checks, "workQuiet", workQuiet);
        checks.range("maxAddresses", maxAddresses, 1, MAX_ENTRIES);
        checks.range("maxSubnets", maxSubnets, 1, MAX_ENTRIES);
        checks.range("maxWorkers", maxWorkers, 1, MAX_ENTRIES);
        checks.range("maxBans", maxBans, 1, MAX_ENTRIES);
        checks.maxSize("exempt", exempt.size(), MAX_NETWORKS, "networks");
        checks.maxSize("allow", allow.size(), MAX_NETWORKS, "networks");
        checks.maxSize("deny", deny.size(), MAX_NETWORKS, "networks");
        checks.throwIfAny();
    }

    /** What suits a pool on the open internet; this machine is exempt. */
    public static GuardConfig defaults() {
        return builder().build();
    }

    /** Starts from the defaults. */
    public static GuardConfigBuilder builder() {
        return new GuardConfigBuilder();
    }

    /** What a misbehaviour costs. */
    public int pointsOf(Misbehaviour kind) {
        return points.getOrDefault(kind, kind.defaultPoints());
    }

    long halfLifeMillis() {
        return halfLife.toMillis();
    }

    private static void checkRates(ConfigChecks checks, String scope, GuardRates rates) {
        for (GuardedAction action : GuardedAction.values()) {
            checkRate(checks, scope + "." + action.name().toLowerCase(Locale.ROOT) + "s", rates.of(action));
        }
    }

    private static void checkRate(ConfigChecks checks, String key, RateLimit limit) {
        String found = "has burst " + limit.burst() + " and " + limit.perSecond() + " per second";
        checks.require(limit.isSound(), key, found, "Use 1 to " + RateLimit.MAX_TOKENS + " for each");
    }

    private static void duration(ConfigChecks checks, String key, Duration value) {
        boolean sound = value.toMillis() >= 1 && value.compareTo(LONGEST) <= 0;
        checks.require(sound, key, "is " + value, "Use a millisecond to ten years");
    }
}
