package io.otedama.spi;

import io.otedama.chain.Hash256;

/**
 * Identifies the last journal record that a query store has applied.
 *
 * @param sequence of the last record applied, 0 when none
 * @param digest the SHA-256 of that record, including sequence and time, which distinguishes it from another journal's;
 *     a share record is digested after {@link ShareRecord#cutHash} has truncated its header hash, although older
 *     versions digested the untruncated record
 */
public record StorePosition(long sequence, Hash256 digest) {
    /** The position of an empty store. */
    public static final StorePosition NONE = new StorePosition(0, Hash256.ZERO);

    public StorePosition {
        if (sequence < 0) {
            throw new IllegalArgumentException("a store position must not be negative, found " + sequence);
        }
    }
}
