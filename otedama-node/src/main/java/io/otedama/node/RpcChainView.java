package io.otedama.node;

import io.otedama.chain.Hash256;
import io.otedama.error.NodeException;
import io.otedama.internal.NotReadyException;
import io.otedama.node.rpc.ChainState;
import io.otedama.node.rpc.CoinRpc;
import io.otedama.node.rpc.HeaderState;
import io.otedama.node.rpc.SyncStatus;
import io.otedama.spi.ChainView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A {@link ChainView} that looks blocks up over RPC, asking the active daemon first and then the others in order.
 * Thread-safe.
 *
 * <p>The first daemon that knows the block supplies the result, and a block is reported as unknown only if no
 * reachable daemon knows it. A daemon that is syncing or reindexing may simply not have connected the block yet, so only a
 * {@linkplain SyncStatus#CURRENT current} one can say that it is not in the chain. After a chain split, a daemon's report on a
 * known block is used only while its chain contains the block that the current template builds on.
 */
final class RpcChainView implements ChainView {
    private final DaemonGroup daemons;
    private final Supplier<FeedState> feed;

    RpcChainView(DaemonGroup daemons, Supplier<FeedState> feed) {
        this.daemons = daemons;
        this.feed = feed;
    }

    @Override
    public BlockPosition find(Hash256 blockHash) {
        List<String> outages = new ArrayList<>();
        boolean knownToADaemon = false;
        boolean readySoon = false;
        for (CoinDaemon daemon : daemons.startingWith(feed.get().active())) {
            try {
                Optional<HeaderState> header = daemon.call(rpc -> rpc.header(blockHash));
                if (header.isPresent()) {
                    requireSameBranch(daemon, blockHash);
                    knownToADaemon = true;
                }
                BlockPosition position = header.filter(HeaderState::inBestChain)
                        .map(found -> BlockPosition.inChain(found.confirmations()))
                        .orElseGet(() -> confirmAbsence(daemon, blockHash));
                if (position.state() != State.UNKNOWN) {
                    return position;
                }
            } catch (NodeException e) {
                outages.add(e.getMessage());
                readySoon |= e.isTransient();
            }
        }
        if (knownToADaemon || outages.size() == daemons.all().size()) {
            String outage = "no node can report the status of block " + blockHash + ": " + String.join("; ", outages);
            throw readySoon ? new NotReadyException(outage) : new NodeException(outage);
        }
        return BlockPosition.UNKNOWN;
    }

    @Override
    public BlockPosition find(Hash256 blockHash, int height) {
        BlockPosition position = find(blockHash);
        if (position.state() != State.UNKNOWN) {
            return position;
        }
        Optional<BlockPosition> replaced = daemons.queryInTurn(
                feed.get().active(), daemon -> checkReplaced(daemon, blockHash, height), Optional::isPresent);
        return replaced.orElse(position);
    }

    /**
     * Returns {@code STALE} if the daemon's chain has reached this height without the block. The height is read first,
     * because a daemon may receive the block between two calls.
     */
    private Optional<BlockPosition> checkReplaced(CoinDaemon daemon, Hash256 hash, int height) {
        if (requireCurrent(daemon).height() < height) {
            return Optional.empty();
        }
        requireSameBranch(daemon, hash);
        return daemon.call(rpc -> rpc.header(hash)).isEmpty() ? Optional.of(BlockPosition.STALE) : Optional.empty();
    }

    @Override
    public Optional<byte[]> block(Hash256 blockHash) {
        return firstResult(rpc -> rpc.block(blockHash));
    }

    @Override
    public Optional<byte[]> header(Hash256 blockHash) {
        return firstResult(rpc -> rpc.rawHeader(blockHash));
    }

    private Optional<byte[]> firstResult(Function<CoinRpc, Optional<byte[]>> query) {
        return daemons.queryInTurn(feed.get().active(), daemon -> daemon.call(query), Optional::isPresent);
    }

    @Override
    public boolean isCurrent(int tipHeight) {
        CoinDaemon daemon = daemons.startingWith(feed.get().active()).get(0);
        try {
            var unused = requireCurrent(daemon);
            return daemon.call(rpc -> rpc.blockAt(tipHeight + 1)).isEmpty()
                    && daemons.all().stream()
                            .filter(other -> other != daemon && other.probe().isUsable())
                            .allMatch(other -> other.probe().height() <= tipHeight);
        } catch (NodeException e) {
            return false;
        }
    }

    private ChainState requireCurrent(CoinDaemon daemon) {
        ChainState state = daemon.call(CoinRpc::chainState);
        SyncStatus sync = state.sync(daemon.isRegtest(), () -> daemon.call(CoinRpc::tipsIfPermitted));
        if (!sync.isCurrent() || state.height() < feed.get().height() - 1) {
            throw new NotReadyException(daemon.name() + " is not synchronized yet, it is at height " + state.height());
        }
        return state;
    }

    /**
     * Throws if the daemon's best chain lacks the current template's parent, since the daemon is then behind or on
     * another branch. After every reorg, this holds until the feed has fetched the next template.
     */
    private void requireSameBranch(CoinDaemon daemon, Hash256 hash) {
        Hash256 tip = feed.get().tip();
        boolean sameBranch = tip.equals(Hash256.ZERO)
                || daemon.call(rpc -> rpc.header(tip))
                        .filter(HeaderState::inBestChain)
                        .isPresent();
        if (!sameBranch) {
            throw new NotReadyException(daemon.name() + " cannot report the status of block " + hash
                    + ": its chain lacks block " + tip + ", which the current template builds on");
        }
    }

    /**
     * Looks up a block that was not in the daemon's best chain a moment ago. The chain's state is read first, because a daemon
     * that is catching up may connect the block between two calls.
     */
    private BlockPosition confirmAbsence(CoinDaemon daemon, Hash256 hash) {
        int height = requireCurrent(daemon).height();
        HeaderState header = daemon.call(rpc -> rpc.header(hash)).orElse(null);
        if (header == null) {
            return BlockPosition.UNKNOWN;
        }
        if (header.inBestChain()) {
            requireSameBranch(daemon, hash);
            return BlockPosition.inChain(header.confirmations());
        }
        if (height < header.height()) {
            throw new NotReadyException(daemon.name() + " cannot report the status of block " + hash + " of height "
                    + header.height() + " yet, it is at height " + height);
        }
        return BlockPosition.STALE;
    }
}
