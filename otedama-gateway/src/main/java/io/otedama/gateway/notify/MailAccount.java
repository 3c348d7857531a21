package io.otedama.gateway.notify;

import io.otedama.spi.PoolClock;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * A login at a mail server. Its provider limits it as a whole, so everybody who sends through it shares one connection, one pace, one
 * pause and one daily quota, and the operator has precedence in each. Thread-safe.
 */
final class MailAccount implements AutoCloseable {
    /** With the operator's burst, this makes the 30 messages a minute that Microsoft 365 allows. */
    static final Duration SPACING = Duration.ofSeconds(3);

    static final Duration MAX_IDLE = Duration.ofMinutes(1);

    /** The refusal may have been caused by one customer's message. */
    private static final Duration MAX_OPERATOR_PAUSE = Duration.ofMinutes(1);

    private static final int OPERATOR_BURST = 10;
    private static final int URGENT_BURST = 5;
    private static final int URGENT_QUOTA_PERCENT = 90;
    private static final int BULK_QUOTA_PERCENT = 80;

    private final Key key;
    private final int timeoutMs;
    private final PoolClock clock;
    private final ServerPause pause;
    private final DailyQuota quota;
    private final List<TargetQueue> operators = new CopyOnWriteArrayList<>();
    private volatile @Nullable MailConnection connection;
    private volatile boolean isSending;
    private volatile boolean isClosed;
    private boolean wasRefused;
    private long usedNs;

    /** When the attempts so far would have ended, if each had taken {@link #SPACING}. */
    private long pacedNs;

    record Key(URI server, UrlLogin login) {
        static Key of(NotifyTarget target) {
            UrlLogin login = UrlLogin.forMail(target);
            return new Key(
                    UrlLogin.removedFrom(target.server()), login.password().isEmpty() ? new UrlLogin("", "") : login);
        }

        String storedName() {
            return Integer.toHexString((server + login.user()).hashCode());
        }
    }

    MailAccount(Key key, int timeoutMs, PoolClock clock) {
        this.key = key;
        this.timeoutMs = timeoutMs;
        this.clock = clock;
        this.pause = new ServerPause(clock);
        this.quota = new DailyQuota(key.server().getHost(), key.login().user(), clock);
        this.pacedNs = clock.nanoTime();
    }

    /** The queue must run under this account's monitor. */
    void givePrecedenceTo(TargetQueue operator) {
        operators.add(operator);
    }

    synchronized boolean admitsOperator() {
        return pause.isOver(MAX_OPERATOR_PAUSE) && hasRoom(OPERATOR_BURST);
    }

    /** Sends what waits for the operator, and returns whether a customer's message may follow. */
    synchronized boolean admitsCustomer(boolean isUrgent) {
        if (!pause.isOver(ServerPause.LONGEST)
                || !hasRoom(isUrgent ? URGENT_BURST : 1)
                || !quota.isBelow(isUrgent ? URGENT_QUOTA_PERCENT : BULK_QUOTA_PERCENT)) {
            return false;
        }
        boolean isAfterPause = wasRefused;
        operators.forEach(operator -> operator.sendAhead(isAfterPause));
        // A new pause does not stop this one message, or a refusal that is only the operator's would block customers
        // for good.
        return hasRoom(OPERATOR_BURST) && (isUrgent || operators.stream().noneMatch(TargetQueue::isDeferred));
    }

    private boolean hasRoom(int burst) {
        return !isClosed && pacedNs - clock.nanoTime() <= (burst - 1) * SPACING.toNanos();
    }

    /** Does not wait for a delivery. */
    Optional<String> quotaProblem() {
        return quota.isBelow(BULK_QUOTA_PERCENT)
                ? Optional.empty()
                : Optional.of("the mail account has sent " + quota.count() + " of its " + quota.limit()
                        + " messages a day, and the rest is reserved for urgent ones");
    }

    DailyQuota quota() {
        return quota;
    }

    synchronized void send(MailConnection.Mail mail) throws MailFailure {
        long now = clock.nanoTime();
        pacedNs = now + Math.max(0, pacedNs - now) + SPACING.toNanos();
        wasRefused = false;
        isSending = true;
        try {
            usableConnection().send(mail);
            pause.accepted();
            quota.sent();
        } catch (MailFailure e) {
            if (e.extent == MailFailure.Extent.DAILY_QUOTA) {
                quota.exceeded();
            }
            wasRefused = e.affectsAllMail();
            if (wasRefused) {
                pause.refused();
                disconnect();
            }
            throw e;
        } finally {
            usedNs = clock.nanoTime();
            isSending = false;
            disconnectIfIdle();
        }
    }

    private MailConnection usableConnection() {
        MailConnection current = connection;
        if (current == null || !current.isReusable()) {
            disconnect();
            current = new MailConnection(key.server(), key.login(), timeoutMs);
            connection = current;
        }
        return current;
    }

    synchronized void disconnectIfIdle() {
        if (isClosed || clock.nanoTime() - usedNs >= MAX_IDLE.toNanos()) {
            disconnect();
        }
    }

    private synchronized void disconnect() {
        MailConnection current = connection;
        connection = null;
        if (current != null) {
            current.quit();
        }
    }

    @Override
    public void close() {
        isClosed = true;
        MailConnection current = connection;
        if (!isSending) {
            disconnect();
        } else if (current != null) {
            current.abort();
        }
    }
}
