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
    private static final long OPEN = 1L << 32;

    final Source source;
    final Rates rates;
    private final GuardConfig config;
    private final RecentWorkers sending;
    private final RecentWorkers bad;
    private @Nullable BehaviourScore strangers;
    private @Nullable BehaviourScore crowd;
    private int open;
    private int workers;
    private long sparedUntilMillis;

    AddressEntry(Source source, GuardConfig config, long nowNs) {
        this.source = source;
        this.config = config;
        this.rates = new Rates(config.address(), nowNs);
        this.sending = new RecentWorkers(config.workQuiet().toMillis());
        this.bad = new RecentWorkers(config.workQuiet().toMillis());
    }

    /** Adds {@code delta}, which may be negative, to the number of open connections. */
    synchronized void connections(int change) {
        open += change;
    }

    synchronized void workerKnown() {
        workers++;
    }

    /**
     * Records that a worker has submitted a share. Names without shares are not counted, because anybody can log in
     * under many of them.
     *
     * @param last the value that this method last returned for the worker
     */
    synchronized long workerSends(long last, long nowMillis) {
        return sending.seen(last, nowMillis);
    }

    /** Records that a worker is misbehaving. The parameters and result are as for {@link #workerSends}. */
    synchronized long workerIsBad(long last, long nowMillis) {
        return bad.seen(last, nowMillis);
    }

    synchronized void workerIsNotBad(long last) {
        bad.gone(last);
    }

    synchronized void workerForgotten(long lastSending, long lastBad) {
        workers--;
        sending.gone(lastSending);
        bad.gone(lastBad);
    }

    /** Returns the score for misbehaviour that is not attributable to a worker. */
    synchronized BehaviourScore strangers(long nowMillis) {
        if (strangers == null) {
            strangers = new BehaviourScore(config, nowMillis);
        }
        return strangers;
    }

    private BehaviourScore crowd(long nowMillis) {
        if (crowd == null) {
            crowd = new BehaviourScore(config, nowMillis);
        }
        return crowd;
    }

    /** Credits the address with the accepted shares of one of its workers. */
    synchronized void praise(long shares, long nowMillis) {
        crowd(nowMillis).praise(shares, nowMillis);
    }

    /**
     * Scores misbehaviour without a worker name. While the address has accepted shares, a ban is reduced to a
     * disconnect; it applies again once they stop, if the score still warrants it. Returning a ban resets the score, so
     * the caller must enforce it.
     *
     * @param allowed whether the address is on the allow list and thus never banned
     */
    synchronized GuardStep blameStranger(Misbehaviour kind, long nowMillis, boolean allowed) {
        BehaviourScore conduct = strangers(nowMillis);
        GuardStep news = conduct.blame(kind, nowMillis);
        if (allowed || somebodyWorks(nowMillis)) {
            return news.atMost(GuardStep.DROP);
        }
        if (conduct.step(nowMillis) != GuardStep.BAN) {
            return news;
        }
        forgive(nowMillis);
        return GuardStep.BAN;
    }

    /**
     * Notes a failed login without penalising the address: a miner with a mistyped name retries forever, and must be
     * admitted once the name is fixed. Name guessing is reported by attack detection instead.
     */
    synchronized void loginFailed(long nowMillis) {
        strangers(nowMillis).note(Misbehaviour.FAILED_LOGIN, nowMillis);
    }

    /**
     * Notes a handshake that the client abandoned. A miner that distrusts the pool's key or certificate does this
     * repeatedly and must be admitted once that is fixed, so it causes no ban. While the address has no accepted
     * shares, the points are charged against its handshake rate limit, which bounds the CPU cost.
     */
    synchronized void handshakeAbandoned(long nowNs, long nowMillis) {
        strangers(nowMillis).note(Misbehaviour.ABANDONED_HANDSHAKE, nowMillis);
        if (!somebodyWorks(nowMillis)) {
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
    synchronized boolean blameWorker(Misbehaviour kind, long nowMillis) {
        BehaviourScore all = crowd(nowMillis);
        all.blame(kind, nowMillis);
        int manyBad = bad.count(nowMillis);
        boolean banned = all.step(nowMillis) == GuardStep.BAN
                && manyBad >= Guard.MIN_BAD_WORKERS
                && manyBad * 2 > sending.count(nowMillis)
                && !somebodyWorks(nowMillis);
        if (banned) {
            forgive(nowMillis);
        }
        return banned;
    }

    private boolean somebodyWorks(long nowMillis) {
        return isSpared(nowMillis) || workedSince(nowMillis - config.workQuiet().toMillis());
    }

    /** Returns whether a share from this address has been accepted since the given time. */
    synchronized boolean workedSince(long millis) {
        return crowd != null && crowd.hasAcceptedSince(millis);
    }

    /**
     * Records that nobody can mine from this address until the given time. If it ever had accepted shares, its miners
     * get a grace period after that to reconnect.
     */
    synchronized void keptOutUntil(long millis) {
        if (workedSince(Long.MIN_VALUE)) {
            sparedUntilMillis =
                    Math.max(sparedUntilMillis, millis + config.workQuiet().toMillis());
        }
    }

    /** Returns whether the address's miners are still in their grace period for reconnecting. */
    synchronized boolean isSpared(long nowMillis) {
        return nowMillis < sparedUntilMillis;
    }

    synchronized void forgive(long nowMillis) {
        strangers(nowMillis).forgive(nowMillis);
        crowd(nowMillis).forgive(nowMillis);
    }

    /**
     * Returns the record shown to the operator: the anonymous score or, if there is none, the combined score of the
     * workers.
     */
    synchronized GuardRecord told(long nowMillis) {
        BehaviourScore conduct = strangers == null && crowd != null ? crowd : strangers(nowMillis);
        return conduct.record(source.subject(null).toString(), conduct.events(), nowMillis);
    }

    /**
     * Returns the record to persist across a restart: the anonymous score and the time of the last accepted share. Each
     * worker's score is persisted with that worker.
     */
    synchronized GuardRecord record(long nowMillis) {
        String subject = source.subject(null).toString();
        List<StandingEvent> events = new ArrayList<>(strangers == null ? List.of() : strangers.events());
        StandingEvent work = crowd == null ? null : crowd.work();
        if (work != null) {
            events.add(work);
            events.sort(Comparator.comparingLong(StandingEvent::epochMillis).reversed());
        }
        return strangers == null
                ? new GuardRecord(subject, 0, 0, GuardStep.NONE.name(), nowMillis, events, null)
                : strangers.record(subject, events, nowMillis);
    }

    /** Restores the state from a {@link #record}, which must contain no time in the future. */
    synchronized void restore(GuardRecord kept, long nowMillis) {
        List<StandingEvent> others = new ArrayList<>();
        for (StandingEvent event : kept.events()) {
            if (event.kind().equals(BehaviourScore.ACCEPTED)) {
                crowd(nowMillis).restoreWork(event);
            } else {
                others.add(event);
            }
        }
        if (kept.badMilli() > 0 || !others.isEmpty()) {
            strangers(kept.atMillis()).restore(kept, others);
        }
        keptOutUntil(nowMillis);
    }

    @Override
    public synchronized long interest(long nowNs, long nowMillis) {
        long points = 0;
        if (strangers != null) {
            points = strangers.excess(nowMillis);
        }
        if (crowd != null) {
            points += crowd.excess(nowMillis);
        }
        long known = workers > 0 ? OPEN >> 1 : workedSince(Long.MIN_VALUE) ? 1 : 0;
        return rates.interest(nowNs, nowMillis) + 2 * points + (open > 0 ? OPEN : known);
    }
}
