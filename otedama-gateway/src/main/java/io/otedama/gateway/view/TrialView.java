package io.otedama.gateway.view;

import io.otedama.spi.TrialStatus;
import io.otedama.spi.TrialStatus.AcceptedBlock;
import io.otedama.spi.TrialStatus.Verdict;
import org.jspecify.annotations.Nullable;

/**
 * The pool's trial blocks as the API returns them. It is public, so it names no node. Times are epoch milliseconds,
 * and amounts are base units.
 *
 * @param verdict of the latest trial; null before the first
 * @param at when that trial ran
 * @param accepted the latest trial block that was accepted
 */
public record TrialView(
        @Nullable Verdict verdict,
        @Nullable Long at,
        @Nullable Block accepted) {

    /** Returns null if the pool runs no trials. */
    static @Nullable TrialView of(TrialStatus status) {
        if (!status.enabled()) {
            return null;
        }
        AcceptedBlock last = status.lastAccepted();
        return new TrialView(
                status.verdict(),
                status.verdict() == null ? null : status.atMillis(),
                last == null ? null : new Block(last.atMillis(), last.height(), last.value(), last.weight()));
    }

    /** @param value the block reward */
    public record Block(long at, int height, long value, long weight) {}

    /**
     * The latest accepted trial block from a solo miner's share.
     *
     * @param amount what its coinbase pays to the miner's address
     */
    public record OfMiner(long at, int height, long amount) {

        /** Returns null if the account has had no recent turn, or its coinbase is shared. */
        static @Nullable OfMiner of(TrialStatus status, String account) {
            AcceptedBlock block = status.byOwner().get(account);
            return block == null ? null : new OfMiner(block.atMillis(), block.height(), block.paidToOwner());
        }
    }
}
