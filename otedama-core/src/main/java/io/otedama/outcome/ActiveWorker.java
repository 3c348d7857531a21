package io.otedama.outcome;

import io.otedama.session.Worker;
import io.otedama.spi.ClientClass;

/** One worker's latest shares, and the evidence that the credit check has gathered about it. Not thread-safe. */
final class ActiveWorker {
    private final Worker worker;
    private final WorkerCredit credit = new WorkerCredit();
    private WorkerTally.Period period = WorkerTally.Period.IDLE;
    private ClientClass clientClass = ClientClass.STANDARD;
    private double recentWork;
    private long lastShareNs;

    ActiveWorker(Worker worker, long nowNs) {
        this.worker = worker;
        this.lastShareNs = nowNs;
    }

    void update(WorkerTally.Period latest, long nowNs, double decay) {
        period = latest;
        recentWork = recentWork * decay + latest.work();
        if (latest.shares() > 0) {
            lastShareNs = nowNs;
            clientClass = latest.clientClass();
        }
    }

    Worker worker() {
        return worker;
    }

    WorkerCredit credit() {
        return credit;
    }

    /** Returns the shares between the last two evaluations. */
    WorkerTally.Period period() {
        return period;
    }

    ClientClass clientClass() {
        return clientClass;
    }

    /** Returns its valid work, with older shares counting exponentially less. */
    double recentWork() {
        return recentWork;
    }

    long idleNs(long nowNs) {
        return nowNs - lastShareNs;
    }
}
