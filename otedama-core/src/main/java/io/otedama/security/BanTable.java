package io.otedama.security;

import io.otedama.internal.Quota;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The bounded table of active and recently expired bans. Reads take no lock. When it is full, automatic bans are evicted in the
 * order of their expiry. The operator's bans take no room from them, and stay at least until they expire.
 *
 * <p>A ban of one address, an IPv6 /64 or one worker at an address is found with a single hash lookup. Bans of other networks, of
 * which there may be {@link GuardConfig#MAX_NETWORKS}, take one more lookup for each prefix length in use.
 */
final class BanTable {
    private static final Comparator<BanRecord> BY_EXPIRY =
            Comparator.comparingLong(BanRecord::untilMillis).thenComparing(BanRecord::subject);

    private final GuardConfig config;
    private final Quota quota;
    private final Map<Subject, BanRecord> sourceBans = new ConcurrentHashMap<>();
    private final Map<Subject, BanRecord> networkBans = new ConcurrentHashMap<>();

    // The two kinds of source bans. Guarded by this.
    private final NavigableSet<BanRecord> automatic = new TreeSet<>(BY_EXPIRY);
    private final NavigableSet<BanRecord> manual = new TreeSet<>(BY_EXPIRY);

    private volatile List<Integer> prefixLengths = List.of();
    private volatile int version;

    /** @param quota pays for the automatic bans */
    BanTable(GuardConfig config, Quota quota) {
        this.config = config;
        this.quota = quota;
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
    BanRecord findActive(byte[] address, Source source, long nowMillis) {
        BanRecord sourceBan = findActive(source, null, nowMillis);
        if (sourceBan != null) {
            return sourceBan;
        }
        for (int prefixBits : prefixLengths) {
            BanRecord ban = networkBans.get(new Subject(new AddressRange(address.clone(), prefixBits), null));
            if (ban != null && ban.isActive(nowMillis)) {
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
    BanRecord findActive(Source source, @Nullable String worker, long nowMillis) {
        BanRecord ban = sourceBans.get(source.subject(worker));
        return ban != null && ban.isActive(nowMillis) ? ban : null;
    }

    /** Adds an automatic ban, twice as long as the subject's previous one if that is still on record. */
    synchronized BanRecord banAutomatically(Source source, @Nullable String worker, String offence, long nowMillis) {
        Subject subject = source.subject(worker);
        BanRecord previous = find(subject);
        if (previous != null && previous.isActive(nowMillis)) {
            return previous; // Another connection has already triggered the ban.
        }
        int times = 1 + (previous == null ? 0 : previous.banCountAt(nowMillis, memoryMillis()));
        long firstBanMillis = config.firstBan().toMillis();
        long maxBanMillis = config.maxBan().toMillis();
        int doublings = Math.min(times - 1, Long.numberOfLeadingZeros(firstBanMillis) - 1);
        long millis = Math.min(firstBanMillis << doublings, maxBanMillis);
        BanRecord ban = new BanRecord(subject, nowMillis, nowMillis + millis, times, BanRecord.AUTOMATIC + offence);
        put(ban, nowMillis);
        return ban;
    }

    /**
     * Adds a manual ban by the operator.
     *
     * @throws IllegalArgumentException if the maximum number of networks is already banned
     */
    synchronized BanRecord banManually(Subject subject, Duration duration, String reason, long nowMillis) {
        BanRecord previous = find(subject);
        int times = 1 + (previous == null ? 0 : previous.banCountAt(nowMillis, memoryMillis()));
        BanRecord ban = new BanRecord(subject, nowMillis, nowMillis + duration.toMillis(), times, reason);
        if (!put(ban, nowMillis)) {
            throw new IllegalArgumentException(
                    GuardConfig.MAX_NETWORKS + " networks are banned already; lift one of those bans first");
        }
        return ban;
    }

    /** Restores a persisted ban, unless the subject already has one that expires at least as late. */
    synchronized void restore(BanRecord ban, long nowMillis) {
        BanRecord existing = find(ban.subject());
        if (existing == null || existing.untilMillis() < ban.untilMillis()) {
            put(ban, nowMillis);
        }
    }

    /** Stores a ban. Returns false if it is a network ban and the maximum number of networks is already banned. */
    synchronized boolean put(BanRecord ban, long nowMillis) {
        if (ban.subject().source() != null) {
            putSourceBan(ban, nowMillis);
        } else if (networkBans.containsKey(ban.subject())
                || networkBans.size() < GuardConfig.MAX_NETWORKS
                || networkBans.values().removeIf(old -> !old.isActive(nowMillis))) {
            networkBans.put(ban.subject(), ban);
            prefixLengths = Stream.concat(
                            prefixLengths.stream(),
                            Stream.of(ban.subject().network().prefixBits()))
                    .distinct()
                    .toList();
        } else {
            return false;
        }
        version++;
        return true;
    }

    private void putSourceBan(BanRecord ban, long nowMillis) {
        unlist(sourceBans.put(ban.subject(), ban));
        if (ban.isAutomatic()) {
            if (automatic.size() >= config.maxBans()) {
                evictFirst(automatic);
            }
            quota.add(ban.bytes(), () -> evictFirst(automatic));
            automatic.add(ban);
        } else {
            while (manual.size() >= config.maxBans() && !manual.first().isActive(nowMillis)) {
                evictFirst(manual);
            }
            manual.add(ban);
        }
    }

    private boolean evictFirst(NavigableSet<BanRecord> bans) {
        if (bans.isEmpty()) {
            return false;
        }
        unlist(sourceBans.remove(bans.first().subject()));
        return true;
    }

    /** Forgets a ban that has left its map. */
    private void unlist(@Nullable BanRecord ban) {
        if (ban != null && !manual.remove(ban) && automatic.remove(ban)) {
            quota.remove(ban.bytes());
        }
    }

    /** Returns the active or expired ban of exactly this subject, or null if there is none. */
    @Nullable
    BanRecord find(Subject subject) {
        return mapFor(subject).get(subject);
    }

    private Map<Subject, BanRecord> mapFor(Subject subject) {
        return subject.source() == null ? networkBans : sourceBans;
    }

    /** Removes a ban together with its repeat count. Returns false if the subject is not in the table. */
    synchronized boolean lift(Subject subject) {
        BanRecord removed = mapFor(subject).remove(subject);
        unlist(removed);
        version++; // Incremented last, so that a thread that sees the new version cannot find the old ban.
        return removed != null;
    }

    /** Returns all bans, active and expired. */
    List<BanRecord> all() {
        List<BanRecord> all = new ArrayList<>(networkBans.values());
        all.addAll(sourceBans.values());
        return all;
    }

    private long memoryMillis() {
        return config.banMemory().toMillis();
    }
}
