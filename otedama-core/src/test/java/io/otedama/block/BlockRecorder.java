package io.otedama.block;

import io.otedama.job.Solution;
import io.otedama.spi.BlockRecord.Status;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/** A listener that records the events of a block submission. */
class BlockRecorder implements BlockListener {
    final List<Solution> found = new CopyOnWriteArrayList<>();
    final List<BlockClaim> recovered = new CopyOnWriteArrayList<>();
    final List<Solution> accepted = new CopyOnWriteArrayList<>();
    final List<SubmissionReport> submitted = new CopyOnWriteArrayList<>();
    CompletableFuture<?> journal = CompletableFuture.completedFuture(null);

    @Override
    public BlockClaim claim(Solution solution) {
        return new BlockClaim(TrackedBlock.of(solution), "alice.rig \u00e9", "alice");
    }

    @Override
    public CompletableFuture<?> onFound(Solution solution) {
        found.add(solution);
        return journal;
    }

    @Override
    public CompletableFuture<?> onRecovered(BlockClaim claim) {
        recovered.add(claim);
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public void onTaken(Solution solution) {
        accepted.add(solution);
    }

    @Override
    public void onSubmitted(Solution solution, SubmissionReport report) {
        submitted.add(report);
    }

    @Override
    public void onStatus(TrackedBlock block, Status status, int confirmations) {
        throw new IllegalStateException("nobody tracks here");
    }
}
