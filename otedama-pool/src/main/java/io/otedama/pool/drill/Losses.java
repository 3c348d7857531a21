package io.otedama.pool.drill;

/**
 * What a pool has lost.
 *
 * @param shares acknowledged, and in no journal
 * @param creditedTwice records that credit a share again
 * @param unbooked base units that miners got twice; negative: that the books say they got, and did not
 * @param isOneJournal false when members have different books
 */
record Losses(int shares, int creditedTwice, long unbooked, boolean isOneJournal) {
    boolean isNothing() {
        return shares == 0 && creditedTwice == 0 && unbooked == 0 && isOneJournal;
    }
}
