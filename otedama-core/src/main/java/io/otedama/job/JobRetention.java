package io.otedama.job;

import io.otedama.annotation.Internal;
import io.otedama.chain.BlockTemplate;
import io.otedama.chain.TemplateTransaction;
import io.otedama.error.MemoryShortage;
import io.otedama.health.HealthCode;
import io.otedama.internal.Log;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.PoolClock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the heap that a {@link JobTable} retains. Each job keeps its template's transactions, because a share on it may solve
 * a block, so memory would otherwise grow with every transaction that passes through a template. Beyond the limit, the jobs of
 * the oldest templates are dropped; those of the newest two always stay. Job thread only, except for {@link #health}.
 */
@Internal
public final class JobRetention {
    private static final Log LOG = Log.of(JobRetention.class);
    private static final int KEPT_TEMPLATES = 2;

    /** The heap that a transaction takes beside its data: its record, its array's header and two hashes. */
    private static final int TRANSACTION_OVERHEAD_BYTES = 160;

    private static final int REFERENCE_BYTES = 8;

    /** Miners change to a new job within seconds, and proxies within a minute. */
    private static final Duration MINER_DELAY = Duration.ofMinutes(2);

    private static final Duration REPORT_TIME = Duration.ofHours(1);

    private final JobTable table;
    private final long limitBytes;
    private final PoolClock clock;
    private final Deque<Retained> templates = new ArrayDeque<>();
    private @Nullable BlockTemplate newest;
    private long loggedGeneration;
    private volatile @Nullable Long droppedEarlyNs;

    /** The jobs of one template. */
    private static final class Retained {
        private final long firstJob;
        private final long totalBytes;

        /** The part that it does not share with the template before it. */
        private final long addedBytes;

        private long lastJob;
        private long supersededNs;

        Retained(long job, long totalBytes, long addedBytes) {
            this.firstJob = job;
            this.lastJob = job;
            this.totalBytes = totalBytes;
            this.addedBytes = addedBytes;
        }
    }

    public JobRetention(JobTable table, long limitBytes, PoolClock clock) {
        this.table = table;
        this.limitBytes = limitBytes;
        this.clock = clock;
    }

    /** Call for each job that was added to the table. It reads every transaction of a new template, so notify miners first. */
    public void onJob(Job job) {
        BlockTemplate template = job.template();
        if (template == null || template.transactions().isEmpty()) {
            return;
        }
        if (template == newest) {
            templates.getLast().lastJob = job.number();
            return;
        }
        add(job.number(), template);
        while (templates.size() > KEPT_TEMPLATES
                && (retainedBytes() > limitBytes || templates.size() > JobTable.MAX_JOBS)) {
            drop(templates.removeFirst());
        }
    }

    private void add(long job, BlockTemplate template) {
        List<TemplateTransaction> earlier = newest == null ? List.of() : newest.transactions();
        Set<TemplateTransaction> shared = Collections.newSetFromMap(new IdentityHashMap<>(earlier.size()));
        shared.addAll(earlier);
        long totalBytes = (long) REFERENCE_BYTES * template.transactions().size();
        long addedBytes = totalBytes;
        for (TemplateTransaction transaction : template.transactions()) {
            long bytes = (long) transaction.data().length + TRANSACTION_OVERHEAD_BYTES;
            totalBytes += bytes;
            addedBytes += shared.contains(transaction) ? 0 : bytes;
        }
        if (!templates.isEmpty()) {
            templates.getLast().supersededNs = clock.nanoTime();
        }
        templates.addLast(new Retained(job, totalBytes, addedBytes));
        newest = template;
    }

    /** An upper bound, because the table also releases the jobs of old tips by itself. Those are dropped first. */
    private long retainedBytes() {
        return templates.getFirst().totalBytes
                + templates.stream()
                        .skip(1)
                        .mapToLong(template -> template.addedBytes)
                        .sum();
    }

    private void drop(Retained template) {
        Duration age = Duration.ofNanos(clock.nanoTime() - template.supersededNs);
        for (long number = template.firstJob; number <= template.lastJob; number++) {
            Job job = table.find(number);
            if (job != null && job.template() != null) {
                table.release(number);
                if (table.isCurrent(job)) {
                    report(age);
                }
            }
        }
    }

    private void report(Duration age) {
        if (age.compareTo(MINER_DELAY) < 0) {
            droppedEarlyNs = clock.nanoTime();
        }
        if (loggedGeneration != table.generation()) {
            loggedGeneration = table.generation();
            LOG.info(
                    "Dropping the jobs that were superseded {} s ago, because their transactions exceed {} MB of heap. Shares"
                            + " on them are rejected, even if they solve a block. A larger heap keeps jobs for longer",
                    age.toSeconds(),
                    limitBytes >> 20);
        }
    }

    /** Returns null unless a job that miners may still have worked on was dropped recently. Thread-safe. */
    public @Nullable ComponentHealth health() {
        Long since = droppedEarlyNs;
        return since == null || clock.nanoTime() - since > REPORT_TIME.toNanos()
                ? null
                : ComponentHealth.degraded(
                                "jobs",
                                "jobs were dropped within " + MINER_DELAY.toMinutes()
                                        + " minutes of being superseded, because their transactions exceed "
                                        + (limitBytes >> 20) + " MB of heap")
                        .dueTo(HealthCode.JOBS_DROPPED_EARLY, MemoryShortage.advice());
    }
}
