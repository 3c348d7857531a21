package io.otedama.p2p;

import io.otedama.block.NodeSubmitter;
import io.otedama.chain.Hash256;
import io.otedama.error.NodeException;
import io.otedama.internal.Log;
import io.otedama.internal.RecentMap;
import io.otedama.p2p.OwnNodes.SubmitResponse;
import io.otedama.spi.BlockHolding;
import io.otedama.spi.BlockHolding.Part;
import io.otedama.spi.BlockSubmitter;
import io.otedama.spi.ChainView;
import io.otedama.spi.SubmitResult;
import java.math.BigInteger;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One of this pool's daemons as the federation uses it: submits peer pools' blocks and reports which blocks the
 * daemon has. That is never cached, because a daemon can lose blocks. Rejections are remembered until its tip
 * changes, since an operator or a reorganization may then have made the block acceptable. Thread-safe.
 */
final class OwnDaemon {
    private static final Log LOG = Log.of(OwnDaemon.class);

    /** The maximum number of rejected blocks and their descendants to remember. */
    static final int MAX_REJECTED = 4_096;

    /**
     * How long rejections are remembered. They must expire, because the tip may stay the same when an operator makes
     * the daemon reconsider a block.
     */
    static final long REJECTION_TTL_NS = TimeUnit.MINUTES.toNanos(10);

    /** How long a submission is retried while the daemon is busy with the previous block. */
    private static final long SUBMIT_RETRY_NS = TimeUnit.SECONDS.toNanos(1);

    /** The maximum number of blocks queued for the daemon, which gets any further ones from its own network. */
    private static final int MAX_QUEUED_BLOCKS = 8;

    /** How long lookups skip a daemon after it has failed to respond, so that it does not delay other lookups. */
    private static final long UNREACHABLE_BACKOFF_NS = TimeUnit.SECONDS.toNanos(30);

    private final NodeSubmitter sender;
    private final BlockSubmitter submitter;
    private final ChainView chain;
    private final Set<Hash256> rejected = RecentMap.set(MAX_REJECTED);
    private Hash256 rejectedAtTip = Hash256.ZERO;
    private long rejectedAtNs;
    private volatile @Nullable Long unreachableSinceNs;

    OwnDaemon(BlockSubmitter submitter, ChainView chain) {
        this.chain = chain;
        this.submitter = submitter;
        this.sender = new NodeSubmitter(submitter, SUBMIT_RETRY_NS, MAX_QUEUED_BLOCKS);
    }

    /**
     * Submits a block asynchronously. The callback is invoked exactly once, even on an exception, because otherwise the
     * next block would wait forever.
     */
    void submit(byte[] rawBlock, Hash256 hash, Hash256 parent, Consumer<SubmitResponse> callback) {
        try {
            sender.submit(
                    hash,
                    node -> trySubmit(rawBlock, hash, parent),
                    callback,
                    reason -> callback.accept(new SubmitResponse.Unreachable(reason)));
        } catch (RejectedExecutionException e) {
            callback.accept(new SubmitResponse.Unreachable(submitter.name() + " is busy with earlier blocks"));
        }
    }

    /** Aborts the submissions in progress, without waiting for them. */
    void abort() {
        sender.close(0);
    }

    private SubmitResponse trySubmit(byte[] rawBlock, Hash256 hash, Hash256 parent) {
        try {
            SubmitResult result = submitter.submit(rawBlock, hash);
            if (result.outcome() == SubmitResult.Outcome.REJECTED) {
                markRejected(hash);
            }
            return new SubmitResponse.Evaluated(result);
        } catch (NodeException e) {
            if (lacks(parent)) {
                return new SubmitResponse.ParentMissing();
            }
            throw e;
        }
    }

    private boolean lacks(Hash256 block) {
        try {
            return queryBlock(block).part() == Part.NOTHING;
        } catch (NodeException e) {
            LOG.debug("Could not look up block {}: {}", block, e.getMessage());
            return false;
        }
    }

    private void markRejected(Hash256 block) {
        Hash256 tip = tip();
        synchronized (rejected) {
            if (!tip.equals(rejectedAtTip)) {
                rejected.clear();
            }
            rejectedAtTip = tip;
            rejectedAtNs = System.nanoTime();
            rejected.add(block);
        }
    }

    /** Returns the daemon's tip, or {@link Hash256#ZERO} if it is unknown. */
    private Hash256 tip() {
        try {
            return submitter.tip().orElse(Hash256.ZERO);
        } catch (NodeException e) {
            return Hash256.ZERO;
        }
    }

    /** Returns whether the daemon has rejected the block or its parent, and that rejection is still current. */
    boolean hasRejected(Hash256 block, Hash256 parent) {
        synchronized (rejected) {
            if (!rejected.contains(block) && !rejected.contains(parent)) {
                return false;
            }
        }
        Hash256 tip = tip();
        synchronized (rejected) {
            if (!tip.equals(rejectedAtTip) || System.nanoTime() - rejectedAtNs > REJECTION_TTL_NS) {
                rejected.clear();
                return false;
            }
            rejected.add(block);
            return true;
        }
    }

    /** Returns what the daemon has of a block; empty if it failed to respond, now or recently. */
    Optional<BlockHolding> lookUp(Hash256 block) {
        Long since = unreachableSinceNs;
        if (since != null && System.nanoTime() - since < UNREACHABLE_BACKOFF_NS) {
            return Optional.empty();
        }
        try {
            BlockHolding result = queryBlock(block);
            unreachableSinceNs = null;
            return Optional.of(result);
        } catch (NodeException e) {
            LOG.debug("Could not look up block {}: {}", block, e.getMessage());
            unreachableSinceNs = System.nanoTime();
            return Optional.empty();
        }
    }

    /** Queries what the daemon has of a block, falling back to the chain view if the submitter cannot report it. */
    private BlockHolding queryBlock(Hash256 block) {
        return submitter.holding(block).orElseGet(() -> new BlockHolding(partFromChainView(block), BigInteger.ZERO));
    }

    private Part partFromChainView(Hash256 block) {
        try {
            return switch (chain.find(block).state()) {
                case UNKNOWN -> Part.NOTHING;
                case STALE -> Part.BLOCK;
                case IN_CHAIN -> Part.CHAIN;
            };
        } catch (NodeException e) {
            // During initial block download, the daemon cannot report a block's position, only whether it has the
            // block.
            return chain.header(block).isEmpty() ? Part.NOTHING : Part.BLOCK;
        }
    }

    /**
     * Returns the work of the daemon's chain above a block, in expected hashes; empty if the block is not in its chain.
     */
    Optional<BigInteger> workAbove(Hash256 block) {
        return lookUp(block)
                .filter(base -> base.part() == Part.CHAIN)
                .flatMap(base -> lookUp(tip())
                        .map(top -> top.chainWork().subtract(base.chainWork()).max(BigInteger.ZERO)));
    }
}
