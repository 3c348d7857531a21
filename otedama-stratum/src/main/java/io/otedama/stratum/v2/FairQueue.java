package io.otedama.stratum.v2;

import io.otedama.internal.Threads;
import io.otedama.security.Source;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Executor;

/**
 * Runs the tasks of several addresses in turn, so that a peer with many waiting tasks delays another by one. A peer that fills the
 * queue locks only itself out. Thread-safe.
 */
final class FairQueue {
    /** The tasks that an address may have waiting in a full queue: as many as one connection has in progress. */
    static final int MIN_SHARE = 4;

    /** How far those tasks may take the queue above its size. */
    static final int OVERFLOW_FACTOR = 8;

    private final int size;
    private final Executor thread;

    /** In the order of their turns. Guarded by this. */
    private final Map<Source, Queue<Runnable>> waiting = new LinkedHashMap<>();

    private int tasks;

    /** Creates a queue with its own thread, which exits when it is idle. */
    FairQueue(String threadName, int size) {
        this(Threads.pool(threadName, 1, OVERFLOW_FACTOR * size), size);
    }

    FairQueue(Executor thread, int size) {
        this.thread = thread;
        this.size = size;
    }

    /** Returns false if the queue has no room for another task of this address. */
    synchronized boolean offer(Source peer, Runnable task) {
        Queue<Runnable> own = waiting.get(peer);
        boolean isWithinShare = own == null || own.size() < MIN_SHARE;
        if (tasks >= (isWithinShare ? OVERFLOW_FACTOR * size : size) || !Threads.offer(thread, this::runNext)) {
            return false;
        }
        waiting.computeIfAbsent(peer, key -> new ArrayDeque<>()).add(task);
        tasks++;
        return true;
    }

    private void runNext() {
        takeNext().run();
    }

    private synchronized Runnable takeNext() {
        Iterator<Map.Entry<Source, Queue<Runnable>>> turns = waiting.entrySet().iterator();
        Map.Entry<Source, Queue<Runnable>> first = turns.next();
        Source peer = first.getKey();
        Queue<Runnable> own = first.getValue();
        turns.remove();
        Runnable task = own.remove();
        if (!own.isEmpty()) {
            waiting.put(peer, own);
        }
        tasks--;
        return task;
    }
}
