package io.otedama.bench.load;

import static io.otedama.bench.run.BenchResult.round;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.otedama.bench.run.BenchResult;
import io.otedama.internal.RecentMap;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Records when the job for each new block reached the connections. One instance per event loop, confined to it. */
final class FanoutLog {
    /** The maximum number of blocks to remember. */
    private static final int MAX_BLOCKS = 100_000;

    private final Map<String, Wave> blocks = RecentMap.byAge(MAX_BLOCKS);

    /**
     * The broadcast of one block's job.
     *
     * @param firstNs when the first connection received the job, in nanoseconds
     * @param lastNs when the last connection received it
     * @param connections the number of connections that received it
     */
    record Wave(long firstNs, long lastNs, int connections) {
        Wave with(Wave other) {
            return new Wave(
                    Math.min(firstNs, other.firstNs), Math.max(lastNs, other.lastNs), connections + other.connections);
        }

        long spreadNs() {
            return lastNs - firstNs;
        }
    }

    /** Records that a connection has received the job that builds on {@code previousBlock}. */
    void arrived(String previousBlock, long nowNs) {
        blocks.merge(previousBlock, new Wave(nowNs, nowNs, 1), Wave::with);
    }

    /** Merges the logs of all loops, keeping the jobs that reached at least the given number of connections. */
    static Map<String, Wave> merge(List<Map<String, Wave>> ofLoops, int atLeast) {
        Map<String, Wave> waves = new LinkedHashMap<>();
        ofLoops.forEach(heard -> heard.forEach((block, wave) -> waves.merge(block, wave, Wave::with)));
        waves.values().removeIf(wave -> wave.connections() < atLeast);
        return waves;
    }

    /** Returns the broadcasts so far, keyed by previous block hash. */
    Map<String, Wave> waves() {
        return new LinkedHashMap<>(blocks);
    }

    /** Summarizes the time from the first to the last connection over the given broadcasts. */
    static ObjectNode toJson(Collection<Wave> waves) {
        ObjectNode node = BenchResult.object();
        node.put("blocks", waves.size());
        long[] sorted = waves.stream().mapToLong(Wave::spreadNs).sorted().toArray();
        if (sorted.length > 0) {
            node.put("firstToLastMicrosMedian", round(sorted[sorted.length / 2] / 1e3));
            node.put("firstToLastMicrosMax", round(sorted[sorted.length - 1] / 1e3));
        }
        return node;
    }
}
