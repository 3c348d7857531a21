package io.otedama.monero.randomx;

import java.util.HexFormat;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** A prepared RandomX seed. It hashes in fast mode while it has a dataset, and in light mode otherwise. Thread-safe. */
public final class RandomXSeed {
    public static final int HASH_BYTES = 32;

    private final String hex;
    private final SeedMemory cache;
    private volatile @Nullable SeedMemory dataset;

    RandomXSeed(String hex) {
        this.hex = hex;
        this.cache = SeedMemory.cache(HexFormat.of().parseHex(hex));
    }

    /** Returns the seed in hexadecimal, as the daemon and miners write it. */
    public String hex() {
        return hex;
    }

    /**
     * Returns the RandomX hash of the input.
     *
     * @throws IllegalStateException if {@link RandomX} has released this seed
     */
    public byte[] hash(byte[] input) {
        byte[] hash = new byte[HASH_BYTES];
        SeedMemory fast = dataset;
        if ((fast != null && fast.hash(input, hash)) || cache.hash(input, hash)) {
            return hash;
        }
        throw new IllegalStateException("RandomX seed " + hex + " has been released");
    }

    /** Returns whether hashes currently use the dataset. */
    public boolean isFast() {
        return dataset != null;
    }

    /** Builds the dataset. Call only on the thread that also drops datasets. */
    void buildDataset(BooleanSupplier cancelled) {
        dataset = cache.toDataset(cancelled);
    }

    void dropDataset() {
        SeedMemory dropped = dataset;
        dataset = null;
        if (dropped != null) {
            dropped.close();
        }
    }

    void releaseCache() {
        cache.close();
    }
}
