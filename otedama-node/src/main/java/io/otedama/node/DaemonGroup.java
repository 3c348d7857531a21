package io.otedama.node;

import io.otedama.chain.Network;
import io.otedama.error.NodeException;
import io.otedama.node.rpc.ChainState;
import io.otedama.spi.BlockSubmitter;
import io.otedama.spi.PoolClock;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The daemons of one chain, primary or merge-mined, in order of preference. Thread-safe. */
final class DaemonGroup implements AutoCloseable {
    private final List<CoinDaemon> all;
    private final List<BlockSubmitter> submitters;
    private final ChainGuard guard;
    private final NodeTiming timing;
    private final PoolClock clock;

    DaemonGroup(
            List<CoinDaemon> all,
            List<BlockSubmitter> submitters,
            ChainGuard guard,
            NodeTiming timing,
            PoolClock clock) {
        this.all = all;
        this.submitters = submitters;
        this.guard = guard;
        this.timing = timing;
        this.clock = clock;
    }

    List<CoinDaemon> all() {
        return all;
    }

    List<BlockSubmitter> submitters() {
        return submitters;
    }

    ChainGuard guard() {
        return guard;
    }

    NodeTiming timing() {
        return timing;
    }

    PoolClock clock() {
        return clock;
    }

    static DaemonGroup of(List<CoinDaemon> all, ChainGuard guard, NodeTiming timing, PoolClock clock) {
        List<BlockSubmitter> submitters = all.stream()
                .<BlockSubmitter>map(daemon -> new RpcBlockSubmitter(daemon, guard))
                .toList();
        return new DaemonGroup(all, submitters, guard, timing, clock);
    }

    /** That one first, then the others in their order. */
    List<CoinDaemon> startingWith(@Nullable CoinDaemon first) {
        return all.stream()
                .sorted(Comparator.comparing(daemon -> daemon != first))
                .toList();
    }

    /** Asks the daemons unless one has told already; throws as {@link ChainGuard#identify}. */
    Network network() {
        Network known = guard.known();
        return Objects.requireNonNull(known != null ? known : guard.identify(all, false));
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

    /**
     * Asks one after the other until an answer settles the question; else the last answer counts.
     *
     * @param first is asked first; null: the preferred one
     * @throws NodeException when none has settled it, and one that might have did not answer
     */
    <T> T askInTurn(@Nullable CoinDaemon first, Function<CoinDaemon, T> question, Predicate<T> settles) {
        T answer = null;
        NodeException outage = null;
        for (CoinDaemon daemon : startingWith(first)) {
            try {
                answer = question.apply(daemon);
                if (settles.test(answer)) {
                    return answer;
                }
            } catch (NodeException e) {
                outage = e;
            }
        }
        if (outage != null) {
            throw outage;
        }
        return Objects.requireNonNull(answer);
    }

    /** Breaks every call under way. */
    @Override
    public void close() {
        all.forEach(CoinDaemon::close);
    }

    @Override
    public String toString() {
        return all.toString();
    }
}
