package io.otedama.pool.drill;

/**
 * What the cluster lost during a drill; all counts are zero in a clean run.
 *
 * @param shares acknowledged shares that are missing from the journal
 * @param creditedTwice records that credit a share again
 * @param unbooked base units paid on the chain but not recorded in the ledger; negative if recorded but not paid
 * @param isOneJournal false if the nodes ended with different ledgers
 */
record Losses(int shares, int creditedTwice, long unbooked, boolean isOneJournal) {
    boolean isEmpty() {
        return shares == 0 && creditedTwice == 0 && unbooked == 0 && isOneJournal;
    }
}
