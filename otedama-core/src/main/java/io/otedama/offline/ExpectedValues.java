package io.otedama.offline;

import io.otedama.accounting.Accounting;
import io.otedama.chain.Target;
import io.otedama.chain.Work;
import io.otedama.job.JobTable;
import io.otedama.spi.JobRecord;
import io.otedama.spi.RegionBatchRecord;
import io.otedama.spi.RegionBatchRecord.Reward;
import io.otedama.spi.ShareRecord;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Adds up the expected value of each account's recorded shares, as a yardstick for its credits. Not thread-safe. */
final class ExpectedValues {
    private final long[] jobRewards = new long[JobTable.MAX_JOBS];
    private List<Reward> remoteRewards = List.of();
    private double[] values = new double[0];
    private int bits;
    private double blockWork;

    void onJob(JobRecord job) {
        jobRewards[slot(job.jobNumber())] = job.coinbaseValue();
    }

    void onBatch(RegionBatchRecord batch) {
        remoteRewards = batch.rewards();
    }

    void onShare(ShareRecord share, int account) {
        if (share.bits() != bits) {
            bits = share.bits();
            blockWork = Work.of(Target.ofCompact(bits)).toBigInteger().doubleValue();
        }
        if (account >= values.length) {
            values = Arrays.copyOf(values, 2 * (account + 1));
        }
        values[account] += share.work().toBigInteger().doubleValue() / blockWork * reward(share);
    }

    private long reward(ShareRecord share) {
        if (!share.isRemote()) {
            return jobRewards[slot(share.jobNumber())];
        }
        // A pruned journal may begin in the middle of a batch.
        Reward reward = share.rewardIndex() < remoteRewards.size() ? remoteRewards.get(share.rewardIndex()) : null;
        return reward == null ? 0 : reward.subsidy() + reward.fees();
    }

    private static int slot(long jobNumber) {
        return Math.floorMod(jobNumber, JobTable.MAX_JOBS);
    }

    /** Returns the values in base units, by the name of the account that holds the balance. */
    Map<String, Long> byName(Accounting accounting) {
        Map<String, Long> byName = new HashMap<>();
        for (int account = 0; account < values.length; account++) {
            if (values[account] > 0) {
                String name = accounting.accounts().name(accounting.ledger().owner(account));
                byName.merge(name, Math.round(values[account]), Long::sum);
            }
        }
        return byName;
    }
}
