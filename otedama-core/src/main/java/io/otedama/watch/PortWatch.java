package io.otedama.watch;

import io.otedama.error.ErrorHandler;
import io.otedama.internal.Log;
import io.otedama.internal.Threads;
import io.otedama.internal.TwoSpeedPoll;
import io.otedama.session.FrontEnd;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;

/**
 * Closes the mining ports while there is no valid work, and reopens them when there is. A miner that keeps receiving
 * stale jobs would never fail over to its backup pool. Checks run on one background thread.
 */
public final class PortWatch implements AutoCloseable {
    private static final Log LOG = Log.of(PortWatch.class);
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    /** Applies while the ports are closed, or may have to close before the next regular check. */
    private static final Duration FAST_CHECK_INTERVAL = Duration.ofMillis(500);

    private static final long CLOSE_TIMEOUT_MS = 5_000;

    private final Duration workTimeout;
    private final LongPredicate hasWork;
    private final BooleanSupplier isAllowed;
    private final ErrorHandler errors;
    private final List<FrontEnd> frontEnds = new ArrayList<>();
    private final ScheduledExecutorService scheduler = Threads.sharedScheduler("otedama-ports");
    private boolean suspended; // guarded by this
    private boolean isWorkExpiring; // guarded by this
    private String reportedError = ""; // guarded by this
    private boolean closed; // guarded by this

    /**
     * @param workTimeout how long the ports stay open without valid work; 0 keeps them open
     * @param hasWork whether there is valid work, given the maximum age of a template in seconds
     * @param isAllowed false while a regional server must not mine, whatever work it has
     */
    public PortWatch(Duration workTimeout, LongPredicate hasWork, BooleanSupplier isAllowed, ErrorHandler errors) {
        this.workTimeout = workTimeout;
        this.hasWork = hasWork;
        this.isAllowed = isAllowed;
        this.errors = errors;
    }

    /** Starts the front ends so that miners can connect, and schedules the periodic check. */
    public void open(List<FrontEnd> frontEnds) {
        for (FrontEnd frontEnd : frontEnds) {
            frontEnd.start();
            this.frontEnds.add(frontEnd);
        }
        if (!isAllowed.getAsBoolean()) {
            check();
        }
        new TwoSpeedPoll(scheduler, FAST_CHECK_INTERVAL, this::poll).start(CHECK_INTERVAL);
    }

    private synchronized boolean poll() {
        check();
        return suspended || isWorkExpiring;
    }

    /** Closes or reopens the ports, depending on whether there is valid work. */
    public synchronized void check() {
        if (closed) {
            return;
        }
        try {
            isWorkExpiring = !workTimeout.isZero()
                    && !hasWork.test(
                            Math.max(0, workTimeout.minus(CHECK_INTERVAL).toSeconds()));
            boolean workAvailable = !isWorkExpiring || hasWork.test(workTimeout.toSeconds());
            if (!workAvailable || !isAllowed.getAsBoolean()) {
                if (!suspended) {
                    suspended = true;
                    LOG.warn(
                            workAvailable
                                    ? "The main pool has booked nothing within region.maxLag, or has changed its settings; closing the mining ports so that miners fail over"
                                    : "No valid work within workTimeout; closing the mining ports so that miners fail over. "
                                            + "They reopen when there is work again");
                }
                // Repeated on every check, since a connection may have been accepted in the meantime.
                frontEnds.forEach(FrontEnd::suspend);
            } else if (suspended) {
                frontEnds.forEach(FrontEnd::resume);
                suspended = false;
                reportedError = "";
                LOG.info("Work is available again; the mining ports are open");
            }
        } catch (RuntimeException | Error e) {
            if (!e.toString().equals(reportedError)) { // The check repeats constantly.
                reportedError = e.toString();
                errors.onError("miners' ports", e, false);
            }
        }
    }

    /** Stops accepting connections; miners that are already connected stay connected. */
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        Threads.shutdownAndWait(scheduler, CLOSE_TIMEOUT_MS);
        frontEnds.forEach(FrontEnd::drain);
    }
}
