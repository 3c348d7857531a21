package io.otedama.pipeline;

import io.otedama.chain.Hash256;
import io.otedama.chain.Work;
import io.otedama.job.Job;
import io.otedama.job.UpstreamWork;
import io.otedama.payout.ReserveBudget;
import io.otedama.share.DuplicateFilter;
import io.otedama.share.ShareCandidate;
import io.otedama.share.ShareVerdict;
import java.util.Objects;

/**
 * The pipeline stage that rejects duplicate shares, and all shares while the payout reserve is exhausted. It also
 * forwards shares of an upstream pool's jobs to that pool, because at this stage they have passed every check and have
 * not yet been delayed by the journal write.
 */
final class DedupeStage implements Stage {
    private final DuplicateFilter filter;
    private final SourceTips tips;
    private final FilterQuota quota = new FilterQuota();
    private final Refusals rejections;
    private final ReserveBudget budget;

    /** The latest chain tip for which the duplicate filter was full. */
    private Hash256 fullTip = Hash256.ZERO;

    /**
     * @param rejections holds the state of the reserve, and is notified when the duplicate filter is full
     */
    DedupeStage(DuplicateFilter filter, Refusals rejections) {
        this.filter = filter;
        this.tips = new SourceTips(filter);
        this.rejections = rejections;
        this.budget = rejections.budget;
    }

    @Override
    public void onEvent(ShareEvent event) {
        if (event.kind == ShareEvent.Kind.RECORD) {
            event.admittedBefore = budget.admitted();
        }

        Job job = event.kind == ShareEvent.Kind.SHARE ? event.candidate.job : event.job;
        if (job == null) {
            return;
        }
        if (event.kind == ShareEvent.Kind.RECORD) {
            if (!filter.keeps(job.previousBlock())) {
                quota.onNewTip();
            }
            tips.onJob(job);
            if (!job.previousBlock().equals(fullTip)) {
                rejections.setFilterFull(false);
            }
        } else if (event.verdict.isAccepted()
                && job.upstream() == null
                && (rejections.isReserveSpent() || budget.isSpent())) {
            event.verdict = ShareVerdict.RESERVE_SPENT;
        } else if (event.verdict.isAccepted() && tips.hasEvictedSharesOf(job)) {
            event.verdict = ShareVerdict.STALE;
        } else if (event.verdict.isAccepted()) {
            ShareVerdict verdict = switch (add(event, job)) {
                case NEW -> ShareVerdict.ACCEPTED;
                case DUPLICATE -> ShareVerdict.DUPLICATE;
                case FULL -> ShareVerdict.DUPLICATE_FILTER_FULL;
                case BLOCK_FORGOTTEN -> ShareVerdict.STALE;
            };
            if (verdict != event.verdict) {
                event.verdict = verdict;
            }
            if (verdict == ShareVerdict.DUPLICATE_FILTER_FULL) {
                fullTip = job.previousBlock();
                rejections.setFilterFull(true);
            } else if (verdict == ShareVerdict.ACCEPTED && job.upstream() != null) {
                forward(event, job);
            } else if (verdict == ShareVerdict.ACCEPTED) {
                long subsidy = job.subsidy();
                budget.admit(
                        Objects.requireNonNull(event.candidate.target).work(), subsidy, job.coinbaseValue() - subsidy);
            }
        }
    }

    private DuplicateFilter.Result add(ShareEvent event, Job job) {
        Hash256 tip = job.previousBlock();
        int address = event.session == null ? 0 : event.session.addressHash();
        Work work = Objects.requireNonNull(event.candidate.target).work();
        boolean hasRoom = quota.admits(address, work, filter.size(tip), filter.capacity(tip));
        DuplicateFilter.Result result = filter.add(tip, event.candidate.headerHash, hasRoom);
        if (result == DuplicateFilter.Result.NEW) {
            quota.onAdmitted(address, work);
        }
        return result;
    }

    private static void forward(ShareEvent event, Job job) {
        UpstreamWork upstream = Objects.requireNonNull(job.upstream());
        ShareCandidate share = event.candidate;
        // A proxy could hide withheld shares by changing the name in each share.
        String worker = Objects.requireNonNull(event.session)
                .loginOf(Objects.requireNonNull(event.worker))
                .name();
        boolean shouldForward =
                upstream.onShare(worker, Objects.requireNonNull(share.target), share.proofHigh, share.proofLow);
        if (shouldForward && !share.isBlock) { // A block was already forwarded when it was validated.
            upstream.forward(
                    share.extranonce(), share.version(job), share.ntime, share.nonce, share.proofHigh, share.proofLow);
        }
    }
}
