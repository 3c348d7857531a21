package io.otedama.accounting;

/** Resolves the worker id of a share record to an account and a name. Called only on the ledger's thread. */
interface ShareOwners {
    /** Account number of a worker. */
    int account(int workerId);

    /** Name of a worker; empty when the journal never introduced it. */
    String name(int workerId);
}
