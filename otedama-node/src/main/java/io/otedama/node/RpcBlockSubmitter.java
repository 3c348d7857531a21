package io.otedama.node;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.error.NodeException;
import io.otedama.internal.Log;
import io.otedama.node.rpc.CoinRpc;
import io.otedama.node.rpc.ForbiddenException;
import io.otedama.node.rpc.RpcException;
import io.otedama.node.rpc.RpcLimits;
import io.otedama.spi.BlockHolding;
import io.otedama.spi.BlockSubmitter;
import io.otedama.spi.SubmitResult;
import io.otedama.spi.SubmitResult.Outcome;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Submits blocks to one daemon with {@code submitblock}. It is usable from construction to close, independently of the
 * template feed and the circuit breaker. After a time-out the outcome is unknown; resubmitting is safe, because the
 * daemon then responds {@code duplicate}.
 */
final class RpcBlockSubmitter implements BlockSubmitter {
    /**
     * Not a verdict on the block: this node is behind the one that supplied the template. It may receive the parent
     * shortly and may be the only node left, so the submission must be retried.
     */
    private static final String PARENT_UNKNOWN = "prev-blk-not-found";

    /** The node's clock is more than two hours behind the block's timestamp. It will accept the same block later. */
    private static final String TIME_TOO_NEW = "time-too-new";

    private static final String WRONG_BITS = "bad-diffbits";

    /**
     * The node already has the block's data. This does not mean that the block is in the best chain, or that it was
     * ever validated.
     */
    private static final String DUPLICATE = "duplicate";

    private static final Log LOG = Log.of(RpcBlockSubmitter.class);

    private final CoinDaemon daemon;
    private final ChainGuard guard;

    /** The parent of the last block that the node could not connect; null if none is missing. */
    private volatile @Nullable Hash256 missingParent;

    RpcBlockSubmitter(CoinDaemon daemon, ChainGuard guard) {
        this.daemon = daemon;
        this.guard = guard;
    }

    @Override
    public String name() {
        return daemon.name();
    }

    @Override
    public SubmitResult submit(byte[] rawBlock, Hash256 blockHash) {
        return submit(rawBlock, blockHash, () -> {});
    }

    @Override
    public SubmitResult submit(byte[] rawBlock, Hash256 blockHash, Runnable awaitSafe) {
        SubmitResult result;
        try {
            checkParent(rawBlock);
            checkTarget(rawBlock, blockHash);
            String response = daemon.submit(rpc -> rpc.submitBlock(rawBlock, RpcLimits.SUBMIT_TIMEOUT, awaitSafe));
            result = interpretResponse(rawBlock, blockHash, response);
        } catch (RpcException e) {
            if (e.code() != RpcException.DECODE_FAILED) {
                throw e;
            }
            result = new SubmitResult(Outcome.REJECTED, e.nodeMessage());
        } catch (NodeException e) {
            // The caller retries and reports the failure.
            LOG.debug("block {} could not be submitted: {}", blockHash, e.getMessage());
            throw e;
        }
        LOG.debug("block {} submitted to {}: {} {}", blockHash, daemon, result.outcome(), result.reason());
        return result;
    }

    @Override
    public Optional<String> refusalOf(byte[] rawBlock) {
        try {
            return Optional.of(daemon.call(rpc -> rpc.proposeBlock(rawBlock))).filter(response -> !response.isEmpty());
        } catch (RpcException e) {
            if (e.code() == RpcException.DECODE_FAILED) {
                return Optional.of(e.nodeMessage());
            }
            LOG.info("{} cannot validate block proposals: {}", daemon, e.getMessage());
            return Optional.empty();
        }
    }

    @Override
    public Optional<SubmitResult> propose(byte[] rawBlock) {
        try {
            return Optional.of(toVerdict(daemon.call(rpc -> rpc.proposeInBackground(rawBlock)), rawBlock));
        } catch (ForbiddenException e) {
            return Optional.empty(); // a node that may only receive blocks
        } catch (RpcException e) {
            return switch (e.code()) {
                case RpcException.DECODE_FAILED -> Optional.of(new SubmitResult(Outcome.REJECTED, e.nodeMessage()));
                case RpcException.UNKNOWN_METHOD, RpcException.BAD_PARAMETER -> Optional.empty();
                default -> throw e;
            };
        }
    }

