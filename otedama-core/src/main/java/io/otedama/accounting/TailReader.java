package io.otedama.accounting;

import io.otedama.internal.Threads;
import java.util.Arrays;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A background thread that prefetches the shares about to leave the payout windows of a running pool. It affects only
 * speed: if it is absent, slow or has failed, the ledger's thread reads the shares itself. The thread is started when
 * the first window is opened, so it does not exist under schemes without a window. A replay does not use it.
 *
 * <p>{@code add}, {@code remove} and {@code wake} are called on the ledger's thread; {@code start} and {@code stop} by
 * the component that manages that thread.
 */
final class TailReader implements Runnable {
    private static final long JOIN_TIMEOUT_MS = TimeUnit.SECONDS.toMillis(5);

    private volatile ReadAhead[] tails = {};
    private volatile @Nullable Thread thread;
    private volatile boolean stopped;
    private @Nullable ThreadFactory threadFactory;

    /** Enables prefetching. The thread starts as soon as there is a tail to read. */
    synchronized void start(ThreadFactory factory) {
        threadFactory = factory;
        startIfNeeded();
    }

    private void startIfNeeded() {
        ThreadFactory factory = threadFactory;
        if (factory != null && thread == null && tails.length > 0) {
            Thread reader = factory.newThread(this);
            thread = reader;
            reader.start();
        }
    }

    synchronized void add(ReadAhead tail) {
        ReadAhead[] extended = Arrays.copyOf(tails, tails.length + 1);
        extended[tails.length] = tail;
        tails = extended;
        startIfNeeded();
        wake();
    }

    synchronized void remove(ReadAhead tail) {
        tails = Arrays.stream(tails).filter(t -> t != tail).toArray(ReadAhead[]::new);
        tail.close();
    }

    /** Signals that there is room to prefetch more shares. */
    void wake() {
        LockSupport.unpark(thread);
    }

    @Override
    public void run() {
        while (!stopped) {
            boolean hasMore = false;
            for (ReadAhead tail : tails) {
                hasMore |= !stopped && tail.fillOne();
            }
            if (!hasMore && !stopped) {
                LockSupport.park(this);
            }
        }
        release();
    }

    /** Stops the thread and closes its journal cursors. The tails remain usable without prefetching. */
    void stop() {
        Thread reader;
        synchronized (this) {
            threadFactory = null;
            stopped = true;
            reader = thread;
        }
        if (reader != null) {
            LockSupport.unpark(reader);
            // This times out only if the disk hangs; the thread then exits as soon as the disk responds.
            Threads.join(reader, JOIN_TIMEOUT_MS);
        }
        release();
    }

    private void release() {
        for (ReadAhead tail : tails) {
            tail.release();
        }
    }
}
