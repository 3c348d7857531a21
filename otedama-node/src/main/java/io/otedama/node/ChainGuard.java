package io.otedama.node;

import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import io.otedama.error.NodeException;
import io.otedama.internal.NotReadyException;
import io.otedama.node.rpc.CoinRpc;
import io.otedama.node.rpc.UnauthorizedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the chain that the pool mines and rejects daemons of any other chain. The first daemon that responds
 * determines the chain, which never changes afterwards. Thread-safe.
 */
final class ChainGuard {
    private final @Nullable Network forced;
    private final @Nullable String algorithm;
    private volatile @Nullable Network network;
    private volatile String outage = "";

    /**
     * @param forced the chain that the application requires, or null to detect any known chain
     * @param algorithm the proof-of-work algorithm, used if the chain supports it; null for the chain's default
     */
    ChainGuard(@Nullable Network forced, @Nullable String algorithm) {
        this.algorithm = algorithm;
        this.forced = forced == null ? null : ChainSearch.minedWith(forced, algorithm);
    }

    /** Returns the chain, or null until a node has identified it. */
    @Nullable
    Network known() {
        return network;
    }

    /** Returns why no node has identified the chain; empty before the first attempt, and once the chain is known. */
    String outage() {
        return network == null ? outage : "";
    }

    /**
     * Identifies the chain by querying every node for its genesis block. A node that rejects the credentials does not
     * prevent the others from being used.
     *
     * @param tolerant whether to return instead of throwing if the nodes are not ready yet or the chain is already
     *     known
     * @throws ConfigurationException listing every node on a different or unknown chain, or if no node accepts the
     *     credentials
     * @throws NodeException if no node responds
     */
    @Nullable
    Network identify(List<CoinDaemon> daemons, boolean tolerant) {
        List<ConfigProblem> strangers = new ArrayList<>();
        List<ConfigProblem> refusals = new ArrayList<>();
        List<ConfigProblem> undecided = new ArrayList<>();
        List<String> outages = new ArrayList<>();
        boolean soon = network != null;
        for (CoinDaemon daemon : daemons) {
            String key = "node " + daemon.name();
            try {
                Mismatch mismatch = daemon.mismatchUrgently();
                if (mismatch != null) {
                    strangers.add(new ConfigProblem(key, mismatch.problem(), mismatch.remedy()));
                }
            } catch (UnauthorizedException e) {
                refusals.add(new ConfigProblem(
                        key, "the node rejects the RPC user and password or cookie (HTTP 401)", e.remedy()));
                outages.add(e.getMessage());
            } catch (UndecidedChainException e) {
                undecided.add(new ConfigProblem(key, String.valueOf(e.getMessage()), e.remedy()));
            } catch (NodeException e) {
                outages.add(e.getMessage());
                soon |= e.isTransient();
            }
        }
        // Otherwise another node has identified the chain, and DaemonWatch verifies this one against it.
        if (network == null) {
            strangers.addAll(undecided);
        }
        if (!strangers.isEmpty() || refusals.size() == daemons.size()) {
            strangers.addAll(refusals);
            throw new ConfigurationException(strangers);
        }
        if (network == null && !(soon && tolerant)) {
            outage = "cannot identify the chain on any node: " + String.join("; ", outages);
            throw soon ? new NotReadyException(outage) : new NodeException(outage);
        }
        return network;
    }

    /** Why a daemon is on the wrong or an unknown chain, and the remedy. */
    record Mismatch(String problem, String remedy) {}

    /**
     * Returns why a daemon is not on the pool's chain, or null if it is. RPC calls are made outside the lock, so a hung
     * node blocks no other thread.
     *
     * @param rpc used for further queries if the genesis hash is not conclusive; null if the daemon's chain was
     *     identified earlier, so that the genesis hash is enough
     * @throws NodeException if the node does not respond
     */
    @Nullable
    Mismatch mismatch(Hash256 genesis, @Nullable CoinRpc rpc) {
        Network mined = expected();
        Optional<Network> found;
        if (rpc != null) {
            found = new ChainSearch(rpc).find(genesis, mined);
        } else if (mined != null && mined.genesis().equals(genesis)) {
            found = Optional.of(mined);
        } else {
            found = Network.ofGenesis(genesis);
        }
        if (mined == null && found.isEmpty()) {
            return new Mismatch(
                    "its chain is unknown (genesis block " + genesis + UnknownChain.difference(genesis) + ")",
                    rpc == null
                            ? "Describe the chain in a chain definition file (setting chains)"
                            : UnknownChain.remedy(rpc, genesis));
        }
        Mismatch mismatch = compare(genesis, found);
        return mismatch == null || rpc == null || found.isPresent()
                ? mismatch
                : new Mismatch(
                        mismatch.problem(), UnknownChain.left(rpc, genesis).orElse(mismatch.remedy()));
    }

    private @Nullable Network expected() {
        return network != null ? network : forced;
    }

    /** Compares a daemon's chain with the pool's. The first valid daemon determines the chain. */
    private synchronized @Nullable Mismatch compare(Hash256 genesis, Optional<Network> found) {
        Network mined = expected();
        if (mined == null) {
            network = ChainSearch.minedWith(found.orElseThrow(), algorithm);
            return null;
        }
        if (!found.map(Network::name).equals(Optional.of(mined.name()))) {
            String other = found.map(Network::name).orElse("an unknown chain");
            return new Mismatch(
                    "it is on " + other + " (genesis block " + genesis + "), but the pool mines " + mined.name(),
                    "All nodes must be on the same chain");
        }
        network = mined;
        return null;
    }
}
