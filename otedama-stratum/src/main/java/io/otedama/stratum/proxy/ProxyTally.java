package io.otedama.stratum.proxy;

import io.otedama.stratum.client.SubmitListener;
import io.otedama.stratum.client.SubmitOutcome;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The live counters of a proxy, over all its miners. Thread-safe. */
final class ProxyTally implements SubmitListener {
    private static final Logger LOG = LoggerFactory.getLogger(ProxyTally.class);

    final AtomicInteger machines = new AtomicInteger();
    final LongAdder wrong = new LongAdder();

    /** Limits the number of logged-in miners. */
    final Semaphore places;

    private final LongAdder accepted = new LongAdder();
    private final LongAdder refused = new LongAdder();
    private final LongAdder lost = new LongAdder();

    ProxyTally(int maxMachines) {
        places = new Semaphore(maxMachines);
    }

    @Override
    public void onReply(long token, SubmitOutcome outcome, int code, String message) {
        switch (outcome) {
            case ACCEPTED -> accepted.increment();
            case REJECTED -> {
                refused.increment();
                LOG.debug("The upstream pool rejected a share: {}", message);
            }
            case CONNECTION_LOST, TIMED_OUT, NOT_SENT -> lost.increment();
        }
    }

    ProxyCounts snapshot() {
        return new ProxyCounts(machines.get(), accepted.sum(), refused.sum(), lost.sum(), wrong.sum());
    }
}
