package io.otedama.bench.cases;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.otedama.bench.run.LatencyHistogram;
import io.otedama.bench.run.Waits;
import java.util.ArrayDeque;
import java.util.function.LongSupplier;

/** Measures how long shares wait for the main pool's ledger. It books them in order, so counting them suffices. Not thread-safe. */
final class BookingLag {
    private final LatencyHistogram histogram = new LatencyHistogram();
    private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();
    private long total;

    private record Waiting(long sinceNs, long shares, long total) {}

    /** @param earlierShares the shares before the first measured one, booked or not */
    BookingLag(long earlierShares) {
        total = earlierShares;
    }

    void onShares(long shares, long sinceNs) {
        if (shares > 0) {
            total += shares;
            waiting.add(new Waiting(sinceNs, shares, total));
        }
    }

    /** Takes the number of shares that the ledger has now, and returns whether that is all of them. */
    boolean onBooked(long booked) {
        while (!waiting.isEmpty() && waiting.getFirst().total() <= booked) {
            Waiting done = waiting.removeFirst();
            histogram.add(System.nanoTime() - done.sinceNs(), done.shares());
        }
        return booked >= total;
    }

    /** Waits for the remaining shares, and fails unless the ledger has exactly as many as were sent. */
    void awaitAll(LongSupplier booked) {
        if (!Waits.await(() -> onBooked(booked.getAsLong()), RegionCase.TIMEOUT_SECONDS)
                || booked.getAsLong() != total) {
            throw new IllegalStateException(
                    "the main pool has booked " + booked.getAsLong() + " shares instead of " + total);
        }
    }

    ObjectNode toJson() {
        return histogram.toJson();
    }
}
