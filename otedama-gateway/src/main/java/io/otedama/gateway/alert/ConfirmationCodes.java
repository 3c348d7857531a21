package io.otedama.gateway.alert;

import io.otedama.error.ConfigurationException;
import io.otedama.spi.PoolClock;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;

/** The changes that wait for their code, one per account. They are kept in memory only. Not thread-safe. */
final class ConfirmationCodes {
    static final Duration VALIDITY = Duration.ofHours(1);
    static final int MAX_ATTEMPTS = 5;

    /** For one account, and for one address. */
    static final int MAX_PER_DAY = 10;

    static final int MAX_PER_DAY_IN_ALL = 5_000;

    private static final long DAY_NS = Duration.ofDays(1).toNanos();

    private final SecureRandom random = new SecureRandom();
    private final Deque<Code> lastDay = new ArrayDeque<>();
    private final Map<String, Code> waiting = new HashMap<>();
    private final PoolClock clock;

    private final class Code {
        final String digits = String.format(Locale.ROOT, "%08d", random.nextInt(100_000_000));
        final long issuedNs = clock.nanoTime();
        final String account;
        final String mailbox;
        final Runnable change;
        int attempts;

        Code(String account, String address, Runnable change) {
            this.account = account;
            this.mailbox = address.toLowerCase(Locale.ROOT).replaceFirst("\\+.*@", "@");
            this.change = change;
        }

        long ageNs() {
            return clock.nanoTime() - issuedNs;
        }
    }

    ConfirmationCodes(PoolClock clock) {
        this.clock = clock;
    }

    /** Returns the code that makes the change. */
    String issue(String account, String address, Runnable change) {
        while (!lastDay.isEmpty() && lastDay.getFirst().ageNs() >= DAY_NS) {
            Code old = lastDay.removeFirst();
            waiting.remove(old.account, old);
        }
        Code code = new Code(account, address, change);
        requireFewerThan(MAX_PER_DAY, earlier -> earlier.account.equals(account));
        requireFewerThan(MAX_PER_DAY, earlier -> earlier.mailbox.equals(code.mailbox));
        requireFewerThan(MAX_PER_DAY_IN_ALL, earlier -> true);
        lastDay.addLast(code);
        waiting.put(account, code);
        return code.digits;
    }

    private void requireFewerThan(int limit, Predicate<Code> counts) {
        List<Code> counted = lastDay.stream().filter(counts).toList();
        if (counted.size() >= limit) {
            throw new TooManyCodesException(
                    Duration.ofNanos(DAY_NS - counted.get(0).ageNs()));
        }
    }

    /** Makes the change. If that fails, the code stays valid. */
    void redeem(String account, String typed) {
        Code code = waiting.get(account);
        if (code == null || code.attempts >= MAX_ATTEMPTS || code.ageNs() >= VALIDITY.toNanos()) {
            throw new ConfigurationException("code", "has expired", "Request a new one");
        }
        if (!code.digits.equals(typed.replaceAll("[\\s\\p{Z}]", ""))) {
            code.attempts++;
            throw new ConfigurationException("code", "is wrong", "Enter the eight digits from the latest message");
        }
        code.change.run();
        waiting.remove(account);
    }
}
