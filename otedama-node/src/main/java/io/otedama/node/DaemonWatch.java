package io.otedama.node;

import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.error.ErrorHandler;
import io.otedama.error.NodeException;
import io.otedama.internal.Log;
import io.otedama.internal.Threads;
import io.otedama.node.notify.TipHint;
import io.otedama.node.notify.TipListener;
import io.otedama.node.rpc.ChainState;
import io.otedama.node.rpc.CoinRpc;
import io.otedama.node.rpc.ForbiddenException;
import io.otedama.node.rpc.HeaderState;
import io.otedama.node.rpc.SyncStatus;
import io.otedama.node.rpc.UnauthorizedException;
import io.otedama.spi.PoolClock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Monitors every daemon periodically: whether it is reachable, on the pool's chain and synchronized, and at which
 * height. It stores the result in {@link CoinDaemon#probe()} for failover and health checks, and sends a {@link
 * TipHint} when a daemon becomes usable. Runs on one thread at a time.
 */
final class DaemonWatch {
    private static final Log LOG = Log.of(DaemonWatch.class);
    private static final String THREAD_NAME = "otedama-node-watch";

    /**
     * After startup, a daemon provides no templates while its tip is more than a day old. A daemon option overrides
     * that, but only the manual names it: on a coin that others mine, the pool would work on a branch that nobody else
     * extends.
     */
    private static final String STALLED_CHAIN_HINT =
            "; it knows of no newer block: unless it has just started, it has no good peers, enforces a"
                    + " rule that other nodes do not, or the whole chain has stalled (docs/reference/chains.md)";

    private final DaemonGroup daemons;

    private final PoolClock clock;
    private final TipListener listener;
    private final ErrorHandler errors;
    private final Map<CoinDaemon, BranchCheck> branchChecks = new HashMap<>();
    private final Map<CoinDaemon, DaemonAge> ages = new HashMap<>();
    private final FailureLog failures = new FailureLog();
    private final ScheduledExecutorService scheduler = Threads.sharedScheduler(THREAD_NAME);

    DaemonWatch(DaemonGroup daemons, TipListener listener, ErrorHandler errors) {
        this.daemons = daemons;

        this.clock = daemons.clock();
        this.listener = listener;
        this.errors = errors;
    }

