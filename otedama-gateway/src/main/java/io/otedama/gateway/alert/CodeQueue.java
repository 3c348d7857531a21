package io.otedama.gateway.alert;

import io.otedama.spi.PoolClock;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The undelivered confirmation codes of one channel: the latest of each account, until it expires. Thread-safe. */
final class CodeQueue {
    /** By this failure, the retries have outlasted the usual five minutes of greylisting. */
    static final int LASTING_FAILURES = 7;

    private static final Duration FIRST_RETRY = Duration.ofSeconds(15);
    private static final int MAX_DOUBLINGS = 3;

    private final Map<String, Code> codes = new LinkedHashMap<>();
    private final PoolClock clock;

    /** @param problem why it keeps failing; null while that may be routine */
    record Code(
            String account,
            String address,
            String text,
            long issuedNs,
            long dueNs,
            int failures,
            @Nullable String problem) {}

    CodeQueue(PoolClock clock) {
        this.clock = clock;
    }

    synchronized void add(String account, String address, String text) {
        long now = clock.nanoTime();
        codes.put(account, new Code(account, address, text, now, now, 0, null));
    }

    /** Returns the code that has been due longest. */
    synchronized Optional<Code> next() {
        long now = clock.nanoTime();
        codes.values().removeIf(code -> now - code.issuedNs >= ConfirmationCodes.VALIDITY.toNanos());
        return codes.values().stream()
                .filter(code -> now - code.dueNs >= 0)
                .min(Comparator.comparingLong(code -> code.dueNs - now));
    }

    synchronized void remove(Code code) {
        codes.remove(code.account, code);
    }

    /** @param isLasting whether the server has said that a retry alone will not help */
    synchronized void failed(Code code, String reason, boolean isLasting) {
        int failures = code.failures + 1;
        boolean isProblem = isLasting || failures >= LASTING_FAILURES;
        // Codes go ahead of alerts, so hopeless ones must not use up the pace.
        long dueNs = clock.nanoTime()
                + (FIRST_RETRY.toNanos() << Math.min(code.failures, isProblem ? 2 * MAX_DOUBLINGS : MAX_DOUBLINGS));
        codes.replace(
                code.account,
                code,
                new Code(
                        code.account,
                        code.address,
                        code.text,
                        code.issuedNs,
                        dueNs,
                        failures,
                        isProblem ? reason : null));
    }

    synchronized List<String> waitingAccounts() {
        return List.copyOf(codes.keySet());
    }

    synchronized List<Undelivered> undelivered() {
        return codes.values().stream()
                .flatMap(code -> Stream.ofNullable(code.problem).map(reason -> new Undelivered(code.account, reason)))
                .toList();
    }
}
