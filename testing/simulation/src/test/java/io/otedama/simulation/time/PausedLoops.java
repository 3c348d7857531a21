package io.otedama.simulation.time;

import io.otedama.internal.Timeline.Signal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/** The pool's polling loops. A pause lasts until its signal arrives or {@link #runDue} ends it. Thread-safe. */
final class PausedLoops {
    private static final long FOREVER_NS = Long.MAX_VALUE / 4;

    /** A thread that has ended notifies nobody. */
    private static final long EXIT_CHECK_MS = 2;

    private final LongSupplier nanoTime;
    private final Map<Thread, Loop> loops = new HashMap<>();

    private static final class Loop {
        private boolean isPaused;
        private boolean isWoken;
        private long dueNs;
    }

    PausedLoops(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    boolean pause(long pauseNs, Signal signal) throws InterruptedException {
        Loop loop = enter(pauseNs);
        boolean isSignalled;
        try {
            isSignalled = signal.await(FOREVER_NS);
        } catch (InterruptedException e) {
            if (leave(loop)) {
                return false;
            }
            throw e;
        }
        leave(loop);
        return isSignalled;
    }

    private synchronized Loop enter(long pauseNs) {
        Loop loop = loops.computeIfAbsent(Thread.currentThread(), thread -> new Loop());
        loop.isPaused = true;
        loop.dueNs = nanoTime.getAsLong() + pauseNs;
        notifyAll();
        return loop;
    }

    /** Returns whether {@link #runDue} ended the pause. Its interrupt must not reach the pool's code. */
    private synchronized boolean leave(Loop loop) {
        boolean wasWoken = loop.isWoken;
        loop.isPaused = false;
        loop.isWoken = false;
        if (wasWoken) {
            Thread.interrupted();
        }
        return wasWoken;
    }

    /** Runs one iteration of each loop that is due, and returns when all are paused again. */
    synchronized void runDue() {
        awaitPaused();
        long now = nanoTime.getAsLong();
        loops.forEach((thread, loop) -> {
            if (now - loop.dueNs >= 0) {
                loop.isWoken = true;
                thread.interrupt();
            }
        });
        awaitPaused();
    }

    private void awaitPaused() {
        long endNs = System.nanoTime() + SimulatedTime.PATIENCE.toNanos();
        for (List<String> busy = busyThreads(); !busy.isEmpty(); busy = busyThreads()) {
            SimulatedTime.failAfter(endNs, busy + " did not finish an iteration");
            try {
                wait(EXIT_CHECK_MS);
            } catch (InterruptedException e) {
                throw new AssertionError("the simulation was interrupted", e);
            }
        }
    }

    private List<String> busyThreads() {
        loops.keySet().removeIf(thread -> !thread.isAlive());
        return loops.entrySet().stream()
                .filter(entry -> !entry.getValue().isPaused || entry.getValue().isWoken)
                .map(entry -> entry.getKey().getName())
                .toList();
    }
}
