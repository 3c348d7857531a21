package io.otedama.node;

import static io.otedama.node.CoreNode.NAME;

import io.otedama.node.rpc.ChainState;
import io.otedama.node.rpc.CircuitState;
import io.otedama.spi.ComponentHealth;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Derives the node's health status and message from the daemon probes and the {@link FeedState}. Thread-safe and
 * non-blocking.
 */
@SuppressWarnings("removal")
final class NodeHealth {
    /** With no node at all the miners may go on with the work they have for so long before we say DOWN. */
    static final long GRACE_NS = TimeUnit.SECONDS.toNanos(60);

    /** Age of the newest template at which something must be wrong although nothing failed: thrice the usual. */
    static final long MAX_AGE_NS = 3 * NodeTiming.DEFAULT.refresh().toNanos();

    private NodeHealth() {}

    static ComponentHealth of(DaemonGroup daemons, FeedState feed) {
        long nowNs = daemons.clock().nanoTime();
        ComponentHealth health = summary(daemons.all(), feed, nowNs);
        CoinDaemon active = feed.active();
        if (active != null) {
            health = health.with("workFrom", active.name());
        }
        if (feed.height() > 0) {
            health = health.with("workHeight", feed.height())
                    .with("templateAgeSeconds", TimeUnit.NANOSECONDS.toSeconds(nowNs - feed.fetchedNs()));
        }
        for (CoinDaemon daemon : daemons.all()) {
            health = health.with(of(daemon, nowNs));
        }
        return health;
    }

    /**
     * @param outage why no node answers; empty when nothing is known against them
     */
    static ComponentHealth beforeStart(String outage) {
        return outage.isEmpty()
                ? ComponentHealth.down(NAME, "not started")
                        .because("the pool is still starting", "Wait until it has replayed its journal.")
                : withoutWork(ComponentHealth.down(NAME, outage));
    }

    private static ComponentHealth summary(List<CoinDaemon> daemons, FeedState feed, long nowNs) {
        CoinDaemon active = feed.active();
        String troubles = daemons.stream()
                .map(NodeHealth::trouble)
                .filter(t -> !t.isEmpty())
                .collect(Collectors.joining("; "));
        long idleNs = nowNs - feed.fetchedNs();
        long seconds = TimeUnit.NANOSECONDS.toSeconds(idleNs);
        if (active == null) {
            String known = joined(feed.trouble(), troubles);
            String why = known.isEmpty() ? "waiting for the first response" : known;

            if (feed.height() == 0 || idleNs > GRACE_NS) {
                return withoutWork(ComponentHealth.down(NAME, "no node provides block templates: " + why));
            }
            String idle = "no node has provided a block template for " + seconds + " s, miners continue at height "
                    + feed.height();
            return withoutWork(ComponentHealth.degraded(NAME, idle + ": " + why));
        }
        String work = "work for height " + feed.height() + " comes from " + active.name();
        if (!feed.trouble().isEmpty() || !troubles.isEmpty()) {
            ComponentHealth health = ComponentHealth.degraded(NAME, work + "; " + joined(feed.trouble(), troubles));
            return troubles.isEmpty() || (!feed.trouble().isEmpty() && onlyNotices(daemons))
                    ? late(health)
                    : withCause(health, daemons.stream().map(CoinDaemon::probe).toList());
        }
        if (idleNs > MAX_AGE_NS) {
            return late(ComponentHealth.degraded(NAME, work + ", but the last template is " + seconds + " s old"));
        }
        CoinDaemon preferred = daemons.get(0);
        if (active != preferred) {
            String why = preferred.failure(nowNs);
            return oneAway(ComponentHealth.degraded(
                    NAME,
                    work + ", not from the preferred node " + preferred.name() + (why.isEmpty() ? "" : ": " + why)));
        }
        return ComponentHealth.up(NAME, work);
    }

    private static ComponentHealth withoutWork(ComponentHealth health) {
        return health.because(
                "no node provides block templates",
                "Start the coin daemon, and check that the pool can reach it, that it has peers and that it"
                        + " is fully synchronized.");
    }

