package io.otedama.security;

import io.otedama.spi.GuardRecord;
import io.otedama.spi.PoolControl.StandingEvent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The guard's state for one IP address: its rate limit buckets, its behaviour scores and its count of misbehaving
 * workers. Thread-safe.
 *
 * <p>An address with accepted shares is not banned as a whole, so one attacker behind a shared address cannot lock out
 * the rest. After a ban or a pool outage, an address that ever had accepted shares keeps that protection for {@link
 * GuardConfig#workQuiet}, to let its miners reconnect.
 */
final class AddressEntry implements BoundedTable.Ranked {
    /** Above any offender's, because the entry protects miners from a ban, and only work can earn it. */
    private static final long ACTIVE_MINER_PRIORITY = 1L << 32;

    /** The heap of an entry and its two counters of workers. */
    private static final int OWN_BYTES = 128;

    final Source source;
    final Rates rates;
    private final GuardConfig config;
    private final RecentWorkers submittingWorkers;
    private final RecentWorkers badWorkers;
    private @Nullable BehaviourScore anonymousScore;
    private @Nullable BehaviourScore combinedWorkerScore;
    private long graceUntilMillis;

    AddressEntry(Source source, GuardConfig config, long nowNs) {
        this.source = source;
        this.config = config;
        this.rates = new Rates(config.address(), nowNs);
        this.submittingWorkers = new RecentWorkers(config.workQuiet().toMillis());
        this.badWorkers = new RecentWorkers(config.workQuiet().toMillis());
    }

    /**
     * Records that a worker has submitted a share. Names without shares are not counted, because anybody can log in
     * under many of them.
     *
     * @param last the value that this method last returned for the worker
     */
    synchronized long onWorkerSubmitted(long last, long nowMillis) {
        return submittingWorkers.markSeen(last, nowMillis);
    }

    /** Records that a worker is misbehaving. The parameters and result are as for {@link #onWorkerSubmitted}. */
    synchronized long markWorkerBad(long last, long nowMillis) {
        return badWorkers.markSeen(last, nowMillis);
    }

    synchronized void unmarkWorkerBad(long last) {
        badWorkers.remove(last);
    }

    synchronized void onWorkerEvicted(long lastSubmitted, long lastBad) {
        submittingWorkers.remove(lastSubmitted);
        badWorkers.remove(lastBad);
    }

    /** Returns the score for misbehaviour that is not attributable to a worker. */
    synchronized BehaviourScore anonymousScore(long nowMillis) {
        if (anonymousScore == null) {
            anonymousScore = new BehaviourScore(config, nowMillis);
        }
        return anonymousScore;
    }

    private BehaviourScore combinedWorkerScore(long nowMillis) {
        if (combinedWorkerScore == null) {
            combinedWorkerScore = new BehaviourScore(config, nowMillis);
        }
        return combinedWorkerScore;
    }

    /** Credits the address with the accepted shares of one of its workers. */
    synchronized void creditShares(long shares, long nowMillis) {
        combinedWorkerScore(nowMillis).creditShares(shares, nowMillis);
    }

    /**
     * Scores misbehaviour without a worker name. While the address has accepted shares, a ban is reduced to a
     * disconnect; it applies again once they stop, if the score still warrants it. Returning a ban resets the score, so
     * the caller must enforce it.
     *
     * @param allowListed whether the address is on the allow list and thus never banned
     */
    synchronized GuardStep penalizeAnonymous(Misbehaviour kind, long nowMillis, boolean allowListed) {
        BehaviourScore score = anonymousScore(nowMillis);
        GuardStep newStep = score.penalize(kind, nowMillis);
        if (allowListed || hasActiveMiner(nowMillis)) {
            return newStep.atMost(GuardStep.DROP);
        }
        if (score.step(nowMillis) != GuardStep.BAN) {
            return newStep;
        }
        resetPenalties(nowMillis);
        return GuardStep.BAN;
    }

    /**
     * Notes a failed login without penalising the address: a miner with a mistyped name retries forever, and must be
     * admitted once the name is fixed. Name guessing is reported by attack detection instead.
     */
    synchronized void onLoginFailed(long nowMillis) {
        anonymousScore(nowMillis).tally(Misbehaviour.FAILED_LOGIN, nowMillis);
    }

    /**
     * Notes a handshake that the client abandoned. A miner that distrusts the pool's key or certificate does this
     * repeatedly and must be admitted once that is fixed, so it causes no ban. While the address has no accepted
     * shares, the points are charged against its handshake rate limit, which bounds the CPU cost.
     */
    synchronized void onHandshakeAbandoned(long nowNs, long nowMillis) {
        anonymousScore(nowMillis).tally(Misbehaviour.ABANDONED_HANDSHAKE, nowMillis);
        if (!hasActiveMiner(nowMillis)) {
            rates.charge(GuardedAction.HANDSHAKE, config.pointsOf(Misbehaviour.ABANDONED_HANDSHAKE), nowNs);
        }
    }

    /**
     * Scores a worker's misbehaviour against the address. Returning true resets the score, so the caller must enforce
     * the ban.
     *
     * @return true if the address must be banned: the combined score of its workers has reached the ban threshold, most
     *     of the workers that submit shares misbehave, and none has recently accepted shares
     */
    synchronized boolean penalizeWorker(Misbehaviour kind, long nowMillis) {
        BehaviourScore combined = combinedWorkerScore(nowMillis);
        combined.penalize(kind, nowMillis);
        int badWorkerCount = badWorkers.count(nowMillis);
        boolean banned = combined.step(nowMillis) == GuardStep.BAN
                && badWorkerCount >= Guard.MIN_BAD_WORKERS
                && badWorkerCount * 2 > submittingWorkers.count(nowMillis)
                && !hasActiveMiner(nowMillis);
        if (banned) {
            resetPenalties(nowMillis);
        }
        return banned;
    }

    private boolean hasActiveMiner(long nowMillis) {
        return isInGracePeriod(nowMillis)
                || hasAcceptedSince(nowMillis - config.workQuiet().toMillis());
    }

    /** Returns whether a share from this address has been accepted since the given time. */
    synchronized boolean hasAcceptedSince(long millis) {
        return combinedWorkerScore != null && combinedWorkerScore.hasAcceptedSince(millis);
    }

    /**
     * Records that nobody can mine from this address until the given time. If it ever had accepted shares, its miners
     * get a grace period after that to reconnect.
     */
    synchronized void recordLockout(long millis) {
        if (hasAcceptedSince(Long.MIN_VALUE)) {
            graceUntilMillis =
                    Math.max(graceUntilMillis, millis + config.workQuiet().toMillis());
        }
    }

    /** Returns whether the address's miners are still in their grace period for reconnecting. */
    synchronized boolean isInGracePeriod(long nowMillis) {
        return nowMillis < graceUntilMillis;
    }

    synchronized void resetPenalties(long nowMillis) {
        anonymousScore(nowMillis).resetPenalties(nowMillis);
        combinedWorkerScore(nowMillis).resetPenalties(nowMillis);
    }

    /**
     * Returns the record shown to the operator: the anonymous score or, if there is none, the combined score of the
     * workers.
     */
    synchronized GuardRecord displayRecord(long nowMillis) {
        BehaviourScore score =
                anonymousScore == null && combinedWorkerScore != null ? combinedWorkerScore : anonymousScore(nowMillis);
        return score.toRecord(source.subject(null).toString(), score.events(), nowMillis);
    }

    /**
     * Returns the record to persist across a restart: the anonymous score and the time of the last accepted share. Each
     * worker's score is persisted with that worker.
     */
    synchronized GuardRecord toRecord(long nowMillis) {
        String subject = source.subject(null).toString();
        List<StandingEvent> events = new ArrayList<>(anonymousScore == null ? List.of() : anonymousScore.events());
        StandingEvent acceptedEvent = combinedWorkerScore == null ? null : combinedWorkerScore.acceptedEvent();
        if (acceptedEvent != null) {
            events.add(acceptedEvent);
            events.sort(Comparator.comparingLong(StandingEvent::epochMillis).reversed());
        }
        return anonymousScore == null
                ? new GuardRecord(subject, 0, 0, GuardStep.NONE.name(), nowMillis, events, null)
                : anonymousScore.toRecord(subject, events, nowMillis);
    }

    /** Restores the state from a {@link #toRecord}, which must contain no time in the future. */
    synchronized void restore(GuardRecord saved, long nowMillis) {
        List<StandingEvent> otherEvents = new ArrayList<>();
        for (StandingEvent event : saved.events()) {
            if (event.kind().equals(BehaviourScore.ACCEPTED)) {
                combinedWorkerScore(nowMillis).restoreAccepted(event);
            } else {
                otherEvents.add(event);
            }
        }
        if (saved.badMilli() > 0 || !otherEvents.isEmpty()) {
            anonymousScore(saved.atMillis()).restore(saved, otherEvents);
        }
        recordLockout(nowMillis);
    }

    @Override
    public synchronized long priority(long nowNs, long nowMillis) {
        long points = 0;
        if (anonymousScore != null) {
            points = anonymousScore.excess(nowMillis);
        }
        if (combinedWorkerScore != null) {
            points += combinedWorkerScore.excess(nowMillis);
        }
        long basePriority =
                hasActiveMiner(nowMillis) ? ACTIVE_MINER_PRIORITY : hasAcceptedSince(Long.MIN_VALUE) ? 1 : 0;
        return rates.priority(nowNs, nowMillis) + 2 * points + basePriority;
    }

    @Override
    public synchronized int bytes() {
        return OWN_BYTES
                + Rates.BYTES
                + 2 * BehaviourScore.BYTES
                + BehaviourScore.tallyBytes(anonymousScore)
                + BehaviourScore.tallyBytes(combinedWorkerScore);
    }
}
