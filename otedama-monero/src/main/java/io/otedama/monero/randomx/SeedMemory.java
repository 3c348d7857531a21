package io.otedama.monero.randomx;

import com.sun.jna.NativeLong;
import com.sun.jna.Pointer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The native memory that RandomX hashes against for one seed, either the 256 MiB cache (light mode) or the 2,080 MiB
 * dataset (fast mode), with one virtual machine per concurrent caller. It is freed when it has been closed and its last
 * use has ended. Thread-safe.
 */
final class SeedMemory implements AutoCloseable {
    /** About a tenth of a second of work, after which a dataset build can be cancelled. */
    private static final long ITEMS_PER_STEP = 1 << 16;

    private final Pointer memory;
    private final boolean isDataset;
    private final int flags;
    private final Deque<Pointer> idleVms = new ArrayDeque<>();
    private int activeUses;
    private boolean closed;

    private SeedMemory(Pointer memory, boolean isDataset, int flags) {
        this.memory = memory;
        this.isDataset = isDataset;
        this.flags = flags;
    }

    /** Builds the cache of a seed, which takes about half a second. */
    static SeedMemory cache(byte[] seed) {
        int supported = LibRandomX.getFlags();
        int flags = (supported & LibRandomX.JIT) == 0 ? supported : supported | LibRandomX.SECURE;
        Pointer cache = requireAllocated(LibRandomX.allocCache(flags), "256 MiB cache");
        LibRandomX.initCache(cache, seed, seed.length);
        return new SeedMemory(cache, false, flags);
    }

    private static Pointer requireAllocated(@Nullable Pointer memory, String what) {
        if (memory == null) {
            throw new IllegalStateException("RandomX could not allocate its " + what + "; free some memory");
        }
        return memory;
    }

    /** Builds this cache's dataset, which takes about a minute. Returns null if it is cancelled or the cache is closed. */
    @Nullable
    SeedMemory toDataset(BooleanSupplier cancelled) {
        if (!retain()) {
            return null;
        }
        try {
            Pointer dataset = requireAllocated(LibRandomX.allocDataset(flags), "2,080 MiB dataset");
            long items = LibRandomX.datasetItemCount().longValue();
            for (long from = 0; from < items; from += ITEMS_PER_STEP) {
                if (cancelled.getAsBoolean()) {
                    LibRandomX.releaseDataset(dataset);
                    return null;
                }
                long count = Math.min(ITEMS_PER_STEP, items - from);
                LibRandomX.initDataset(dataset, memory, new NativeLong(from), new NativeLong(count));
            }
            return new SeedMemory(dataset, true, flags | LibRandomX.FULL_MEMORY);
        } finally {
            release(null);
        }
    }

    /** Writes the 32-byte hash of the input, or returns false if this memory is closed. */
    boolean hash(byte[] input, byte[] output) {
        if (!retain()) {
            return false;
        }
        Pointer vm = null;
        try {
            vm = acquireVm();
            LibRandomX.calculateHash(vm, input, input.length, output);
            return true;
        } finally {
            release(vm);
        }
    }

    private synchronized Pointer acquireVm() {
        Pointer idle = idleVms.poll();
        if (idle != null) {
            return idle;
        }
        return requireAllocated(
                LibRandomX.createVm(flags, isDataset ? null : memory, isDataset ? memory : null), "virtual machine");
    }

    private synchronized boolean retain() {
        if (!closed) {
            activeUses++;
        }
        return !closed;
    }

    private synchronized void release(@Nullable Pointer vm) {
        if (vm != null) {
            idleVms.push(vm);
        }
        if (--activeUses == 0 && closed) {
            free();
        }
    }

    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            if (activeUses == 0) {
                free();
            }
        }
    }

    private void free() {
        idleVms.forEach(LibRandomX::destroyVm);
        idleVms.clear();
        if (isDataset) {
            LibRandomX.releaseDataset(memory);
        } else {
            LibRandomX.releaseCache(memory);
        }
    }
}
