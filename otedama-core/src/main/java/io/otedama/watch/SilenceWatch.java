package io.otedama.watch;

import io.otedama.account.RegisteredAccount;
import io.otedama.error.ErrorHandler;
import io.otedama.event.EventBus;
import io.otedama.event.PoolEvent;
import io.otedama.internal.Threads;
import io.otedama.session.Worker;
import io.otedama.session.WorkerTable;
import io.otedama.spi.PoolClock;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BinaryOperator;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;

/**
 * Publishes {@link PoolEvent.WorkerSilent} and {@link PoolEvent.WorkerResumed} from a periodic scan of the workers, so
 * that shares cost nothing. Time in which the pool was down or had closed its ports counts against no worker. An event
 * for which the listeners have no room is published by a later scan. Scans run on one thread.
 */
public final class SilenceWatch implements AutoCloseable {
    /** After this long, a silent worker counts as retired and is forgotten, as the worker table may forget it. */
    static final long RETIRED_MS = TimeUnit.DAYS.toMillis(30);

    private static final long MIN_SCAN_MS = 250;
    private static final long MAX_SCAN_MS = 10_000;
    private static final long CLOSE_WAIT_MS = 5_000;

    private static final BinaryOperator<Worker> LATEST =
            BinaryOperator.maxBy(Comparator.comparingLong(SilenceWatch::lastShareMillis));

    private final WorkerTable workers;
    private final long silenceMs;
    private final BooleanSupplier isAccepting;
    private final EventBus events;
    private final PoolClock clock;
    private final ScheduledExecutorService scheduler = Threads.scheduler("otedama-silence");

    /** The time of the last share of each worker that has been reported as silent, by display name. */
    private final Map<String, Long> silentSince = new ConcurrentHashMap<>();

    /** Since when miners have been able to connect without interruption. */
    private long acceptingSinceMillis;

    private ToLongFunction<String> regionCurrentSinceMillis = server -> 0;

    /**
     * @param silence how long a worker may go without an accepted share; zero disables the watch
     * @param isAccepting whether miners can connect now
     */
    public SilenceWatch(
            WorkerTable workers, Duration silence, BooleanSupplier isAccepting, EventBus events, PoolClock clock) {
        this.workers = workers;
        this.silenceMs = silence.toMillis();
        this.isAccepting = isAccepting;
        this.events = events;
        this.clock = clock;
    }

    /**
     * Starts watching. Call before miners can connect.
     *
     * @param previousRunMillis the end of the pool's last run that was long enough to report a worker
     */
    public void start(long previousRunMillis, ErrorHandler errors) {
        if (silenceMs > 0) {
            recall(previousRunMillis);
            long intervalMs = Math.min(Math.max(silenceMs / 4, MIN_SCAN_MS), MAX_SCAN_MS);
            var unused = scheduler.scheduleWithFixedDelay(
                    () -> errors.guard("worker silence", this::scan), intervalMs, intervalMs, TimeUnit.MILLISECONDS);
        }
    }

    /**
     * Counts no time against a remote worker in which its shares could not arrive. Call before {@link #start}.
     *
     * @param currentSinceMillis returns since when a regional server's shares have been arriving on time
     */
    public void allowForRegions(ToLongFunction<String> currentSinceMillis) {
        regionCurrentSinceMillis = currentSinceMillis;
    }

    /** Marks the workers that the previous run had reported, so that they are not reported again but can resume. */
    void recall(long previousRunMillis) {
        acceptingSinceMillis = clock.epochMillis();
        forEachWorker(worker -> {
            long lastShare = lastShareMillis(worker);
            if (lastShare > 0 && previousRunMillis - lastShare >= silenceMs) {
                silentSince.put(worker.displayName(), lastShare);
            }
        });
    }

    void scan() {
        long now = clock.epochMillis();
        if (!isAccepting.getAsBoolean()) {
            acceptingSinceMillis = now;
        }
        forEachWorker(worker -> check(worker, now));
        silentSince.values().removeIf(since -> now - since >= RETIRED_MS);
    }

    /** Visits each worker's latest login: one that changes its merged-mining addresses has not gone offline. */
    private void forEachWorker(Consumer<Worker> visitor) {
        Map<String, Worker> withAddresses = new HashMap<>();
        workers.forEach(login -> {
            if (hasAddresses(login)) {
                withAddresses.merge(login.displayName(), login, LATEST);
            }
        });
        workers.forEach(login -> {
            if (!hasAddresses(login)) {
                Worker other = withAddresses.remove(login.name());
                visitor.accept(other == null ? login : LATEST.apply(login, other));
            }
        });
        withAddresses.values().forEach(visitor);
    }

    private void check(Worker worker, long now) {
        long lastShare = lastShareMillis(worker);
        if (lastShare <= 0 || !events.hasRoomForWorkerEvents()) {
            return;
        }
        String name = worker.displayName();
        Long since = silentSince.get(name);
        if (since != null && lastShare > since) {
            silentSince.remove(name);
            events.publish(new PoolEvent.WorkerResumed(now, name, worker.account(), since));
        } else if (since == null && isSilent(lastShare, now) && !mayBeDelayed(worker, now) && !isClosed(worker)) {
            silentSince.put(name, lastShare);
            events.publish(new PoolEvent.WorkerSilent(now, name, worker.account(), lastShare));
        }
    }

    private boolean isSilent(long lastShare, long now) {
        return now - Math.max(lastShare, acceptingSinceMillis) >= silenceMs && now - lastShare < RETIRED_MS;
    }

    private boolean mayBeDelayed(Worker worker, long now) {
        return !worker.region().isEmpty() && now - regionCurrentSinceMillis.applyAsLong(worker.region()) < silenceMs;
    }

    private boolean isClosed(Worker worker) {
        RegisteredAccount account = workers.accounts().find(worker.account());
        return account != null && account.settings().closed();
    }

    private static boolean hasAddresses(Worker login) {
        return login.displayName().length() < login.name().length();
    }

    private static long lastShareMillis(Worker worker) {
        return worker.statistics().lastShareMillis();
    }

    /** Returns the number of workers that are silent now. Thread-safe. */
    public int silentWorkers() {
        return silentSince.size();
    }

    @Override
    public void close() {
        Threads.shutdownOrInterrupt(scheduler, CLOSE_WAIT_MS);
    }
}
