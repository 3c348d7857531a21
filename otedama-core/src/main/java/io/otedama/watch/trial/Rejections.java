package io.otedama.watch.trial;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The trial blocks that one node, or one of the pool's own checks, has rejected. A rejection stands until a block of the same kind
 * from the same account passes, so that one faulty coinbase is not hidden by the others. Not thread-safe.
 */
final class Rejections {

    /** One rejection may be an accident, such as a node's reorganisation during the trial. */
    private static final int CONFIRMED = 2;

    /** A rejected subject is tried first, so one that is missing from this many trials is no longer mined. */
    private static final int FORGOTTEN_AFTER_TRIALS = 6;

    private final Map<TrialSubject, Standing> bySubject = new HashMap<>();
    private long trials;

    /**
     * One rejected trial block.
     *
     * @param detail a sentence for the operator
     * @param value the block reward, in base units
     */
    record Rejection(TrialProblem problem, String detail, long value) {}

    /** @param trial the number of the latest trial that was rejected */
    private record Standing(Rejection latest, int count, long trial) {}

    void onRejected(TrialSubject subject, Rejection rejection) {
        countTrial();
        Standing earlier = bySubject.get(subject);
        bySubject.put(subject, new Standing(rejection, earlier == null ? 1 : earlier.count + 1, trials));
    }

    void onPassed(TrialSubject subject) {
        countTrial();
        bySubject.remove(subject);
    }

    void clear() {
        bySubject.clear();
    }

    private void countTrial() {
        trials++;
        bySubject.values().removeIf(standing -> trials - standing.trial >= FORGOTTEN_AFTER_TRIALS);
    }

    Set<TrialSubject> subjects() {
        return bySubject.keySet();
    }

    /** Returns whether the latest trial was rejected, and is the only one. */
    boolean awaitsConfirmation() {
        return count() == 1 && bySubject.values().iterator().next().trial == trials;
    }

    /** Returns the latest rejection, once there have been two. */
    Optional<Rejection> confirmed() {
        return count() < CONFIRMED
                ? Optional.empty()
                : bySubject.values().stream()
                        .max(Comparator.comparingLong(Standing::trial))
                        .map(Standing::latest);
    }

    private int count() {
        return bySubject.values().stream().mapToInt(Standing::count).sum();
    }
}
