package io.otedama.node.rpc;

import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.circuitbreaker.CircuitBreaker.State;
import io.github.resilience4j.circuitbreaker.CircuitBreakerConfig;
import io.github.resilience4j.circuitbreaker.CircuitBreakerConfig.SlidingWindowType;
import io.github.resilience4j.circuitbreaker.internal.CircuitBreakerStateMachine;
import io.github.resilience4j.core.IntervalFunction;
import io.otedama.annotation.Internal;
import io.otedama.error.NodeException;
import io.otedama.error.PoolException;
import io.otedama.internal.Log;
import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The circuit breaker of one daemon. After repeated failures it blocks further calls, lets a single probe through after
 * a pause, and closes again when the probe succeeds.
 *
 * <p>The breaker starts closed and opens after too many failures. When the pause is over it becomes half-open and
 * sends the probe: a response closes it, while a failure opens it again and doubles the pause. {@code URGENT} calls,
 * such as block submissions, are sent even while it is open, and a response to one also closes it.
 *
 * <p>A failure is a call without a usable response: no connection, a time-out, or HTTP 5xx without a JSON-RPC error.
 * JSON-RPC errors and rejected credentials count as responses, since the daemon is running and waiting would not help.
 * Calls aborted by the client are not counted. Thread-safe; owns no threads.
 */
@Internal
public final class CallCircuit implements CallGate {
    private static final Log LOG = Log.of(CallCircuit.class);
    private static final int HALF_OPEN_PROBES = 1;
    private static final int PERCENT = 100;

    private final CircuitBreaker breaker;
    private final LongSupplier nanoTime;
    private volatile Failure lastFailure = new Failure("", 0);
    private volatile boolean responded;
    private volatile long respondedNs;

    private record Failure(String message, long atNs) {}

    private enum Outcome {
        ANSWERED,
        FAILED,
        NOTHING
    }

    /**
     * Creates a closed circuit breaker.
     *
     * @param name the daemon's name, without secrets
     * @param nanoTime a monotonic clock
     */
    public CallCircuit(String name, CircuitLimits limits, LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        InstantSource time = () -> Instant.EPOCH.plusNanos(nanoTime.getAsLong());
        this.breaker = newBreaker(
                name,
                CircuitBreakerConfig.custom()
                        .slidingWindow(limits.window(), limits.minimumCalls(), SlidingWindowType.COUNT_BASED)
                        .failureRateThreshold(limits.failurePercent())
                        .permittedNumberOfCallsInHalfOpenState(HALF_OPEN_PROBES)
                        .waitIntervalFunctionInOpenState(IntervalFunction.ofExponentialBackoff(
                                limits.openFirst(), CircuitLimits.OPEN_FACTOR, limits.openMax())),
                time.withZone(ZoneOffset.UTC));
        breaker.getEventPublisher().onStateTransition(event -> {
            switch (event.getStateTransition()) {
                case CLOSED_TO_OPEN ->
                    LOG.warn(
                            "{}; circuit breaker opened, only probes and block submissions are sent",
                            lastFailure.message());
                case HALF_OPEN_TO_CLOSED, OPEN_TO_CLOSED -> LOG.info("{} responds again; circuit breaker closed", name);
                default -> LOG.debug("{}: {}", name, event.getStateTransition());
            }
        });
    }

    private static CircuitBreaker newBreaker(String name, CircuitBreakerConfig.Builder config, Clock clock) {
        try {
            return CircuitBreaker.of(name, config.clock(clock).build());
        } catch (NoSuchMethodError older) { // Older versions of resilience4j take the clock in a constructor.
            try {
                return CircuitBreakerStateMachine.class
                        .getConstructor(String.class, CircuitBreakerConfig.class, Clock.class)
                        .newInstance(name, config.build(), clock);
            } catch (ReflectiveOperationException e) {
                older.addSuppressed(e);
                throw older;
            }
        }
    }

    @Override
    public <T> T pass(Kind kind, Supplier<T> call) {
        switch (kind) {
            case PATIENT -> {
                if (breaker.getState() != State.CLOSED) {
                    throw circuitOpenException();
                }
                return call.get();
            }
            case USUAL -> {
                if (!breaker.tryAcquirePermission()) {
                    throw circuitOpenException();
                }
            }
            case URGENT -> {} // The breaker must never block a block submission.
        }
        return callAndRecord(kind, call);
    }

    private <T> T callAndRecord(Kind kind, Supplier<T> call) {
        Outcome outcome = Outcome.NOTHING;
        try {
            T result = call.get();
            outcome = Outcome.ANSWERED;
            return result;
        } catch (PoolException e) {
            outcome = classify(e);
            if (outcome == Outcome.FAILED) {
                lastFailure = new Failure(String.valueOf(e.getMessage()), nanoTime.getAsLong());
                breaker.onError(0, TimeUnit.NANOSECONDS, e);
            }
            throw e;
        } finally {
            if (outcome == Outcome.ANSWERED) {
                recordResponse();
            } else if (outcome == Outcome.NOTHING && kind == Kind.USUAL) {
                breaker.releasePermission();
            }
        }
    }

    private static Outcome classify(PoolException e) {
        if (e instanceof RpcException || e instanceof UnauthorizedException || e instanceof ForbiddenException) {
            return Outcome.ANSWERED;
        }
        if (e instanceof BrokenOffException) {
            return Outcome.NOTHING;
        }
        if (e instanceof NodeException) {
            return Outcome.FAILED;
        }
        // The caller may have wrapped the node's exception.
        return e.getCause() instanceof NodeException cause ? classify(cause) : Outcome.ANSWERED;
    }

    private void recordResponse() {
        respondedNs = nanoTime.getAsLong();
        responded = true;
        breaker.onSuccess(0, TimeUnit.NANOSECONDS);
        if (breaker.getState() == State.OPEN) {
            breaker.transitionToClosedState();
        }
    }

    private CircuitOpenException circuitOpenException() {
        return new CircuitOpenException(lastFailure.message());
    }

    /** Returns a snapshot of the breaker's state. */
    public CircuitState state() {
        CircuitBreaker.Metrics metrics = breaker.getMetrics();
        int calls = metrics.getNumberOfBufferedCalls();
        int rate = calls == 0 ? 0 : metrics.getNumberOfFailedCalls() * PERCENT / calls;
        Failure failure = lastFailure;
        return new CircuitState(
                stateName(breaker.getState()), rate, failure.message(), failure.atNs(), responded, respondedNs);
    }

    private static String stateName(State state) {
        return switch (state) {
            case OPEN, FORCED_OPEN -> "open";
            case HALF_OPEN -> "half-open";
            default -> CircuitState.CLOSED;
        };
    }

    @Override
    public String toString() {
        return "circuit of " + breaker.getName() + ": " + stateName(breaker.getState());
    }
}
