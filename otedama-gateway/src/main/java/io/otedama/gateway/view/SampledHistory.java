package io.otedama.gateway.view;

import io.otedama.gateway.view.HistoryViews.SeriesView;
import io.otedama.internal.Log;
import io.otedama.internal.WholeFile;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Hashrate history per worker, which the query store does not keep. It is sampled every five minutes into one ring buffer per
 * {@link ChartRange}, about 2 kB per worker. It serves charts only: losing its file loses nothing else. Thread-safe.
 */
public final class SampledHistory {
    /** The name of the history file in the data directory. */
    public static final String FILE = "worker-history.bin";

    /** The name under which the whole pool is sampled; no worker has it. */
    static final String POOL = "";

    private static final Log LOG = Log.of(SampledHistory.class);
    private static final int FORMAT = 1;
    private static final int MAX_WORKERS = 20_000;

    /** The heap size required per tracked worker, which keeps the history within about 3% of a small heap. */
    private static final long HEAP_BYTES_PER_WORKER = 80_000;

    /** When the history is full, an idle name that had a hashrate for less than this gives up its place. */
    private static final long SHORT_LIVED_MILLIS = TimeUnit.HOURS.toMillis(6);

    private static final long INTERVAL_MILLIS = ChartRange.DAY.bucketMillis();
    private static final List<ChartRange> RANGES = List.of(ChartRange.values());
    private static final int SLOTS =
            RANGES.stream().mapToInt(ChartRange::buckets).sum();

    /** Rates are stored as 16-bit logarithms with this many steps per doubling, which is accurate to 0.05%. */
    private static final int STEPS = 700;

    private final @Nullable Path file;
    private final long capacity;
    private final Map<String, Rings> byName = new HashMap<>();

    /** The time of the newest sample, counted in intervals since the epoch. */
    private long newestInterval;

    /**
     * The hashrate history of one worker: its ring buffers, one per chart range, stored one after the other, and for
     * each buffer the sum of the samples in its newest time bucket.
     */
    private static final class Rings {
        private final char[] slots = new char[SLOTS];
        private final double[] sums = new double[RANGES.size()];
        private long firstMillis;
        private long lastMillis;
    }

    /**
     * @param directory where the history is kept across restarts; null to keep it in memory only
     */
    public SampledHistory(@Nullable Path directory) {
        this(directory, Math.min(MAX_WORKERS, Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_WORKER));
    }

    SampledHistory(@Nullable Path directory, long capacity) {
        this.capacity = capacity;
        file = directory == null ? null : directory.resolve(FILE);
        if (file != null && Files.exists(file)) {
            load(file);
        }
    }

    synchronized boolean isDue(long nowMillis) {
        return nowMillis / INTERVAL_MILLIS != newestInterval;
    }

    /**
     * Adds a sample, unless this interval has one already.
     *
     * @param rates hashes per second by name; names that are missing count as 0
     */
    synchronized void sample(long nowMillis, Map<String, Double> rates) {
        long interval = nowMillis / INTERVAL_MILLIS;
        if (interval <= newestInterval) {
            // If the clock was set back, sampling continues from there and overwrites the newer buckets.
            newestInterval = interval;
            return;
        }
        long retentionMillis = byName.size() < capacity
                ? nowMillis - ChartRange.ALL.start(nowMillis)
                : nowMillis - ChartRange.WEEK.start(nowMillis);
        byName.values().removeIf(rings -> nowMillis - rings.lastMillis > retentionMillis);
        admit(rates, nowMillis);
        byName.forEach((name, rings) -> add(rings, interval, rates.getOrDefault(name, 0.0)));
        newestInterval = interval;
    }

    /** Starts the history of new names, highest hashrate first, so that names with one share cannot keep workers out. */
    private void admit(Map<String, Double> rates, long nowMillis) {
        List<String> newNames = rates.entrySet().stream()
                .filter(entry -> entry.getValue() >= 1 && !byName.containsKey(entry.getKey()))
                .sorted(Map.Entry.<String, Double>comparingByValue().reversed())
                .map(Map.Entry::getKey)
                .toList();
        if (byName.size() + newNames.size() > capacity) {
            byName.entrySet()
                    .removeIf(entry -> !entry.getKey().equals(POOL)
                            && rates.getOrDefault(entry.getKey(), 0.0) < 1
                            && entry.getValue().lastMillis - entry.getValue().firstMillis < SHORT_LIVED_MILLIS);
        }
        for (String name : newNames) {
            if (byName.size() < capacity || name.equals(POOL)) {
                Rings rings = new Rings();
                rings.firstMillis = nowMillis;
                byName.put(name, rings);
            }
        }
    }

