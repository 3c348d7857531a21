package io.otedama.spi;

import io.otedama.annotation.Internal;
import io.otedama.chain.Difficulty;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The operator's controls of a running pool (bans, alarms, fixed difficulty and draining), as used by the HTTP API.
 * Thread-safe. Changing a ban or a fixed difficulty waits until it is stored, for ten seconds at most; the other methods do
 * not block.
 */
public interface PoolControl {
    /** The maximum number of bans that {@link #bans} returns. */
    int MAX_LISTED_BANS = 1_000;

    /** Returns the active bans, latest expiry first; at most {@link #MAX_LISTED_BANS}. */
    List<Ban> bans();

    /**
     * Bans an address or network and closes its connections. The ban applies even if the {@link GuardStore} or the
     * journal fails.
     *
     * @param network an address or a CIDR network, {@code 203.0.113.7} or {@code 203.0.113.0/24}; or
     *     {@code 203.0.113.7 WORKER}, which spares the other workers at that address
     * @param duration positive, and at most ten years
     * @param reason a note of at most 200 characters
     * @throws IllegalArgumentException if the network is malformed or exempt from bans
     * @throws io.otedama.error.PoolException if the journal cannot store it
     */
    Ban ban(String network, Duration duration, String reason);

    /**
     * Lifts a ban and resets the score that led to it.
     *
     * @return false if exactly that network was not banned
     */
    boolean unban(String network);

    /**
     * Returns the reputation of an address or worker, with the events behind it.
     *
     * @param addressOrWorker an IP address, a banned network, the user name of a worker, or {@code ADDRESS WORKER}
     * @return empty if the subject is unknown
     */
    Optional<Standing> standing(String addressOrWorker);

    /** Returns the most recent attack detection alarms, newest first. Alarms ban nobody. */
    List<Alarm> alarms();

    /**
     * Sets a fixed share difficulty for all connections of a worker from its next job, or restores vardiff for null.
     * The pool's bounds and the network difficulty still apply. The setting is kept in the journal.
     *
     * @return false if the worker is unknown
     * @throws io.otedama.error.PoolException if the journal cannot store it
     */
    boolean fixDifficulty(String worker, @Nullable Difficulty difficulty);

    /** Returns the difficulties that {@link #fixDifficulty} has set, by worker name. */
    @Internal
    default Map<String, Difficulty> fixedDifficulties() {
        return Map.of();
    }

    /** Returns where a worker connects from, at the cost of a pass over all workers; empty if it is unknown. */
    @Internal
    default Optional<WorkerOrigin> origin(String worker) {
        return Optional.empty();
    }

    /**
     * Stops accepting connections and, if configured, asks miners to reconnect elsewhere. Connected miners are still
     * served.
     */
    void drain();

    /**
     * Where a worker connects from.
     *
     * @param region the regional server that accepted its latest share, and alone knows its address; empty if this pool did
     * @param addresses those seen since the pool started: the most connections first, then the most recent
     * @param unlistedConnections its open connections from further addresses
     */
    @Internal
    record WorkerOrigin(String region, List<WorkerAddress> addresses, int unlistedConnections) {}

    /**
     * One IP address of a worker.
     *
     * @param connections those of the worker that are open now
     * @param seenMillis the worker's latest login or disconnect there
     * @param otherWorkers how many others are connected from it, which a ban would disconnect too
     * @param bannable false if it is exempt or on the allow list
     * @param workerBanned whether this worker is banned there, alone or with the whole address
     */
    @Internal
    record WorkerAddress(
            String address,
            int connections,
            long seenMillis,
            int otherWorkers,
            boolean banned,
            boolean bannable,
            boolean workerBanned) {}

    /**
     * A ban of an IP address, a network, or one worker at an address.
     *
     * @param network the subject: {@code 203.0.113.7}, {@code 203.0.113.0/24} or {@code 203.0.113.7 WORKER}
     * @param sinceMillis when it began, in epoch milliseconds
     * @param untilMillis when it expires, in epoch milliseconds
     * @param times how often it has been banned, this one included
     * @param reason why it was banned, as text for the operator
     */
    record Ban(String network, long sinceMillis, long untilMillis, int times, String reason) {}

    /**
     * The reputation of an IP address or worker.
     *
     * @param subject address or worker
     * @param score 0 is neutral, negative is bad, positive is good
     * @param step the current sanction: {@code NONE}, {@code WARN}, {@code DROP}, …
     * @param events the recent events that changed the score, newest first
     * @param ban its active ban, or null
     */
    record Standing(
            String subject,
            long score,
            String step,
            List<StandingEvent> events,
            @Nullable Ban ban) {}

    /**
     * One kind of event that changed a reputation score, with its totals.
     *
     * @param epochMillis the time of the latest occurrence
     * @param kind for example {@code DUPLICATE_SHARE}
     * @param times the number of occurrences on record
     * @param points their total effect on the score
     */
    record StandingEvent(long epochMillis, String kind, long times, long points) {}

    /**
     * An alarm from attack detection about a worker, an account or an IP address.
     *
     * @param epochMillis milliseconds since 1970
     * @param kind such as {@code BLOCK_WITHHOLDING}
     * @param subject worker, account or address
     * @param detail the evidence, in one sentence
     */
    record Alarm(long epochMillis, String kind, String subject, String detail) {}
}
