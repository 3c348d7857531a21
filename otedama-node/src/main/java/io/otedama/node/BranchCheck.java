package io.otedama.node;

import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.error.NodeException;
import io.otedama.node.rpc.ChainState;
import io.otedama.node.rpc.CoinRpc;
import io.otedama.node.rpc.ForbiddenException;
import io.otedama.node.rpc.HeaderState;
import io.otedama.spi.PoolClock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out whether a daemon is on the chain that everybody builds on. Block 0 does not tell after a split. Three things do:
 *
 * <pre>
 *   the daemon calls a branch with more work invalid     getchaintips
 *   another daemon has another block some way below      getblockhash, only while their tips differ
 *   no block for so long that chance does not explain it getblockheader, once for each tip
 * </pre>
 *
 * <p>Watch thread.
 */
final class BranchCheck {
    /** Blocks below the lower tip at which two chains are compared: forks that chance makes are shorter. */
    static final int DEPTH = 6;

    /** Usual times between two blocks after which a tip is too old: chance alone does that once in three million blocks. */
    static final long OLD_TIP_INTERVALS = 15;

    /** Between two looks at the branches, which cost a daemon up to a second. */
    static final Duration SELDOM = Duration.ofMinutes(10);

    /** The same while the daemon has heard of blocks that it has not built on. */
    static final Duration OFTEN = Duration.ofSeconds(15);

    private static final Logger LOG = LoggerFactory.getLogger(DaemonWatch.class);

    private final CoinDaemon daemon;
    private final PoolClock clock;
    private Hash256 tip = Hash256.ZERO;
    private long tipTime;
    private boolean looked;
    private long lookedNs;
    private String refused = "";
    private String split = "";

    BranchCheck(CoinDaemon daemon, PoolClock clock) {
        this.daemon = daemon;
        this.clock = clock;
    }

    /**
     * Looks at it once more.
     *
     * @param best the usable daemon with the most work
     * @return what is wrong with its chain, empty when nothing is
     */
    String problem(ChainState state, CoinDaemon best, Network network) {

        try {
            boolean suspect = state.headers() > state.height() || daemon.probe().behind();
            long pauseNs = (suspect ? OFTEN : SELDOM).toNanos();
            if (!looked || clock.nanoTime() - lookedNs >= pauseNs) {
                looked = true;
                lookedNs = clock.nanoTime();
                refused = refused();
            }
            split = split(state, best);
            if (!tip.equals(state.tip())) {
                tipTime = daemon.ask(rpc -> rpc.header(state.tip()))
                        .map(HeaderState::time)
                        .orElse(0L);
                tip = state.tip();
            }
        } catch (NodeException e) {
            LOG.debug("branches of {}: {}", daemon, e.getMessage()); // what was known stays; its health tells the rest
        }
        String problem = List.of(refused, split, oldTip(network)).stream()
                .filter(text -> !text.isEmpty())
                .findFirst()
                .orElse("");
        if (!problem.isEmpty() && !problem.equals(daemon.probe().branch())) {
            LOG.warn("{} {}", daemon, problem);
        }
        return problem;
    }

    private String refused() {
        try {
            return daemon.ask(CoinRpc::refusedBranch)
                    .map(branch -> "calls a branch with more work invalid (block " + branch.tip() + " of height "
                            + branch.height() + "): another rule than others have, or an invalidateblock")
                    .orElse("");
        } catch (ForbiddenException e) {
            LOG.warn("a chain split may go unnoticed: {}", e.getMessage());
            return "";
        }
    }

    private String split(ChainState state, CoinDaemon best) {
        ChainState other = best.probe().state();
        if (best == daemon || other == null || other.tip().equals(state.tip())) {
            return "";
        }
        int height = Math.min(state.height(), other.height()) - DEPTH;
        if (height <= 0) {
            return "";
        }
        Optional<Hash256> here = daemon.ask(rpc -> rpc.blockAt(height));
        Optional<Hash256> there = best.ask(rpc -> rpc.blockAt(height));
        return here.isEmpty() || there.isEmpty() || here.equals(there)
                ? ""
                : "is on another branch than " + best + ", which has more work: block " + height + " is " + here.get()
                        + ", there " + there.get();
    }

    /** Test chains stand still for days. */
    private String oldTip(Network network) {
        long ageSeconds = clock.epochMillis() / 1_000 - tipTime;
        return tipTime == 0
                        || network.test()
                        || ageSeconds < OLD_TIP_INTERVALS * network.rules().blockSeconds()
                ? ""
                : "has had no block since " + Instant.ofEpochSecond(tipTime)
                        + ", which chance does not explain: cut off, or on a branch that nobody mines";
    }
}
