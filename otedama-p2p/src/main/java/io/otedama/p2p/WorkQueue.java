package io.otedama.p2p;

import io.otedama.internal.Threads;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The federation's thread and its task queue. Tasks from peer pools are bounded; the pool's own tasks are always
 * accepted, and its found blocks have priority. Thread-safe.
 */
final class WorkQueue implements Executor, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Federation.class);

    /** The memory limit for queued peer messages. */
    static final long MAX_BYTES = 64L * 1024 * 1024;

    /**
     * Each peer is guaranteed the limits divided by this number, whatever the others send, so that a flooding peer
     * cannot starve them.
     */
    private static final int PARTS = FederationBuilder.MAX_MEMBERS;

    private static final long CLOSE_WAIT_MS = 3_000;

    /**
     * Queue capacity reserved for the pool's own tasks. Its blocks and templates arrive one at a time, so this is
     * ample.
     */
    private static final int OWN_ROOM = 4_096;

    /** The capacity of the priority queue for found blocks. */
    private static final int URGENT = 256;

    private final int bound;
    private final ThreadPoolExecutor thread;
    private final LinkedBlockingQueue<Runnable> urgent = new LinkedBlockingQueue<>(URGENT);
    private final Load all = new Load();

    /** The backlog of each sender that has queued tasks. */
    private final Map<Object, Load> each = new HashMap<>();

    /** The size of the current backlog. */
    private static final class Load {
        private int tasks;
        private long bytes;

        private void add(int more, long moreBytes) {
            tasks += more;
            bytes += moreBytes;
        }
    }

    /** @param bound the number of queued tasks at which peers' messages are rejected */
    WorkQueue(int bound) {
        this.bound = bound;
        this.thread = Threads.pool("otedama-federation", 1, 2 * bound + OWN_ROOM);
    }

    /** Queues one of the pool's own tasks. Does nothing after {@link #close}. */
    @Override
    public void execute(Runnable task) {
        var unused = Threads.offer(thread, () -> {
            for (Runnable first = urgent.poll(); first != null; first = urgent.poll()) {
                run(first);
            }
            run(task);
        });
    }

    /** Runs a task and logs anything that it throws, so that later tasks still run. */
    static void run(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error e) {
            LOG.error("federation", e);
        }
    }

    /** Queues a task for a found block, ahead of everything except the task that is currently running. */
    void executeFirst(Runnable task) {
        execute(urgent.offer(task) ? () -> {} : task);
    }

    /**
     * Queues a task for a peer's message.
     *
     * @param from the sender
     * @param bytes the memory that the message occupies
     * @return false if the queue is full and this sender has used up its guaranteed share
     */
    boolean offer(Object from, int bytes, Runnable task) {
        if (!take(from, bytes)) {
            return false;
        }
        execute(() -> {
            try {
                task.run();
            } finally {
                give(from, bytes);
            }
        });
        return true;
    }

    private synchronized boolean take(Object from, int bytes) {
        Load own = each.computeIfAbsent(from, key -> new Load());
        boolean tooMany = all.tasks >= bound && own.tasks >= Math.max(1, bound / PARTS);
        boolean tooLarge = all.bytes >= MAX_BYTES && own.bytes >= MAX_BYTES / PARTS;
        if (tooMany || tooLarge) {
            return false;
        }
        own.add(1, bytes);
        all.add(1, bytes);
        return true;
    }

    private synchronized void give(Object from, int bytes) {
        all.add(-1, -bytes);
        Load own = each.get(from);
        if (own != null) {
            own.add(-1, -bytes);
            if (own.tasks == 0) {
                each.remove(from);
            }
        }
    }

    /** Stops the thread, after waiting briefly for the queued tasks to finish. */
    @Override
    public void close() {
        Threads.shutdownOrInterrupt(thread, CLOSE_WAIT_MS);
    }
}
