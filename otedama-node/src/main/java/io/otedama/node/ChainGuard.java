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
    private final @Nullable Network requiredNetwork;
    private final @Nullable String algorithm;
    private volatile @Nullable Network network;
    private volatile String outage = "";

    /**
     * @param requiredNetwork the chain that the application requires, or null to detect any known chain
     * @param algorithm the proof-of-work algorithm, used if the chain supports it; null for the chain's default
     */
    ChainGuard(@Nullable Network requiredNetwork, @Nullable String algorithm) {
        this.algorithm = algorithm;
        this.requiredNetwork = requiredNetwork == null ? null : ChainSearch.minedWith(requiredNetwork, algorithm);
    }

    /** Returns the chain, or null until a node has identified it. */
    @Nullable
    Network identifiedNetwork() {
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
        List<ConfigProblem> wrongChainProblems = new ArrayList<>();
        List<ConfigProblem> authProblems = new ArrayList<>();
        List<ConfigProblem> undecided = new ArrayList<>();
        List<String> outages = new ArrayList<>();
        boolean readySoon = network != null;
        for (CoinDaemon daemon : daemons) {
            String key = "node " + daemon.name();
            try {
                Mismatch mismatch = daemon.mismatchUrgently();
                if (mismatch != null) {
                    wrongChainProblems.add(new ConfigProblem(key, mismatch.problem(), mismatch.remedy()));
                }
            } catch (UnauthorizedException e) {
                authProblems.add(new ConfigProblem(
                        key, "the node rejects the RPC user and password or cookie (HTTP 401)", e.remedy()));
                outages.add(e.getMessage());
            } catch (UndecidedChainException e) {
                undecided.add(new ConfigProblem(key, String.valueOf(e.getMessage()), e.remedy()));
            } catch (NodeException e) {
                outages.add(e.getMessage());
                readySoon |= e.isTransient();
            }
        }
        // Otherwise another node has identified the chain, and DaemonWatch verifies this one against it.
        if (network == null) {
            wrongChainProblems.addAll(undecided);
        }
        if (!wrongChainProblems.isEmpty() || authProblems.size() == daemons.size()) {
            wrongChainProblems.addAll(authProblems);
            throw new ConfigurationException(wrongChainProblems);
        }
        if (network == null && !(readySoon && tolerant)) {
            outage = "cannot identify the chain on any node: " + String.join("; ", outages);
            throw readySoon ? new NotReadyException(outage) : new NodeException(outage);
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
        Network expected = expected();
        Optional<Network> found;
        if (rpc != null) {
            found = new ChainSearch(rpc).find(genesis, expected);
        } else if (expected != null && expected.genesis().equals(genesis)) {
            found = Optional.of(expected);
        } else {
            found = Network.ofGenesis(genesis);
        }
        if (expected == null && found.isEmpty()) {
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
                        mismatch.problem(), UnknownChain.knownFork(rpc, genesis).orElse(mismatch.remedy()));
    }

    private @Nullable Network expected() {
        return network != null ? network : requiredNetwork;
    }

    /** Compares a daemon's chain with the pool's. The first valid daemon determines the chain. */
    private synchronized @Nullable Mismatch compare(Hash256 genesis, Optional<Network> found) {
        Network expected = expected();
        if (expected == null) {
            network = ChainSearch.minedWith(found.orElseThrow(), algorithm);
            return null;
        }
        if (!found.map(Network::name).equals(Optional.of(expected.name()))) {
            String other = found.map(Network::name).orElse("an unknown chain");
            return new Mismatch(
                    "it is on " + other + " (genesis block " + genesis + "), but the pool mines " + expected.name(),
                    "All nodes must be on the same chain");
        }
        network = expected;
        return null;
    }
}
