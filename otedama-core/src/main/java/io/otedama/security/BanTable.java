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

    /** Changes with every ban: who knows the number need not look again. */
    int version() {
        return version;
    }

    /** The ban in force against an address, null when there is none. */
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

    /** The ban in force against a source itself or a worker of it, null when there is none. */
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
            return before; // another connection was faster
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
     * An operator's ban.
     *
     * @throws IllegalArgumentException when there are as many networks as can be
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

    /** Takes in a ban that was kept over a restart, unless there is one by now that ends later. */
    synchronized void recall(BanRecord ban, long nowMillis) {
        BanRecord known = find(ban.subject());
        if (known == null || known.untilMillis() < ban.untilMillis()) {
            keep(ban, nowMillis);
        }
    }

    /** Takes in a ban; false when it is of a network and there are as many as can be. */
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

    /** A sixteenth at a time, so that a flood of bans does not sort the book for each. */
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

    /** The ban of exactly that subject, in force or over. */
    @Nullable
    BanRecord find(Subject subject) {
        return shelfOf(subject).get(subject);
    }

    private Map<Subject, BanRecord> shelfOf(Subject subject) {
        return subject.source() == null ? networks : sources;
    }

    /** Strikes out a ban and what led to its length; false when it is not in the book. */
    synchronized boolean lift(Subject subject) {
        boolean known = shelfOf(subject).remove(subject) != null;
        version++; // last: who sees the new number must not find the old ban
        return known;
    }

    /** Every ban, in force or over. */
    List<BanRecord> all() {
        List<BanRecord> all = new ArrayList<>(networks.values());
        all.addAll(sources.values());
        return all;
    }

    private long memoryMillis() {
        return config.banMemory().toMillis();
    }
}
