package io.otedama.region;

import io.otedama.internal.SafeClose;
import io.otedama.metrics.RejectedLogin;
import io.otedama.spi.PoolClock;
import io.otedama.spi.RegionTransport;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Decides when a regional server sends what, and goes back in its journal when a batch was lost. Not thread-safe. */
final class MessageSender implements AutoCloseable {
    /** With the link's tick, this gives at least one message a second. */
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(850);

    /** Enough to fill a link between continents. */
    private static final int MAX_IN_FLIGHT = 16;

    /** Keeps one server's backlog from queuing ahead of all others. Without replies, the broker is the safer place. */
    private static final int MAX_UNANSWERED = 64;

    private static final long REPLY_TIMEOUT_NS = TimeUnit.MINUTES.toNanos(2);

    private static final long REJECTED_LOGINS_INTERVAL_NS = TimeUnit.SECONDS.toNanos(15);

    private final ServerConfig config;
    private final RegionTransport.Endpoint endpoint;
    private final long run;
    private final PoolClock clock;
    private final ArrayDeque<InFlight> inFlight = new ArrayDeque<>();
    private @Nullable JournalExport export;
    private Supplier<ServerReport> report = () -> ServerReport.NONE;
    private List<Long> accountDigests;
    private Map<Long, Long> mainPools = Map.of();
    private Supplier<List<RejectedLogin>> rejectedLogins = List::of;
    private long rejectedLoginsDueNs;
    private long mainBoot;
    private long clockOffsetMillis;
    private long lastNumber;
    private long answeredNumber;
    private long answeredNs;
    private long dueNs;
    private long flushUntil;

    /** Replies up to this message number say nothing about the export's present position. */
    private long lastNumberBeforeSeek;

    /** Whether only empty batches are sent, until the main pool confirms that it can continue from here. */
    private boolean isProbing;

    /** Whether the transport has failed, so that the next attempt waits until it is due. */
    private boolean isPaused;

    /** The first unbooked record when the main pool last rejected a batch. */
    private long rejectedAt;

    /** @param first the first sequence of its batch; 0 if it has none */
    private record InFlight(long first, CompletableFuture<?> stored) {}

    MessageSender(
            ServerConfig config,
            RegionTransport.Endpoint endpoint,
            long run,
            List<Long> accountDigests,
            PoolClock clock) {
        this.config = config;
        this.endpoint = endpoint;
        this.run = run;
        this.accountDigests = accountDigests;
        this.clock = clock;
        this.dueNs = clock.nanoTime();
        this.rejectedLoginsDueNs = dueNs;
    }

    void startExport(JournalExport journal, Supplier<ServerReport> reports) {
        export = journal;
        report = reports;
        lastNumberBeforeSeek = lastNumber;
        hurry();
    }

    /** Sends the records up to this sequence without further pauses, however many batches they take. */
    void flush(long lastSequence) {
        flushUntil = lastSequence;
        hurry();
    }

    void reportRejectedLogins(Supplier<List<RejectedLogin>> ranked) {
        rejectedLogins = ranked;
    }

    private @Nullable List<RejectedLogin> rejectedLoginsIfDue() {
        if (clock.nanoTime() - rejectedLoginsDueNs < 0) {
            return null;
        }
        rejectedLoginsDueNs = clock.nanoTime() + REJECTED_LOGINS_INTERVAL_NS;
        return rejectedLogins.get();
    }

    /** Sets {@link ServerMessage#mainPools} of the next messages. */
    void reportMainPools(Map<Long, Long> duplicates) {
        mainPools = duplicates;
    }

    /** Makes the next message due now. */
    private void pause() {
        isPaused = true;
        dueNs = clock.nanoTime() + INTERVAL_NS;
    }

    private void hurry() {
        dueNs = clock.nanoTime();
    }