    private SubmitResult toVerdict(String response, byte[] rawBlock) {
        if (response.isEmpty()) {
            return SubmitResult.ACCEPTED;
        }
        // Daemons have several names for a block that does not build on their tip, so the tip decides.
        boolean isOpen = BlockTrial.isInconclusive(response)
                || response.equals(TIME_TOO_NEW)
                || (response.equals(WRONG_BITS) && hasMinimumDifficultyBlocks())
                || !daemon.call(CoinRpc::bestBlock).equals(parentOf(rawBlock));
        return new SubmitResult(isOpen ? Outcome.INCONCLUSIVE : Outcome.REJECTED, response);
    }

    /** There the required difficulty depends on the header's time, which a miner may roll across the limit. */
    private boolean hasMinimumDifficultyBlocks() {
        Network chain = guard.identifiedNetwork();
        return chain != null && chain.test() && chain.rules().retargetBlocks() == 0;
    }

    @Override
    public Optional<BlockHolding> holding(Hash256 block) {
        return Optional.of(daemon.call(rpc -> rpc.holding(block)));
    }

    @Override
    public Optional<Hash256> tip() {
        return Optional.of(daemon.call(CoinRpc::bestBlock));
    }

    /**
     * If the node lacked this block's parent on the last attempt, checks that it has it now before sending megabytes
     * again.
     */
    private void checkParent(byte[] rawBlock) {
        Hash256 missing = missingParent;
        if (missing == null || !missing.equals(parentOf(rawBlock))) {
            return;
        }
        if (daemon.headerUrgently(missing).isEmpty()) {
            throw new NodeException(daemon + " still does not know the block's parent");
        }
        missingParent = null;
    }

    /**
     * Checks the block against the real-time target. Some nodes require more work of a block that closely follows its
     * parent, decreasing every second, and a block submitted too early is lost.
     */
    private void checkTarget(byte[] rawBlock, Hash256 blockHash) {
        Network chain = guard.identifiedNetwork();
        if (chain == null || chain.rules().demands().blockTarget().isEmpty()) {
            return;
        }
        boolean tooEarly = daemon.call(rpc -> rpc.blockTarget(chain, parentOf(rawBlock)))
                .filter(target -> !target.isMetBy(blockHash))
                .isPresent();
        if (tooEarly) {
            throw new NodeException(
                    daemon
                            + " requires more proof of work so soon after the previous block, and will accept this block later");
        }
    }

    private static Hash256 parentOf(byte[] rawBlock) {
        return rawBlock.length < BlockHeader.BYTES
                ? Hash256.ZERO
                : BlockHeader.parse(rawBlock, 0).previousBlock();
    }

    private SubmitResult interpretResponse(byte[] rawBlock, Hash256 blockHash, String response) {
        if (response.equals(PARENT_UNKNOWN)) {
            missingParent = parentOf(rawBlock);
            throw new NodeException(daemon + " does not know the block's parent yet (" + response + ")");
        }
        if (response.equals(TIME_TOO_NEW)) {
            throw new NodeException(
                    daemon + " considers the block's timestamp too far in the future, and will accept it later ("
                            + response + ")");
        }
        return response.equals(DUPLICATE) && isOutsideBestChain(blockHash)
                ? new SubmitResult(Outcome.INCONCLUSIVE, response + ", not in the best chain")
                : toResult(response);
    }

    /**
     * Maps a {@code submitblock} response to a result (BIP 22 and Bitcoin Core's validation).
     *
     * @param response empty if the node responded with null
     */
    static SubmitResult toResult(String response) {
        return switch (response) {
            case "" -> new SubmitResult(Outcome.ACCEPTED, response);
            case DUPLICATE -> new SubmitResult(Outcome.DUPLICATE, response);
            case "duplicate-inconclusive", "inconclusive", "valid?" -> new SubmitResult(Outcome.INCONCLUSIVE, response);
            // "rejected", "duplicate-invalid", or the name of a violated rule
            default -> new SubmitResult(Outcome.REJECTED, response);
        };
    }

    private boolean isOutsideBestChain(Hash256 blockHash) {
        try {
            return daemon.headerUrgently(blockHash)
                    .filter(header -> !header.inBestChain())
                    .isPresent();
        } catch (NodeException e) {
            LOG.debug("{}", e.getMessage()); // The block tracker determines the status later.
            return false;
        }
    }
}
