package io.otedama.node;

import io.otedama.chain.Network;
import io.otedama.node.rpc.ChainState;
import io.otedama.spi.BlockSubmitter;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The daemons of one chain, be it the pool's own or a merged one, in the order of preference. Any thread. */
final class DaemonGroup implements AutoCloseable {
    private final List<CoinDaemon> daemons;
    private final ChainGuard guard;
    private final List<BlockSubmitter> submitters;

    DaemonGroup(List<CoinDaemon> daemons, ChainGuard guard) {
        this.daemons = daemons;
        this.guard = guard;
        this.submitters = daemons.stream()
                .<BlockSubmitter>map(daemon -> new RpcBlockSubmitter(daemon, guard::known))
                .toList();
    }

    List<CoinDaemon> all() {
        return daemons;
    }

    /** That one first, then the others in their order. */
    List<CoinDaemon> startingWith(@Nullable CoinDaemon first) {
        return daemons.stream()
                .sorted(Comparator.comparing(daemon -> daemon != first))
                .toList();
    }

    ChainGuard guard() {
        return guard;
    }

    List<BlockSubmitter> submitters() {
        return submitters;
    }

    /** Asks the daemons unless one has told already; throws as {@link ChainGuard#identify}. */
    Network network() {
        Network known = guard.known();
        return Objects.requireNonNull(known != null ? known : guard.identify(daemons, false));
    }

    /**
     * The one whose chain has the most work; null when nothing is known of any.
     *
     * @param preferred wins among equals, else the first of them does
     * @param states where each stands; null: it does not count
     */
    @Nullable
    CoinDaemon furthest(@Nullable CoinDaemon preferred, Function<CoinDaemon, @Nullable ChainState> states) {
        CoinDaemon best = null;
        ChainState most = null;
        for (CoinDaemon daemon : startingWith(preferred)) {
            ChainState state = states.apply(daemon);
            if (state != null && (most == null || most.isBehind(state))) {
                best = daemon;
                most = state;
            }
        }
        return best;
    }

    /** Breaks every call under way. */
    @Override
    public void close() {
        daemons.forEach(CoinDaemon::close);
    }

    @Override
    public String toString() {
        return daemons.toString();
    }
}
