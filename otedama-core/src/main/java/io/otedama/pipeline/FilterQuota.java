package io.otedama.pipeline;

import io.otedama.chain.Work;
import io.otedama.internal.Unsigned128;
import java.util.Arrays;

/**
 * Divides the last eighth of the duplicate filter's memory, so that a flood of cheap shares cannot fill it and stop all miners
 * until the next block. Confined to the pipeline thread; allocates nothing.
 *
 * <p>An address may have a sixteenth of the room that is left, so the addresses with the most shares are rejected first, and the
 * room never runs out. A share with more work than the average counts as a fraction of one, which lets a large farm pass.
 */
final class FilterQuota {
    private static final int ADDRESS_DIVISOR = 16;

    /** The shares since the last tip, by a hash of their address. Addresses that collide share a quota. */
    private final int[] sharesByAddress = new int[1 << 14];

    private double hashes;
    private long shares;

    void onNewTip() {
        Arrays.fill(sharesByAddress, 0);
        hashes = 0;
        shares = 0;
    }

    /**
     * Returns whether a share may take a place.
     *
     * @param size the shares that the filter has for its tip
     * @param capacity the most that its memory holds
     */
    boolean admits(int addressHash, Work work, long size, long capacity) {
        long room = capacity - size;
        if (room > capacity / 8) {
            return true;
        }
        double weight = shares == 0 ? 1 : Math.min(1, hashes / shares / hashesOf(work));
        return sharesByAddress[slotOf(addressHash)] * weight < (double) room / ADDRESS_DIVISOR;
    }

    void onAdmitted(int addressHash, Work work) {
        sharesByAddress[slotOf(addressHash)]++;
        hashes += hashesOf(work);
        shares++;
    }

    private int slotOf(int addressHash) {
        return (addressHash * 0x9e3779b9) >>> Integer.numberOfLeadingZeros(sharesByAddress.length - 1);
    }

    private static double hashesOf(Work work) {
        return Unsigned128.toDouble(work.hi(), work.lo());
    }
}
