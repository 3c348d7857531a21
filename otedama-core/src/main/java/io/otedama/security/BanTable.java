package io.otedama.security;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The bounded table of active and recently expired bans. Reads take no lock. When it is full, expired bans are evicted
 * first, then those that expire soonest.
 *
 * <p>A ban of one address, an IPv6 /64 or one worker at an address is found with a single hash lookup. Bans of networks
 * of other sizes are scanned linearly, so there may be at most {@link GuardConfig#MAX_NETWORKS} of them.
 */
final class BanTable {
    private final GuardConfig config;
    private final Map<Subject, BanRecord> sources = new ConcurrentHashMap<>();
    private final Map<Subject, BanRecord> networks = new ConcurrentHashMap<>();
    private volatile int version;

    BanTable(GuardConfig config) {
        this.config = config;
    }

    /**
     * Returns a number that changes whenever a ban is added or lifted, so callers can skip the lookup while it is
     * unchanged.
     */
    int version() {
        return version;
    }

    /** Returns the active ban that covers an address, or null if there is none. */
    @Nullable
    BanRecord of(byte[] address, Source source, long nowMillis) {
        BanRecord own = of(source, null, nowMillis);
        if (own != null) {
            return own;
        }
        for (BanRecord ban : networks.values()) {
            if (ban.isInForce(nowMillis) && ban.subject().network().contains(address)) {
                return ban;
            }
        }
        return null;
    }

    /**
     * Returns the active ban of a source (if {@code worker} is null) or of one worker at that source, or null if there
     * is none.
     */
    @Nullable
    BanRecord of(Source source, @Nullable String worker, long nowMillis) {
        BanRecord ban = sources.get(source.subject(worker));
        return ban != null && ban.isInForce(nowMillis) ? ban : null;
    }

    /** Adds an automatic ban, twice as long as the subject's previous one if that is still on record. */
    synchronized BanRecord punish(Source source, @Nullable String worker, String reason, long nowMillis) {
        Subject subject = source.subject(worker);
        BanRecord before = find(subject);
        if (before != null && before.isInForce(nowMillis)) {
            return before; // Another connection has already triggered the ban.
        }
        int times = 1 + (before == null ? 0 : before.timesAt(nowMillis, memoryMillis()));
        long first = config.firstBan().toMillis();
        long longest = config.maxBan().toMillis();
        int doublings = Math.min(times - 1, Long.numberOfLeadingZeros(first) - 1);
        long millis = Math.min(first << doublings, longest);
        BanRecord ban = new BanRecord(subject, nowMillis, nowMillis + millis, times, reason);
        keep(ban, nowMillis);
        return ban;
    }

    /**
     * Adds a manual ban by the operator.
     *
     * @throws IllegalArgumentException if the maximum number of networks is already banned
     */
    synchronized BanRecord decree(AddressRange network, Duration duration, String reason, long nowMillis) {
        Subject subject = new Subject(network, null);
        BanRecord before = find(subject);
        int times = 1 + (before == null ? 0 : before.timesAt(nowMillis, memoryMillis()));
        BanRecord ban = new BanRecord(subject, nowMillis, nowMillis + duration.toMillis(), times, reason);
        if (!keep(ban, nowMillis)) {
            throw new IllegalArgumentException(
                    GuardConfig.MAX_NETWORKS + " networks are banned already; lift one of those bans first");
        }
        return ban;
    }

    /** Restores a persisted ban, unless the subject already has one that expires at least as late. */
    synchronized void recall(BanRecord ban, long nowMillis) {
        BanRecord known = find(ban.subject());
        if (known == null || known.untilMillis() < ban.untilMillis()) {
            keep(ban, nowMillis);
        }
    }

    /** Stores a ban. Returns false if it is a network ban and the maximum number of networks is already banned. */
    synchronized boolean keep(BanRecord ban, long nowMillis) {
        if (find(ban.subject()) == null && !makeRoomFor(ban.subject(), nowMillis)) {
            return false;
        }
        shelfOf(ban.subject()).put(ban.subject(), ban);
        version++;
        return true;
    }

    private boolean makeRoomFor(Subject subject, long nowMillis) {
        if (subject.source() == null) {
            return networks.size() < GuardConfig.MAX_NETWORKS
                    || networks.values().removeIf(old -> !old.isInForce(nowMillis));
        }
        if (sources.size() >= config.maxBans()) {
            forgetSome(nowMillis);
        }
        return true;
    }

    /**
     * Evicts bans to make room. Bans that still count are evicted a sixteenth of the table at a time, so that a flood
     * of bans does not sort the table for each one.
     */
    private void forgetSome(long nowMillis) {
        sources.values().removeIf(ban -> ban.timesAt(nowMillis, memoryMillis()) == 0);
        int surplus = sources.size() - config.maxBans() + 1;
        if (surplus > 0) {
            sources.values().stream()
                    .sorted(Comparator.comparingLong(BanRecord::untilMillis))
                    .limit(Math.max(surplus, config.maxBans() / 16))
                    .forEach(ban -> sources.remove(ban.subject()));
        }
    }

    /** Returns the active or expired ban of exactly this subject, or null if there is none. */
    @Nullable
    BanRecord find(Subject subject) {
        return shelfOf(subject).get(subject);
    }

    private Map<Subject, BanRecord> shelfOf(Subject subject) {
        return subject.source() == null ? networks : sources;
    }

    /** Removes a ban together with its repeat count. Returns false if the subject is not in the table. */
    synchronized boolean lift(Subject subject) {
        boolean known = shelfOf(subject).remove(subject) != null;
        version++; // Incremented last, so that a thread that sees the new version cannot find the old ban.
        return known;
    }

    /** Returns all bans, active and expired. */
    List<BanRecord> all() {
        List<BanRecord> all = new ArrayList<>(networks.values());
        all.addAll(sources.values());
        return all;
    }

    private long memoryMillis() {
        return config.banMemory().toMillis();
    }
}
