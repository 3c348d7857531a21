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
 * Finds what is remembered of somebody, and decides what his behaviour leads to. Any thread.
 *
 * <pre>
 *   no worker's name belongs to it -&gt; AddressEntry.strangers -&gt; ban of the address, unless somebody works there
 *   a worker did it ---------------&gt; WorkerEntry.conduct ----&gt; ban of that worker from that address, unless several
 *                                |                             connections use its name and work under it
 *                                \-&gt; AddressEntry.crowd -----&gt; ban of the address when most of its workers are bad and
 *                                                              none works
 * </pre>
 */
final class GuardJudge {
    final GuardConfig config;
    final PoolClock clock;
    final GuardMetrics metrics;
    final BanBook bans;
    final BoundedTable<Source, AddressEntry> addresses;
    final BoundedTable<Source, Rates> subnets;
    final BoundedTable<WorkerEntry.Key, WorkerEntry> workers;
    final Rates global;
    private final Consumer<PoolEvent> events;

    /** Grows with accepted work and points, which need not be kept as soon as bans. */
    final LongAdder conduct = new LongAdder();

    /** Grows with everything else worth keeping. */
    final AtomicLong changes = new AtomicLong();

    GuardJudge(GuardConfig config, PoolClock clock, MetricsSink sink, Consumer<PoolEvent> events) {
        this.config = config;
        this.clock = clock;
        this.metrics = new GuardMetrics(sink);
        this.events = events;
        this.bans = new BanBook(config);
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

    // ---- what is remembered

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

    /** Null for a worker, a network of another size, and an address that is not remembered. */
    @Nullable
    AddressEntry findAddress(Subject subject) {
        Source source = subject.worker() == null ? subject.source() : null;
        return source == null ? null : addresses.find(source);
    }

    // ---- what follows from it

    /** Misbehaviour without a worker's name. */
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
     * Misbehaviour of a worker.
     *
     * @param here what this connection did under this name leads to a step by itself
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
        announce(bans.punish(source, worker, "misbehaviour, the last time " + last, now));
    }

    void announce(BanRecord ban) {
        keepOut(ban.subject(), ban.untilMillis());
        changes.incrementAndGet();
        metrics.bans.increment();
        events.accept(
                new PoolEvent.Banned(ban.sinceMillis(), ban.subject().toString(), ban.untilMillis(), ban.reason()));
    }

    /** Those who worked at the address get time to come back after that. */
    void keepOut(Subject banned, long untilMillis) {
        AddressEntry address = findAddress(banned);
        if (address != null) {
            address.keptOutUntil(untilMillis);
        }
    }

    /** A ban was ended: what led to it is forgiven. */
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

    /** Shares of a worker were accepted. */
    void praise(WorkerEntry worker, int shares) {
        long now = clock.epochMillis();
        worker.praise(shares, now);
        worker.address.praise(shares, now);
        conduct.increment();
    }

    /** Refused from that address at the moment, as its worker or altogether; null when it is not. */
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

    /** What a guard counts. Any thread; counting allocates nothing. */
    static final class GuardMetrics {
        private final Map<Enum<?>, Counter> outcomes = new HashMap<>();
        final Counter handshakesRefused;
        final Counter requestsRefused;
        final Counter channelsRefused;
        final Counter workersRefused;
        final Counter bans;

        GuardMetrics(MetricsSink sink) {
            for (GuardVerdict verdict : EnumSet.complementOf(EnumSet.of(GuardVerdict.ADMITTED))) {
                add(sink, verdict, "guard.refused.", "Connections refused: ");
            }
            for (GuardStep step : EnumSet.complementOf(EnumSet.of(GuardStep.NONE))) {
                add(sink, step, "guard.steps.", "Peers for whom misbehaviour came to: ");
            }
            handshakesRefused = sink.counter("guard.refused.handshake", "Handshakes refused: too fast");
            requestsRefused = sink.counter("guard.refused.request", "Requests refused: too fast");
            channelsRefused = sink.counter("guard.refused.channel", "Channels refused: too fast");
            workersRefused = sink.counter("guard.refused.worker", "Workers refused: banned from their address");
            bans = sink.counter("guard.bans", "Bans, by behaviour or by the operator");
        }

        private void add(MetricsSink sink, Enum<?> outcome, String prefix, String meaning) {
            String name = outcome.name().toLowerCase(Locale.ROOT);
            outcomes.put(outcome, sink.counter(prefix + name, meaning + name));
        }

        /** Counts a verdict that refuses, or a step that is taken; returns it. */
        <E extends Enum<E>> E counted(E outcome) {
            Counter counter = outcomes.get(outcome);
            if (counter != null) {
                counter.increment();
            }
            return outcome;
        }
    }
}
