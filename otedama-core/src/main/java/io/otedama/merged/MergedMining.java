package io.otedama.merged;

import io.otedama.annotation.Internal;
import io.otedama.chain.Hash256;
import io.otedama.error.ErrorHandler;
import io.otedama.internal.RecentMap;
import io.otedama.internal.Threads;
import io.otedama.job.MergedCommitment;
import io.otedama.job.Solution;
import io.otedama.pow.PowHasher;
import io.otedama.pow.ProofOfWork;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.ComponentHealth.Status;
import io.otedama.spi.MergedWork;
import io.otedama.spi.MetricsSink;
import io.otedama.spi.PoolClock;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Coordinates merged mining: polls the auxiliary chains' daemons, supplies the commitment for each job, and submits the
 * blocks that shares solve. The primary chain never waits for it.
 */
@Internal
public final class MergedMining implements AutoCloseable {
    private static final int REMEMBERED = 4096;
    private static final long CLOSE_WAIT_MS = 3_000;
    private static final Logger LOG = LoggerFactory.getLogger(MergedMining.class);

    private final List<MergedChain> chains;
    private final List<ChildWatch> watches = new ArrayList<>();
    private final List<ChildBlocks> blocks = new ArrayList<>();
    private final PowHasher hasher;
    private final ErrorHandler errors;
    private final MetricsSink.Counter found;
    private final Set<Hash256> headers = RecentMap.sharedSet(REMEMBERED);
    private final Set<Hash256> solved = RecentMap.sharedSet(REMEMBERED);
    private final ThreadPoolExecutor solver = Threads.pool("otedama-merged", 1, REMEMBERED);
    private volatile Runnable changed = () -> {};

    /**
     * @param chains the chains, identified by their index in this list
     * @param algorithm the proof of work shared by the primary and all merge-mined chains
     * @param directory where pending proofs are saved against a crash; null to not save them
     */
    public MergedMining(
            List<MergedChain> chains,
            ProofOfWork algorithm,
            MergedListener listener,
            @Nullable Path directory,
            PoolClock clock,
            MetricsSink metrics,
            ErrorHandler errors) {
        this.chains = List.copyOf(chains);
        this.hasher = algorithm.newHasher();
        this.errors = errors;
        this.found = metrics.counter("merged.blocks.found", "Distinct blocks found on merge-mined chains");
        MetricsSink.Counter refused =
                metrics.counter("merged.blocks.refused", "Merge-mined blocks that their daemon rejected");
        for (MergedChain chain : chains) {
            int number = blocks.size();
            blocks.add(new ChildBlocks(number, chain, listener, directory, refused, errors));
            watches.add(new ChildWatch(
                    chain,
                    work -> {
                        changed.run();
                        listener.onWork(number, work);
                    },
                    why -> listener.onLost(number, why),
                    clock));
        }
    }

    /**
     * Starts polling the daemons without waiting for any of them.
     *
     * @param otherWork called when the work has changed enough to issue a new job to all miners; must not block
     */
    public void start(Runnable otherWork) {
        changed = otherWork;
        blocks.forEach(ChildBlocks::resume);
        watches.forEach(ChildWatch::start);
    }

    /** Returns the commitment for a job created now, or null while no chain has work. */
    public @Nullable MergedCommitment commitment() {
        List<Integer> numbers = new ArrayList<>();
        List<MergedWork> work = new ArrayList<>();
        for (int i = 0; i < watches.size(); i++) {
            MergedWork its = watches.get(i).work();
            if (its != null) {
                numbers.add(i);
                work.add(its);
            }
        }
        return work.isEmpty()
                ? null
                : new MergedJob(numbers, work, number -> chains.get(number).name(), this::onSolution);
    }

    private void onSolution(MergedJob job, Solution solution) {
        if (!headers.add(solution.blockHash())) {
            return;
        }
        try {
            solver.execute(() -> solve(job, solution));
        } catch (RejectedExecutionException e) {
            headers.remove(solution.blockHash());
            errors.onError("merged mining: the queue of solutions is full", e, false);
        }
    }

    private void solve(MergedJob job, Solution solution) {
        for (MergedJob.Child child : job.children()) {
            errors.guard(nameOf(child) + " block " + child.work().hash(), () -> solve(child, solution));
        }
    }

    private void solve(MergedJob.Child child, Solution solution) {
        MergedWork work = child.work();
        byte[] pow = new byte[Hash256.BYTES];
        if (solved.contains(work.hash())) {
            return; // Submit each block once, however many shares solve it.
        }
        hasher.hash(solution.header(), 0, pow, 0);
        if (!child.target().isMetBy(pow, 0)) {
            return;
        }
        byte[] proof = AuxPowRules.proof(solution, child);
        String fault = AuxPowRules.fault(proof, work.hash(), work.chainId(), child.target(), hasher);
        if (!fault.isEmpty()) {
            blocks.get(child.chain()).spoilt(work, fault);
            return;
        }
        solved.add(work.hash());
        found.increment();
        LOG.atInfo()
                .addKeyValue("chain", nameOf(child))
                .addKeyValue("block", work.hash())
                .addKeyValue("height", work.height())
                .log("Merge-mined block found; submitting it to its daemon");
        blocks.get(child.chain()).submit(work, proof, solution.job().number(), solution.workerId());
    }

    private String nameOf(MergedJob.Child child) {
        return chains.get(child.chain()).name();
    }

    /** Returns the health of merged mining, with one part per chain. */
    public ComponentHealth health() {
        List<ComponentHealth> parts = new ArrayList<>();
        for (int i = 0; i < chains.size(); i++) {
            parts.add(blocks.get(i).addTo(watches.get(i).health()));
        }
        long up = parts.stream().filter(part -> part.status() == Status.UP).count();
        ComponentHealth all = up == parts.size()
                ? ComponentHealth.up("merged", "all merge-mined chains are healthy")
                : ComponentHealth.degraded("merged", up + " of " + parts.size() + " merge-mined chains are healthy");
        return all.withParts(parts);
    }

    /** Waits briefly for pending submissions, then stops. The daemons are not closed. */
    @Override
    public void close() {
        Threads.finish(solver, CLOSE_WAIT_MS);
        blocks.forEach(one -> one.sender().shutdown());
        blocks.forEach(one -> one.sender().close());
        watches.forEach(ChildWatch::close);
    }
}
