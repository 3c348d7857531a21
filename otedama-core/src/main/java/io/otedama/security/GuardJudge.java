package io.otedama.security;

import io.otedama.event.PoolEvent;
import io.otedama.internal.Quota;
import io.otedama.spi.MetricsSink;
import io.otedama.spi.MetricsSink.Counter;
import io.otedama.spi.PoolClock;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Holds the guard's tables, and decides which sanction a client's misbehaviour leads to. Thread-safe.
 *
 * <p>Misbehaviour is scored in three places:
 *
 * <ul>
 *   <li>Misbehaviour without a worker name is added to {@code AddressEntry.anonymousScore}. It can ban the address,
 *       unless shares from that address have been accepted.
 *   <li>A worker's misbehaviour is added to {@code WorkerEntry.score}. It can ban that worker at that address, unless
 *       several connections share the name and the worker has accepted shares.
 *   <li>A worker's misbehaviour is also added to {@code AddressEntry.combinedWorkerScore}. It can ban the address if
 *       most of its workers misbehave and none has accepted shares.
 * </ul>
 */
final class GuardJudge {
    final GuardConfig config;
    final PoolClock clock;
    final GuardMetrics metrics;
    final BanTable bans;
    final BoundedTable<Source, AddressEntry> addresses;
    final BoundedTable<Source, Rates> subnets;
    final BoundedTable<WorkerEntry.Key, WorkerEntry> workers;
    final Rates globalRates;
    private final Consumer<PoolEvent> events;

    /** Counts accepted shares and penalties, which are saved less urgently than bans. */
    final LongAdder scoreChanges = new LongAdder();

    /** Counts all other changes that must be persisted. */
    final AtomicLong changes = new AtomicLong();

    GuardJudge(GuardConfig config, PoolClock clock, MetricsSink sink, Consumer<PoolEvent> events, Quota memory) {
        this.config = config;
        this.clock = clock;
        this.metrics = new GuardMetrics(sink);
        this.events = events;
        this.bans = new BanTable(config, memory.part(3, 12));
        this.addresses = new BoundedTable<>(config.maxAddresses(), memory.part(4, 12), clock, entry -> {});
        this.subnets = new BoundedTable<>(config.maxSubnets(), memory.part(1, 12), clock, rates -> {});
        this.workers = new BoundedTable<>(config.maxWorkers(), memory.part(4, 12), clock, this::onWorkerEvicted);
        this.globalRates = new Rates(config.global(), clock.nanoTime());
    }

    boolean isExempt(byte[] address) {
        return contains(config.exempt(), address);
    }

    boolean isAllowListed(byte[] address) {
        return contains(config.allow(), address);
    }

    boolean isDenied(byte[] address) {
        return contains(config.deny(), address);
    }

    private static boolean contains(Iterable<AddressRange> networks, byte[] address) {
        for (AddressRange network : networks) {
            if (network.contains(address)) {
                return true;
            }
        }
        return false;
    }

    // ---- table lookups

    AddressEntry newAddress(Source source) {
        return new AddressEntry(source, config, clock.nanoTime());
    }

    Rates newSubnet(Source unusedSubnet) {
        return new Rates(config.subnet(), clock.nanoTime());
    }

    /** Applies a function to the entry of an address, which is in use meanwhile. */
    <T> T withAddress(Source source, Function<AddressEntry, T> action) {
        AddressEntry address = addresses.acquire(source, this::newAddress);
        try {
            return action.apply(address);
        } finally {
            addresses.release(source);
        }
    }

    /** Applies a function to the entry of a worker, which is in use meanwhile. */
    <T> T withWorker(Source source, String name, Function<WorkerEntry, T> action) {
        WorkerEntry worker = acquireWorker(source, name);
        try {
            return action.apply(worker);
        } finally {
            workers.release(worker.key);
        }
    }

    /** A worker's entry keeps its address in use, or its accepted shares would be credited to an evicted entry. */
    WorkerEntry acquireWorker(Source source, String name) {
        return workers.acquire(
                new WorkerEntry.Key(source, name),
                key -> new WorkerEntry(
                        key,
                        addresses.acquire(source, this::newAddress),
                        config,
                        clock.nanoTime(),
                        clock.epochMillis()));
    }

    private void onWorkerEvicted(WorkerEntry worker) {
        worker.onEvicted();
        addresses.release(worker.key.source());
    }

    /**
     * Returns the entry of an address subject. Returns null for a worker, for a network that is not a single source,
     * and for an untracked address.
     */
    @Nullable
    AddressEntry findAddress(Subject subject) {
        Source source = subject.worker() == null ? subject.source() : null;
        return source == null ? null : addresses.find(source);
    }

    // ---- scoring and sanctions

    /** Scores misbehaviour that is not attributable to a worker, and returns the sanction. */
    GuardStep penalizeAnonymous(AddressEntry address, Misbehaviour kind, boolean allowListed) {
        long now = clock.epochMillis();
        scoreChanges.increment();
        GuardStep step = address.penalizeAnonymous(kind, now, allowListed);
        if (step == GuardStep.BAN) {
            ban(address.source, null, kind, now);
        }
        return metrics.count(step);
    }