    /**
     * Reacts to a reply, and returns the first sequence that the main pool lacks, if the reply shows it.
     *
     * @param differingDigests empty if the account names are complete
     */
    OptionalLong onReply(MainReply reply, List<Long> differingDigests) {
        mainBoot = reply.mainBoot();
        clockOffsetMillis = reply.clockOffsetAt(clock.epochMillis());
        answeredNumber = reply.message().number();
        answeredNs = clock.nanoTime();
        accountDigests = differingDigests;
        if (!differingDigests.isEmpty() && reply.message().number() == lastNumber) {
            hurry();
        }
        JournalExport journal = export;
        if (journal == null || reply.message().number() <= lastNumberBeforeSeek) {
            return OptionalLong.empty();
        }
        long unbooked = journal.firstUnbooked(reply.progress().positions());
        long before = journal.position();
        boolean wasProbing = isProbing;
        isProbing = !reply.progress().isBooked();
        if (isProbing || unbooked > before) {
            seek(journal, unbooked);
        }
        if (isProbing && !wasProbing && unbooked == rejectedAt) {
            pause(); // Otherwise a batch that is always rejected would return as fast as the replies do.
        } else if (journal.position() != before || isProbing != wasProbing) {
            hurry();
        }
        if (isProbing && !wasProbing) {
            rejectedAt = unbooked;
        }
        return OptionalLong.of(unbooked);
    }

    /** Sends what is due, without waiting for the transport. */
    void sendDue() {
        JournalExport journal = export;
        try {
            for (int sent = 0; sent < MAX_IN_FLIGHT && hasRoom(); sent++) {
                boolean isDue = clock.nanoTime() - dueNs >= 0;
                isPaused &= !isDue;
                boolean isUrgent = journal != null && !isPaused && !isProbing && fill(journal);
                if (!isDue && !isUrgent) {
                    return;
                }
                send(journal == null ? null : journal.take(report.get(), clock.epochMillis()));
            }
        } catch (RuntimeException e) {
            retryFrom(journal == null ? 0 : journal.position());
            throw e;
        }
    }

    /** Returns whether the transport has yet to confirm a message. */
    boolean isSending() {
        return !inFlight.isEmpty();
    }

    private void send(ServerMessage.@Nullable Batch batch) {
        ServerMessage.Stamp stamp = new ServerMessage.Stamp(run, ++lastNumber, clock.epochMillis());
        ServerMessage message = new ServerMessage(
                stamp,
                mainBoot,
                accountDigests,
                batch,
                clockOffsetMillis,
                mainPools,
                batch == null ? null : rejectedLoginsIfDue());
        byte[] bytes = Envelope.TO_MAIN.seal(config.name(), config.key(), message::write);
        dueNs = clock.nanoTime() + INTERVAL_NS;
        if (batch != null) {
            accountDigests = List.of(); // They would fill the topic while the main pool is down.
        }
        inFlight.add(new InFlight(batch == null ? 0 : batch.range().first(), endpoint.send(config.name(), bytes)));
    }

    /** Fills the open batch, and returns whether it should be sent before it is due. */
    private boolean fill(JournalExport journal) {
        return (journal.fill() && !isFarAhead()) || journal.position() <= flushUntil;
    }

    private boolean isFarAhead() {
        return answeredNumber > 0
                && lastNumber - answeredNumber >= MAX_UNANSWERED
                && clock.nanoTime() - answeredNs < REPLY_TIMEOUT_NS;
    }

    private boolean hasRoom() {
        while (!inFlight.isEmpty() && inFlight.getFirst().stored.isDone()) {
            InFlight oldest = inFlight.removeFirst();
            if (oldest.stored.isCompletedExceptionally()) {
                retryFrom(oldest.first);
            }
        }
        return inFlight.size() < MAX_IN_FLIGHT;
    }

    private void retryFrom(long sequence) {
        pause();
        if (export != null && sequence > 0) {
            seek(export, sequence);
        }
    }

    private void seek(JournalExport journal, long sequence) {
        inFlight.clear();
        lastNumberBeforeSeek = lastNumber;
        journal.seek(sequence);
    }

    @Override
    public void close() {
        SafeClose.close(export);
        export = null;
    }
}
