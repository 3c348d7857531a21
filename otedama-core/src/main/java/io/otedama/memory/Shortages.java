package io.otedama.memory;

import io.otedama.internal.Log;
import io.otedama.internal.Plurals;
import io.otedama.security.RepeatLog;
import io.otedama.security.Source;
import io.otedama.spi.MetricsSink;
import io.otedama.spi.MetricsSink.Counter;
import io.otedama.spi.PoolClock;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Logs and counts what a budget has denied its clients. Thread-safe. */
final class Shortages {
    private static final String REMEDY =
            "If these are your miners, raise the heap with -Xmx, or memoryBudget if you have set it";

    private final RepeatLog log = new RepeatLog(Log.of(MemoryBudget.class));
    private final String full;
    private final PoolClock clock;
    private volatile Counter closed = count -> {};
    private volatile Counter refused = count -> {};
    private volatile @Nullable Long latestNs;
    private volatile String largest = "";

    /**
     * The clients that one scan has chosen.
     *
     * @param largest the address that held most of their memory
     */
    record Closing(List<Client> clients, String largest) {
        static final Closing NONE = new Closing(List.of(), "");

        /** Call with the budget's lock. */
        static Closing of(List<Client> clients) {
            Map<Source, Long> byAddress = clients.stream()
                    .collect(Collectors.groupingBy(
                            client -> client.source(), Collectors.summingLong(client -> client.bytes)));
            return byAddress.entrySet().stream()
                    .max(Map.Entry.comparingByValue())
                    .map(most -> new Closing(clients, most.getKey().network()))
                    .orElse(NONE);
        }
    }

    Shortages(long limitBytes, PoolClock clock) {
        this.full = "The memory budget of " + (limitBytes >> 20) + " MiB is full: ";
        this.clock = clock;
    }

    /** A budget can outlive a pool and its metrics, so the latest pool counts. */
    void countIn(MetricsSink metrics) {
        closed = metrics.counter("memory.closed", "Connections closed because the memory budget was full");
        refused = metrics.counter(
                "memory.refused", "Connections and requests rejected because the memory budget was full");
    }

    void onClosed(Closing closing) {
        int count = closing.clients.size();
        if (count > 0) {
            closed.add(count);
            latestNs = clock.nanoTime();
            largest = closing.largest;
            log.warn(
                    "closed",
                    full + "closing " + Plurals.count(count, "connection") + " with the most memory and the least work,"
                            + " above all from " + closing.largest + ". " + REMEDY);
        }
    }

    void onRefused() {
        refused.increment();
        latestNs = clock.nanoTime();
        log.warn("refused", full + "rejecting connections and requests that need more. " + REMEDY);
    }

    boolean happenedWithin(long periodNs) {
        Long sinceNs = latestNs;
        return sinceNs != null && clock.nanoTime() - sinceNs <= periodNs;
    }

    /** Returns the address that lost most in the latest scan; empty if no client has been closed. */
    String largest() {
        return largest;
    }
}
