package io.otedama.p2p;

import io.otedama.internal.Log;
import io.otedama.internal.Threads;
import io.otedama.p2p.link.PeerMemory;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;

/**
 * The federation's thread and its task queue. Tasks from peer pools are bounded; the pool's own tasks are always
 * accepted, and its found blocks have priority. Thread-safe.
 */
final class WorkQueue implements Executor, AutoCloseable {
    private static final Log LOG = Log.of(Federation.class);

    /** The bytes that each peer may queue even if the memory is full. Its next message may have any size. */
    private static final long GUARANTEED_BYTES = 64 << 10;

    /**
     * Each peer is guaranteed the task limit divided by this number, whatever the others send, so that a flooding peer
     * cannot starve them.
     */
    private static final int FAIR_SHARES = FederationBuilder.MAX_MEMBERS;

    private static final long CLOSE_WAIT_MS = 3_000;

    /**
     * Queue capacity reserved for the pool's own tasks. Its blocks and templates arrive one at a time, so this is
     * ample.
     */
    private static final int RESERVED_CAPACITY = 4_096;

    /** The capacity of the priority queue for found blocks. */
    private static final int URGENT_CAPACITY = 256;

    private final int maxTasks;
    private final ThreadPoolExecutor executor;
    private final LinkedBlockingQueue<Runnable> urgent = new LinkedBlockingQueue<>(URGENT_CAPACITY);
    private final PeerMemory memory;
    private int totalTasks;

    /** The backlog of each sender that has queued tasks. */
    private final Map<Object, Backlog> backlogBySender = new HashMap<>();

    /** The size of the current backlog. */
    private static final class Backlog {
        private int tasks;
        private long bytes;

        private void add(int taskDelta, long byteDelta) {
            tasks += taskDelta;
            bytes += byteDelta;
        }
    }

    /** @param maxTasks the number of queued tasks at which peers' messages are rejected */
    WorkQueue(int maxTasks, PeerMemory memory) {
        this.memory = memory;
        this.maxTasks = maxTasks;
        this.executor = Threads.pool("otedama-federation", 1, 2 * maxTasks + RESERVED_CAPACITY);
    }

    /** Queues one of the pool's own tasks. Does nothing after {@link #close}. */
    @Override
    public void execute(Runnable task) {
        var unused = Threads.offer(executor, () -> {
            for (Runnable first = urgent.poll(); first != null; first = urgent.poll()) {
                runLogged(first);
            }
            runLogged(task);
        });
    }

    /** Runs a task and logs anything that it throws, so that later tasks still run. */
    static void runLogged(Runnable task) {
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
     * @param sender the sender
     * @param bytes the memory that the message occupies
     * @return false if the queue is full and this sender has used up its guaranteed share
     */
    boolean offer(Object sender, int bytes, Runnable task) {
        if (!reserve(sender, bytes)) {
            return false;
        }
        execute(() -> {
            try {
                task.run();
            } finally {
                release(sender, bytes);
            }
        });
        return true;
    }

    private synchronized boolean reserve(Object sender, int bytes) {
        Backlog senderBacklog = backlogBySender.computeIfAbsent(sender, key -> new Backlog());
        boolean tooMany = totalTasks >= maxTasks && senderBacklog.tasks >= Math.max(1, maxTasks / FAIR_SHARES);
        if (tooMany) {
            return false;
        }
        if (senderBacklog.bytes < GUARANTEED_BYTES) {
            memory.add(bytes);
        } else if (!memory.tryAdd(bytes)) {
            return false;
        }
        senderBacklog.add(1, bytes);
        totalTasks++;
        return true;
    }

    private synchronized void release(Object sender, int bytes) {
        totalTasks--;
        memory.add(-bytes);
        Backlog senderBacklog = backlogBySender.get(sender);
        if (senderBacklog != null) {
            senderBacklog.add(-1, -bytes);
            if (senderBacklog.tasks == 0) {
                backlogBySender.remove(sender);
            }
        }
    }

    /** Stops the thread, after waiting briefly for the queued tasks to finish. */
    @Override
    public void close() {
        Threads.shutdownOrInterrupt(executor, CLOSE_WAIT_MS);
    }
}
