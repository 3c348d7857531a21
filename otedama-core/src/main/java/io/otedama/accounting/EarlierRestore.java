package io.otedama.accounting;

import io.otedama.chain.Hash256;
import io.otedama.ledger.BlockBook;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.spi.BlockRecord;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * What a finished restore gave each account in place of its lost work: its <em>advance</em>. A regional server can still send
 * that work after the next restore, whose sheet then proposes to take the advance back. Like {@link RestoreGap}, it only
 * keeps count. Amounts are in base units, by account number. Not thread-safe.
 */
final class EarlierRestore {
    private final int sharesHeight;
    private final int rewardsHeight;
    private final long knownUntilMillis;
    private final Set<Hash256> sharedRewards;
    private final Map<Integer, Long> advances;

    /**
     * @param sharesHeight the advances may cover the shares that were mined on the blocks up to this height
     * @param rewardsHeight they may cover the rewards of the blocks up to this height
     * @param knownUntilMillis the blocks that were booked before this time were not lost
     * @param sharedRewards see {@link RestoreGap#sharedRewards}
     */
    EarlierRestore(
            int sharesHeight,
            int rewardsHeight,
            long knownUntilMillis,
            Collection<Hash256> sharedRewards,
            Map<Integer, Long> advances) {
        this.sharesHeight = sharesHeight;
        this.rewardsHeight = rewardsHeight;
        this.knownUntilMillis = knownUntilMillis;
        this.sharedRewards = new LinkedHashSet<>(sharedRewards);
        this.advances = new TreeMap<>(advances);
        this.advances.values().removeIf(amount -> amount <= 0);
    }

    boolean isEmpty() {
        return advances.isEmpty() && sharedRewards.isEmpty();
    }

    boolean mayCoverShares(int height) {
        return height <= sharesHeight;
    }

    boolean mayCoverReward(int height) {
        return height <= rewardsHeight;
    }

    boolean mayCover(BlockBook.Entry block) {
        return block.jobNumber() == BlockRecord.REMOTE_JOB
                && mayCoverReward(block.height())
                && block.foundMillis() >= knownUntilMillis;
    }

    boolean hasDivided(Hash256 block) {
        return sharedRewards.contains(block);
    }

    /** Deducts a credit for the lost work from an account's advance, and returns how much of it that had covered. */
    long deduct(int account, long credit) {
        long covered = Math.min(credit, advances.getOrDefault(account, 0L));
        advances.computeIfPresent(account, (key, advance) -> advance == covered ? null : advance - covered);
        return covered;
    }

    void write(StateWriter out) {
        out.putInt(sharesHeight).putInt(rewardsHeight).putLong(knownUntilMillis);
        out.putAll(sharedRewards, out::putHash);
        out.putAll(advances, (account, amount) -> out.putInt(account).putLong(amount));
    }

    static EarlierRestore read(StateReader in) {
        return new EarlierRestore(
                in.getInt(), in.getInt(), in.getLong(), in.getList(in::getHash), in.getMap(in::getInt, in::getLong));
    }
}
