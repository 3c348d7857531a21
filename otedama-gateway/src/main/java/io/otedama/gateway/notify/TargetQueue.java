package io.otedama.gateway.notify;

import static io.otedama.operation.Operation.NOTIFY_TEST;

import io.otedama.gateway.notify.Delivery.DeliveryRejectedException;
import io.otedama.gateway.notify.Delivery.DeliveryRejectedException.Scope;
import io.otedama.gateway.notify.Notification.Kind;
import io.otedama.gateway.notify.NotifyTarget.Form;
import io.otedama.health.HealthCode;
import io.otedama.internal.Backoff;
import io.otedama.internal.Log;
import io.otedama.internal.Threads;
import io.otedama.security.RepeatLog;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.PoolClock;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Sends the queued notifications of one recipient ({@link NotifyTarget}), such as a webhook or an e-mail address. Each
 * recipient has its own thread, so a server that hangs delays no other recipient.
 *
 * <p>Failed deliveries are retried with a growing delay. While the recipient's server is failing, all of its
 * notifications wait in order. If the server works but rejects one particular message, only notifications of the same
 * kind (for example, found blocks) wait, and the others are still sent, unless the recipient
 * expects every event in order.
 */
final class TargetQueue implements AutoCloseable {
    /** After a message has been sent, further notifications of its kind are batched for this long. */
    static final Duration BATCH_INTERVAL = Duration.ofMinutes(1);

    /** A message is dropped after this many permanent rejections. */
    static final int MAX_REJECTIONS = 3;

    private static final Log LOG = Log.of(TargetQueue.class);
    private static final RepeatLog REPEAT_LOG = new RepeatLog(LOG);
    private static final String NAME = "receiver";
    private static final long POLL_MS = 500;
    private static final long CLOSE_TIMEOUT_MS = 1_000;

    /** A dropped message degrades health for at least this long, and until another message is delivered. */
    private static final long DROP_DEGRADES_NS = TimeUnit.MINUTES.toNanos(10);

    private final NotifyTarget target;
    private final Outbox outbox;
    private final Delivery delivery;

    private final PoolClock clock;
    private final ScheduledExecutorService thread = Threads.scheduler("otedama-notify");
    private final RetryState serverRetry;
    private final Map<Kind, RetryState> retryByKind = new EnumMap<>(Kind.class);
    private @Nullable DroppedMessage lastDropped;
    private long deliveredNs;
    private long overflowed;
    private volatile ComponentHealth health;

    private record DroppedMessage(String message, long atNs) {}

    /** The retry state: the last failure, and when the next attempt is due. */
    private final class RetryState {
        private final Backoff backoff =
                new Backoff(Duration.ofSeconds(5), Duration.ofMinutes(15), 20, new SplittableRandom());
        private long dueNs = clock.nanoTime();
        private int rejections;
        private @Nullable String failure;

        boolean isDue() {
            return clock.nanoTime() - dueNs >= 0;
        }

        void waitAtLeast(long nanos) {
            long now = clock.nanoTime();
            dueNs = now + Math.max(dueNs - now, nanos);
        }

        void failed(String message) {
            failure = message;
            waitAtLeast(backoff.failed());
        }

        void reset() {
            failure = null;
            rejections = 0;
            backoff.succeeded();
        }
    }

    TargetQueue(NotifyTarget target, Outbox outbox, PoolClock clock) {
        this.target = target;
        this.outbox = outbox;
        this.delivery = createDelivery(target, clock);

        this.clock = clock;
        this.serverRetry = new RetryState();
        this.deliveredNs = clock.nanoTime();
        this.health = ComponentHealth.up(NAME, target.name());
    }

    static Delivery createDelivery(NotifyTarget target, PoolClock clock) {
        return target.form() == Form.EMAIL ? new MailDelivery(target) : new HttpDelivery(target, clock);
    }

    void start() {
        var unused = thread.scheduleWithFixedDelay(this::sendDue, POLL_MS, POLL_MS, TimeUnit.MILLISECONDS);
    }

    private void sendDue() {
        boolean hasSent = true;
        while (hasSent && !Thread.currentThread().isInterrupted()) {
            hasSent = sendNext() && target.form() == Form.EVENTS;
        }
    }

