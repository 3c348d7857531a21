package io.otedama.node;

import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Hash256;
import io.otedama.error.NodeException;
import io.otedama.internal.Log;
import io.otedama.node.rpc.HeaderState;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the block that miners build on, for the primary or a merge-mined chain, and the daemon that reported it. Not
 * thread-safe, except for {@link #offer}.
 *
 * <p>It decides whether a template is newer than the current work. Height alone is not enough, because a daemon that
 * has restarted, lags or is on a fork offers outdated templates.
 *
 * <p>If the template builds on the current tip, the verdict is {@code SAME_TIP}. Otherwise the daemon that offers it
 * is asked about the current tip:
 *
 * <ul>
 *   <li>A template at a greater height is a {@code REORG} if the daemon knows the current tip but has it outside its
 *       best chain, and a {@code NEW_TIP} otherwise.
 *   <li>A template at the same or a lower height is a {@code REORG} if the daemon has the current tip outside its best
 *       chain, has validated all known headers, and is still on the template's parent block.
 *   <li>A template at the same height is also a {@code REORG} if the daemon does not know the current tip and the
 *       daemon that reported that tip has long been unreachable: of two competing blocks, the other one won.
 *   <li>Any other template is {@code STALE}.
 * </ul>
 *
 * <p>Where daemons report chain work, that takes precedence: a branch with more work is always followed. One with less
 * is followed only if the daemon that reported the current tip has itself rolled back and no other daemon has as much
 * work. A chain loses work only when an operator, or a rule that not all nodes enforce, invalidates blocks.
 */
final class WorkTip {
    private static final Log LOG = Log.of(WorkTip.class);
    private static final HeaderState UNKNOWN = new HeaderState(0, 0);

    /** How a template relates to the current work. */
    enum Verdict {
        SAME_TIP,
        NEW_TIP,
        REORG,
        STALE
    }

    /** The height and parent block of a template. */
    record Offer(int height, Hash256 previousBlock) {
        static final Offer NONE = new Offer(0, Hash256.ZERO);

        static Offer of(BlockTemplate template) {
            return new Offer(template.height(), template.previousBlock());
        }

        /** Returns the operator message for an offer that is {@link Verdict#STALE}. */
        String ignoredMessage(CoinDaemon daemon, int ourHeight) {
            return daemon.name() + " offers an outdated template (height " + height + " on " + previousBlock
                    + "), which does not replace our height " + ourHeight + "; ignored";
        }
    }

    private final List<CoinDaemon> daemons;
    private volatile Offer current = Offer.NONE;
    private @Nullable CoinDaemon source;
    private HeaderState header = UNKNOWN;

    WorkTip(List<CoinDaemon> daemons) {
        this.daemons = daemons;
    }

    /** Returns the most recently accepted offer, initially {@link Offer#NONE}. */
    Offer offer() {
        return current;
    }

    @Nullable
    CoinDaemon source() {
        return source;
    }

    /** Returns the tip's header, whose fields are zero if it is unknown. */
    HeaderState header() {
        return header;
    }

    /** Returns the tip's timestamp in Unix seconds, or 0 if it is unknown. */
    long time() {
        return header.time();
    }

    /** Records the offer that miners now work on. */
    void moveTo(CoinDaemon sourceDaemon, Offer accepted) {
        moveTo(sourceDaemon, accepted, accepted.equals(current) ? header : UNKNOWN);
    }

    /**
     * Records the offer that miners now work on.
     *
     * @param parentHeader the header of its parent block, as reported by the source daemon
     */
    void moveTo(CoinDaemon sourceDaemon, Offer accepted, HeaderState parentHeader) {
        source = sourceDaemon;
        header = parentHeader;
        current = accepted;
    }

    /**
     * Fetches the tip's header unless it is already known. Called after miners have their job, so that they do not wait
     * for it.
     */
    void fetchHeader(CoinDaemon daemon) {
        try {
            if (header.equals(UNKNOWN)) {
                header = parentHeader(daemon, current);
            }
        } catch (NodeException e) {
            LOG.debug("{}", e.getMessage()); // Retried with the next template.
        }
    }

    /**
     * Fetches the header of the offer's parent block.
     *
     * @throws NodeException if the daemon does not respond
     */
    static HeaderState parentHeader(CoinDaemon daemon, Offer work) {
        return daemon.call(rpc -> rpc.header(work.previousBlock())).orElse(UNKNOWN);
    }

    /**
     * Compares an offer with the current work.
     *
     * @param daemon the daemon that offers the template; queried if the tip has changed
     * @param orphaned whether the node that supplied the current work is considered permanently down
     * @throws NodeException if the node must be queried and does not respond, or contradicts itself
     */
    Verdict classify(CoinDaemon daemon, Offer offered, boolean orphaned) {
        if (source == null) {
            return Verdict.NEW_TIP;
        }
        if (current.previousBlock().equals(offered.previousBlock())) {
            if (current.height() != offered.height()) {
                throw new NodeException(daemon.name() + " reports height " + offered.height() + " for a block on "
                        + offered.previousBlock() + ", but reported " + current.height() + " before");
            }
            return Verdict.SAME_TIP;
        }
        Optional<HeaderState> oldTip = daemon.call(rpc -> rpc.header(current.previousBlock()));
        if (header.equals(UNKNOWN)) {
            header = oldTip.orElse(UNKNOWN); // The source may have failed before it reported our chain work.
        }
        if (oldTip.isEmpty() || !oldTip.get().inBestChain()) {
            daemon.verify(); // A node that does not build on our tip may be on a different chain altogether.
            int workComparison = compareWork(daemon, offered, header.chainWork());
            if (workComparison < 0 && !mayRollBack(daemon)) {
                return Verdict.STALE;
            }
            if (workComparison > 0 && offered.height() <= current.height()) {
                return Verdict.REORG;
            }
        }
        if (offered.height() > current.height()) {
            if (oldTip.isEmpty()) {
                LOG.warn("{} does not know the previous tip {}", daemon, current.previousBlock());
            }
            return oldTip.isPresent() && !oldTip.get().inBestChain() ? Verdict.REORG : Verdict.NEW_TIP;
        }
        boolean replacesTip =
                oldTip.isPresent() ? !oldTip.get().inBestChain() : orphaned && offered.height() == current.height();
        if (!replacesTip) {
            return Verdict.STALE;
        }
        return isSettledOn(daemon, offered) ? Verdict.REORG : Verdict.STALE;
    }

    /** Returns whether the current tip is known to have more chain work than the offer's parent. */
    boolean isAheadOf(CoinDaemon daemon, Offer offered) {
        return compareWork(daemon, offered, header.chainWork()) < 0;
    }

    /**
     * Returns whether to follow a chain with less work: only from the daemon that reported our tip, and if no other has
     * as much.
     */
    private boolean mayRollBack(CoinDaemon daemon) {
        return daemon == source
                && daemons.stream()
                        .filter(other -> other != daemon && other.probe().isUsable())
                        .map(other -> other.probe().state())
                        .noneMatch(state -> state != null
                                && state.chainWork().signum() > 0
                                && state.chainWork().compareTo(header.chainWork()) >= 0);
    }

    /**
     * Compares the offered chain's work with ours: negative if it has less, and 0 if they are equal or either is
     * unknown.
     */
    private static int compareWork(CoinDaemon daemon, Offer offered, BigInteger ourWork) {
        BigInteger theirWork =
                ourWork.signum() == 0 ? ourWork : parentHeader(daemon, offered).chainWork();
        return theirWork.signum() == 0 ? 0 : theirWork.compareTo(ourWork);
    }

    /**
     * Returns whether the daemon is still on the offer's parent and is not catching up. The node can advance between
     * calls, so its responses describe one consistent state only if its tip is the same before and after them.
     */
    private boolean isSettledOn(CoinDaemon daemon, Offer offered) {
        boolean catchingUp = offered.height() < current.height() && daemon.call(rpc -> rpc.isCatchingUp());
        return !catchingUp && daemon.call(rpc -> rpc.bestBlock()).equals(offered.previousBlock());
    }
}
