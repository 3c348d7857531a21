package io.otedama.memory;

/**
 * A kind of state that outlives the connections that caused it. Each kind may fill a part of the budget, and all of them together
 * three quarters. Connections use whatever the tables leave.
 */
public enum Table {
    /** What the ledger keeps for each worker and account, permanently. */
    NAMES(8),

    /** The statistics of workers that are not connected. */
    IDLE_WORKERS(2),

    /** What abuse protection remembers about addresses and workers that are not connected. */
    GUARD(1),

    /** The duplicate filter, beyond its initial capacity. */
    SHARES(6),

    /** The declared jobs of Stratum V2 miners whose job declaration connection has closed. */
    DECLARED_JOBS(1),

    /** The blocks and messages of peer pools. */
    PEERS(4);

    private final int sixteenths;

    Table(int sixteenths) {
        this.sixteenths = sixteenths;
    }

    long partOf(long budgetBytes) {
        return budgetBytes / 16 * sixteenths;
    }
}
