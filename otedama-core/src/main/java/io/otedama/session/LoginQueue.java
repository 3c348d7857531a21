package io.otedama.session;

import io.otedama.annotation.Internal;
import io.otedama.health.HealthCode;
import io.otedama.internal.Calls;
import io.otedama.internal.Plurals;
import io.otedama.internal.Threads;
import io.otedama.internal.Timeouts;
import io.otedama.security.AddressRange;
import io.otedama.security.Source;
import io.otedama.spi.Admission;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.MinerAuthenticator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadFactory;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Calls an application's authenticator, which may block, on threads that start on demand. The miners' addresses take
 * turns, and none gets every thread or the whole queue. A login that exceeds a limit gets {@link #TRY_AGAIN}.
 * Thread-safe.
 *
 * <p>Waiting and calling have separate deadlines. With a common one, every call in an overload would start just before
 * it expires, and no login would succeed.
 */
@Internal
public final class LoginQueue implements MinerAuthenticator, AutoCloseable {
    /** The result of a login that could not be checked. It does not count as a failed login. */
    public static final Admission TRY_AGAIN =
            Admission.unavailable("the pool cannot check logins right now; try again later");

    static final int MAX_CALLS = 16;
    static final int MAX_CALLS_PER_ADDRESS = 12;
    static final int MAX_WAITING = 32_768;
    static final int MAX_WAITING_PER_ADDRESS = 4_096;
    static final Duration CALL_TIMEOUT = Duration.ofSeconds(10);
    static final Duration WAIT_TIMEOUT = Duration.ofSeconds(30);

    /** A rejected miner retries more often than this, so a health issue lasts as long as its cause. */
    static final Duration REPORTED_FOR = Duration.ofMinutes(1);

    private static final String COMPONENT = "authenticator";
    private static final long EXPIRY_INTERVAL_MS = 250;
    private static final long CLOSE_MS = 1_000;

    private final MinerAuthenticator delegate;
    private final String name;
    private final int maxNameChars;
    private final LongSupplier nanoTime;
    private final ExecutorService threads = Threads.pool("otedama-login", MAX_CALLS, MAX_CALLS);
    private final ThreadFactory aborters = Threads.expendables("otedama-login-abort");

    /** The logins of each address that has any, in the order of the addresses' turns. */
    private final Map<Object, Set<Login>> waiting = new LinkedHashMap<>();

    private final Set<Login> running = new HashSet<>();
    private int waitingCount;
    private long lastResponseNs;
    private @Nullable Long lastTimeoutNs;
    private @Nullable Long lastOverloadNs;
    private @Nullable Failures failures;
    private boolean isExpiryScheduled;
    private boolean closed;

    /** A series of calls that could not check their login, with no admission in between. */
    private record Failures(long firstNs, long lastNs) {}

    /**
     * @param delegate must report its own exceptions
     * @param name the application's authenticator, as health names it
     * @param nanoTime real time, because a simulated clock would expire a call that has just started
     */
    public LoginQueue(MinerAuthenticator delegate, String name, LongSupplier nanoTime) {
        this.delegate = delegate;
        this.name = name;
        this.maxNameChars = delegate.maxNameChars();
        this.nanoTime = nanoTime;
        this.lastResponseNs = nanoTime.getAsLong();
    }

    /** Queues a login and never blocks. Cancelling the result withdraws a login that is still waiting. */
    CompletableFuture<Admission> submit(String remoteAddress, String user, String password) {
        Login login = new Login(sourceOf(remoteAddress), user, password);
        if (!enqueue(login)) {
            return CompletableFuture.completedFuture(TRY_AGAIN);
        }
        var unused = login.result.whenComplete((admission, cancelled) -> withdraw(login));
        return login.result;
    }

    @Override
    public Admission admit(String user, String password) {
        return submit("", user, password).join();
    }

    @Override
    public int maxNameChars() {
        return maxNameChars;
    }

    /** Groups IPv6 addresses as the guard does. A front end may also give a text that is no address. */
    private static Object sourceOf(String address) {
        return address.indexOf(':') < 0
                ? address
                : Calls.<Object>parsed(
                                () -> Source.of(AddressRange.parse(address).firstAddress()))
                        .orElse(address);
    }

    private synchronized boolean enqueue(Login login) {
        if (closed) {
            return false;
        }
        if (waitingCount >= MAX_WAITING
                || waiting.getOrDefault(login.source, Set.of()).size() >= MAX_WAITING_PER_ADDRESS) {
            lastOverloadNs = login.sinceNs;
            return false;
        }
        waiting.computeIfAbsent(login.source, source -> new LinkedHashSet<>()).add(login);
        waitingCount++;
        scheduleExpiry();
        startCalls();
        return true;
    }

    private synchronized void withdraw(Login login) {
        Set<Login> logins = waiting.get(login.source);
        if (logins != null && logins.remove(login)) {
            waitingCount--;
            if (logins.isEmpty()) {
                waiting.remove(login.source);
            }
        }
    }

    private void startCalls() {
        long now = nanoTime.getAsLong();
        for (Login next = nextInTurn(); next != null; next = nextInTurn()) {
            threads.execute(next); // First, so that the login still expires if no thread can be created.
            withdraw(next);
            Set<Login> rest = waiting.remove(next.source);
            if (rest != null) {
                waiting.put(next.source, rest);
            }
            next.sinceNs = now;
            running.add(next);
        }
    }

    private @Nullable Login nextInTurn() {
        if (closed || running.size() >= MAX_CALLS) {
            return null;
        }
        for (Set<Login> logins : waiting.values()) {
            Login first = logins.iterator().next();
            if (running.stream()
                            .filter(call -> call.source.equals(first.source))
                            .count()
                    < MAX_CALLS_PER_ADDRESS) {
                return first;
            }
        }
        return null;
    }

    private synchronized void onReturned(Login login) {
        running.remove(login);
        if (!login.isOverdue) {
            lastResponseNs = nanoTime.getAsLong();
            lastTimeoutNs = null;
            trackFailures(login.admission, lastResponseNs);
        }
        startCalls();
    }

    /** A rejection proves no recovery, because a malformed name or a wrong pool password needs no database. */
    private void trackFailures(Admission result, long now) {
        if (!(result instanceof Admission.Refused rejection)) {
            failures = null;
        } else if (!rejection.loginFailed()) {
            failures = new Failures(failures != null && isRecent(failures.lastNs) ? failures.firstNs : now, now);
        }
    }

    private void scheduleExpiry() {
        if (!isExpiryScheduled && !closed && waitingCount + running.size() > 0) {
            Timeouts.after(EXPIRY_INTERVAL_MS).execute(() -> findExpired().forEach(Login::reject));
            isExpiryScheduled = true;
        }
    }

    private synchronized List<Login> findExpired() {
        isExpiryScheduled = false;
        scheduleExpiry();
        long now = nanoTime.getAsLong();
        List<Login> expired = new ArrayList<>();
        // Behind an authenticator that responds to nobody, a longer wait only keeps miners from their backup pool.
        boolean isStalled = now - lastResponseNs >= CALL_TIMEOUT.toNanos();
        long maxWaitNs = (isStalled ? CALL_TIMEOUT : WAIT_TIMEOUT).toNanos();
        for (Set<Login> logins : waiting.values()) {
            logins.stream().takeWhile(login -> now - login.sinceNs >= maxWaitNs).forEach(expired::add);
        }
        expired.forEach(this::withdraw);
        if (!expired.isEmpty() && !isStalled) {
            lastOverloadNs = now;
        }
        for (Login call : running) {
            if (!call.isOverdue && now - call.sinceNs >= CALL_TIMEOUT.toNanos()) {
                call.isOverdue = true;
                lastTimeoutNs = now;
                expired.add(call);
            }
        }
        return expired;
    }

    /** Returns the health issue, or null if there is none. */
    public synchronized @Nullable ComponentHealth health() {
        long stuck = running.stream().filter(call -> call.isOverdue).count();
        if (stuck > 0 || isRecent(lastTimeoutNs)) {
            return ComponentHealth.degraded(
                            COMPONENT,
                            "authenticator " + name + " did not respond within " + CALL_TIMEOUT.toSeconds() + " s"
                                    + (stuck == 0
                                            ? ""
                                            : "; " + Plurals.count(stuck, "call has", "calls have") + " not returned"))
                    .dueTo(
                            HealthCode.AUTHENTICATOR_HUNG,
                            "Check the database or service that it queries, and give its calls a timeout. A thread dump shows where the login threads wait. If they never return, restart the pool.");
        }
        if (failures != null
                && isRecent(failures.lastNs)
                && failures.lastNs - failures.firstNs >= CALL_TIMEOUT.toNanos()) {
            return ComponentHealth.degraded(
                            COMPONENT, "authenticator " + name + " keeps failing, and has admitted nobody since")
                    .dueTo(
                            HealthCode.AUTHENTICATOR_FAILING,
                            "Check the database or service that it queries. The log or the application's error handler has the cause.");
        }
        return isRecent(lastOverloadNs)
                ? ComponentHealth.degraded(
                                COMPONENT,
                                "authenticator " + name
                                        + " fell behind in the last minute, and logins were told to try again")
                        .dueTo(
                                HealthCode.AUTHENTICATOR_OVERLOADED,
                                "Make it faster, for example by caching verified passwords. If the log shows one address flooding it, ban that address.")
                : null;
    }

    private boolean isRecent(@Nullable Long eventNs) {
        return eventNs != null && nanoTime.getAsLong() - eventNs < REPORTED_FOR.toNanos();
    }

    /** Responds to every open and later login with {@link #TRY_AGAIN}. Never blocks. */
    public void stopAccepting() {
        List<Login> open = new ArrayList<>();
        synchronized (this) {
            closed = true;
            open.addAll(running);
            waiting.values().forEach(open::addAll);
        }
        open.forEach(login -> login.result.complete(TRY_AGAIN));
    }

    /** Waits briefly for the running calls, and then interrupts them. */
    @Override
    public void close() {
        stopAccepting();
        Threads.shutdownOrInterrupt(threads, CLOSE_MS);
    }

    /** One login. Its result is never completed under the queue's lock, because that runs a front end's code. */
    private final class Login implements Runnable {
        final Object source;
        final CompletableFuture<Admission> result = new CompletableFuture<>();
        private final FutureTask<?> call;
        private Admission admission = TRY_AGAIN;

        /** When it was queued, and later when its call started. */
        long sinceNs = nanoTime.getAsLong();

        volatile boolean isOverdue;

        Login(Object source, String user, String password) {
            this.source = source;
            this.call = new FutureTask<>(() -> admission = delegate.admit(user, password));
        }

        @Override
        public void run() {
            call.run();
            try {
                onReturned(this);
            } finally {
                result.complete(isOverdue ? TRY_AGAIN : admission);
            }
        }

        void reject() {
            result.complete(TRY_AGAIN);
            if (isOverdue) {
                // An interrupt closes the thread's file channel, and that waits for the system call that hangs.
                aborters.newThread(() -> call.cancel(true)).start();
            }
        }
    }
}
