package io.otedama.pipeline;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/** The periods in which a replayed journal shows the pool mining, one for each start. Not thread-safe. */
final class MiningRuns {
    private final Deque<Run> newestFirst = new ArrayDeque<>();

    private static final class Run {
        private final long startMillis;
        private long endMillis;

        Run(long startMillis) {
            this.startMillis = startMillis;
        }
    }

    MiningRuns() {
        onBoot(0); // A replay from a snapshot begins within a run, which counts as a long one.
    }

    void onBoot(long epochMillis) {
        newestFirst.addFirst(new Run(epochMillis));
    }

    void onMining(long epochMillis) {
        newestFirst.getFirst().endMillis = epochMillis;
    }

    /** Returns when the latest run of at least this length ended; 0 if there is none. */
    long endOfLast(Duration minLength) {
        return newestFirst.stream()
                .filter(run -> run.endMillis - run.startMillis >= minLength.toMillis())
                .mapToLong(run -> run.endMillis)
                .findFirst()
                .orElse(0);
    }
}
