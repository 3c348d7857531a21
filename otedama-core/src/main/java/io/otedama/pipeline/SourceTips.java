package io.otedama.pipeline;

import io.otedama.chain.Hash256;
import io.otedama.internal.RecentMap;
import io.otedama.job.Job;
import io.otedama.job.UpstreamWork;
import io.otedama.share.DuplicateFilter;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides which chain tips the duplicate filter keeps. Work sources need not agree on the tip, and a job of one stays
 * valid however many blocks another announces. The filter therefore drops a source's current tip last. Confined to the
 * pipeline thread.
 */
final class SourceTips {

    /**
     * A work source's current tip.
     *
     * @param upstream null for the pool's own nodes
     */
    private record Tip(Hash256 block, @Nullable UpstreamWork upstream) {
        boolean mayEarnCredit() {
            return upstream == null || upstream.isLive();
        }
    }

    private static final String OWN_NODES = "";

    /** Far more than any reorganisation or lagging node goes back. */
    private static final int MAX_KNOWN_TIPS = 1_024;

    private final DuplicateFilter filter;
    private final Map<String, Tip> bySource = new HashMap<>();

    /** The number of the job with which each tip last entered the filter. */
    private final Map<Hash256, Long> firstJobs = new HashMap<>();

    /** The highest value in {@link #firstJobs}, which lets nearly every share skip the lookup. */
    private long latestFirstJob;

    private final Set<Hash256> knownTips = RecentMap.set(MAX_KNOWN_TIPS);

    /** The tips in the filter that it had dropped before. */
    private final Set<Hash256> returnedTips = new HashSet<>();

    SourceTips(DuplicateFilter filter) {
        this.filter = filter;
    }

    void onJob(Job job) {
        UpstreamWork upstream = job.upstream();
        Hash256 block = job.previousBlock();
        bySource.put(upstream == null ? OWN_NODES : upstream.source(), new Tip(block, upstream));
        boolean isKnown = !knownTips.add(block);
        if (!filter.keeps(block)) {
            returnedTips.removeIf(tip -> !filter.keeps(tip));
            if (isKnown) {
                returnedTips.add(block);
            }
            firstJobs.keySet().removeIf(tip -> !filter.keeps(tip));
            firstJobs.put(block, job.number());
            latestFirstJob = job.number();
        }
        Set<Hash256> others = new HashSet<>();
        for (Tip tip : bySource.values()) {
            if (tip.mayEarnCredit() && filter.keeps(tip.block()) && !tip.block().equals(block)) {
                filter.onPreviousBlock(tip.block());
                others.add(tip.block());
            }
        }
        filter.onPreviousBlock(block);
        filter.setCurrentTips(others.size() + 1);
    }

    /**
     * Returns whether the filter has lost shares of this job, so that it could not detect their replay. That happens if
     * its tip was dropped and has returned, as when the sources are on more tips than the filter keeps. The pool's later
     * jobs on that tip are new work, but a miner could select its earlier work again. Allocates nothing.
     */
    boolean hasEvictedSharesOf(Job job) {
        if (job.isSelectedByMiner() && returnedTips.contains(job.previousBlock())) {
            return true;
        }
        Long first = job.number() >= latestFirstJob ? null : firstJobs.get(job.previousBlock());
        return first != null && job.number() < first;
    }
}
