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

    private final LongSupplier skippedNs;
    private final Map<Thread, Loop> loops = new HashMap<>();

    private static final class Loop {
        private boolean isPaused;
        private boolean isWoken;
        private long dueNs;

        /** All the time that had been skipped when the current iteration began. */
        private long earlierSkipsNs;

        Loop(long earlierSkipsNs) {
            this.earlierSkipsNs = earlierSkipsNs;
        }
    }

    PausedLoops(LongSupplier skippedNs) {
        this.skippedNs = skippedNs;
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

    /** Time that was skipped during an iteration counts towards its pause, or a slow thread would miss its turn after a jump. */
    private synchronized Loop enter(long pauseNs) {
        Loop loop = loops.computeIfAbsent(Thread.currentThread(), thread -> new Loop(skippedNs.getAsLong()));
        loop.isPaused = true;
        loop.dueNs = System.nanoTime() + loop.earlierSkipsNs + pauseNs;
        notifyAll();
        return loop;
    }

    /** Returns whether {@link #runDue} ended the pause. Its interrupt must not reach the pool's code. */
    private synchronized boolean leave(Loop loop) {
        boolean wasWoken = loop.isWoken;
        loop.earlierSkipsNs = skippedNs.getAsLong();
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
        long now = System.nanoTime() + skippedNs.getAsLong();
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
