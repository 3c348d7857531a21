package io.otedama.security;

import io.otedama.event.PoolEvent;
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
    final Rates global;
    private final Consumer<PoolEvent> events;

    /** Counts accepted shares and penalties, which are saved less urgently than bans. */
    final LongAdder conduct = new LongAdder();

    /** Counts all other changes that must be persisted. */
    final AtomicLong changes = new AtomicLong();

    GuardJudge(GuardConfig config, PoolClock clock, MetricsSink sink, Consumer<PoolEvent> events) {
        this.config = config;
        this.clock = clock;
        this.metrics = new GuardMetrics(sink);
        this.events = events;
        this.bans = new BanTable(config);
        this.addresses = new BoundedTable<>(config.maxAddresses(), entry -> {});
        this.subnets = new BoundedTable<>(config.maxSubnets(), rates -> {});
        this.workers = new BoundedTable<>(config.maxWorkers(), WorkerEntry::forgotten);
        this.global = new Rates(config.global(), clock.nanoTime());
    }

    boolean isExempt(byte[] address) {
        return contains(config.exempt(), address);
    }

    boolean isAllowed(byte[] address) {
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

    AddressEntry address(Source source) {
        long nowNs = clock.nanoTime();
        return addresses.get(source, key -> new AddressEntry(key, config, nowNs), nowNs, clock.epochMillis());
    }

    Rates subnet(Source source) {
        long nowNs = clock.nanoTime();
        return subnets.get(source.subnet(), key -> new Rates(config.subnet(), nowNs), nowNs, clock.epochMillis());
    }

    WorkerEntry worker(AddressEntry address, String name) {
        long nowNs = clock.nanoTime();
        long nowMillis = clock.epochMillis();
        return workers.get(
                new WorkerEntry.Key(address.source, name),
                key -> new WorkerEntry(key, address, config, nowNs, nowMillis),
                nowNs,
                nowMillis);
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
    GuardStep blameStranger(AddressEntry address, Misbehaviour kind, boolean allowed) {
        long now = clock.epochMillis();
        conduct.increment();
        GuardStep step = address.blameStranger(kind, now, allowed);
        if (step == GuardStep.BAN) {
            punish(address.source, null, kind, now);
        }
        return metrics.counted(step);
    }

    /**
     * Scores a worker's misbehaviour, and returns the sanction.
     *
     * @param here whether this connection's own behaviour under the worker's name is enough for a sanction
     */
    GuardStep blameWorker(WorkerEntry worker, Misbehaviour kind, boolean here, boolean allowed) {
        long now = clock.epochMillis();
        conduct.increment();
        GuardStep step = worker.blame(kind, now, here, allowed);
        if (allowed) {
            return metrics.counted(step);
        }
        if (worker.address.blameWorker(kind, now)) {
            punish(worker.address.source, null, kind, now);
            step = GuardStep.BAN;
        } else if (step == GuardStep.BAN) {
            punish(worker.key.source(), worker.key.worker(), kind, now);
        }
        return metrics.counted(step);
    }

    private void punish(Source source, @Nullable String worker, Misbehaviour last, long now) {
        announce(bans.punish(source, worker, "repeated misbehaviour, most recently " + last, now));
    }

    void announce(BanRecord ban) {
        keepOut(ban.subject(), ban.untilMillis());
        changes.incrementAndGet();
        metrics.bans.increment();
        events.accept(
                new PoolEvent.Banned(ban.sinceMillis(), ban.subject().toString(), ban.untilMillis(), ban.reason()));
    }

    /** Gives the miners of a banned address a grace period to reconnect after the given time. */
    void keepOut(Subject banned, long untilMillis) {
        AddressEntry address = findAddress(banned);
        if (address != null) {
            address.keptOutUntil(untilMillis);
        }
    }

    /** Handles a lifted ban: publishes the event and resets the score that led to the ban. */
    void lifted(Subject banned) {
        long now = clock.epochMillis();
        keepOut(banned, now);
        changes.incrementAndGet();
        events.accept(new PoolEvent.BanLifted(now, banned.toString()));
        Source source = banned.source();
        String name = banned.worker();
        WorkerEntry worker = source == null || name == null ? null : workers.find(new WorkerEntry.Key(source, name));
        if (worker != null) {
            worker.forgive(now, false);
        }
        AddressEntry address = findAddress(banned);
        if (address != null) {
            address.forgive(now);
        }
    }

    /** Credits accepted shares to a worker and its address. */
    void praise(WorkerEntry worker, int shares) {
        long now = clock.epochMillis();
        worker.praise(shares, now);
        worker.address.praise(shares, now);
        conduct.increment();
    }

    /**
     * Returns the active ban of the whole address or else of the worker at that address, or null if neither is banned.
     */
    @Nullable
    BanRecord banOf(byte[] bytes, @Nullable String worker) {
        long now = clock.epochMillis();
        if (isExempt(bytes) || isAllowed(bytes)) {
            return null;
        }
        Source source = Source.of(bytes);
        BanRecord whole = bans.of(bytes, source, now);
        return whole != null || worker == null ? whole : bans.of(source, worker, now);
    }

    /** The guard's counters of rejections, sanctions and bans. Thread-safe; counting allocates nothing. */
    static final class GuardMetrics {
        private final Map<Enum<?>, Counter> outcomes = new HashMap<>();
        final Counter handshakesRefused;
        final Counter requestsRefused;
        final Counter channelsRefused;
        final Counter workersRefused;
        final Counter bans;

        GuardMetrics(MetricsSink sink) {
            for (GuardVerdict verdict : EnumSet.complementOf(EnumSet.of(GuardVerdict.ADMITTED))) {
                add(sink, verdict, "guard.refused.", "Connections rejected by the guard, for the reason: ");
            }
            for (GuardStep step : EnumSet.complementOf(EnumSet.of(GuardStep.NONE))) {
                add(sink, step, "guard.steps.", "Sanctions applied to misbehaving clients, of the kind: ");
            }
            handshakesRefused = sink.counter("guard.refused.handshake", "Handshakes rejected by the rate limit");
            requestsRefused = sink.counter("guard.refused.request", "HTTP requests rejected by the rate limit");
            channelsRefused = sink.counter("guard.refused.channel", "Mining channels rejected by the rate limit");
            workersRefused = sink.counter(
                    "guard.refused.worker", "Logins rejected because the worker is banned from that address");
            bans = sink.counter("guard.bans", "Bans issued, automatically or by the operator");
        }

        private void add(MetricsSink sink, Enum<?> outcome, String prefix, String meaning) {
            String name = outcome.name().toLowerCase(Locale.ROOT);
            outcomes.put(outcome, sink.counter(prefix + name, meaning + name));
        }

        /** Increments the counter of a rejection or a sanction, and returns the argument. */
        <E extends Enum<E>> E counted(E outcome) {
            Counter counter = outcomes.get(outcome);
            if (counter != null) {
                counter.increment();
            }
            return outcome;
        }
    }
}
