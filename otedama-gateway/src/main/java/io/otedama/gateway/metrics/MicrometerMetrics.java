package io.otedama.gateway.metrics;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.otedama.metrics.GaugeSum;
import io.otedama.spi.MetricsSink;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * A {@link MetricsSink} that records into a Micrometer registry, such as the application's own.
 * Thread-safe. Updates neither block nor allocate, provided that the registry's counters and timers do
 * not; those of Prometheus do not.
 *
 * <p>Several pools can share a registry if their tags differ; with equal tags their counts add up, and the newest
 * pool reports its health. Meters that a registry filter denies cost nothing.
 */
public final class MicrometerMetrics implements MetricsSink {
    /** The maximum number of instruments. Names are fixed in code, so exceeding it means that a name contains a variable. */
    public static final int MAX_INSTRUMENTS = 1_024;

    /** The upper bounds of every latency histogram's buckets: three per decade from 10 µs, up to 10 s. */
    static final List<Duration> BUCKETS = LongStream.iterate(10_000, decade -> 10 * decade)
            .flatMap(decade -> LongStream.of(decade, decade * 5 / 2, decade * 5))
            .takeWhile(nanos -> nanos <= TimeUnit.SECONDS.toNanos(10))
            .mapToObj(Duration::ofNanos)
            .toList();

    private final MeterRegistry registry;
    private final Tags tags;
    private final boolean takesSeries;
    private final Set<String> names = new HashSet<>();
    private final Map<MeterName, RegisteredGauge> gauges = new HashMap<>();

    /** Creates a sink that adds no tags. */
    public MicrometerMetrics(MeterRegistry registry) {
        this(registry, Tags.empty());
    }

    /**
     * Registers the pool's meters in the given registry, with common tags.
     *
     * @param tags added to every meter, for example to identify the pool
     */
    public MicrometerMetrics(MeterRegistry registry, Tags tags) {
        this(registry, tags, true);
    }

    /** @param takesSeries false for a registry whose owner reads the pool's status at each scrape */
    MicrometerMetrics(MeterRegistry registry, Tags tags, boolean takesSeries) {
        this.takesSeries = takesSeries;
        this.registry = registry;
        this.tags = tags;
    }

    /**
     * {@inheritDoc}
     *
     * @throws IllegalStateException when there are {@value #MAX_INSTRUMENTS} instruments already
     */
    @Override
    public Counter counter(String name, String description) {
        MeterName meterName = admit(name);
        io.micrometer.core.instrument.Counter counter = io.micrometer.core.instrument.Counter.builder(meterName.name())
                .description(description)
                .tags(meterName.tags())
                .register(registry);
        // OpenTelemetry exports a counter only once it has been used, and an alert on its increase would miss the first
        // event.
        counter.increment(0);
        return amount -> {
            if (amount > 0) {
                counter.increment((double) amount); // The conversion is exact up to 2^53.
            }
        };
    }

    /**
     * {@inheritDoc}
     *
     * @throws IllegalStateException when there are {@value #MAX_INSTRUMENTS} instruments already
     */
    @Override
    public LatencyRecorder latency(String name, String description) {
        MeterName meterName = admit(name);
        Timer timer = Timer.builder(meterName.name())
                .description(description)
                .tags(meterName.tags())
                .serviceLevelObjectives(BUCKETS.toArray(Duration[]::new))
                .register(registry);
        return nanos -> timer.record(Math.max(nanos, 0), TimeUnit.NANOSECONDS);
    }

    /**
     * {@inheritDoc}
     *
     * @throws IllegalStateException when there are {@value #MAX_INSTRUMENTS} instruments already
     */
    @Override
    public Gauge gauge(String name, String description, DoubleSupplier value) {
        MeterName meterName = admit(name);
        synchronized (gauges) {
            RegisteredGauge registered =
                    gauges.computeIfAbsent(meterName, n -> new RegisteredGauge(meterName, description));
            Gauge source = registered.sum.add(value);
            registered.register();
            return () -> registered.removeSource(source);
        }
    }

    /** Registers a gauge or counter with the series' labels as tags. They take precedence over the common tags. */
    @Override
    public Gauge series(Series series, DoubleSupplier value) {
        if (!takesSeries) {
            return () -> {};
        }
        List<Tag> labels = series.labels().entrySet().stream()
                .map(label -> Tag.of(label.getKey(), label.getValue()))
                .toList();
        return SeriesMeters.of(registry).add(admit(series.name()).name(), tags.and(labels), series, value);
    }

    /** Registers a name against the instrument limit, and returns its registry name with all its tags. */
    private MeterName admit(String name) {
        synchronized (names) {
            if (names.size() >= MAX_INSTRUMENTS && !names.contains(name)) {
                throw new IllegalStateException("no instrument for '" + name + "': there are " + MAX_INSTRUMENTS
                        + " already. Names of instruments must not contain variable parts");
            }
            names.add(name);
        }
        return MeterName.of(name, tags);
    }

    /** A registered gauge, which is removed from the registry with its last source. Guarded by {@link #gauges}. */
    private final class RegisteredGauge {
        private final MeterName meterName;
        private final String description;
        private final GaugeSum sum = new GaugeSum();
        private @Nullable Meter meter;

        private RegisteredGauge(MeterName meterName, String description) {
            this.meterName = meterName;
            this.description = description;
        }

        private void register() {
            if (meter == null) {
                meter = io.micrometer.core.instrument.Gauge.builder(meterName.name(), sum, GaugeSum::value)
                        .description(description)
                        .tags(meterName.tags())
                        .strongReference(true)
                        .register(registry);
            }
        }

        private void removeSource(Gauge source) {
            synchronized (gauges) {
                source.close();
                if (meter != null && sum.isEmpty()) {
                    registry.remove(meter);
                    gauges.remove(meterName);
                    meter = null;
                }
            }
        }
    }

    /**
     * A metric name in Micrometer's form: the pool's dotted names become families with one label.
     *
     * <pre>
     *   stratum.shares.low_difficulty    otedama.stratum.shares     verdict="low_difficulty"
     *   block.found                      otedama.block.found
     * </pre>
     *
     * <p>The registry appends the unit and suffix of its monitoring system, as in {@code otedama_stratum_shares_total} and
     * {@code otedama_share_latency_seconds}. A name outside any family is kept, without a label.
     */
    record MeterName(String name, Tags tags) {
        private static final String PREFIX = "otedama.";

        /** The label that distinguishes the members of each family, by family name. */
        private static final Map<String, String> LABELS = Map.of(
                "stratum.shares",
                "verdict",
                "shares",
                "verdict",
                "stratum.connections.open",
                "protocol",
                "stratum.connections",
                "event",
                "sessions.firmware",
                "firmware",
                "block.submissions",
                "outcome");

        static MeterName of(String name, Tags common) {
            String family = name.substring(0, Math.max(name.lastIndexOf('.'), 0));
            String label = LABELS.get(family);
            return label == null
                    ? new MeterName(PREFIX + name, common)
                    : new MeterName(
                            PREFIX + family,
                            Tags.of(label, name.substring(family.length() + 1)).and(common));
        }
    }
}
