package io.otedama.pool.settings;

import io.otedama.error.ConfigurationException;
import io.otedama.internal.Log;
import io.otedama.memory.MemoryBudget;
import io.otedama.pool.input.Section;
import io.otedama.pool.input.WrittenSize;
import io.otedama.spi.PoolClock;
import org.jspecify.annotations.Nullable;

/**
 * The {@code memoryBudget} key: the memory that clients may cause, on and off the heap.
 *
 * @param budgetBytes null to derive it from the heap
 */
public record MemorySettings(@Nullable Long budgetBytes) {
    public static final MemorySettings DEFAULT = new MemorySettings(null);

    private static final Log LOG = Log.of(MemorySettings.class);
    private static final String KEY = "memoryBudget";

    static MemorySettings read(Section root) {
        String text = root.text(KEY);
        if (text == null) {
            return DEFAULT;
        }
        Long bytes = WrittenSize.parse(text);
        if (bytes == null) {
            root.addProblem(KEY, "is not a size", "Write a whole number of bytes, or a size such as 64MiB or 2GiB");
        } else if (bytes < MemoryBudget.MIN_BYTES) {
            root.addProblem(KEY, "is " + bytes + " bytes", "Use at least 1MiB. A number without a unit counts bytes");
        }
        return new MemorySettings(bytes);
    }

    /** Returns the size of the budget in this JVM. */
    public long bytes() {
        return budgetBytes == null
                ? MemoryBudget.defaultBytes(Runtime.getRuntime().maxMemory())
                : budgetBytes;
    }

    /**
     * Creates the budget. Only now is it compared with the heap, because other commands read the same file with a smaller one.
     *
     * @throws ConfigurationException if it exceeds this JVM's heap
     */
    public MemoryBudget open() {
        long heapBytes = Runtime.getRuntime().maxMemory();
        if (bytes() > heapBytes) {
            throw new ConfigurationException(
                    KEY,
                    "is " + (bytes() >> 20) + " MiB, more than the heap of " + (heapBytes >> 20) + " MiB",
                    "Lower it, remove it to derive it from the heap, or raise the heap with -Xmx");
        }
        long defaultBytes = MemoryBudget.defaultBytes(heapBytes);
        if (bytes() > defaultBytes) {
            LOG.warn(KEY + " is " + (bytes() >> 20) + " MiB, so clients may exhaust the heap of " + (heapBytes >> 20)
                    + " MiB. Lower it to " + (defaultBytes >> 20) + "MiB, or raise the heap with -Xmx");
        }
        return new MemoryBudget(bytes(), PoolClock.system());
    }
}
