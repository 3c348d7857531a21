package io.otedama.merged;

import io.otedama.block.BlockClaim;
import io.otedama.block.BlockSender;
import io.otedama.chain.Hash256;
import io.otedama.error.ErrorHandler;
import io.otedama.internal.Directories;
import io.otedama.spi.BlockSubmitter;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.ComponentHealth.Status;
import io.otedama.spi.MergedNode;
import io.otedama.spi.MergedWork;
import io.otedama.spi.MetricsSink;
import io.otedama.spi.SubmitResult;
import io.otedama.spi.SubmitResult.Outcome;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes the solved blocks of one merge-mined chain to its {@link BlockSender}, and counts those that its daemon does
 * not accept.
 */
final class ChildBlocks {
    private static final Logger LOG = LoggerFactory.getLogger(ChildBlocks.class);

    private final int number;
    private final MergedChain chain;
    private final @Nullable Path directory;
    private final MergedListener listener;
    private final ErrorHandler errors;
    private final BlockSender sender;
    private final MetricsSink.Counter refused;
    private volatile String last = "none";

    /** This many consecutive failures cannot be explained by stale blocks. */
    private static final int MAX_UNTAKEN = 3;

    /** The number of blocks found since the daemon last accepted one. */
    private final AtomicInteger untaken = new AtomicInteger();

    /**
     * @param directory the parent directory of all merge-mined chains, with a subdirectory per chain id; null to save
     *     nothing
     * @param refused counts rejected blocks; shared with the other chains
     */
    ChildBlocks(
            int number,
            MergedChain chain,
            MergedListener listener,
            @Nullable Path directory,
            MetricsSink.Counter refused,
            ErrorHandler errors) {
        this.number = number;
        this.chain = chain;
        this.directory = directory;
        this.refused = refused;
        this.listener = listener;
        this.errors = (where, error, fatal) -> errors.onError(chain.name() + " " + where, error, fatal);
        Path its = directory == null ? null : directory.resolve(Integer.toString(chain.chainId()));
        this.sender = BlockSender.ofProofs(submitter(chain.node()), its, this.errors);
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

    /** Submits a solved block asynchronously. */
    void submit(MergedWork work, byte[] proof, long jobNumber, int workerId) {
        last = work.height() + " being submitted";
        untaken.incrementAndGet();
        BlockClaim claim = listener.claim(number, work, jobNumber, workerId);
        sender.send(new Solved(work.hash(), work.height(), proof, claim, work, this));
    }

    /** A solved merge-mined block that is being submitted. */
    @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
    private record Solved(Hash256 hash, int height, byte[] bytes, BlockClaim claim, MergedWork work, ChildBlocks owner)
            implements BlockSender.Found {
        @Override
        public CompletableFuture<?> record() {
            return owner.listener.onFound(owner.number, claim);
        }

        @Override
        public void onAnswer(SubmitResult answer) {
            owner.answered(work, answer);
        }
    }

    /** Records a block as rejected without submitting it, because its proof failed the pool's own check. */
    void spoilt(MergedWork work, String fault) {
        untaken.incrementAndGet();
        answered(work, new SubmitResult(Outcome.REJECTED, "its AuxPoW is invalid: '" + fault + "'"));
    }

    /** Resubmits and journals the blocks that a previous run left unfinished. */
    void resume() {
        sender.resume(claim -> listener.onRecovered(number, claim), block -> true);
        if (directory != null) {
            try {
                Directories.list(directory, chain.chainId() + "-*.auxpow").forEach(this::resumeOlder);
            } catch (IOException e) {
                sender.onUnreadable(directory, e);
            }
        }
    }

    /**
     * Resubmits a block from an older version, which kept the proof and its claim in one file. A corrupt file does not
     * stop the others from being resumed.
     */
    private void resumeOlder(Path file) {
        try {
            byte[] whole = Files.readAllBytes(file);
            int end = AuxPowRules.length(whole, 0);
            BlockClaim claim = BlockClaim.parse(new String(whole, end, whole.length - end, StandardCharsets.UTF_8));
            CompletableFuture<?> recorded = listener.onRecovered(number, claim);
            sender.resend(claim.block().hash(), Arrays.copyOf(whole, end), recorded, () -> delete(file));
        } catch (IOException | RuntimeException e) {
            sender.onUnreadable(file, e);
        }
    }

    private void delete(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            errors.onError("proof " + file, e, false);
        }
    }

    private void answered(MergedWork work, SubmitResult answer) {
        last = work.height() + " " + answer.outcome().name().toLowerCase(Locale.ROOT) + " " + answer.reason();
        if (answer.outcome() == Outcome.REJECTED) {
            refused.increment();
            LOG.warn(
                    "Merge-mined {} block {} at height {} was rejected: {}",
                    chain.name(),
                    work.hash(),
                    work.height(),
                    answer.reason());
        } else {
            untaken.set(0);
        }
        errors.guard("block " + work.hash(), () -> listener.onSubmitted(number, work, answer));
    }

    ComponentHealth addTo(ComponentHealth health) {
        int lost = untaken.get();
        ComponentHealth archive = sender.health();
        ComponentHealth all = health;
        if (health.status() == Status.UP && lost >= MAX_UNTAKEN) {
            all = health.saying(Status.DEGRADED, "the last " + lost + " blocks were not accepted: " + last.strip())
                    .because(
                            "a merge-mined chain is not accepting the pool's blocks",
                            "Check that no other program requests merged-mining work from that daemon, and that it "
                                    + "allows submitauxblock.");
        } else if (health.status() == Status.UP && archive != null) {
            all = health.saying(archive.status(), archive.detail()).because(archive.cause(), archive.remedy());
        }
        return all.with("lastBlock", last.strip()).with("untakenBlocks", lost);
    }

    BlockSender sender() {
        return sender;
    }
}
