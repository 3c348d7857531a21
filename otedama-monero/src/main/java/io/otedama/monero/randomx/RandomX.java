package io.otedama.monero.randomx;

import io.otedama.error.ConfigurationException;
import io.otedama.internal.Log;
import io.otedama.internal.Threads;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the previous, current and next RandomX seed ready, so that no share ever waits for a seed to be prepared. In
 * fast mode a background thread builds the current seed's dataset, and hashes use light mode until it is done.
 * Thread-safe.
 */
public final class RandomX implements AutoCloseable {
    /** The name by which the system finds {@code librandomx}. */
    public static final String SYSTEM_LIBRARY = "randomx";

    private static final Log LOG = Log.of(RandomX.class);
    private static final int MAX_CACHED_SEEDS = 3;
    private static final long CLOSE_TIMEOUT_MS = 10_000;

    // The first of the reference implementation's test vectors.
    private static final String TEST_KEY = "test key 000";
    private static final String TEST_INPUT = "This is a test";
    private static final String TEST_HASH = "639183aae1bf4c9a35884cb46b09cad9175f04efd7684e7262a0ac1c2f0b4e3f";

    private static boolean selfTested;

    private final Mode mode;
    private final Map<String, RandomXSeed> seeds = new LinkedHashMap<>(MAX_CACHED_SEEDS + 1, 1, true);
    private final ExecutorService background = Threads.pool("otedama-randomx", 1, 16);
    private volatile @Nullable RandomXSeed current;
    private volatile String announced = "";
    private volatile boolean closed;

    /** The seed that holds the dataset. Confined to the background thread until that has stopped. */
    private volatile @Nullable RandomXSeed datasetSeed;

    /** How shares are verified. */
    public enum Mode {
        /** 256 MiB per seed. */
        LIGHT,
        /** Several times faster, for another 2,080 MiB. */
        FAST
    }

    /**
     * Loads the library and checks it against a test vector.
     *
     * @param library a path, or {@link #SYSTEM_LIBRARY}
     * @throws ConfigurationException if the library is missing or computes a wrong hash
     */
    public RandomX(String library, Mode mode) {
        this.mode = mode;
        LibRandomX.load(library);
        selfTest();
    }

    private static synchronized void selfTest() {
        if (selfTested) {
            return;
        }
        byte[] hash = new byte[RandomXSeed.HASH_BYTES];
        try (SeedMemory cache = SeedMemory.cache(TEST_KEY.getBytes(StandardCharsets.US_ASCII))) {
            cache.hash(TEST_INPUT.getBytes(StandardCharsets.US_ASCII), hash);
        }
        if (!HexFormat.of().formatHex(hash).equals(TEST_HASH)) {
            throw new ConfigurationException(
                    "family",
                    "the RandomX library fails its test vector",
                    "Install an unmodified RandomX 1.x, such as Debian's librandomx0");
        }
        selfTested = true;
    }

    /** Makes a seed the current one and returns it. Blocks for about half a second unless it was announced before. */
    public RandomXSeed use(String seedHex) {
        RandomXSeed seed = getOrPrepare(seedHex);
        if (seed != current) {
            current = seed;
            LOG.info("RandomX seed is now {}", seedHex);
            if (mode == Mode.FAST) {
                Threads.offer(background, () -> moveDatasetTo(seed));
            }
        }
        return seed;
    }

    /** Prepares the next epoch's seed in the background. */
    public void announce(String seedHex) {
        if (!seedHex.equals(announced)) {
            announced = seedHex;
            Threads.offer(background, () -> {
                try {
                    getOrPrepare(seedHex);
                } catch (IllegalStateException e) {
                    LOG.warn("The next RandomX seed could not be prepared in advance: {}", e.getMessage());
                }
            });
        }
    }

    /**
     * Returns the prepared seed, building it if necessary. The build runs outside the lock, so that preparing the next
     * seed never delays a template for the current one.
     */
    private RandomXSeed getOrPrepare(String seedHex) {
        RandomXSeed cached = find(seedHex);
        return cached != null ? cached : addToCache(new RandomXSeed(seedHex));
    }

    private synchronized @Nullable RandomXSeed find(String seedHex) {
        return seeds.get(seedHex);
    }

    private synchronized RandomXSeed addToCache(RandomXSeed built) {
        if (closed) {
            built.releaseCache();
            throw new IllegalStateException("RandomX is closed");
        }
        RandomXSeed builtMeanwhile = seeds.putIfAbsent(built.hex(), built);
        if (builtMeanwhile != null) {
            built.releaseCache();
            return builtMeanwhile;
        }
        for (Iterator<RandomXSeed> oldest = seeds.values().iterator(); seeds.size() > MAX_CACHED_SEEDS; ) {
            RandomXSeed seed = oldest.next();
            if (seed != current) {
                oldest.remove();
                seed.releaseCache();
            }
        }
        return built;
    }

    /** Builds the dataset for a seed. Frees the old dataset first, so that there is never more than one. */
    private void moveDatasetTo(RandomXSeed seed) {
        dropDataset();
        datasetSeed = seed;
        try {
            seed.buildDataset(() -> closed || seed != current);
            if (seed.isFast()) {
                LOG.info("RandomX dataset is ready; shares are verified in fast mode");
            }
        } catch (IllegalStateException e) {
            LOG.warn("Shares are verified in light mode: {}", e.getMessage());
        }
    }

    private void dropDataset() {
        RandomXSeed seed = datasetSeed;
        if (seed != null) {
            seed.dropDataset();
        }
    }

    /** Frees all native memory. Hashes in progress finish first. */
    @Override
    public void close() {
        closed = true;
        Threads.shutdownAndWait(background, CLOSE_TIMEOUT_MS);
        dropDataset();
        synchronized (this) {
            seeds.values().forEach(RandomXSeed::releaseCache);
            seeds.clear();
        }
    }
}
