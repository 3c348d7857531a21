package io.otedama.pool.console;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Turns SIGINT and SIGTERM into a graceful shutdown of the running command, and makes the process exit with that
 * command's own exit code. Thread-safe.
 *
 * <pre>
 *   signal --&gt; shutdown hook --request--&gt; command drains --finished(code)--&gt; hook halts with that code
 * </pre>
 *
 * A second signal ends the process at once. A read-only command has nothing to drain, so the JVM exits with its usual code for the signal.
 */
public final class StopSignal {
    /** The graceful shutdown timeout; slightly less than service managers wait before they kill a pool. */
    private static final long DRAIN_TIMEOUT_SECONDS = 55;

    /** The signals that request a stop, each with the exit code that a shell expects for it. */
    private static final Map<String, Integer> SIGNALS = Map.of("INT", 130, "TERM", 143);

    private final CompletableFuture<Void> requested = new CompletableFuture<>();
    private final CompletableFuture<Integer> exitCode = new CompletableFuture<>();
    private volatile boolean readOnly;

    /**
     * Creates a stop signal that is triggered by this process's signals.
     *
     * @param cleanup the cleanup to run just before the JVM is halted, which skips the JVM's own exit actions
     */
    public static StopSignal ofProcess(Runnable cleanup) {
        StopSignal signal = new StopSignal();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> signal.drainAndHalt(cleanup), "otedama-stop"));
        haltOnSecondSignal();
        return signal;
    }

    /**
     * Installs handlers that halt the process on a second signal, which the JVM would otherwise ignore. Uses reflection
     * because {@code sun.misc.Signal} is not a standard API and may be missing.
     */
    private static void haltOnSecondSignal() {
        AtomicBoolean signalled = new AtomicBoolean();
        try {
            Class<?> signal = Class.forName("sun.misc.Signal");
            Class<?> handler = Class.forName("sun.misc.SignalHandler");
            for (Map.Entry<String, Integer> entry : SIGNALS.entrySet()) {
                Object signalHandler = Proxy.newProxyInstance(
                        StopSignal.class.getClassLoader(), new Class<?>[] {handler}, (proxy, method, arguments) -> {
                            if (signalled.getAndSet(true)) {
                                Runtime.getRuntime().halt(entry.getValue());
                            }
                            System.exit(entry.getValue());
                            return null;
                        });
                signal.getMethod("handle", signal, handler)
                        .invoke(null, signal.getConstructor(String.class).newInstance(entry.getKey()), signalHandler);
            }
        } catch (ReflectiveOperationException e) {
            return; // Without the handlers, a second signal is ignored and the graceful shutdown continues.
        }
    }

    /** Requests the command to stop. */
    public void request() {
        requested.complete(null);
    }

    public boolean isRequested() {
        return requested.isDone();
    }

    /** Returns a future that completes when a stop is requested. */
    public CompletableFuture<Void> requested() {
        return requested.copy();
    }

    /** Waits for a stop request. Returns true as soon as there is one, or false after the timeout. */
    public boolean isRequestedWithin(Duration timeout) throws InterruptedException {
        try {
            requested.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (ExecutionException | TimeoutException e) {
            return false;
        }
    }

    /**
     * Like {@link #isRequestedWithin}, but treats an interrupt as a stop request and keeps the thread's interrupt flag
     * set.
     */
    public boolean awaitStopOrInterrupt(Duration timeout) {
        try {
            return isRequestedWithin(timeout);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    /** Marks the command that is starting as read-only, so that it needs no graceful shutdown. */
    public void markReadOnly() {
        readOnly = true;
    }

    /** Records the exit code of the finished command. */
    public void finished(int code) {
        exitCode.complete(code);
    }

    /**
     * Waits for the command to finish, then halts the JVM with its exit code. The JVM would report the signal as exit
     * code 143, although a pool that drained has stopped cleanly.
     */
    private void drainAndHalt(Runnable cleanup) {
        request();
        if (readOnly && !exitCode.isDone()) {
            cleanup.run();
            return;
        }
        int code;
        try {
            code = exitCode.get(DRAIN_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            System.err.println(
                    "Graceful shutdown did not finish within " + DRAIN_TIMEOUT_SECONDS + " s; exiting anyway");
            code = ExitCode.FAILURE;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            code = ExitCode.FAILURE;
        }
        cleanup.run();
        System.out.flush();
        System.err.flush();
        Runtime.getRuntime().halt(code);
    }
}
