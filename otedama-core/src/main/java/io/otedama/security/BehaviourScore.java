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

    private static final long POINT = 1_000;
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
    private long good;
    private long bad;
    private long atMillis;
    private GuardStep step = GuardStep.NONE;

    private @Nullable EnumMap<Misbehaviour, Tally> tallies;
    private long accepted;
    private long acceptedMillis;

    BehaviourScore(GuardConfig config, long nowMillis) {
        this.config = config;
        this.atMillis = nowMillis;
    }

    private void forget(long nowMillis) {
        long steps = HalfLife.steps(nowMillis - atMillis, config.halfLifeMillis());
        if (steps > 0) {
            good = HalfLife.left(good, steps);
            bad = HalfLife.left(bad, steps);
            atMillis += steps * HalfLife.stepMillis(config.halfLifeMillis());
        }
    }

    /** Adds one good point for each accepted share. */
    void praise(long shares, long nowMillis) {
        forget(nowMillis);
        good = Math.min(good + shares * POINT, config.maxGoodPoints() * POINT);
        accepted += shares;
        acceptedMillis = nowMillis;
    }

    /**
     * Scores one misbehaviour. Returns the sanction that it triggers, or NONE if that sanction was already returned.
     */
    GuardStep blame(Misbehaviour kind, long nowMillis) {
        forget(nowMillis);
        bad = Math.min(bad + config.pointsOf(kind) * POINT, HalfLife.MAX_AMOUNT);
        note(kind, 1, config.pointsOf(kind), nowMillis);
        GuardStep reached = config.ladder().stepAt(excess());
        boolean news = reached.isAbove(step);
        step = reached;
        return news ? reached : GuardStep.NONE;
    }

    /** Records a misbehaviour for reporting only, without a penalty. */
    void note(Misbehaviour kind, long nowMillis) {
        note(kind, 1, 0, nowMillis);
    }

    private void note(Misbehaviour kind, long count, long points, long nowMillis) {
        if (tallies == null) {
            tallies = new EnumMap<>(Misbehaviour.class);
        }
        Tally tally = tallies.computeIfAbsent(kind, name -> new Tally());
        tally.times = Math.min(tally.times + count, MAX_TIMES);
        tally.points = Math.min(tally.points + points, MAX_POINTS);
        tally.lastMillis = Math.max(tally.lastMillis, nowMillis);
    }

    private long excess() {
        return (bad - good * config.tolerancePermille() / 1_000) / POINT;
    }

    /** Returns the bad points that are not offset by accepted shares; never negative. */
    long excess(long nowMillis) {
        forget(nowMillis);
        return Math.max(excess(), 0);
    }

    /** Returns the sanction reached so far, lowered if the score has since decayed below its threshold. */
    GuardStep step(long nowMillis) {
        return config.ladder().stepAt(excess(nowMillis)).atMost(step);
    }

    boolean hasAcceptedSince(long millis) {
        return accepted > 0 && acceptedMillis >= millis;
    }

    /**
     * Returns an event with the number of accepted shares and the time of the last one, or null if none was ever
     * accepted.
     */
    @Nullable
    StandingEvent work() {
        return accepted == 0 ? null : new StandingEvent(acceptedMillis, ACCEPTED, accepted, accepted);
    }

    /** Restores an event that {@link #work} returned before a restart. Other kinds of event are ignored. */
    void restoreWork(StandingEvent event) {
        if (event.kind().equals(ACCEPTED) && event.times() > 0) {
            accepted += Math.min(event.times(), MAX_TIMES);
            acceptedMillis = Math.max(acceptedMillis, event.epochMillis());
        }
    }

    /** Clears the bad points and the sanction. The event history is kept for reporting. */
    void forgive(long nowMillis) {
        bad = 0;
        step = GuardStep.NONE;
        forget(nowMillis);
    }

    /** Merges a persisted score into what has been scored since startup. */
    void restore(GuardRecord kept, List<StandingEvent> events) {
        long keptGood = Math.min(Math.max(kept.goodMilli(), 0), config.maxGoodPoints() * POINT);
        long keptBad = Math.min(Math.max(kept.badMilli(), 0), HalfLife.MAX_AMOUNT);
        if (good == 0 && bad == 0) {
            atMillis = kept.atMillis();
        }
        long steps = HalfLife.steps(atMillis - kept.atMillis(), config.halfLifeMillis());
        good = Math.min(good + HalfLife.left(keptGood, steps), config.maxGoodPoints() * POINT);
        bad = Math.min(bad + HalfLife.left(keptBad, steps), HalfLife.MAX_AMOUNT);
        step = step.atLeast(GuardStep.named(kept.step()));
        for (StandingEvent event : events) {
            restoreWork(event);
            for (Misbehaviour kind : KINDS) {
                if (kind.name().equals(event.kind())) {
                    long times = Math.min(Math.max(event.times(), 0), MAX_TIMES);
                    note(kind, times, Math.min(Math.max(-event.points(), 0), MAX_POINTS), event.epochMillis());
                }
            }
        }
    }

    /** Returns the score in the form in which it is persisted and reported. */
    GuardRecord record(String subject, List<StandingEvent> events, long nowMillis) {
        GuardStep reached = step(nowMillis); // Called first because it applies the pending decay.
        return new GuardRecord(subject, good, bad, reached.name(), atMillis, events, null);
    }

    /** Returns the events that affected the score, newest first. */
    List<StandingEvent> events() {
        List<StandingEvent> all = new ArrayList<>();
        StandingEvent work = work();
        if (work != null) {
            all.add(work);
        }
        if (tallies != null) {
            tallies.forEach((kind, tally) ->
                    all.add(new StandingEvent(tally.lastMillis, kind.name(), tally.times, -tally.points)));
        }
        all.sort(Comparator.comparingLong(StandingEvent::epochMillis).reversed());
        return all;
    }
}
