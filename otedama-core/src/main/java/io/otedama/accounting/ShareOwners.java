package io.otedama.accounting;

/** Resolves the worker id of a share record to an account and a name. Called only on the ledger's thread. */
interface ShareOwners {
    /** Returns the account number of a worker. */
    int account(int workerId);

    /** Returns the name of a worker; empty if the journal never registered it. Only the first call for it allocates. */
    String keptName(int workerId);
}
