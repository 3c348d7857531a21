package io.otedama.engine;

import io.otedama.upstream.SourceStatus;
import io.otedama.upstream.SourceStatus.State;
import io.otedama.upstream.WorkSource;
import java.util.List;

/**
 * Calculates how much of the hashrate goes to upstream pools from now on. A source's measured share is an average over
 * an hour, and would keep a forecast wrong for that long after a failover.
 */
public final class UpstreamFraction {
    private UpstreamFraction() {}

    /** Returns a fraction from 0 to 1. While no source is in use, it assumes that all of them recover. */
    public static double of(List<SourceStatus> sources) {
        List<SourceStatus> inRotation = inRotation(sources);
        double all = inRotation.stream().mapToLong(SourceStatus::weight).sum();
        double upstream = inRotation.stream()
                .filter(source -> !source.name().equals(WorkSource.OWN))
                .mapToLong(SourceStatus::weight)
                .sum();
        return all == 0 ? 0 : upstream / all;
    }

    private static List<SourceStatus> inRotation(List<SourceStatus> sources) {
        boolean isMining = sources.stream().anyMatch(source -> source.state() == State.ACTIVE);
        List<SourceStatus> usable = sources.stream()
                .filter(source -> !isMining || source.state() == State.ACTIVE || source.state() == State.STANDBY)
                .toList();
        int best = usable.stream().mapToInt(SourceStatus::priority).min().orElse(0);
        return usable.stream().filter(source -> source.priority() == best).toList();
    }
}
