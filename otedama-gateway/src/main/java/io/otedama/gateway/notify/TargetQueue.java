package io.otedama.gateway.notify;

import io.otedama.gateway.notify.Delivery.NotTakenException;
import io.otedama.gateway.notify.Delivery.NotTakenException.Scope;
import io.otedama.gateway.notify.Notification.Kind;
import io.otedama.gateway.notify.NotifyTarget.Form;
import io.otedama.internal.Backoff;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the queued notifications of one recipient ({@link NotifyTarget}), such as a webhook or an e-mail address. Each
 * recipient has its own thread, so a server that hangs delays no other recipient.
 *
 * <p>Failed deliveries are retried with a growing delay. While the recipient's server is failing, all of its
 * notifications wait in order. If the server works but rejects one particular message, only notifications of the same
 * kind (for example, found blocks) wait, and the others are still sent.
 */
final class TargetQueue implements AutoCloseable {
    /** After a message has been sent, further notifications of its kind are batched for this long. */
    static final Duration PAUSE = Duration.ofMinutes(1);

    /** A message is dropped after this many permanent rejections. */
    static final int MAX_REFUSALS = 3;

    private static final Logger LOG = LoggerFactory.getLogger(TargetQueue.class);
    private static final RepeatLog REPEATS = new RepeatLog(LOG);
    private static final String NAME = "receiver";
    private static final long LOOK_MS = 500;
    private static final long CLOSE_MS = 1_000;

    /** A dropped message degrades health for at least this long, and until another message is delivered. */
    private static final long LOSS_NS = TimeUnit.MINUTES.toNanos(10);

    private final NotifyTarget target;
    private final Outbox outbox;
    private final Delivery delivery;

    private final PoolClock clock;
    private final ScheduledExecutorService thread = Threads.scheduler("otedama-notify");
    private final Attempts all;
    private final Map<Kind, Attempts> kinds = new EnumMap<>(Kind.class);
    private @Nullable Loss loss;
    private long deliveredNs;
    private volatile ComponentHealth health;

    private record Loss(String words, long atNs) {}

    /** The retry state: the last failure, and when the next attempt is due. */
    private final class Attempts {
        private final Backoff backoff =
                new Backoff(Duration.ofSeconds(5), Duration.ofMinutes(15), 20, new SplittableRandom());
        private long dueNs = clock.nanoTime();
        private int refusals;
        private @Nullable String failure;

        boolean isDue() {
            return clock.nanoTime() - dueNs >= 0;
        }

        void waitAtLeast(long nanos) {
            long now = clock.nanoTime();
            dueNs = now + Math.max(dueNs - now, nanos);
        }

        void failed(String words) {
            failure = words;
            waitAtLeast(backoff.failed());
        }

        void ended() {
            failure = null;
            refusals = 0;
            backoff.succeeded();
        }
    }

    TargetQueue(NotifyTarget target, Outbox outbox, PoolClock clock) {
        this.target = target;
        this.outbox = outbox;
        this.delivery = delivery(target, clock);

        this.clock = clock;
        this.all = new Attempts();
        this.deliveredNs = clock.nanoTime();
        this.health = ComponentHealth.up(NAME, target.name());
    }

    static Delivery delivery(NotifyTarget target, PoolClock clock) {
        return target.form() == Form.EMAIL ? new MailDelivery(target) : new HttpDelivery(target, clock);
    }

    void start() {
        var unused = thread.scheduleWithFixedDelay(this::work, LOOK_MS, LOOK_MS, TimeUnit.MILLISECONDS);
    }

    /** Sends one message, if one is due. */
    void work() {
        Optional<Digest> next = outbox.next(target, kind -> all.isDue() && of(kind).isDue());
        next.ifPresent(this::send);
        if (loss != null && deliveredNs - loss.atNs > 0 && clock.nanoTime() - loss.atNs >= LOSS_NS) {
            loss = null;
        }
        ComponentHealth now = Stream.concat(
                        Stream.concat(Stream.of(all), kinds.values().stream()).map(attempts -> attempts.failure),
                        Stream.ofNullable(loss).map(Loss::words))
                .filter(Objects::nonNull)
                .findFirst()
                .map(TargetQueue::failing)
                .orElseGet(() -> ComponentHealth.up(NAME, target.name()));
        if (now.status() == ComponentHealth.Status.UP && health.status() != now.status()) {
            LOG.info("Notifications are being delivered to {} again", target.name());
        }
        health = now;
    }

    private Attempts of(Kind kind) {
        return kinds.computeIfAbsent(kind, first -> new Attempts());
    }

    private void send(Digest digest) {
        Attempts its = of(digest.kind());
        try {
            delivery.send(digest);
            outbox.delivered(target, digest);
            deliveredNs = clock.nanoTime();
            all.ended();
            its.ended();
            its.waitAtLeast(digest.kind().gathered(PAUSE).toNanos());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // The queue is closing; the message is sent after the next start.
        } catch (NotTakenException e) {
            all.waitAtLeast(e.pause().toNanos());
            if (e.scope() == Scope.THIS_MESSAGE_FOR_GOOD && ++its.refusals >= MAX_REFUSALS) {
                putAside(digest, e);
            } else {
                keep(e.scope() == Scope.EVERYTHING ? all : its, e);
            }
        } catch (IOException | RuntimeException e) {
            keep(all, e);
        }
    }

    private void keep(Attempts attempts, Exception why) {
        String words =
                "Cannot deliver notifications to " + target.name() + "; they will be retried: " + why.getMessage();
        attempts.failed(words);
        REPEATS.warn(target.name(), words);
    }

    /** Drops a message that the recipient keeps rejecting, and logs its content instead. */
    private void putAside(Digest digest, NotTakenException why) {
        String words = "Notification '" + digest.title() + "' was dropped because " + target.name()
                + " keeps rejecting it: " + why.getMessage();
        LOG.warn(
                "{}; its text was: {}",
                words,
                digest.newest().stream()
                        .map(news -> RepeatLog.clean(news.text()))
                        .toList());
        outbox.delivered(target, digest);
        of(digest.kind()).ended();
        of(digest.kind()).waitAtLeast(PAUSE.toNanos());
        loss = new Loss(words, clock.nanoTime());
    }

    private static ComponentHealth failing(String words) {
        return ComponentHealth.degraded(NAME, words)
                .because(
                        "a recipient is not accepting notifications",
                        "Check its server, and its address and secret under notify; run 'notify test' to try each recipient.");
    }

    /** Thread-safe. */
    ComponentHealth health() {
        return health;
    }

    @Override
    public void close() {
        thread.shutdownNow();
        var unused = Threads.shutdownAndWait(thread, CLOSE_MS);
    }
}
