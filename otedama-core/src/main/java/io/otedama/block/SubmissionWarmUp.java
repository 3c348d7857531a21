package io.otedama.block;

import io.otedama.chain.Hash256;
import io.otedama.error.ErrorHandler;
import io.otedama.internal.Log;
import io.otedama.spi.BlockSubmitter;
import io.otedama.spi.SubmitResult;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Sends an empty block through a {@link BlockSender} of its own that has no node, archive, journal or log. The JVM
 * thereby loads and links the submission code at startup, and not while the first real block races for the chain.
 */
final class SubmissionWarmUp implements BlockSubmitter, BlockSender.Found {
    private SubmissionWarmUp() {}

    /** Blocks until the block has passed through. */
    static void run(ErrorHandler errors) {
        SubmissionWarmUp dummy = new SubmissionWarmUp();
        BlockArchive noArchive = new BlockArchive(null, BlockArchive.Content.BLOCKS, errors);
        try (BlockSender sender = new BlockSender(
                List.of(new NodeSubmitter(dummy)), noArchive, errors, (block, resubmit) -> {}, Log.NONE, retry -> {})) {
            sender.send(dummy);
        }
    }

    @Override
    public String name() {
        return "warm-up";
    }

    @Override
    public SubmitResult submit(byte[] rawBlock, Hash256 blockHash) {
        return new SubmitResult(SubmitResult.Outcome.ACCEPTED, "");
    }

    @Override
    public Hash256 hash() {
        return Hash256.ZERO;
    }

    @Override
    public int height() {
        return 0;
    }

    @Override
    public byte[] bytes() {
        return new byte[0];
    }

    @Override
    public BlockClaim claim() {
        throw new IllegalStateException("a sender without an archive needs no claim");
    }

    @Override
    public CompletableFuture<?> record() {
        return CompletableFuture.completedFuture(null);
    }
}
