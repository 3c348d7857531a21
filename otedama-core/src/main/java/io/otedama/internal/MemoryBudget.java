package io.otedama.internal;

import java.util.function.Predicate;

/** A part of the heap that concurrent input shares, because a limit on each message does not bound their sum. Thread-safe. */
public final class MemoryBudget {
    private static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();

    /** The heap beyond what a small pool needs for itself. */
    public static final long SPARE_BYTES = Math.max(HEAP_BYTES - 64L * BoundedFile.MIB, HEAP_BYTES / 4);

    /** How many accounts one change may list. A row, its planned change and its account take up to 4 kB together. */
    public static final long MAX_LISTED_ACCOUNTS = SPARE_BYTES / 4_096;

    private long freeBytes;

    public MemoryBudget(long bytes) {
        this.freeBytes = bytes;
    }

    /** Returns a limit that is lower on a small heap: at most one of so many parts of it. */
    public static long partOfHeap(int parts, long maxBytes) {
        return Math.min(maxBytes, HEAP_BYTES / parts);
    }

    /** Returns an empty lease with one holder. */
    public Lease lease() {
        return new Lease();
    }

    /** Bytes that count against the budget until every holder has released them. */
    public final class Lease {
        private long bytes;
        private int holders = 1;

        private Lease() {}

        /** Returns false, and keeps its size, if the budget has no room or the lease has ended. */
        public boolean resize(long newBytes) {
            synchronized (MemoryBudget.this) {
                if (holders <= 0 || newBytes - bytes > freeBytes) {
                    return false;
                }
                freeBytes -= newBytes - bytes;
                bytes = newBytes;
                return true;
            }
        }

        /**
         * Queues a task that holds this lease until it ends, because its input outlives the connection.
         *
         * @param queue returns false if it rejects the task, as this method then does
         */
        public boolean offer(Predicate<Runnable> queue, Runnable task) {
            synchronized (MemoryBudget.this) {
                holders++;
            }
            boolean isQueued = queue.test(() -> {
                try {
                    task.run();
                } finally {
                    release();
                }
            });
            if (!isQueued) {
                release();
            }
            return isQueued;
        }

        public void release() {
            synchronized (MemoryBudget.this) {
                if (--holders == 0) {
                    freeBytes += bytes;
                    bytes = 0;
                }
            }
        }
    }
}
