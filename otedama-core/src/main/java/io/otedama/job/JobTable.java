package io.otedama.job;

import io.otedama.annotation.Internal;
import io.otedama.chain.Hash256;
import io.otedama.spi.MiningJob.Purpose;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * Looks up recent jobs by number. Shares on the current tip earn credit; jobs on the {@value #FORMER_BLOCKS} previous
 * tips are kept only because a stale share may still solve a block. The job thread writes, and any thread may read.
 *
 * <p>The table covers the current tip and the three before it. Each tip has at most 256 jobs, so with 4 * 256 slots a
 * job that is still needed is never overwritten. {@link JobRetention} drops the oldest earlier if memory is short.
 *
 * <p>Jobs from upstream pools use the same slots but do not count towards the limit per tip, so they may overwrite the
 * oldest jobs. Whether such a job still earns credit is recorded in the job itself rather than in this table.
 */
@Internal
public final class JobTable {
    /** The maximum number of jobs per chain tip; no more are issued until the tip changes. */
    public static final int MAX_JOBS_PER_BLOCK = 256;

    /** The number of earlier tips whose solutions are still submitted as blocks. */
    public static final int FORMER_BLOCKS = 3;

    /** The table's capacity. A job that is this many numbers older than the newest can no longer be found. */
    public static final int MAX_JOBS = (FORMER_BLOCKS + 1) * MAX_JOBS_PER_BLOCK;

    private final AtomicReferenceArray<@Nullable Entry> slots = new AtomicReferenceArray<>(MAX_JOBS);
    /** The previous block of each slot's job, which is remembered after the job has been released. */
    private final AtomicReferenceArray<@Nullable Hash256> tips = new AtomicReferenceArray<>(MAX_JOBS);
    /** Holds the job and its generation in one reference, so that a reader always sees both change together. */
    private volatile @Nullable Entry newest;

    private final boolean hasUpstreams;
    private int jobsInGeneration;

    public JobTable() {
        this(false);
    }

    /**
     * @param hasUpstreams whether the pool takes work from upstream pools. A job that still earns credit can then be
     *     found regardless of how many tips other sources have used since. A released extranonce1 is free from the next
     *     job on instead of from the next block, because upstream pools leave room for few values
     */
    public JobTable(boolean hasUpstreams) {
        this.hasUpstreams = hasUpstreams;
    }

    /**
     * Adds the newest job. Job thread only; numbers are consecutive.
     *
     * @throws IllegalStateException if this tip already has {@value #MAX_JOBS_PER_BLOCK} jobs
     */
    public void add(Job job) {
        Entry previous = newest;
        boolean isOwnJob = job.upstream() == null;
        long jobGeneration = generation();
        if (previous == null || !previous.job.previousBlock().equals(job.previousBlock())) {
            jobsInGeneration = 0;
            jobGeneration++;
        } else if (isOwnJob && jobsInGeneration >= MAX_JOBS_PER_BLOCK) {
            throw new IllegalStateException("more than " + MAX_JOBS_PER_BLOCK + " jobs on " + job.previousBlock()
                    + " were issued, which exceeds the limit for one chain tip");
        }
        Hash256 ownTip = isOwnJob ? job.previousBlock() : previous == null ? null : previous.ownTip;
        long broadcasts =
                (previous == null ? 0 : previous.broadcasts) + (job.purpose() == Purpose.REDIFFICULTY ? 0 : 1);
        Entry entry = new Entry(job, jobGeneration, ownTip, broadcasts);
        slots.set(slot(job.number()), entry);
        tips.set(slot(job.number()), job.previousBlock());
        jobsInGeneration += isOwnJob ? 1 : 0;
        newest = entry;
        if (isOwnJob && previous != null && previous.generation != jobGeneration) {
            releaseOwnJobs();
        }
    }

    /**
     * Drops the pool's own jobs that are no longer needed. Each holds its template's transactions, which would otherwise
     * stay on the heap for dozens of blocks. Called only after an own job was added, because until then older ones may
     * become current again.
     */
    private void releaseOwnJobs() {
        for (int i = 0; i < MAX_JOBS; i++) {
            Entry entry = slots.get(i);
            if (entry != null && entry.job.upstream() == null && !isNeeded(entry)) {
                slots.set(i, null);
            }
        }
    }

    /** Drops a job that {@link #find} has just returned, to free its transactions. Job thread only. */
    void release(long number) {
        slots.set(slot(number), null);
    }

    /** Stops crediting the pool's own jobs until it issues another on their tip. Job thread only. */
    public void expireOwnJobs() {
        Entry current = newest;
        if (current != null) {
            newest = new Entry(current.job, current.generation, null, current.broadcasts);
        }
    }

    /**
     * Returns the job with this number if it is on the current tip or one of the retained former tips; otherwise null.
     */
    public @Nullable Job find(long number) {
        if (number < 0) {
            return null;
        }
        Entry entry = slots.get(slot(number));
        return entry != null && entry.job.number() == number && isNeeded(entry) ? entry.job : null;
    }

    private boolean isNeeded(Entry entry) {
        return generation() - entry.generation <= FORMER_BLOCKS || (hasUpstreams && isCurrent(entry.job));
    }

    /**
     * Returns whether shares of this job are still credited: it is on the current tip, or its upstream accepts them.
     */
    public boolean isCurrent(Job job) {
        UpstreamWork upstream = job.upstream();
        if (upstream != null) {
            return upstream.isLive();
        }
        Entry current = newest;
        return current != null && Objects.equals(job.previousBlock(), current.ownTip);
    }

    /** Returns whether one of the last {@value #MAX_JOBS} jobs built on this block. Not for the hot path. */
    boolean isKnown(Hash256 previousBlock) {
        for (int i = 0; i < MAX_JOBS; i++) {
            if (previousBlock.equals(tips.get(i))) {
                return true;
            }
        }
        return false;
    }

    public @Nullable Job newest() {
        Entry current = newest;
        return current == null ? null : current.job;
    }

    /** Returns how many jobs the pool has built itself on the current tip. Job thread only. */
    public int jobsOnThisBlock() {
        return jobsInGeneration;
    }

    /** Returns a counter that increases by one with each change of tip. */
    public long generation() {
        Entry current = newest;
        return current == null ? 0 : current.generation;
    }

    /** Returns a number that grows whenever the extranonce1 values released so far may be assigned again. */
    public long extranonceEpoch() {
        Entry current = newest;
        return current == null ? 0 : hasUpstreams ? current.broadcasts : current.generation;
    }

    private static int slot(long number) {
        return (int) (number % MAX_JOBS);
    }

    /**
     * The state that readers see.
     *
     * @param ownTip the previous block on which the pool's own jobs earn credit; null if none do
     * @param broadcasts how many jobs have been sent to every miner so far
     */
    private record Entry(Job job, long generation, @Nullable Hash256 ownTip, long broadcasts) {}
}