    /** Probes every daemon once on the calling thread, then continues in the background. */
    void start() {
        probeAll();
        long pauseNs = daemons.timing().watch().toNanos();
        try {
            scheduler.execute(() -> errors.guard(THREAD_NAME, CoinRpc::warmUpSubmission));
            var unused = scheduler.scheduleWithFixedDelay(
                    () -> errors.guard(THREAD_NAME, this::probeAll), pauseNs, pauseNs, TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException ignored) {
            // The node was closed during the first probes.
        }
    }

    private void probeAll() {
        for (CoinDaemon daemon : daemons.all()) {
            boolean wasUsable = daemon.probe().isUsable();
            probe(daemon);
            if (!wasUsable && daemon.probe().isUsable()) {
                LOG.info("{} is at height {}", daemon, daemon.probe().height());
                daemon.onReachableAgain();
                listener.onTipHint(TipHint.resync("watch of " + daemon.name()));
            }
        }
        CoinDaemon best = daemons.withMostWork(
                null, daemon -> daemon.probe().isUsable() ? daemon.probe().state() : null);
        if (best == null) {
            return;
        }
        // A second pass, because the daemons probed first could not be compared with those probed later.
        for (CoinDaemon daemon : daemons.all()) {
            daemon.probe(daemon.probe().comparedWith(best.probe().state(), clock.nanoTime()));
        }
        for (CoinDaemon daemon : daemons.all()) {
            ChainState state = daemon.probe().state();
            Network network = daemons.guard().identifiedNetwork();
            if (daemon.probe().isUsable() && state != null && network != null) {
                BranchCheck branch = branchChecks.computeIfAbsent(daemon, BranchCheck::new);
                daemon.probe(daemon.probe().withBranchProblem(branch.findProblem(state, best, network)));
            }
        }
    }

    private void probe(CoinDaemon daemon) {
        Probe previous = daemon.probe();
        try {
            daemon.verify();
            long startNs = clock.nanoTime();
            ChainState state = daemon.call(rpc -> rpc.chainState());
            daemon.latencyNs(clock.nanoTime() - startNs);
            SyncStatus sync = daemon.sync().update(state);
            Network network = daemons.guard().identifiedNetwork();
            if (!sync.allowsMining(network != null && network.test())) {
                String problem = describeDownload(state, sync, daemon.call(CoinRpc::peers));
                daemon.requireFullVerification();
                if (previous.isUsable() || failures.has(daemon)) {
                    LOG.warn("{}{}", daemon, problem);
                }
                daemon.probe(Probe.failed(state, daemon.name() + problem + forkWarning(daemon, previous, state)));
            } else {
                daemon.probe(previous.withState(state, clock.nanoTime(), checkVersion(daemon, previous, state)));
            }
            failures.clear(daemon);
            daemon.rejectsLogin(false);
        } catch (NodeException e) {
            if (failures.isNew(daemon, e) && !scheduler.isShutdown()) {
                LOG.warn("{}", e.getMessage());
            }
            daemon.rejectsLogin(e instanceof UnauthorizedException);
            daemon.sync().reset();
            daemon.probe(Probe.failed(null, String.valueOf(e.getMessage())));
        }
    }

    /** A sync takes days, so its owner must learn now if it will end on another chain. Returns the end of a sentence. */
    private String forkWarning(CoinDaemon daemon, Probe previous, ChainState state) {
        Network network = daemons.guard().identifiedNetwork();
        if (network == null || network.rules().needs().leftBy().isEmpty()) {
            return "";
        }
        if (previous.state() == null || !ages.containsKey(daemon)) {
            ages.put(daemon, daemon.call(rpc -> DaemonAge.of(rpc, network)));
        }
        DaemonAge.Doubt doubt = Objects.requireNonNull(ages.get(daemon)).at(state.height(), clock);
        return doubt != null && doubt.kind() == DaemonAge.Kind.MAY_FORK ? ". It " + doubt.problem() : "";
    }

    private static String describeDownload(ChainState state, SyncStatus sync, int peers) {
        if (peers == 0) {
            return " has no peers to download the block chain from, and is at height " + state.height();
        }
        return " is still downloading the block chain, height " + state.height()
                + (sync == SyncStatus.OLD_TIP ? STALLED_CHAIN_HINT : " of " + state.headers());
    }

    /**
     * Returns the problem with the daemon's version, or null. The version is fetched only when the daemon becomes
     * usable, since it can change only with a restart.
     */
    private DaemonAge.@Nullable Doubt checkVersion(CoinDaemon daemon, Probe previous, ChainState state) {
        Network network = daemons.guard().identifiedNetwork();
        if (network != null && !previous.isUsable()) {
            ages.put(daemon, daemon.call(rpc -> DaemonAge.of(rpc, network)));
        }
        DaemonAge age = ages.get(daemon);
        DaemonAge.Doubt versionProblem = age == null ? null : age.at(state.height(), clock);
        if (versionProblem != null
                && (previous.versionProblem() == null
                        || previous.versionProblem().kind() != versionProblem.kind())) {
            LOG.warn(
                    "{} {}. {}",
                    daemon,
                    versionProblem.problem(),
                    versionProblem.kind().remedy());
        }
        return versionProblem;
    }

    /** Ends the probes; {@link #join} waits for one in progress. */
    void stop() {
        scheduler.shutdown();
    }

    void join(long timeoutMs) {
        Threads.shutdownAndWait(scheduler, timeoutMs);
    }

    /**
     * Detects that a daemon may be on the wrong side of a chain split, which the genesis hash cannot reveal. There are
     * three signs:
     *
     * <ul>
     *   <li>The daemon marks a branch with more work as invalid ({@code getchaintips}).
     *   <li>Another daemon has a different block at a height some way below the tip ({@code getblockhash}, called only
     *       while their tips differ).
     *   <li>The daemon has had no new block for longer than chance can explain ({@code getblockheader}, called once
     *       per tip).
     * </ul>
     *
     * <p>Confined to the watch's scheduler.
     */
    private final class BranchCheck {
        /** The depth below the lower tip at which two chains are compared. Accidental forks are shorter. */
        static final int COMPARISON_DEPTH = 6;

        /**
         * The number of block intervals after which a tip is too old. By chance, this happens once in three million
         * blocks.
         */
        static final long OLD_TIP_INTERVALS = 15;

        /** The interval between {@code getchaintips} calls, which take a daemon up to a second. */
        static final Duration CHECK_INTERVAL = Duration.ofMinutes(10);

        /** The same interval while the daemon is behind its own headers or another daemon. */
        static final Duration SUSPECT_CHECK_INTERVAL = Duration.ofSeconds(15);

        private final CoinDaemon daemon;

        private Hash256 tip = Hash256.ZERO;
        private long tipTime;
        private boolean checked;
        private long checkedAtNs;
        private String invalidBranchProblem = "";
        private String splitProblem = "";

        BranchCheck(CoinDaemon daemon) {
            this.daemon = daemon;
        }

        /**
         * Checks the daemon again.
         *
         * @param best the usable daemon with the most work
         * @return the problem with its chain, or empty if there is none
         */
        String findProblem(ChainState state, CoinDaemon best, Network network) {
            try {
                boolean suspect =
                        state.headers() > state.height() || daemon.probe().behind();
                long pauseNs = (suspect ? SUSPECT_CHECK_INTERVAL : CHECK_INTERVAL).toNanos();
                if (!checked || clock.nanoTime() - checkedAtNs >= pauseNs) {
                    checked = true;
                    checkedAtNs = clock.nanoTime();
                    invalidBranchProblem = checkInvalidBranch();
                }
                splitProblem = checkSplit(state, best);
                if (!tip.equals(state.tip())) {
                    tipTime = daemon.call(rpc -> rpc.header(state.tip()))
                            .map(HeaderState::time)
                            .orElse(0L);
                    tip = state.tip();
                }
            } catch (NodeException e) {
                // Keep the previous findings; the daemon's health status reports the failure.
                LOG.debug("Chain split check of {} failed: {}", daemon, e.getMessage());
            }
            String problem = List.of(invalidBranchProblem, splitProblem, checkTipAge(network)).stream()
                    .filter(text -> !text.isEmpty())
                    .findFirst()
                    .orElse("");
            if (!problem.isEmpty() && !problem.equals(daemon.probe().branchProblem())) {
                LOG.warn("{} {}", daemon, problem);
            }
            return problem;
        }

        private String checkInvalidBranch() {
            try {
                return daemon.call(CoinRpc::refusedBranch)
                        .map(branch -> "considers a branch with more work invalid (block " + branch.tip()
                                + " of height " + branch.height()
                                + "): its consensus rules differ from the network's, or invalidateblock was called")
                        .orElse("");
            } catch (ForbiddenException e) {
                LOG.warn("Chain split check is unavailable, so a chain split may go unnoticed: {}", e.getMessage());
                return "";
            }
        }

        private String checkSplit(ChainState state, CoinDaemon best) {
            ChainState other = best.probe().state();
            if (best == daemon || other == null || other.tip().equals(state.tip())) {
                return "";
            }
            int height = Math.min(state.height(), other.height()) - COMPARISON_DEPTH;
            if (height <= 0) {
                return "";
            }
            Optional<Hash256> ownHash = daemon.call(rpc -> rpc.blockAt(height));
            Optional<Hash256> bestHash = best.call(rpc -> rpc.blockAt(height));
            return ownHash.isEmpty() || bestHash.isEmpty() || ownHash.equals(bestHash)
                    ? ""
                    : "is on a different branch from " + best + ", which has more chain work: block " + height + " is "
                            + ownHash.get() + " here and " + bestHash.get() + " there";
        }

        /**
         * Describes a suspiciously old tip, or returns an empty string. Test chains are exempt because they can stall
         * for days. The age is by the daemons' clock, so that a wrong clock on the pool's host is not taken for a split.
         */
        private String checkTipAge(Network network) {
            long ageSeconds = daemons.daemonTime() - tipTime;
            return tipTime == 0
                            || network.test()
                            || ageSeconds < OLD_TIP_INTERVALS * network.rules().blockSeconds()
                    ? ""
                    : "has had no block since " + Instant.ofEpochSecond(tipTime)
                            + ", too long to be chance: either it is cut off from the network, or it is on a branch that"
                            + " nobody mines";
        }
    }
}
