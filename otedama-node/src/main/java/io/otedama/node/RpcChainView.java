package io.otedama.node;

import io.otedama.chain.Hash256;
import io.otedama.error.NodeException;
import io.otedama.node.rpc.ChainState;
import io.otedama.node.rpc.CoinRpc;
import io.otedama.node.rpc.HeaderState;
import io.otedama.spi.ChainView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Asks the daemons where a block is: the one that gives the work first, the others in their order. The first that knows
 * the block decides; "unknown" takes all that can be asked. A daemon that downloads the chain or builds its index anew knows
 * few blocks: that it has never heard of one says nothing until it is where the work is. After a chain split the work says which
 * branch counts: of the blocks that it knows, a daemon is believed only while its chain has the one that the work builds on. Any
 * thread.
 */
record RpcChainView(DaemonGroup daemons, Supplier<FeedState> feed) implements ChainView {
    @Override
    public BlockPosition find(Hash256 blockHash) {
        List<String> outages = new ArrayList<>();
        boolean heardOf = false;
        for (CoinDaemon daemon : daemons.startingWith(feed.get().active())) {
            try {
                Optional<HeaderState> header = daemon.ask(rpc -> rpc.header(blockHash));
                if (header.isPresent()) {
                    checkBranch(daemon, blockHash);
                    heardOf = true;
                    return position(daemon, blockHash, header.get());
                }
                checkComplete(daemon);
            } catch (NodeException e) {
                outages.add(e.getMessage());
            }
        }
        if (heardOf || outages.size() == daemons.all().size()) {
            throw new NodeException("no node can say where block " + blockHash + " is: " + String.join("; ", outages));
        }
        return BlockPosition.UNKNOWN;
    }

    @Override
    public Optional<byte[]> block(Hash256 blockHash) {
        return first(rpc -> rpc.block(blockHash));
    }

    @Override
    public Optional<byte[]> header(Hash256 blockHash) {
        return first(rpc -> rpc.rawHeader(blockHash));
    }

    private Optional<byte[]> first(Function<CoinRpc, Optional<byte[]>> question) {
        return daemons.askInTurn(feed.get().active(), daemon -> daemon.ask(question), Optional::isPresent);
    }

    private void checkComplete(CoinDaemon daemon) {
        ChainState state = daemon.ask(rpc -> rpc.chainState());
        if (state.initialDownload() || state.height() < feed.get().height() - 1) {
            throw new NodeException(daemon.name() + " does not know all blocks yet, it is at height " + state.height());
        }
    }

    /** Without the block that the work builds on it is behind, or on another branch. */
    private void checkBranch(CoinDaemon daemon, Hash256 hash) {
        Hash256 tip = feed.get().tip();
        boolean same = tip.equals(Hash256.ZERO)
                || daemon.ask(rpc -> rpc.header(tip))
                        .filter(HeaderState::inBestChain)
                        .isPresent();
        if (!same) {
            throw new NodeException(daemon.name() + " cannot judge block " + hash + ": its chain lacks block " + tip
                    + ", which the work builds on");
        }
    }

    /**
     * A node that has the header but not yet the blocks up to it also answers -1, and so does one that was left behind on another
     * branch; its word counts only once its own chain has reached that height, and that of the work.
     */
    private BlockPosition position(CoinDaemon daemon, Hash256 hash, HeaderState header) {
        if (header.inBestChain()) {
            return BlockPosition.inChain(header.confirmations());
        }
        int height = daemon.ask(rpc -> rpc.chainState()).height();
        if (height < Math.max(header.height(), feed.get().height() - 1)) {
            throw new NodeException(daemon.name() + " cannot judge block " + hash + " of height " + header.height()
                    + " yet, it is at height " + height);
        }
        return BlockPosition.STALE;
    }
}
