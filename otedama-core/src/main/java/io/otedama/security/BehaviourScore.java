package io.otedama.security;

import io.otedama.spi.GuardRecord;
import io.otedama.spi.PoolControl.StandingEvent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The reputation score of one client: recent good and bad behaviour in thousandths of a point, both decaying with a
 * half-life. Bad points are weighed against good ones, so a miner with one stale share in twenty is fine, while one
 * with only stale shares is not, however slowly it sends. Not thread-safe; its owner synchronises.
 *
 * <p>The score that counts is the excess, {@code bad - good * tolerance}. It selects a sanction from the {@link
 * GuardLadder}, and each sanction is returned once as the excess rises.
 */
final class BehaviourScore {
    /** The event kind for accepted shares, the only one that is not a misbehaviour. */
    static final String ACCEPTED = "ACCEPTED_SHARE";

    // The heap of a score, of its map of tallies, and of each tally.
    static final int BYTES = 64;
    private static final int MAP_BYTES = 112;
    private static final int TALLY_BYTES = 40;

    private static final long MILLI_PER_POINT = 1_000;
    private static final Misbehaviour[] KINDS = Misbehaviour.values();

    /** The cap on the number of occurrences counted per kind. */
    private static final long MAX_TIMES = Integer.MAX_VALUE;

    /** The cap on the points counted per kind. */
    private static final long MAX_POINTS = MAX_TIMES * GuardLadder.MAX_POINTS;

    /** The count, total points and latest time of one kind of misbehaviour. */
    private static final class Tally {
        private long times;
        private long points;
        private long lastMillis;
    }

    private final GuardConfig config;
    private long goodMilli;
    private long badMilli;
    private long decayedAtMillis;
    private GuardStep step = GuardStep.NONE;

    private @Nullable EnumMap<Misbehaviour, Tally> tallies;
    private long acceptedShares;
    private long lastAcceptedMillis;

    BehaviourScore(GuardConfig config, long nowMillis) {
        this.config = config;
        this.decayedAtMillis = nowMillis;
    }

    private void decay(long nowMillis) {
        long steps = HalfLife.steps(nowMillis - decayedAtMillis, config.halfLifeMillis());
        if (steps > 0) {
            goodMilli = HalfLife.decay(goodMilli, steps);
            badMilli = HalfLife.decay(badMilli, steps);
            decayedAtMillis += steps * HalfLife.stepMillis(config.halfLifeMillis());
        }
    }

    /** Adds one good point for each accepted share. */
    void creditShares(long shares, long nowMillis) {
        decay(nowMillis);
        goodMilli = Math.min(goodMilli + shares * MILLI_PER_POINT, config.maxGoodPoints() * MILLI_PER_POINT);
        acceptedShares += shares;
        lastAcceptedMillis = nowMillis;
    }

    /**
     * Scores one misbehaviour. Returns the sanction that it triggers, or NONE if that sanction was already returned.
     */
    GuardStep penalize(Misbehaviour kind, long nowMillis) {
        decay(nowMillis);
        badMilli = Math.min(badMilli + config.pointsOf(kind) * MILLI_PER_POINT, HalfLife.MAX_AMOUNT);
        tally(kind, 1, config.pointsOf(kind), nowMillis);
        GuardStep reached = config.ladder().stepAt(excess());
        boolean escalated = reached.isAbove(step);
        step = reached;
        return escalated ? reached : GuardStep.NONE;
    }

    /** Records a misbehaviour for reporting only, without a penalty. */
    void tally(Misbehaviour kind, long nowMillis) {
        tally(kind, 1, 0, nowMillis);
    }

    private void tally(Misbehaviour kind, long count, long points, long nowMillis) {
        if (tallies == null) {
            tallies = new EnumMap<>(Misbehaviour.class);
        }
        Tally tally = tallies.computeIfAbsent(kind, name -> new Tally());
        tally.times = Math.min(tally.times + count, MAX_TIMES);
        tally.points = Math.min(tally.points + points, MAX_POINTS);
        tally.lastMillis = Math.max(tally.lastMillis, nowMillis);
    }