    private static ComponentHealth late(ComponentHealth health) {
        return health.because(
                "the node provides no new block templates",
                "Check that the coin daemon is not overloaded, has peers and is fully synchronized.");
    }

    private static ComponentHealth oneAway(ComponentHealth health) {
        return health.because(
                "one of the nodes is unavailable",
                "Start that coin daemon or let it catch up; another one provides block templates meanwhile.");
    }

    /** Whether nothing is wrong with any daemon yet, but for what may come. */
    private static boolean onlyNotices(List<CoinDaemon> daemons) {
        return daemons.stream()
                .map(CoinDaemon::probe)
                .allMatch(probe -> probe.trouble().isEmpty()
                        && probe.branch().isEmpty()
                        && (probe.age() == null || probe.age().kind() != DaemonAge.Kind.TOO_OLD));
    }

    /** The worst that is known of any daemon. */
    private static ComponentHealth withCause(ComponentHealth health, List<Probe> probes) {
        if (probes.stream().anyMatch(probe -> !probe.branch().isEmpty())) {
            return health.because(
                    "a node may be on another chain",
                    "Compare its best block with a block explorer, and upgrade or repair the daemon that differs.");
        }
        Optional<DaemonAge.Kind> worst = probes.stream()
                .map(Probe::age)
                .filter(Objects::nonNull)
                .map(DaemonAge.Doubt::kind)
                .sorted()
                .findFirst();
        boolean away = probes.stream().anyMatch(probe -> !probe.trouble().isEmpty());
        return worst.filter(kind -> kind == DaemonAge.Kind.TOO_OLD || !away) // what lasts for weeks hides no outage
                .map(kind -> kind.explain(health))
                .orElseGet(() -> oneAway(health));
    }

    private static String trouble(CoinDaemon daemon) {
        Probe probe = daemon.probe();
        return probe.doubt().isEmpty() ? probe.trouble() : daemon.name() + " " + probe.doubt();
    }

    private static String joined(String first, String second) {
        if (second.contains(first)) {
            return second;
        }
        return second.isEmpty() ? first : first + "; " + second;
    }

    /** What is known of one daemon: what the watch saw and how the calls fared. */
    private static ComponentHealth of(CoinDaemon daemon, long nowNs) {
        CircuitState circuit = daemon.circuit();
        ComponentHealth health =
                circuit.addTo(verdict(daemon, circuit, nowNs), nowNs).with("retriesLeft", daemon.retriesLeft());
        Probe probe = daemon.probe();
        ChainState state = probe.state();
        if (state == null) {
            return health;
        }
        health = health.with("height", state.height())
                .with("bestBlock", state.tip())
                .with("headersAhead", Math.max(0, state.headers() - state.height()))
                .with("initialBlockDownload", state.initialDownload())
                .with("latencyMillis", TimeUnit.NANOSECONDS.toMillis(daemon.latencyNs()));
        if (probe.isUsable()) {
            health = health.with("tipAgeSeconds", TimeUnit.NANOSECONDS.toSeconds(nowNs - probe.tipSinceNs()));
        }
        return state.warnings().isEmpty() ? health : health.with("warnings", state.warnings());
    }

    private static ComponentHealth verdict(CoinDaemon daemon, CircuitState circuit, long nowNs) {
        Probe probe = daemon.probe();
        if (!probe.isUsable()) {
            return ComponentHealth.down(daemon.name(), probe.trouble());
        }
        String height = "at height " + probe.height();
        String failure = circuit.isClosed() ? daemon.failure(nowNs) : circuit.lastError();
        if (!failure.isEmpty()) {
            return ComponentHealth.degraded(daemon.name(), height + ", calls are suspended for now: " + failure);
        }
        if (!probe.doubt().isEmpty()) {
            return ComponentHealth.degraded(daemon.name(), height + ", " + probe.doubt());
        }
        if (probe.behind()) {
            return ComponentHealth.degraded(daemon.name(), height + ", another node is further ahead");
        }
        return ComponentHealth.up(daemon.name(), height);
    }
}
