package io.otedama.accounting;

import io.otedama.chain.Hash256;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.BlockBook;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Recognises the records that credit the lost work of an {@link EarlierRestore}. Not thread-safe. */
final class EarlierRestores {
    /** Oldest first, so that the first to reach a height is the one whose gap has it. */
    private final Deque<EarlierRestore> restores = new ArrayDeque<>();

    // These describe the record that is being applied.
    private @Nullable EarlierRestore ofShares;
    private @Nullable EarlierRestore ofBlock;
    private boolean wasRewardShared;

    void add(EarlierRestore restore) {
        if (!restore.isEmpty()) {
            restores.add(restore);
        }
        if (restores.size() > RestoreHistory.MAX_GAPS) {
            restores.remove();
        }
    }

    /** See {@link Reconciliations#onBacklog}. */
    void onBacklog(int height) {
        ofShares = find(restore -> restore.mayCoverShares(height));
    }

    /** See {@link Reconciliations#onRewardWithdrawn}. Only whoever has shared that reward can have covered the block. */
    void onRewardWithdrawn(Hash256 block) {
        wasRewardShared = true;
        ofBlock = find(restore -> restore.hasDivided(block));
    }

    /** Call after a block's record has made its postings. */
    void onBlock(BlockBook.Entry block) {
        if (!wasRewardShared) {
            ofBlock = find(restore -> restore.mayCover(block));
        }
    }

    private @Nullable EarlierRestore find(Predicate<EarlierRestore> condition) {
        return restores.stream().filter(condition).findFirst().orElse(null);
    }

    /** Reports to the gap how much of a posting for shares an advance had covered, and returns that amount. */
    long countShares(int account, long delta, RestoreGap gap) {
        long repeated = count(ofShares, account, delta, gap);
        gap.onRepeatedByReserve(repeated);
        return repeated;
    }

    /** Like {@link #countShares}, for the record's own postings. */
    long countBlock(int account, long delta, RestoreGap gap) {
        if (ofBlock != null && wasRewardShared && account == AccountTable.RESERVE && delta > 0) {
            gap.onRepeated(account, delta); // Its part on the sheet was net of what it had covered for the miners.
            return delta;
        }
        return count(ofBlock, account, delta, gap);
    }

    private static long count(@Nullable EarlierRestore restore, int account, long delta, RestoreGap gap) {
        if (restore == null || account < AccountTable.FIRST_MINER || delta <= 0) {
            return 0;
        }
        long repeated = restore.deduct(account, delta);
        gap.onRepeated(account, repeated); // Even 0 opens a sheet: a payout address may have received the advance.
        return repeated;
    }

    void afterCommit() {
        ofShares = null;
        ofBlock = null;
        wasRewardShared = false;
    }

    boolean mayCoverReward(int height) {
        return find(restore -> restore.mayCoverReward(height)) != null;
    }

    void write(StateWriter out) {
        out.putAll(restores, restore -> restore.write(out));
    }

    void read(StateReader in) {
        restores.addAll(in.getList(() -> EarlierRestore.read(in)));
    }
}
