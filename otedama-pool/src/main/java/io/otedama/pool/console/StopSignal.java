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
    /** A little less than services give a pool before they kill it. */
    private static final long DRAIN_SECONDS = 55;

    /** The signals that mean it, with the exit code that a shell expects of them. */
    private static final Map<String, Integer> SIGNALS = Map.of("INT", 130, "TERM", 143);

    private final CompletableFuture<Void> requested = new CompletableFuture<>();
    private final CompletableFuture<Integer> exitCode = new CompletableFuture<>();
    private volatile boolean onlyReads;

    /** One that listens to the signals of this process, and does something last: what waits for Java's own end is not done. */
    public static StopSignal ofProcess(Runnable last) {
        StopSignal signal = new StopSignal();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> signal.drainAndHalt(last), "otedama-stop"));
        endAtTheSecond();
        return signal;
    }

    /** Java by itself ignores every signal after the first. Its class for them is no part of the platform, and may be missing. */
    private static void endAtTheSecond() {
        AtomicBoolean asked = new AtomicBoolean();
        try {
            Class<?> signal = Class.forName("sun.misc.Signal");
            Class<?> handler = Class.forName("sun.misc.SignalHandler");
            for (Map.Entry<String, Integer> one : SIGNALS.entrySet()) {
                Object ours = Proxy.newProxyInstance(
                        StopSignal.class.getClassLoader(), new Class<?>[] {handler}, (proxy, method, arguments) -> {
                            if (asked.getAndSet(true)) {
                                Runtime.getRuntime().halt(one.getValue());
                            }
                            System.exit(one.getValue());
                            return null;
                        });
                signal.getMethod("handle", signal, handler)
                        .invoke(null, signal.getConstructor(String.class).newInstance(one.getKey()), ours);
            }
        } catch (ReflectiveOperationException e) {
            return; // then it waits until the first has done its work
        }
    }

    /** Asks the command to end. */
    public void request() {
        requested.complete(null);
    }

    public boolean isRequested() {
        return requested.isDone();
    }

    /** Completes when somebody asks the command to end. */
    public CompletableFuture<Void> requested() {
        return requested.copy();
    }

    /** True as soon as somebody asks the command to end, false when nobody has within this time. */
    public boolean isRequestedWithin(Duration time) throws InterruptedException {
        try {
            requested.get(time.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (ExecutionException | TimeoutException e) {
            return false;
        }
    }

    /** As {@link #isRequestedWithin}, for a caller to which an interrupt means the same; it stays interrupted. */
    public boolean endsWithin(Duration time) {
        try {
            return isRequestedWithin(time);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    /** The command that begins now needs no time to end. */
    public void onlyReads() {
        onlyReads = true;
    }

    /** The command has ended. */
    public void finished(int code) {
        exitCode.complete(code);
    }

    /** Java would report the signal as exit code 143; a pool that drained has ended well. */
    private void drainAndHalt(Runnable last) {
        request();
        if (onlyReads && !exitCode.isDone()) {
            last.run();
            return;
        }
        int code;
        try {
            code = exitCode.get(DRAIN_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            System.err.println("Graceful shutdown did not finish within " + DRAIN_SECONDS + " s; exiting anyway");
            code = ExitCode.FAILURE;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            code = ExitCode.FAILURE;
        }
        last.run();
        System.out.flush();
        System.err.flush();
        Runtime.getRuntime().halt(code);
    }
}
