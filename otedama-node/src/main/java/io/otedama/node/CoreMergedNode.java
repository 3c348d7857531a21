package io.otedama.node;

import io.otedama.annotation.Internal;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.error.NodeException;
import io.otedama.internal.Log;
import io.otedama.internal.RecentMap;
import io.otedama.node.rpc.ChainState;
import io.otedama.node.rpc.CoinRpc;
import io.otedama.node.rpc.HeaderState;
import io.otedama.node.rpc.RpcException;
import io.otedama.spi.BlockSubmitter;
import io.otedama.spi.ChainView;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.MergedNode;
import io.otedama.spi.MergedWork;
import io.otedama.spi.SubmitResult;
import io.otedama.spi.SubmitResult.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A {@link MergedNode} backed by one or more daemons of a merge-mined chain (such as Dogecoin Core or Namecoin Core),
 * using {@code createauxblock} and {@code submitauxblock}. Create one with {@link CoreNodeBuilder#buildMerged}. If the
 * active daemon fails, the next one takes over; if it falls behind, the one with the most chain work does.
 *
 * <p>A daemon accepts proofs only for blocks that it created, so each proof is submitted to that daemon. No other
 * client may call {@code getauxblock} on it, because that discards the blocks made by {@code createauxblock}.
 */
@Internal
public final class CoreMergedNode implements MergedNode {
    /**
     * The number of blocks for which the creating daemon is remembered. No chain creates this many while a block can
     * still be solved.
     */
    private static final int MAX_REMEMBERED_BLOCKS = 4096;

    /**
     * A failover daemon fewer than this many blocks behind may still be on a live branch, so its work is better than
     * none.
     */
    private static final int MAX_FAILOVER_LAG_BLOCKS = 6;

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final Log LOG = Log.of(CoreMergedNode.class);

    private final DaemonGroup daemons;
    private final ChainView chain;

    private final CountDownLatch closed = new CountDownLatch(1);
    private final Map<Hash256, CoinDaemon> creatorByBlock =
            Collections.synchronizedMap(RecentMap.byAge(MAX_REMEMBERED_BLOCKS));
    private final WorkTip tip;

    /** The version of each daemon, since it last failed. */
    private final Map<CoinDaemon, DaemonAge> ages = new ConcurrentHashMap<>();

    private volatile CoinDaemon active;
    private volatile int height;

    CoreMergedNode(DaemonGroup daemons) {
        this.daemons = daemons;
        this.active = daemons.all().get(0);
        this.tip = new WorkTip(daemons.all());
        this.chain = new RpcChainView(
                daemons, () -> new FeedState(active, tip.offer().previousBlock(), height, 0, ""));
    }

    @Override
    public String name() {
        return active.name();
    }

    @Override
    public String concern() {
        String stall = active.sync().stall();
        return stall.isEmpty() ? versionWarning().map(DaemonAge.Doubt::problem).orElse("") : stall;
    }

    @Override
    public ComponentHealth explain(ComponentHealth health) {
        if (active.sync().isStalled()) {
            return SyncWatch.explain(health);
        }
        return versionWarning().map(warning -> warning.kind().explain(health)).orElse(health);
    }

    private Optional<DaemonAge.Doubt> versionWarning() {
        return Optional.ofNullable(ages.get(active)).map(age -> age.at(height - 1, daemons.clock()));
    }

    /**
     * Returns the network, identified by its genesis block. Chains that share one are told apart by the chain ID in
     * {@link MergedWork}.
     *
     * @throws NodeException if no daemon responds
     * @throws io.otedama.error.ConfigurationException if the chain is unknown or the daemons disagree
     */
    public Network network() {
        return daemons.network();
    }

    @Override
    public MergedWork work(String address) {
        List<NodeException> outages = new ArrayList<>();
        List<CoinDaemon> failoverOrder = new ArrayList<>(daemons.all());
        Collections.rotate(failoverOrder, -failoverOrder.indexOf(active));
        for (CoinDaemon daemon : failoverOrder) {
            try {
                MergedWork work = daemon.call(rpc -> rpc.auxBlock(address));
                updateTip(daemon, new WorkTip.Offer(work.height(), work.previousBlock()));
                creatorByBlock.put(work.hash(), daemon);
                active = daemon;
                height = work.height();
                ages.computeIfAbsent(daemon, this::ageOf);
                return work;
            } catch (NodeException e) {
                ages.remove(daemon); // Its version may change, since an outage can be a restart.
                outages.add(e);
            }
        }
        if (outages.size() == 1) {
            throw outages.get(0); // Its type shows the kind of failure.
        }
        throw new NodeException(
                outages.stream().map(e -> String.valueOf(e.getMessage())).collect(Collectors.joining("; ")));
    }

    /**
     * Updates the tip, which determines the branch to mine. The tip follows the work, except that work from a failover
     * daemon on a branch with less chain work leaves it unchanged.
     *
     * @throws NodeException if the work is stale
     */
    private synchronized void updateTip(CoinDaemon daemon, WorkTip.Offer offered) {
        WorkTip.Offer before = tip.offer();
        boolean isFailover = daemon != tip.source();
        if (offered.equals(before) || moveTip(daemon, offered, isFailover)) {
            return;
        }
        if (before.height() - offered.height() >= (isFailover ? MAX_FAILOVER_LAG_BLOCKS : 0)) {
            throw new NodeException(offered.ignoredMessage(daemon, before.height()));
        }
    }

    /**
     * Moves the tip unless the offer is stale, and returns whether it did. This requires the block header, because
     * branches cannot be compared without the tip's chain work.
     */
    private boolean moveTip(CoinDaemon daemon, WorkTip.Offer offered, boolean isFailover) {
        try {
            if (tip.classify(daemon, offered, isFailover) == WorkTip.Verdict.STALE) {
                return false;
            }
            tip.moveTo(daemon, offered, WorkTip.parentHeader(daemon, offered));
            daemon.sync().reset(); // Only an idle daemon is examined.
            return true;
        } catch (NodeException e) {
            LOG.debug("{}", e.getMessage()); // Retried with the next work.
            return false;
        }
    }

    private @Nullable DaemonAge ageOf(CoinDaemon daemon) {
        try {
            return daemon.call(rpc -> DaemonAge.of(rpc, network()));
        } catch (NodeException e) {
            return null; // An unknown version is no reason to discard the work.
        }
    }

    /** Waits for a new tip, using {@code waitfornewblock} where the daemon has it and also polling once a second. */
    @Override
    public void awaitChange(Hash256 previousBlock, Duration timeout) throws InterruptedException {
        CoinDaemon daemon = active;
        long deadlineNs = System.nanoTime() + timeout.toNanos();
        while (daemon.call(CoinRpc::bestBlock).equals(previousBlock)) {
            long pollStartNs = System.nanoTime();
            if (pollStartNs - deadlineNs >= 0) {
                active = daemonWithMostWork(daemon);
                return;
            }
            if (daemon.pollTipChange(previousBlock)) {
                return;
            }
            long remainingNs = POLL_INTERVAL.toNanos() - (System.nanoTime() - pollStartNs);
            if (closed.await(remainingNs, TimeUnit.NANOSECONDS)) {
                throw new NodeException(daemon.name() + " was not called because the pool is shutting down");
            }
        }
    }

    /** Returns the daemon with the most chain work: the current one, unless another is known to have more. */
    private CoinDaemon daemonWithMostWork(CoinDaemon current) {
        ChainState currentState = stateOf(current);
        CoinDaemon best = currentState == null
                ? null
                : daemons.withMostWork(current, daemon -> daemon == current ? currentState : stateOf(daemon));
        if (best == null || best == current) {
            return current;
        }
        LOG.warn("Merged-mining daemon {} has fallen behind; failing over to {}", current, best);
        return best;
    }

    private static @Nullable ChainState stateOf(CoinDaemon daemon) {
        try {
            ChainState state = daemon.call(CoinRpc::chainState);
            var unused = daemon.sync().update(state);
            return state;
        } catch (NodeException e) {
            daemon.sync().reset();
            LOG.debug("Could not get the chain state of {}: {}", daemon, e.getMessage());
            return null;
        }
    }

    @Override
    public SubmitResult submit(Hash256 block, byte[] proof) {
        CoinDaemon creator = creatorByBlock.get(block);
        if (creator != null) {
            return submit(creator, block, proof);
        }
        // The block may predate a restart of the pool, and one of the daemons may still know it.
        return daemons.queryInTurn(null, daemon -> submit(daemon, block, proof), SubmitResult::isSuccess);
    }

    private static SubmitResult submit(CoinDaemon creator, Hash256 block, byte[] proof) {
        try {
            return creator.submit(rpc -> rpc.submitAuxBlock(block, proof))
                    ? SubmitResult.ACCEPTED
                    : new SubmitResult(Outcome.REJECTED, "rejected; the daemon's debug.log has the reason");
        } catch (RpcException e) {
            if (e.isTransient()) {
                throw e;
            }
            return isInChain(creator, block)
                    ? new SubmitResult(Outcome.DUPLICATE, "")
                    // An unknown block hash means that the block is stale.
                    : new SubmitResult(Outcome.REJECTED, e.nodeMessage());
        }
    }

    /**
     * Returns whether the block is in the best chain, as it is if the response to an earlier, accepted submission was
     * lost.
     */
    private static boolean isInChain(CoinDaemon creator, Hash256 block) {
        return creator.headerUrgently(block).filter(HeaderState::inBestChain).isPresent();
    }

    @Override
    public ChainView chain() {
        return chain;
    }

    @Override
    public List<BlockSubmitter> submitters() {
        return daemons.submitters();
    }

    /** Aborts all calls in progress. */
    @Override
    public void close() {
        closed.countDown();
        daemons.close();
    }

    @Override
    public String toString() {
        return "merged node " + daemons;
    }
}
