package io.otedama.node;

import io.otedama.chain.Network;
import io.otedama.error.NodeException;
import io.otedama.node.rpc.ChainState;
import io.otedama.spi.BlockSubmitter;
import io.otedama.spi.PoolClock;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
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

    /** The daemons' wall clock minus the pool's monotonic clock, in seconds; null before the first template. */
    private volatile @Nullable Long timeOffsetSeconds;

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

    /** Notes the time that a daemon has just put into a template. */
    void onDaemonTime(long epochSeconds) {
        timeOffsetSeconds = epochSeconds - TimeUnit.NANOSECONDS.toSeconds(clock.nanoTime());
    }

    /** Returns the present time by the daemons' clock, in epoch seconds, or by the pool's before the first template. */
    long daemonTime() {
        Long offset = timeOffsetSeconds;
        return offset == null
                ? TimeUnit.MILLISECONDS.toSeconds(clock.epochMillis())
                : offset + TimeUnit.NANOSECONDS.toSeconds(clock.nanoTime());
    }

    static DaemonGroup of(List<CoinDaemon> all, ChainGuard guard, NodeTiming timing, PoolClock clock) {
        List<BlockSubmitter> submitters = all.stream()
                .<BlockSubmitter>map(daemon -> new RpcBlockSubmitter(daemon, guard))
                .toList();
        return new DaemonGroup(all, submitters, guard, timing, clock);
    }

    /** Returns all daemons, with the given one first and the others in order of preference. */
    List<CoinDaemon> startingWith(@Nullable CoinDaemon first) {
        return all.stream()
                .sorted(Comparator.comparing(daemon -> daemon != first))
                .toList();
    }

    /**
     * Returns the chain, querying the daemons if it is not known yet. Throws the same exceptions as
     * {@link ChainGuard#identify}.
     */
    Network network() {
        Network identified = guard.identifiedNetwork();
        return Objects.requireNonNull(identified != null ? identified : guard.identify(all, false));
    }

    /**
     * Returns the daemon whose chain has the most work, or null if no daemon's state is known.
     *
     * @param preferred wins a tie; otherwise the first of the tied daemons does
     * @param states returns a daemon's chain state, or null to exclude that daemon
     */
    @Nullable
    CoinDaemon withMostWork(@Nullable CoinDaemon preferred, Function<CoinDaemon, @Nullable ChainState> states) {
        CoinDaemon best = null;
        ChainState bestState = null;
        for (CoinDaemon daemon : startingWith(preferred)) {
            ChainState state = states.apply(daemon);
            if (state != null && (bestState == null || bestState.isBehind(state))) {
                best = daemon;
                bestState = state;
            }
        }
        return best;
    }

    /**
     * Queries the daemons in turn until a response is conclusive; if none is, returns the last response.
     *
     * @param first the daemon to query first; null for the preferred one
     * @throws NodeException if no response was conclusive and a daemon did not respond
     */
    <T> T queryInTurn(@Nullable CoinDaemon first, Function<CoinDaemon, T> query, Predicate<T> isConclusive) {
        T response = null;
        NodeException outage = null;
        for (CoinDaemon daemon : startingWith(first)) {
            try {
                response = query.apply(daemon);
                if (isConclusive.test(response)) {
                    return response;
                }
            } catch (NodeException e) {
                outage = e;
            }
        }
        if (outage != null) {
            throw outage;
        }
        return Objects.requireNonNull(response);
    }

    /** Aborts all calls in progress. */
    @Override
    public void close() {
        all.forEach(CoinDaemon::close);
    }

    @Override
    public String toString() {
        return all.toString();
    }
}