    /** Tries to send one message. Returns false if none was due. */
    boolean sendNext() {
        Optional<Digest> next =
                outbox.next(target, kind -> serverRetry.isDue() && retryOf(kind).isDue());
        next.ifPresent(this::send);
        reportOverflow();
        if (lastDropped != null
                && deliveredNs - lastDropped.atNs > 0
                && clock.nanoTime() - lastDropped.atNs >= DROP_DEGRADES_NS) {
            lastDropped = null;
        }
        ComponentHealth current = Stream.concat(
                        Stream.concat(Stream.of(serverRetry), retryByKind.values().stream())
                                .map(retry -> retry.failure),
                        Stream.ofNullable(lastDropped).map(DroppedMessage::message))
                .filter(Objects::nonNull)
                .findFirst()
                .map(TargetQueue::degraded)
                .orElseGet(() -> ComponentHealth.up(NAME, target.name()));
        if (current.status() == ComponentHealth.Status.UP && health.status() != current.status()) {
            LOG.info("Notifications are being delivered to {} again", target.name());
        }
        health = current;
        return next.isPresent();
    }

    private void reportOverflow() {
        long total = outbox.overflowed(target);
        if (total > overflowed) {
            overflowed = total;
            String message = total + " events were dropped since the start because " + target.name()
                    + " does not accept them fast enough";
            REPEAT_LOG.warn("overflow " + target.name(), message);
            lastDropped = new DroppedMessage(message, clock.nanoTime());
        }
    }

    private RetryState retryOf(Kind kind) {
        return retryByKind.computeIfAbsent(kind, first -> new RetryState());
    }

    private void send(Digest digest) {
        RetryState kindRetry = retryOf(digest.kind());
        try {
            delivery.send(digest);
            outbox.delivered(target, digest);
            deliveredNs = clock.nanoTime();
            serverRetry.reset();
            kindRetry.reset();
            kindRetry.waitAtLeast(outbox.interval(target, digest.kind()).toNanos());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // The queue is closing; the message is sent after the next start.
        } catch (DeliveryRejectedException e) {
            serverRetry.waitAtLeast(e.retryAfter().toNanos());
            if (e.scope() == Scope.THIS_MESSAGE_FOR_GOOD && ++kindRetry.rejections >= MAX_REJECTIONS) {
                drop(digest, e);
            } else {
                scheduleRetry(e.scope() == Scope.EVERYTHING ? serverRetry : kindRetry, e);
            }
        } catch (IOException | RuntimeException | Error e) {
            scheduleRetry(serverRetry, e);
        }
    }

    private void scheduleRetry(RetryState retry, Throwable cause) {
        String message =
                "Cannot deliver notifications to " + target.name() + "; they will be retried: " + cause.getMessage();
        retry.failed(message);
        REPEAT_LOG.warn(target.name(), message);
    }

    /** Drops a message that the recipient keeps rejecting, and logs its content instead. */
    private void drop(Digest digest, DeliveryRejectedException cause) {
        String message = "Notification '" + digest.title() + "' was dropped because " + target.name()
                + " keeps rejecting it: " + cause.getMessage();
        LOG.warn(
                "{}; its text was: {}",
                message,
                digest.newest().stream()
                        .map(notification -> RepeatLog.clean(notification.text()))
                        .toList());
        outbox.dropped(target, digest);
        retryOf(digest.kind()).reset();
        retryOf(digest.kind())
                .waitAtLeast(outbox.interval(target, digest.kind()).toNanos());
        lastDropped = new DroppedMessage(message, clock.nanoTime());
    }

    private static ComponentHealth degraded(String message) {
        return ComponentHealth.degraded(NAME, message)
                .dueTo(
                        HealthCode.NOTIFICATIONS_UNDELIVERED,
                        "Check its server, and its address and secret under notify; run " + NOTIFY_TEST.command()
                                + " to try each recipient.");
    }

    /** Thread-safe. */
    ComponentHealth health() {
        return health;
    }

    @Override
    public void close() {
        thread.shutdownNow();
        var unused = Threads.shutdownAndWait(thread, CLOSE_TIMEOUT_MS);
    }
}
