package io.otedama.accounting;

import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.payout.CreditedShare;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.JobRecord;
import io.otedama.spi.RegionBatchRecord;
import io.otedama.spi.RegionBatchRecord.Reward;
import io.otedama.spi.ShareRecord;
import java.util.List;

/** Gives each share the subsidy and the transaction fees of its own job. Not thread-safe. */
final class ShareRewards {
    private static final long NEWEST_JOB = Long.MAX_VALUE;

    private final LedgerRules rules;
    private final boolean isPrimaryCoin;

    /** All that older rules know of jobs. */
    private final JobSubsidies subsidies = new JobSubsidies();

    private final JobRewards rewards = new JobRewards();
    private final RecentFees recentFees = new RecentFees();

    /** The jobs of the latest batch of remote shares. They affect nothing but the price of those shares. */
    private List<Reward> remoteRewards = List.of();

    /** @param isPrimaryCoin false for a merge-mined coin, whose ledger sees the jobs of the parent chain */
    ShareRewards(LedgerRules rules, boolean isPrimaryCoin) {
        this.rules = rules;
        this.isPrimaryCoin = isPrimaryCoin;
    }

    void onBoot() {
        rewards.clear();
        recentFees.onBoot();
    }

    /** @param job a job with a template of the pool's own node */
    void onJob(JobRecord job) {
        subsidies.onJob(job.jobNumber(), job.subsidy());
        if (isPrimaryCoin && rules.supportsAccounts()) {
            long fees = Math.max(0, job.coinbaseValue() - job.subsidy());
            recentFees.onJob(job.epochMillis(), job.subsidy(), fees);
            if (!job.isUpstream()) {
                rewards.put(job.jobNumber(), job.subsidy(), fees);
            }
        }
    }

    void onBatch(RegionBatchRecord batch) {
        remoteRewards = batch.rewards();
    }

    /** Loads a share and the reward of its job into {@code target}. Allocates nothing. */
    void load(CreditedShare target, ShareRecord share, int account) {
        if (share.isRemote() && isPrimaryCoin) {
            Reward reward = remoteRewards.get(share.rewardIndex());
            target.set(share, account, reward.subsidy()).withFees(reward.fees());
            return;
        }
        long job = share.isRemote() ? NEWEST_JOB : share.jobNumber();
        target.set(share, account, subsidy(job)).withFees(rewards.fees(job));
    }

    /** Returns the value of a block that was found on this job. */
    BlockValue valueOf(long jobNumber, long coinbaseValue) {
        if (!isPrimaryCoin) {
            return BlockValue.OF_LATEST_SHARE;
        }
        return BlockValue.of(coinbaseValue, subsidy(jobNumber == BlockRecord.REMOTE_JOB ? NEWEST_JOB : jobNumber));
    }

    /** Returns the subsidy of the newest job in base units; 0 if there is none, and for a merge-mined coin. */
    long newestSubsidy() {
        return isPrimaryCoin ? subsidy(NEWEST_JOB) : 0;
    }

    private long subsidy(long job) {
        return rewards.contains(job) ? rewards.subsidy(job) : subsidies.of(job);
    }

    RecentFees recentFees() {
        return recentFees;
    }

    void write(StateWriter out) {
        subsidies.write(out);
        if (rules.supportsAccounts()) {
            rewards.write(out);
            recentFees.write(out);
        }
        if (rules.supportsRegions()) {
            out.putAll(remoteRewards, reward -> out.putLong(reward.subsidy()).putLong(reward.fees()));
        }
    }

    void read(StateReader in) {
        subsidies.read(in);
        if (rules.supportsAccounts()) {
            rewards.read(in);
            recentFees.read(in);
        }
        if (rules.supportsRegions()) {
            remoteRewards = in.getList(() -> new Reward(in.getLong(), in.getLong()));
        }
    }
}