    /** Returns the heap that a score takes beyond {@link #BYTES}. */
    static int tallyBytes(@Nullable BehaviourScore score) {
        return score == null || score.tallies == null ? 0 : MAP_BYTES + TALLY_BYTES * score.tallies.size();
    }

    private long excess() {
        return (badMilli - goodMilli * config.tolerancePermille() / 1_000) / MILLI_PER_POINT;
    }

    /** Returns the bad points that are not offset by accepted shares; never negative. */
    long excess(long nowMillis) {
        decay(nowMillis);
        return Math.max(excess(), 0);
    }

    /** Returns the sanction reached so far, lowered if the score has since decayed below its threshold. */
    GuardStep step(long nowMillis) {
        return config.ladder().stepAt(excess(nowMillis)).atMost(step);
    }

    boolean hasAcceptedSince(long millis) {
        return acceptedShares > 0 && lastAcceptedMillis >= millis;
    }

    /**
     * Returns an event with the number of accepted shares and the time of the last one, or null if none was ever
     * accepted.
     */
    @Nullable
    StandingEvent acceptedEvent() {
        return acceptedShares == 0
                ? null
                : new StandingEvent(lastAcceptedMillis, ACCEPTED, acceptedShares, acceptedShares);
    }

    /** Restores an event that {@link #acceptedEvent} returned before a restart. Other kinds of event are ignored. */
    void restoreAccepted(StandingEvent event) {
        if (event.kind().equals(ACCEPTED) && event.times() > 0) {
            acceptedShares += Math.min(event.times(), MAX_TIMES);
            lastAcceptedMillis = Math.max(lastAcceptedMillis, event.epochMillis());
        }
    }

    /** Clears the bad points and the sanction. The event history is kept for reporting. */
    void resetPenalties(long nowMillis) {
        badMilli = 0;
        step = GuardStep.NONE;
        decay(nowMillis);
    }

    /** Merges a persisted score into what has been scored since startup. */
    void restore(GuardRecord saved, List<StandingEvent> events) {
        long savedGood = Math.min(Math.max(saved.goodMilli(), 0), config.maxGoodPoints() * MILLI_PER_POINT);
        long savedBad = Math.min(Math.max(saved.badMilli(), 0), HalfLife.MAX_AMOUNT);
        if (goodMilli == 0 && badMilli == 0) {
            decayedAtMillis = saved.atMillis();
        }
        long steps = HalfLife.steps(decayedAtMillis - saved.atMillis(), config.halfLifeMillis());
        goodMilli = Math.min(goodMilli + HalfLife.decay(savedGood, steps), config.maxGoodPoints() * MILLI_PER_POINT);
        badMilli = Math.min(badMilli + HalfLife.decay(savedBad, steps), HalfLife.MAX_AMOUNT);
        step = step.atLeast(GuardStep.fromName(saved.step()));
        for (StandingEvent event : events) {
            restoreAccepted(event);
            for (Misbehaviour kind : KINDS) {
                if (kind.name().equals(event.kind())) {
                    long times = Math.min(Math.max(event.times(), 0), MAX_TIMES);
                    tally(kind, times, Math.min(Math.max(-event.points(), 0), MAX_POINTS), event.epochMillis());
                }
            }
        }
    }

    /** Returns the score in the form in which it is persisted and reported. */
    GuardRecord toRecord(String subject, List<StandingEvent> events, long nowMillis) {
        GuardStep reached = step(nowMillis); // Called first because it applies the pending decay.
        return new GuardRecord(subject, goodMilli, badMilli, reached.name(), decayedAtMillis, events, null);
    }

    /** Returns the events that affected the score, newest first. */
    List<StandingEvent> events() {
        List<StandingEvent> all = new ArrayList<>();
        StandingEvent acceptedEvent = acceptedEvent();
        if (acceptedEvent != null) {
            all.add(acceptedEvent);
        }
        if (tallies != null) {
            tallies.forEach((kind, tally) ->
                    all.add(new StandingEvent(tally.lastMillis, kind.name(), tally.times, -tally.points)));
        }
        all.sort(Comparator.comparingLong(StandingEvent::epochMillis).reversed());
        return all;
    }
}
