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

    private final Map<String, Broadcast> blocks = RecentMap.byAge(MAX_BLOCKS);

    /**
     * The broadcast of one block's job.
     *
     * @param firstNs when the first connection received the job, in nanoseconds
     * @param lastNs when the last connection received it
     * @param connections the number of connections that received it
     */
    record Broadcast(long firstNs, long lastNs, int connections) {
        Broadcast with(Broadcast other) {
            return new Broadcast(
                    Math.min(firstNs, other.firstNs), Math.max(lastNs, other.lastNs), connections + other.connections);
        }

        long spreadNs() {
            return lastNs - firstNs;
        }
    }

    /** Records that a connection has received the job that builds on {@code previousBlock}. */
    void recordArrival(String previousBlock, long nowNs) {
        blocks.merge(previousBlock, new Broadcast(nowNs, nowNs, 1), Broadcast::with);
    }

    /** Merges the logs of all loops, keeping the jobs that reached at least the given number of connections. */
    static Map<String, Broadcast> merge(List<Map<String, Broadcast>> perLoop, int minConnections) {
        Map<String, Broadcast> broadcasts = new LinkedHashMap<>();
        perLoop.forEach(received ->
                received.forEach((block, broadcast) -> broadcasts.merge(block, broadcast, Broadcast::with)));
        broadcasts.values().removeIf(broadcast -> broadcast.connections() < minConnections);
        return broadcasts;
    }

    /** Returns the broadcasts so far, keyed by previous block hash. */
    Map<String, Broadcast> broadcasts() {
        return new LinkedHashMap<>(blocks);
    }

    /** Summarizes the time from the first to the last connection over the given broadcasts. */
    static ObjectNode toJson(Collection<Broadcast> broadcasts) {
        ObjectNode node = BenchResult.object();
        node.put("blocks", broadcasts.size());
        long[] sorted =
                broadcasts.stream().mapToLong(Broadcast::spreadNs).sorted().toArray();
        if (sorted.length > 0) {
            node.put("firstToLastMicrosMedian", round(sorted[sorted.length / 2] / 1e3));
            node.put("firstToLastMicrosMax", round(sorted[sorted.length - 1] / 1e3));
        }
        return node;
    }
}
