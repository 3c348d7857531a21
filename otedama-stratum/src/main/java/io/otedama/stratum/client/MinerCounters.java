package io.otedama.stratum.client;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/** The live counters of a miner, and the permits that bound its outstanding submits. Thread-safe. */
final class MinerCounters implements SubmitListener {
    /**
     * The maximum number of distinct error codes counted separately. Further codes count as {@link SubmitReply#OTHER}.
     */
    static final int MAX_CODES = 64;

    final LongAdder hashes = new LongAdder();
    final LongAdder blocks = new LongAdder();

    private final LongAdder found = new LongAdder();
    private final LongAdder accepted = new LongAdder();
    private final LongAdder lost = new LongAdder();
    private final LongAdder notSent = new LongAdder();

    private final Map<Integer, LongAdder> rejected = new ConcurrentHashMap<>();
    private final Semaphore permits;

    /** One permit for each share that may yet be accepted; null without a limit. */
    private final @Nullable Semaphore remaining;

    /** @param maxAccepted 0 for no limit */
    MinerCounters(int maxOutstanding, int maxAccepted) {
        remaining = maxAccepted == 0 ? null : new Semaphore(maxAccepted);
        permits = new Semaphore(maxOutstanding);
    }

    /** Counts a share that is about to be sent; waits while too many are outstanding, or those could reach the limit. */
    void beforeSubmit() throws InterruptedException {
        if (remaining != null) {
            remaining.acquire();
        }
        permits.acquire();
        found.increment();
    }

    @Override
    public void onReply(long token, SubmitOutcome outcome, int code, String message) {
        switch (outcome) {
            case ACCEPTED -> accepted.increment();
            case REJECTED -> rejectionCounter(code).increment();
            case CONNECTION_LOST, TIMED_OUT -> lost.increment();
            case NOT_SENT -> notSent.increment();
        }
        if (remaining != null && outcome != SubmitOutcome.ACCEPTED) {
            remaining.release();
        }
        permits.release();
    }

    MinerCounts snapshot() {
        Map<Integer, Long> byCode = new HashMap<>();
        rejected.forEach((code, count) -> byCode.put(code, count.sum()));
        long unsent = notSent.sum();
        long acceptedCount = accepted.sum();
        long lostCount = lost.sum();
        return new MinerCounts(
                hashes.sum(), found.sum() - unsent, acceptedCount, byCode, lostCount, unsent, blocks.sum());
    }

    private LongAdder rejectionCounter(int code) {
        boolean hasOwnCounter = rejected.containsKey(code) || rejected.size() < MAX_CODES;
        return rejected.computeIfAbsent(hasOwnCounter ? code : SubmitReply.OTHER, c -> new LongAdder());
    }
}
