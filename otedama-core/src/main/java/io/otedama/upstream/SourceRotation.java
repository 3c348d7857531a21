package io.otedama.upstream;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the source that the miners work for. The healthy sources of the best priority take turns by smooth weighted
 * round robin, and a source that misses turns does not make them up. Without a healthy source, it falls back to an
 * unhealthy one that still has a usable job and loses the least work, which may be the current one. Not thread-safe.
 */
final class SourceRotation<S extends SourceRotation.Candidate> {

    static final long TURN_NS = TimeUnit.SECONDS.toNanos(30);

    /** How long a turn waits for its source to reach the block that the miners already build on. */
    static final long CATCH_UP_NS = TimeUnit.SECONDS.toNanos(5);

    /**
     * The minimum time between two fallbacks to an unhealthy source. Every turn begins with a job, so an upstream that
     * alternates valid and invalid jobs could otherwise flood the miners.
     */
    private static final long LAST_RESORT_GAP_NS = TimeUnit.MILLISECONDS.toNanos(500);

    /** What the rotation needs to know of a source. */
    interface Candidate {

        WorkSource config();

        boolean isHealthy();

        /** Returns whether the source has a job that miners could be given, even if it is not healthy. */
        boolean isUsable();

        /** Returns the fraction of the hashrate that would probably earn nothing here. */
        default double loss() {
            return 0;
        }
    }

    private final List<S> sources;
    private final Map<S, Long> credits = new HashMap<>();
    private @Nullable S current;
    private long turnStartNs;
    private @Nullable S next;
    private long nextSinceNs;
    private OptionalLong lastResortNs = OptionalLong.empty();

    SourceRotation(List<S> sources) {
        this.sources = List.copyOf(sources);
    }

    /**
     * Returns the source to work for now, or null if none is usable.
     *
     * @param isBehind whether a source has not yet reached the miners' previous block
     */
    @Nullable
    S choose(long nowNs, Predicate<S> isBehind) {
        List<S> eligible = bestPriorityAmong(Candidate::isHealthy);
        credits.keySet().retainAll(eligible);
        if (eligible.isEmpty()) {
            next = null;
            S lastResort = chooseLastResort(nowNs);
            turnStartNs = Objects.equals(lastResort, current) ? turnStartNs : nowNs;
            current = lastResort;
            return current;
        }
        if (eligible.contains(current) && nowNs - turnStartNs < TURN_NS) {
            return current;
        }
        S chosen = next;
        if (chosen == null || !eligible.contains(chosen)) {
            chosen = nextTurn(eligible);
            next = chosen;
            nextSinceNs = nowNs;
        }
        boolean canWait = current != null && current.isHealthy() && nowNs - nextSinceNs < CATCH_UP_NS;
        if (!canWait || !isBehind.test(chosen)) {
            current = chosen;
            turnStartNs = nowNs;
            next = null;
        }
        return current;
    }

    private @Nullable S chooseLastResort(long nowNs) {
        double leastLoss = sources.stream()
                .filter(Candidate::isUsable)
                .mapToDouble(Candidate::loss)
                .min()
                .orElse(1);
        S kept = current != null && current.isUsable() ? current : null;
        if (kept != null && kept.loss() <= leastLoss) {
            return kept;
        }
        List<S> usable = bestPriorityAmong(source -> source.isUsable() && source.loss() <= leastLoss);
        boolean tooSoon = lastResortNs.isPresent() && nowNs - lastResortNs.getAsLong() < LAST_RESORT_GAP_NS;
        if (usable.isEmpty() || tooSoon) {
            return kept;
        }
        lastResortNs = OptionalLong.of(nowNs);
        return usable.get(0);
    }

    private List<S> bestPriorityAmong(Predicate<Candidate> qualifies) {
        List<S> qualified = sources.stream().filter(qualifies).toList();
        int best = qualified.stream().mapToInt(s -> s.config().priority()).min().orElse(0);
        return qualified.stream().filter(s -> s.config().priority() == best).toList();
    }

    private S nextTurn(List<S> eligible) {
        S selected = eligible.get(0);
        long maxCredit = Long.MIN_VALUE;
        long total = 0;
        for (S source : eligible) {
            long weight = source.config().weight();
            long credit = credits.merge(source, weight, Long::sum);
            total += weight;
            if (credit > maxCredit) {
                maxCredit = credit;
                selected = source;
            }
        }
        credits.put(selected, maxCredit - total);
        return selected;
    }
}
