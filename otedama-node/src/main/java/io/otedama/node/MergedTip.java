package io.otedama.node;

import io.otedama.chain.Hash256;
import io.otedama.error.NodeException;
import io.otedama.node.TipComparison.Offer;
import java.math.BigInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The block that says which branch of a merged chain counts. It is what the work builds on; but while a daemon only stands in for
 * another, work on a branch with less work behind it changes nothing. Any thread.
 */
final class MergedTip {
    private static final Logger LOG = LoggerFactory.getLogger(MergedTip.class);

    /** So many blocks lower, a daemon that stands in may be on a living branch: its work is better than none. */
    private static final int STAND_IN_BLOCKS = 6;

    private volatile @Nullable Offer present;
    private BigInteger chainWork = BigInteger.ZERO;
    private @Nullable CoinDaemon source;

    /** {@link Hash256#ZERO} before the first work. */
    Hash256 hash() {
        Offer now = present;
        return now == null ? Hash256.ZERO : now.previousBlock();
    }

    /**
     * The daemon offers this work.
     *
     * @throws NodeException when it is old, as {@link TipComparison} judges it
     */
    synchronized void follow(CoinDaemon daemon, Offer offered) {
        Offer before = present;
        if (offered.equals(before) || take(daemon, offered) || before == null) {
            return;
        }
        int behind = before.height() - offered.height();
        if (behind >= (daemon == source ? 0 : STAND_IN_BLOCKS)) {
            throw new NodeException(offered.ignored(daemon, before.height()));
        }
    }

    private boolean take(CoinDaemon daemon, Offer offered) {
        try {
            TipComparison.Present work =
                    new TipComparison.Present(present, chainWork, daemon == source, daemon != source);
            if (TipComparison.judge(daemon, work, offered) == TipComparison.Verdict.STALE) {
                return false;
            }
            chainWork = TipComparison.workOf(daemon, offered);
            present = offered;
            source = daemon;
            return true;
        } catch (NodeException e) {
            LOG.debug("{}", e.getMessage()); // asked again with the next work
            return false;
        }
    }
}
