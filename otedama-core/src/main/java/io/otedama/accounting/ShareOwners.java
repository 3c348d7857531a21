package io.otedama.accounting;

/** Whom the worker ids of share records stand for. Asked by the thread of the books only. */
interface ShareOwners {
    /** Account number of a worker. */
    int account(int workerId);

    /** Name of a worker; empty when the journal never introduced it. */
    String name(int workerId);
}