    /**
     * Scores a worker's misbehaviour, and returns the sanction.
     *
     * @param connectionAtFault whether this connection's own behaviour under the worker's name is enough for a sanction
     */
    GuardStep penalizeWorker(WorkerEntry worker, Misbehaviour kind, boolean connectionAtFault, boolean allowListed) {
        long now = clock.epochMillis();
        scoreChanges.increment();
        GuardStep step = worker.penalize(kind, now, connectionAtFault, allowListed);
        if (allowListed) {
            return metrics.count(step);
        }
        if (worker.address.penalizeWorker(kind, now)) {
            ban(worker.address.source, null, kind, now);
            step = GuardStep.BAN;
        } else if (step == GuardStep.BAN) {
            ban(worker.key.source(), worker.key.worker(), kind, now);
        }
        return metrics.count(step);
    }

    private void ban(Source source, @Nullable String worker, Misbehaviour lastMisbehaviour, long now) {
        publishBan(bans.banAutomatically(source, worker, lastMisbehaviour.toString(), now));
    }

    void publishBan(BanRecord ban) {
        recordLockout(ban.subject(), ban.untilMillis());
        changes.incrementAndGet();
        metrics.bans.increment();
        events.accept(
                new PoolEvent.Banned(ban.sinceMillis(), ban.subject().toString(), ban.untilMillis(), ban.reason()));
    }

    /** Gives the miners of a banned address a grace period to reconnect after the given time. */
    void recordLockout(Subject banned, long untilMillis) {
        AddressEntry address = findAddress(banned);
        if (address != null) {
            address.recordLockout(untilMillis);
        }
    }

    /** Handles a lifted ban: publishes the event and resets the score that led to the ban. */
    void onBanLifted(Subject banned) {
        long now = clock.epochMillis();
        recordLockout(banned, now);
        changes.incrementAndGet();
        events.accept(new PoolEvent.BanLifted(now, banned.toString()));
        Source source = banned.source();
        String name = banned.worker();
        WorkerEntry worker = source == null || name == null ? null : workers.find(new WorkerEntry.Key(source, name));
        if (worker != null) {
            worker.resetPenalties(now, false);
        }
        AddressEntry address = findAddress(banned);
        if (address != null) {
            address.resetPenalties(now);
        }
    }

    /** Credits accepted shares to a worker and its address. */
    void creditShares(WorkerEntry worker, int shares) {
        long now = clock.epochMillis();
        worker.creditShares(shares, now);
        worker.address.creditShares(shares, now);
        scoreChanges.increment();
    }

    /**
     * Returns the active ban of the whole address or else of the worker at that address, or null if neither is banned.
     */
    @Nullable
    BanRecord findActiveBan(byte[] bytes, @Nullable String worker) {
        long now = clock.epochMillis();
        if (isExempt(bytes) || isAllowListed(bytes)) {
            return null;
        }
        Source source = Source.of(bytes);
        BanRecord addressBan = bans.findActive(bytes, source, now);
        return addressBan != null || worker == null ? addressBan : bans.findActive(source, worker, now);
    }

    /** The guard's counters of rejections, sanctions and bans. Thread-safe; counting allocates nothing. */
    static final class GuardMetrics {
        private final Map<Enum<?>, Counter> outcomes = new HashMap<>();
        final Counter handshakesRejected;
        final Counter requestsRejected;
        final Counter channelsRejected;
        final Counter workersRejected;
        final Counter bans;

        GuardMetrics(MetricsSink sink) {
            for (GuardVerdict verdict : EnumSet.complementOf(EnumSet.of(GuardVerdict.ADMITTED))) {
                add(sink, verdict, "guard.refused.", describe(verdict));
            }
            for (GuardStep step : EnumSet.complementOf(EnumSet.of(GuardStep.NONE))) {
                add(sink, step, "guard.steps.", describe(step));
            }
            handshakesRejected = sink.counter("guard.refused.handshake", "Handshakes rejected by the rate limit");
            requestsRejected = sink.counter("guard.refused.request", "HTTP requests rejected by the rate limit");
            channelsRejected = sink.counter("guard.refused.channel", "Mining channels rejected by the rate limit");
            workersRejected = sink.counter(
                    "guard.refused.worker", "Logins rejected because the worker is banned from that address");
            bans = sink.counter("guard.bans", "Bans issued, automatically or by the operator");
        }

        private static String describe(GuardVerdict verdict) {
            return switch (verdict) {
                case ADMITTED -> "Connections admitted";
                case BANNED -> "Connections rejected because of a ban";
                case DENIED -> "Connections rejected because their network is in guard.deny";
                case TOO_FAST_ADDRESS -> "Connections rejected by the per-address rate limit";
                case TOO_FAST_SUBNET -> "Connections rejected by the per-subnet rate limit";
                case TOO_FAST_GLOBAL -> "Connections rejected by the global rate limit";
            };
        }

        private static String describe(GuardStep step) {
            return switch (step) {
                case NONE -> "Clients left alone";
                case WARN -> "Clients warned";
                case RESEND_JOB -> "Clients that were sent their job and difficulty again";
                case RECONNECT -> "Clients asked to reconnect";
                case DROP -> "Clients disconnected";
                case BAN -> "Clients banned";
            };
        }

        private void add(MetricsSink sink, Enum<?> outcome, String prefix, String description) {
            String name = outcome.name().toLowerCase(Locale.ROOT);
            outcomes.put(outcome, sink.counter(prefix + name, description));
        }

        /** Increments the counter of a rejection or a sanction, and returns the argument. */
        <E extends Enum<E>> E count(E outcome) {
            Counter counter = outcomes.get(outcome);
            if (counter != null) {
                counter.increment();
            }
            return outcome;
        }
    }
}
