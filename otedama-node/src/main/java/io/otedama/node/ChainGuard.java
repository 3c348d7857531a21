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
     * @param forced the chain the embedder insists on, or null to recognise a known one
     * @param algorithm by which it is mined, if the chain knows it; null: the usual one
     */
    ChainGuard(@Nullable Network forced, @Nullable String algorithm) {
        this.algorithm = algorithm;
        this.forced = forced == null ? null : ChainSearch.minedWith(forced, algorithm);
    }

    /** The chain, or null while no node has told. */
    @Nullable
    Network known() {
        return network;
    }

    /** Why no node has told the chain; empty before one was asked, and once it is known. */
    String outage() {
        return network == null ? outage : "";
    }

    /**
     * Asks every node for its block 0. One that refuses our credentials keeps no other from working.
     *
     * @param tolerant do not throw when the nodes cannot tell yet but will, or when the chain is known already
     * @throws ConfigurationException listing every node of another or unknown chain, and when no node takes our credentials
     * @throws NodeException when no node answers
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
        if (network == null) { // else another node has told, and the watch asks this one whether it is of that chain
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
     * Null when all is well. Asks outside the lock: a node that hangs holds up nobody else.
     *
     * @param rpc asked for more where block 0 does not tell; null: its chain was recognised before, and block 0 is enough
     * @throws NodeException when the node does not answer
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

    /** The first good node decides the chain. */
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
