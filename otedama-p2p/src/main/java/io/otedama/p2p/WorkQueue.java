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

    /** What members' messages that wait may take in memory. */
    static final long MAX_BYTES = 64L * 1024 * 1024;

    /** Each member has so small a part of the bounds for itself, whatever the others send: who floods keeps nobody out. */
    private static final int PARTS = FederationBuilder.MAX_MEMBERS;

    private static final long CLOSE_WAIT_MS = 3_000;

    /** Room that members cannot take: blocks and templates of the pool come by ones, not by thousands. */
    private static final int OWN_ROOM = 4_096;

    /** Found blocks that overtake what waits. */
    private static final int URGENT = 256;

    private final int bound;
    private final ThreadPoolExecutor thread;
    private final LinkedBlockingQueue<Runnable> urgent = new LinkedBlockingQueue<>(URGENT);
    private final Load all = new Load();

    /** Of those that have something waiting. */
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

    /**
     * @param bound what may wait before members' messages are refused
     */
    WorkQueue(int bound) {
        this.bound = bound;
        this.thread = Threads.pool("otedama-federation", 1, 2 * bound + OWN_ROOM);
    }

    /** For the pool itself; does nothing after the end. */
    @Override
    public void execute(Runnable task) {
        var unused = Threads.offer(thread, () -> {
            for (Runnable first = urgent.poll(); first != null; first = urgent.poll()) {
                run(first);
            }
            run(task);
        });
    }

    /** Whatever it throws: what waits behind it has its turn. */
    static void run(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error e) {
            LOG.error("federation", e);
        }
    }

    /** For the pool's found blocks: waits for nothing but what is being done at this moment. */
    void executeFirst(Runnable task) {
        execute(urgent.offer(task) ? () -> {} : task);
    }

    /**
     * For members.
     *
     * @param from who has sent it
     * @param bytes what it takes in memory
     * @return false when too much waits already, and some of it is of this member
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

    /** Gives what waits a moment to be done. */
    @Override
    public void close() {
        Threads.end(thread, CLOSE_WAIT_MS);
    }
}
