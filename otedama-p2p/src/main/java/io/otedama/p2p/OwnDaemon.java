package io.otedama.p2p;

import io.otedama.block.NodeSubmitter;
import io.otedama.chain.Hash256;
import io.otedama.error.NodeException;
import io.otedama.internal.RecentMap;
import io.otedama.p2p.OwnNodes.Answer;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One of this pool's daemons as the federation uses it: submits peer pools' blocks and reports which blocks the
 * daemon has. That is never cached, because a daemon can lose blocks. Rejections are remembered until its tip
 * changes, since an operator or a reorganization may then have made the block acceptable. Thread-safe.
 */
final class OwnDaemon {
    private static final Logger LOG = LoggerFactory.getLogger(OwnDaemon.class);

    /** Refused blocks, and those on them, that are remembered. */
    static final int MAX_REFUSED = 4_096;

    /** A chain may stay as it is when the daemon is told to think again. */
    static final long REFUSED_NS = TimeUnit.MINUTES.toNanos(10);

    /** A daemon that is busy with the block before is asked again for so long. */
    private static final long GIVE_UP_NS = TimeUnit.SECONDS.toNanos(1);

    /** Blocks that wait for it; it finds later ones by itself. */
    private static final int MAX_BEHIND = 8;

    /** What a daemon has is not asked again so soon after it did not answer: others wait. */
    private static final long SILENT_NS = TimeUnit.SECONDS.toNanos(30);

    private final NodeSubmitter sender;
    private final BlockSubmitter submitter;
    private final ChainView chain;
    private final Set<Hash256> refused = RecentMap.set(MAX_REFUSED);
    private Hash256 refusedOn = Hash256.ZERO;
    private long refusedNs;
    private volatile @Nullable Long silentNs;

    OwnDaemon(BlockSubmitter submitter, ChainView chain) {
        this.chain = chain;
        this.submitter = submitter;
        this.sender = new NodeSubmitter(submitter, GIVE_UP_NS, MAX_BEHIND);
    }

    /** Returns at once. One answer follows, whatever is thrown: without it the next block would wait for ever. */
    void submit(byte[] rawBlock, Hash256 hash, Hash256 parent, Consumer<Answer> then) {
        try {
            sender.submit(
                    hash, node -> attempt(rawBlock, hash, parent), then, why -> then.accept(new Answer.Silence(why)));
        } catch (RejectedExecutionException e) {
            then.accept(new Answer.Silence(submitter.name() + " is busy with earlier blocks"));
        }
    }

    /** Aborts the submissions in progress, without waiting for them. */
    void abort() {
        sender.close(0);
    }

    private Answer attempt(byte[] rawBlock, Hash256 hash, Hash256 parent) {
        try {
            SubmitResult result = submitter.submit(rawBlock, hash);
            if (result.outcome() == SubmitResult.Outcome.REJECTED) {
                refuse(hash);
            }
            return new Answer.Judged(result);
        } catch (NodeException e) {
            if (lacks(parent)) {
                return new Answer.ParentMissing();
            }
            throw e;
        }
    }

    private boolean lacks(Hash256 block) {
        try {
            return holding(block).part() == Part.NOTHING;
        } catch (NodeException e) {
            LOG.debug("Could not look up block {}: {}", block, e.getMessage());
            return false;
        }
    }

    private void refuse(Hash256 block) {
        Hash256 tip = tip();
        synchronized (refused) {
            if (!tip.equals(refusedOn)) {
                refused.clear();
            }
            refusedOn = tip;
            refusedNs = System.nanoTime();
            refused.add(block);
        }
    }

    /** {@link Hash256#ZERO} when it cannot tell. */
    private Hash256 tip() {
        try {
            return submitter.tip().orElse(Hash256.ZERO);
        } catch (NodeException e) {
            return Hash256.ZERO;
        }
    }

    /** Whether it has refused a block, or the one before it, and has no reason yet to think otherwise. */
    boolean refuses(Hash256 block, Hash256 parent) {
        synchronized (refused) {
            if (!refused.contains(block) && !refused.contains(parent)) {
                return false;
            }
        }
        Hash256 tip = tip();
        synchronized (refused) {
            if (!tip.equals(refusedOn) || System.nanoTime() - refusedNs > REFUSED_NS) {
                refused.clear();
                return false;
            }
            refused.add(block);
            return true;
        }
    }

    /** Empty when it did not answer, now or a moment ago. */
    Optional<BlockHolding> look(Hash256 block) {
        Long since = silentNs;
        if (since != null && System.nanoTime() - since < SILENT_NS) {
            return Optional.empty();
        }
        try {
            BlockHolding answer = holding(block);
            silentNs = null;
            return Optional.of(answer);
        } catch (NodeException e) {
            LOG.debug("Could not look up block {}: {}", block, e.getMessage());
            silentNs = System.nanoTime();
            return Optional.empty();
        }
    }

    /** The chain answers for a daemon that cannot tell what it has. */
    private BlockHolding holding(Hash256 block) {
        return submitter.holding(block).orElseGet(() -> new BlockHolding(part(block), BigInteger.ZERO));
    }

    private Part part(Hash256 block) {
        try {
            return switch (chain.find(block).state()) {
                case UNKNOWN -> Part.NOTHING;
                case STALE -> Part.BLOCK;
                case IN_CHAIN -> Part.CHAIN;
            };
        } catch (NodeException e) {
            // while it downloads the chain it does not say where a block is, but whether it has it
            return chain.header(block).isEmpty() ? Part.NOTHING : Part.BLOCK;
        }
    }

    /** Expected hashes of its chain above a block, if its chain has that. */
    Optional<BigInteger> workAbove(Hash256 block) {
        return look(block)
                .filter(below -> below.part() == Part.CHAIN)
                .flatMap(below -> look(tip())
                        .map(top -> top.chainWork().subtract(below.chainWork()).max(BigInteger.ZERO)));
    }
}
