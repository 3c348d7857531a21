package io.otedama.stratum.proxy;

import io.otedama.internal.Log;
import io.otedama.stratum.client.SubmitListener;
import io.otedama.stratum.client.SubmitOutcome;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;

/** The live counters of a proxy, over all its miners. Thread-safe. */
final class ProxyCounters implements SubmitListener {
    private static final Log LOG = Log.of(ProxyCounters.class);

    final AtomicInteger miners = new AtomicInteger();
    final LongAdder rejectedLocally = new LongAdder();

    /** Limits the number of logged-in miners. */
    final Semaphore minerSlots;

    private final LongAdder accepted = new LongAdder();
    private final LongAdder rejected = new LongAdder();
    private final LongAdder lost = new LongAdder();

    ProxyCounters(int maxMiners) {
        minerSlots = new Semaphore(maxMiners);
    }

    @Override
    public void onReply(long token, SubmitOutcome outcome, int code, String message) {
        switch (outcome) {
            case ACCEPTED -> accepted.increment();
            case REJECTED -> {
                rejected.increment();
                LOG.debug("The upstream pool rejected a share: {}", message);
            }
            case CONNECTION_LOST, TIMED_OUT, NOT_SENT -> lost.increment();
        }
    }

    ProxyCounts snapshot() {
        return new ProxyCounts(miners.get(), accepted.sum(), rejected.sum(), lost.sum(), rejectedLocally.sum());
    }
}
