package io.otedama.merged;

import io.otedama.block.BlockClaim;
import io.otedama.block.NodeSubmitter;
import io.otedama.chain.Hash256;
import io.otedama.error.ErrorHandler;
import io.otedama.internal.BlockKeeping;
import io.otedama.spi.BlockSubmitter;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.ComponentHealth.Status;
import io.otedama.spi.MergedNode;
import io.otedama.spi.MergedWork;
import io.otedama.spi.MetricsSink;
import io.otedama.spi.SubmitResult;
import io.otedama.spi.SubmitResult.Outcome;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Brings solved blocks of one chain to its daemon, each once, on a thread of its own; tries again while there is no answer. */
final class ChildBlocks {
    private static final Logger LOG = LoggerFactory.getLogger(ChildBlocks.class);

    private final int number;
    private final String name;
    private final int chainId;
    private final ProofArchive archive;
    private final MergedListener listener;
    private final Executor notices;
    private final ErrorHandler errors;
    private final NodeSubmitter submitter;
    private final MetricsSink.Counter refused;
    private volatile String last = "none";

    /** So many blocks in a row do not come too late by chance. */
    private static final int MAX_UNTAKEN = 3;

    /** Blocks found since the daemon last took one. */
    private final AtomicInteger untaken = new AtomicInteger();

    /** Completes when no block waits for the books any more. The solver's thread writes it. */
    private volatile CompletableFuture<?> handedOver = CompletableFuture.completedFuture(null);

    /**
     * @param notices tells the listener of blocks: it may wait, submission may not
     * @param refused counts blocks, those of other chains too
     */
    ChildBlocks(
            int number,
            MergedChain chain,
            MergedListener listener,
            Executor notices,
            ProofArchive archive,
            MetricsSink.Counter refused,
            ErrorHandler errors) {
        this.number = number;
        this.chainId = chain.chainId();
        this.archive = archive;
        this.refused = refused;
        this.name = chain.name();
        this.listener = listener;
        this.notices = notices;
        this.errors = errors;
        this.submitter = new NodeSubmitter(submitter(chain.node()));
    }

    private static BlockSubmitter submitter(MergedNode node) {
        return new BlockSubmitter() {
            @Override
            public String name() {
                return node.name();
            }

            @Override
            public SubmitResult submit(byte[] proof, Hash256 block) {
                return node.submit(block, proof);
            }
        };
    }

    /** Returns at once. */
    void submit(MergedWork work, byte[] proof, long jobNumber, int workerId) {
        last = work.height() + " on its way";
        untaken.incrementAndGet();
        BlockClaim claim = listener.claim(number, work, jobNumber, workerId);
        BlockKeeping keeping = new BlockKeeping().by(archive.save(chainId, claim, proof));
        CompletableFuture<?> recorded = recorded(work.hash(), () -> listener.onFound(number, claim));
        CompletableFuture<?> handed = keeping.by(recorded)
                .over()
                .thenRun(() -> hand(work.hash(), proof, recorded, answer -> answered(work, answer)));
        handedOver = CompletableFuture.allOf(handedOver, handed);
    }

    /** A block that its daemon would refuse, by our own check of the proof: it is not sent. */
    void spoilt(MergedWork work, String fault) {
        untaken.incrementAndGet();
        answered(work, new SubmitResult(Outcome.REJECTED, "its proof breaks the rule '" + fault + "'"));
    }

    /** Sends what an earlier start could not, or of which its books may not know. */
    void resume() {
        archive.pending(chainId).forEach((claim, proof) -> {
            Hash256 block = claim.block().hash();
            LOG.warn("{} block {} is left from an earlier start: submitting it", name, block);
            hand(block, proof, recorded(block, () -> listener.onRecovered(number, claim)), answer -> {});
        });
    }

    private CompletableFuture<?> recorded(Hash256 block, Supplier<CompletableFuture<?>> books) {
        CompletableFuture<Boolean> recorded = new CompletableFuture<>();
        try {
            notices.execute(() -> {
                var unused = told(block, books).whenComplete((kept, lost) -> {
                    if (lost == null) {
                        recorded.complete(true);
                    } else {
                        recorded.completeExceptionally(lost);
                    }
                });
            });
        } catch (RejectedExecutionException e) {
            return CompletableFuture.failedFuture(failed(block, e));
        }
        return recorded;
    }

    private CompletableFuture<?> told(Hash256 block, Supplier<CompletableFuture<?>> books) {
        try {
            return books.get();
        } catch (RuntimeException | Error e) {
            return CompletableFuture.failedFuture(failed(block, e));
        }
    }

    private Throwable failed(Hash256 block, Throwable e) {
        errors.onError(name + " block " + block, e, false);
        return e;
    }

    /** The proof stays on disk until daemon and books have the block. */
    private void hand(Hash256 block, byte[] proof, CompletableFuture<?> recorded, Consumer<SubmitResult> listening) {
        try {
            submitter.submit(block, proof, answer -> {
                var unused = recorded.thenRun(() -> archive.settle(chainId, block));
                listening.accept(answer);
            });
        } catch (RejectedExecutionException e) {
            failed(block, e);
        }
    }

    private void answered(MergedWork work, SubmitResult answer) {
        last = work.height() + " " + answer.outcome().name().toLowerCase(Locale.ROOT) + " " + answer.reason();
        if (answer.outcome() == Outcome.REJECTED) {
            refused.increment();
            LOG.warn("{} block {} at height {} was refused: {}", name, work.hash(), work.height(), answer.reason());
        } else {
            untaken.set(0);
        }
        try {
            listener.onSubmitted(number, work, answer);
        } catch (RuntimeException | Error e) {
            failed(work.hash(), e);
        }
    }

    ComponentHealth addTo(ComponentHealth health) {
        int lost = untaken.get();
        ComponentHealth all = lost < MAX_UNTAKEN || health.status() != Status.UP
                ? health
                : health.saying(Status.DEGRADED, "the last " + lost + " blocks were not taken: " + last.strip())
                        .because(
                                "a merged chain does not take the pool's blocks",
                                "See that no other program asks that daemon for merged work, and that it allows submitauxblock.");
        return all.with("lastBlock", last.strip()).with("untakenBlocks", lost);
    }

    /** Takes no more than what is on its way from the books. */
    void shutdown() {
        handedOver.handle((all, failure) -> true).join();
        submitter.shutdown();
    }

    /** Lets what is under way finish for a while. */
    void close(long waitMs) {
        submitter.close(waitMs);
    }
}