    private void add(Rings rings, long interval, double rate) {
        if (rate >= 1) {
            rings.lastMillis = interval * INTERVAL_MILLIS;
        }
        int offset = 0;
        for (int i = 0; i < RANGES.size(); i++) {
            ChartRange range = RANGES.get(i);
            long perBucket = range.bucketMillis() / INTERVAL_MILLIS;
            long bucket = interval / perBucket;
            for (long newBucket = Math.max(newestInterval / perBucket, bucket - range.buckets()) + 1;
                    newBucket <= bucket;
                    newBucket++) {
                rings.slots[offset + (int) (newBucket % range.buckets())] = 0;
                rings.sums[i] = 0;
            }
            rings.sums[i] += rate;
            long samples = interval
                    - Math.max(bucket * perBucket, Math.min(interval, rings.firstMillis / INTERVAL_MILLIS))
                    + 1;
            rings.slots[offset + (int) (bucket % range.buckets())] = encode(rings.sums[i] / samples);
            offset += range.buckets();
        }
    }

    private static char encode(double rate) {
        return (char) Math.min(Character.MAX_VALUE, Math.round(Math.log1p(rate) / Math.log(2) * STEPS));
    }

    private static double decode(char slot) {
        return slot == 0 ? 0 : Math.expm1(slot * Math.log(2) / STEPS);
    }

    /** Returns the sum of these workers' hashrates. Shares are not sampled, so every point has 0 of them. */
    synchronized SeriesView series(
            @Nullable String account, List<String> names, ChartRange requestedRange, long nowMillis) {
        List<Rings> all =
                names.stream().map(byName::get).filter(Objects::nonNull).toList();
        long first = all.stream().mapToLong(rings -> rings.firstMillis).min().orElse(nowMillis);
        ChartRange range = requestedRange == ChartRange.ALL ? ChartRange.covering(nowMillis - first) : requestedRange;
        int offset = RANGES.stream()
                .takeWhile(other -> other != range)
                .mapToInt(ChartRange::buckets)
                .sum();
        long last = Math.min(nowMillis, newestInterval * INTERVAL_MILLIS);
        List<SeriesView.Point> points = new ArrayList<>();
        for (long at = range.start(nowMillis); at <= last; at += range.bucketMillis()) {
            int slot = offset + (int) (at / range.bucketMillis() % range.buckets());
            double rate =
                    all.stream().mapToDouble(rings -> decode(rings.slots[slot])).sum();
            if (rate > 0) {
                points.add(new SeriesView.Point(at, rate, 0));
            }
        }
        return new SeriesView(account, range.bucketMillis(), points);
    }

    /** Writes the history to its file, if it has one. A failure is logged. */
    public synchronized void save() {
        if (file == null || byName.isEmpty()) {
            return;
        }
        try {
            WholeFile.write(file, channel -> {
                DataOutputStream out =
                        new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(channel)));
                write(out);
                out.flush();
            });
        } catch (IOException e) {
            LOG.warn(
                    "Cannot save worker hashrate history to {}: {}. Worker charts will have a gap after a restart",
                    file,
                    e.toString());
        }
    }

    private void write(DataOutputStream out) throws IOException {
        out.writeInt(FORMAT);
        out.writeLong(newestInterval);
        out.writeInt(byName.size());
        ByteBuffer slots = ByteBuffer.allocate(SLOTS * Character.BYTES);
        for (Map.Entry<String, Rings> entry : byName.entrySet()) {
            Rings rings = entry.getValue();
            out.writeUTF(entry.getKey());
            out.writeLong(rings.firstMillis);
            out.writeLong(rings.lastMillis);
            for (double sum : rings.sums) {
                out.writeDouble(sum);
            }
            slots.asCharBuffer().put(rings.slots);
            out.write(slots.array());
        }
    }

    private void load(Path from) {
        try (DataInputStream in = new DataInputStream(new BufferedInputStream(Files.newInputStream(from)))) {
            if (in.readInt() != FORMAT) {
                throw new IOException("unknown format");
            }
            newestInterval = Math.max(0, in.readLong());
            byte[] slots = new byte[SLOTS * Character.BYTES];
            for (long remaining = Math.min(in.readInt(), capacity); remaining > 0; remaining--) {
                String name = in.readUTF();
                Rings rings = new Rings();
                rings.firstMillis = in.readLong();
                rings.lastMillis = in.readLong();
                for (int i = 0; i < rings.sums.length; i++) {
                    rings.sums[i] = in.readDouble();
                }
                in.readFully(slots);
                ByteBuffer.wrap(slots).asCharBuffer().get(rings.slots);
                byName.put(name, rings);
            }
        } catch (IOException e) {
            LOG.warn(
                    "Cannot read worker hashrate history from {}: {}. Worker charts start empty; nothing else is affected",
                    from,
                    e.toString());
        }
    }
}
