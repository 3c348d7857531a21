package io.otedama.accounting;

import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.payout.CreditedShare;
import io.otedama.spi.JobRecord;
import io.otedama.spi.ShareRecord;

/** Gives each share the subsidy and the transaction fees of its own job. Not thread-safe. */
final class ShareRewards {
    private final LedgerRules rules;
    private final boolean isPrimaryCoin;

    /** All that older rules know of jobs. */
    private final JobSubsidies subsidies = new JobSubsidies();

    private final JobRewards rewards = new JobRewards();
    private final RecentFees recentFees = new RecentFees();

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

    /** Loads a share and the reward of its job into {@code target}. Allocates nothing. */
    void load(CreditedShare target, ShareRecord share, int account) {
        long job = share.jobNumber();
        target.set(share, account, rewards.contains(job) ? rewards.subsidy(job) : subsidies.of(job))
                .withFees(rewards.fees(job));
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
    }

    void read(StateReader in) {
        subsidies.read(in);
        if (rules.supportsAccounts()) {
            rewards.read(in);
            recentFees.read(in);
        }
    }
}
