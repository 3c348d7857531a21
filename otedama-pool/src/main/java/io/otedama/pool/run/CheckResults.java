package io.otedama.pool.run;

import io.otedama.error.ConfigurationException;
import io.otedama.error.PoolException;
import io.otedama.internal.Log;
import io.otedama.spi.PoolClock;
import io.otedama.storage.replica.Readiness;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The latest result of each of a follower's checks. One that has not run has not passed. Thread-safe. */
final class CheckResults {
    /** A check of a hung daemon takes long to fail, so its previous result expires. */
    static final Duration MAX_DAEMON_AGE = Duration.ofSeconds(40);

    /** From this many failures in quick succession, a service is crashing and not being restarted. */
    private static final int CRASH_LOOP_FAILURES = 5;

    private static final Log LOG = Log.of(CheckResults.class);

    enum Check {
        LEDGER,
        DAEMON,
        START,
        HOST,
        WALLETS,
        BACKUP
    }

    /**
     * @param failure empty if it has passed
     * @param sinceNs when this run of failures began
     * @param runs how many runs of failures have followed each other closely
     * @param failedNs when it last failed
     */
    private record Result(String failure, long sinceNs, long atNs, int runs, long failedNs) {}

    private final Map<Check, Result> results = new EnumMap<>(Check.class);
    private final Duration grace;
    private final PoolClock clock;
    private int daemonHeight;

    /** @param grace how long a check may fail before that is a health issue */
    CheckResults(Duration grace, PoolClock clock) {
        this.grace = grace;
        this.clock = clock;
    }

    /** Runs a check, and returns whether it has passed. */
    boolean run(Check check, Runnable action) {
        try {
            action.run();
            record(check, "");
            return true;
        } catch (RuntimeException e) {
            record(check, describe(e).replaceAll("\\s+", " "));
            return false;
        }
    }

    private static String describe(RuntimeException failure) {
        if (failure instanceof ConfigurationException listed) {
            return listed.problems().stream().map(Object::toString).collect(Collectors.joining("; "));
        }
        return String.valueOf(failure instanceof PoolException ? failure.getMessage() : failure);
    }

    private synchronized void record(Check check, String failure) {
        long now = clock.nanoTime();
        boolean wasReady = isReady();
        boolean hadFailed = hasFailed(check);
        Result last = results.getOrDefault(check, new Result("", now, now, 0, now));
        if (failure.isEmpty()) {
            results.put(check, new Result("", now, now, last.runs, last.failedNs));
        } else if (hadFailed) {
            results.put(check, new Result(failure, last.sinceNs, now, last.runs, now));
        } else {
            boolean hadRecovered = now - last.failedNs >= 2 * grace.toNanos();
            results.put(check, new Result(failure, now, now, hadRecovered ? 1 : last.runs + 1, now));
        }
        if (!failure.isEmpty() && !hadFailed) {
            LOG.info("This follower could not lead now; checking again: {}", failure);
        } else if (isReady() && !wasReady) {
            LOG.info("ready to take over");
        }
    }

    private boolean isReady() {
        return results.size() == Check.values().length
                && results.keySet().stream().allMatch(this::hasPassed);
    }

    synchronized boolean hasPassed(Check check) {
        Result result = results.get(check);
        return result != null && result.failure.isEmpty();
    }

    synchronized boolean hasFailed(Check check) {
        return results.containsKey(check) && !hasPassed(check);
    }

    synchronized void onDaemonHeight(int height) {
        daemonHeight = height;
    }

    synchronized Readiness readiness() {
        Result daemon = results.get(Check.DAEMON);
        boolean isCurrent = daemon != null && clock.nanoTime() - daemon.atNs <= MAX_DAEMON_AGE.toNanos();
        return new Readiness(
                isCurrent
                        && hasPassed(Check.DAEMON)
                        && hasPassed(Check.LEDGER)
                        && hasPassed(Check.START)
                        && hasPassed(Check.HOST),
                failures(result -> true),
                daemonHeight);
    }

    /** Returns the failures that have outlasted a restart of their service, or keep returning; empty if there are none. */
    synchronized String lastingFailures() {
        return failures(
                result -> result.atNs - result.sinceNs >= grace.toNanos() || result.runs >= CRASH_LOOP_FAILURES);
    }

    private String failures(Predicate<Result> filter) {
        return results.values().stream()
                .filter(result -> !result.failure.isEmpty() && filter.test(result))
                .map(Result::failure)
                .distinct()
                .collect(Collectors.joining("; "));
    }
}
