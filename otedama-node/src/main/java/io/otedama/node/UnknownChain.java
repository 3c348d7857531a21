package io.otedama.node;

import io.otedama.annotation.Internal;
import io.otedama.chain.ChainRules.Landmark;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.error.NodeException;
import io.otedama.internal.MalformedResponseException;
import io.otedama.node.rpc.CoinRpc;
import io.otedama.node.rpc.HeaderState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Collects what a daemon reports about a chain that has no definition, as a starting point for writing one. */
@Internal
public final class UnknownChain {
    private static final int SAMPLE_BLOCKS = 100;

    /** Every rule that a daemon may require in a {@code getblocktemplate} request. */
    private static final List<String> RULES = List.of("segwit", "mweb", "signet", "consensuscleanup");

    private UnknownChain() {}

    /** Returns the remedy for the operator, including the values that a chain definition needs. */
    public static String remedy(CoinRpc rpc, Hash256 genesis) {
        return knownFork(rpc, genesis).orElseGet(() -> description(rpc, genesis));
    }

    /**
     * Returns the explanation for a daemon whose software is known to have forked from a chain with this genesis block.
     */
    static Optional<String> knownFork(CoinRpc rpc, Hash256 genesis) {
        for (Network sibling : Network.known()) {
            Landmark landmark = sibling.rules().landmark();
            if (sibling.genesis().equals(genesis) && landmark != null && isKnownToFork(sibling, rpc::programs)) {
                return Optional.of("It forked from " + sibling.name() + " at block " + landmark.height() + ", like "
                        + sibling.rules().needs().leftBy());
            }
        }
        return Optional.empty();
    }

    /** Returns whether some versions of a daemon's software reject the chain's checkpoint. */
    static boolean isKnownToFork(Network chain, Supplier<String> userAgent) {
        String leftBy = chain.rules().needs().leftBy();
        return !leftBy.isEmpty() && userAgent.get().contains(leftBy.split("[ :]", 2)[0]);
    }

    private static String description(CoinRpc rpc, Hash256 genesis) {
        try {
            var unused = rpc.template(RULES);
        } catch (MalformedResponseException e) {
            return "Remove this node; a chain definition would not help, as the pool cannot use its block templates: "
                    + e.getMessage();
        } catch (NodeException e) {
            // Either the node is unreachable, or the template has a requirement that a chain definition would cover.
        }
        List<String> reportedValues = new ArrayList<>();
        reportedValues.add("genesis: " + genesis);
        try {
            if (Network.known().stream().anyMatch(sibling -> sibling.genesis().equals(genesis))) {
                distinguishingBlock(rpc).ifPresent(reportedValues::add);
            }
            boolean main = rpc.chainName().equals("main");
            reportedValues.add("test: " + (main ? "no" : "yes"));
            int seconds = blockSeconds(rpc);
            reportedValues.add("blockSeconds: " + (seconds > 0 ? Integer.toString(seconds) : "600"));
        } catch (NodeException e) {
            reportedValues.add("test: no");
        }
        return "Describe it in a chain definition file and set chains to that file (docs/reference/chains.md). The"
                + " daemon reports " + String.join(", ", reportedValues)
                + "; from the coin's chainparams.cpp you need name, ticker, algorithm, pubkeyAddress,"
                + " scriptAddress, and where it has them bech32, cashaddr, rules, maturity, chainId, payees";
    }

    /**
     * Returns a recent block that distinguishes this chain from others with the same genesis block, deep enough to be
     * safe from reorganisations.
     */
    private static Optional<String> distinguishingBlock(CoinRpc rpc) {
        int height = rpc.chainState().height() - SAMPLE_BLOCKS;
        return height < 1 ? Optional.empty() : rpc.blockAt(height).map(hash -> "block: " + height + " " + hash);
    }

    /**
     * Names the blocks that known chains with the same genesis block have and this chain lacks; empty if there are no
     * such chains.
     */
    public static String difference(Hash256 genesis) {
        List<String> others = new ArrayList<>();
        for (Network sibling : Network.known()) {
            Landmark landmark = sibling.rules().landmark();
            if (sibling.genesis().equals(genesis) && landmark != null) {
                others.add(landmark.height() + " of " + sibling.name());
            }
        }
        return others.isEmpty() ? "" : ", and it lacks block " + String.join(" and ", others);
    }

    /** Returns the average interval of the recent blocks, or 0 if there are too few. */
    private static int blockSeconds(CoinRpc rpc) {
        Hash256 tip = rpc.bestBlock();
        Optional<HeaderState> last = rpc.header(tip);
        if (last.isEmpty() || last.get().height() <= SAMPLE_BLOCKS) {
            return 0;
        }
        Optional<HeaderState> before =
                rpc.blockAt(last.get().height() - SAMPLE_BLOCKS).flatMap(rpc::header);
        return before.map(header -> (int) ((last.get().time() - header.time()) / SAMPLE_BLOCKS))
                .orElse(0);
    }
}
