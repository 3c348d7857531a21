package io.otedama.node;

import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Hash256;
import io.otedama.error.NodeException;
import io.otedama.node.rpc.HeaderState;
import java.math.BigInteger;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Is a template newer than the work we have? Heights alone do not say: a node that restarted, is behind or sits on a
 * fork offers old work in good faith.
 *
 * <pre>
 *   previous block      our old tip at that node        verdict
 *   the same            -                               SAME_TIP
 *   other, higher       in the best chain, or unknown   NEW_TIP
 *   other, higher       not in the best chain           REORG
 *   other, not higher   not in the best chain           REORG, if the node has looked at all it has heard of and the
 *                                                       template is still on its tip
 *   other, as high      unknown, and who told us of it  REORG: one block of two became everybody's, and we have the other
 *                       is long gone
 *   other, not higher   in the best chain, or unknown   STALE
 * </pre>
 *
 * <p>Where nodes tell the work of their chains, that comes first: on another branch, more work is always followed and less work
 * never, unless the node that gave us our tip has itself gone back and no other node has as much. A chain loses work only
 * because somebody, or a rule that not all nodes have, calls blocks invalid.
 */
final class TipComparison {
    private static final Logger LOG = LoggerFactory.getLogger(TipComparison.class);

    /** What a template means for the work we have. */
    enum Verdict {
        SAME_TIP,
        NEW_TIP,
        REORG,
        STALE
    }

    /** Where work stands in its chain, be it the pool's own or a merged one. */
    record Offer(int height, Hash256 previousBlock) {
        static Offer of(BlockTemplate template) {
            return new Offer(template.height(), template.previousBlock());
        }

        /** For the operator, when it is {@link Verdict#STALE}. */
        String ignored(CoinDaemon daemon, int ourHeight) {
            return daemon.name() + " offers old work (height " + height + " on " + previousBlock
                    + "), which does not replace our height " + ourHeight + "; ignored";
        }
    }

    /**
     * The work we have.
     *
     * @param offer the newest that was delivered, null at first
     * @param chainWork up to its previous block, 0 when nobody told
     * @param mayGoBack less work is to be believed
     * @param orphaned the node that gave it has been away for long
     */
    record Present(@Nullable Offer offer, BigInteger chainWork, boolean mayGoBack, boolean orphaned) {}

    private TipComparison() {}

    /**
     * @param daemon who offers the template; asked when the tip changed
     * @param work that we have
     * @throws NodeException when the node must be asked and does not answer, or contradicts itself
     */
    static Verdict judge(CoinDaemon daemon, Present work, Offer offered) {
        Offer present = work.offer();
        if (present == null) {
            return Verdict.NEW_TIP;
        }
        if (present.previousBlock().equals(offered.previousBlock())) {
            if (present.height() != offered.height()) {
                throw new NodeException(daemon.name() + " gives height " + offered.height() + " to a block on "
                        + offered.previousBlock() + ", which was " + present.height() + " before");
            }
            return Verdict.SAME_TIP;
        }
        Optional<HeaderState> old = daemon.ask(rpc -> rpc.header(present.previousBlock()));
        if (old.isEmpty() || !old.get().inBestChain()) {
            daemon.verify(); // a node that does not build on our tip may be another node altogether
            int more = compareWork(daemon, offered, work.chainWork());
            if (more < 0 && !work.mayGoBack()) {
                return Verdict.STALE;
            }
            if (more > 0 && offered.height() <= present.height()) {
                return Verdict.REORG;
            }
        }
        if (offered.height() > present.height()) {
            if (old.isEmpty()) {
                LOG.warn("{} has never heard of the previous tip {}", daemon, present.previousBlock());
            }
            return old.isPresent() && !old.get().inBestChain() ? Verdict.REORG : Verdict.NEW_TIP;
        }
        boolean taken =
                old.isPresent() ? !old.get().inBestChain() : work.orphaned() && offered.height() == present.height();
        if (!taken) {
            return Verdict.STALE;
        }
        return isSettledOn(daemon, present, offered) ? Verdict.REORG : Verdict.STALE;
    }

    /** Negative when the chain of the template has less work than ours, 0 also when nobody tells. */
    private static int compareWork(CoinDaemon daemon, Offer offered, BigInteger ours) {
        BigInteger theirs = ours.signum() == 0 ? ours : workOf(daemon, offered);
        return theirs.signum() == 0 ? 0 : theirs.compareTo(ours);
    }

    /** Up to the previous block; 0 when the node does not tell. */
    static BigInteger workOf(CoinDaemon daemon, Offer offered) {
        return daemon.ask(rpc -> rpc.header(offered.previousBlock()))
                .map(HeaderState::chainWork)
                .orElse(BigInteger.ZERO);
    }

    /**
     * The answers come one after the other while the node goes on: what was true of our old tip when it gave the template
     * may be over. Only when its tip is the same before and after, they are all about the same moment.
     */
    private static boolean isSettledOn(CoinDaemon daemon, Offer present, Offer offered) {
        boolean notYet = offered.height() < present.height() && daemon.ask(rpc -> rpc.isCatchingUp());
        return !notYet && daemon.ask(rpc -> rpc.bestBlock()).equals(offered.previousBlock());
    }
}
