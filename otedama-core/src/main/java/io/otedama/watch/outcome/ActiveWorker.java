package io.otedama.watch.outcome;

import io.otedama.session.Worker;
import io.otedama.spi.ClientClass;

/** One worker's latest shares, and the evidence that the credit check has gathered about it. Not thread-safe. */
final class ActiveWorker {
    private final Worker worker;
    private final WorkerCredit credit = new WorkerCredit();
    private final WorkerTally tally;
    private final Period period = new Period();
    private double recentWork;
    private long lastShareNs;

    ActiveWorker(Worker worker, WorkerTally tally, long nowNs) {
        this.worker = worker;
        this.tally = tally;
        this.lastShareNs = nowNs;
    }

    /** Collects the shares received since the last call. */
    void update(long nowNs, double decay) {
        tally.drainTo(period);
        recentWork = recentWork * decay + period.work;
        if (period.shares > 0) {
            lastShareNs = nowNs;
        }
    }

    Worker worker() {
        return worker;
    }

    WorkerCredit credit() {
        return credit;
    }

    /** Returns the shares between the last two evaluations. */
    Period period() {
        return period;
    }

    ClientClass clientClass() {
        return period.clientClass;
    }

    /** Returns its valid work, with older shares counting exponentially less. */
    double recentWork() {
        return recentWork;
    }

    long idleNs(long nowNs) {
        return nowNs - lastShareNs;
    }
}
