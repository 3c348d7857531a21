package io.otedama.node;

import io.otedama.node.rpc.ChainState;
import io.otedama.node.rpc.CircuitState;
import io.otedama.spi.ComponentHealth;
import java.util.concurrent.TimeUnit;

/** Computes the health of one daemon from its latest probe and its circuit breaker. Thread-safe; never blocks. */
final class DaemonHealth {
    private DaemonHealth() {}

    static ComponentHealth of(CoinDaemon daemon, long nowNs) {
        Probe probe = daemon.probe();
        CircuitState circuit = daemon.circuit();
        String failure = circuit.isClosed() ? daemon.failure(nowNs) : circuit.lastError();
        ComponentHealth health =
                circuit.addTo(status(daemon, probe, failure), nowNs).with("retriesLeft", daemon.retriesLeft());
        ChainState chain = probe.state();
        if (chain == null) {
            return health;
        }
        health = health.with("height", chain.height())
                .with("bestBlock", chain.tip())
                .with("headersAhead", Math.max(0, chain.headers() - chain.height()))
                .with("initialBlockDownload", chain.initialDownload())
                .with("latencyMillis", TimeUnit.NANOSECONDS.toMillis(daemon.latencyNs()));
        if (probe.isUsable()) {
            health = health.with("tipAgeSeconds", TimeUnit.NANOSECONDS.toSeconds(nowNs - probe.tipSinceNs()));
        }
        return chain.warnings().isEmpty() ? health : health.with("warnings", chain.warnings());
    }

    /** @param failure the error because of which calls to the daemon are suspended; empty if they are not */
    private static ComponentHealth status(CoinDaemon daemon, Probe probe, String failure) {
        String name = daemon.name();
        if (!probe.isUsable()) {
            return ComponentHealth.down(name, probe.problem());
        }
        String height = "at height " + probe.height();
        if (!failure.isEmpty()) {
            return ComponentHealth.degraded(name, height + ", calls are suspended for now: " + failure);
        }
        String warning = probe.warning(daemon.sync().stall());
        if (!warning.isEmpty()) {
            return ComponentHealth.degraded(name, height + ", " + warning);
        }
        if (probe.behind()) {
            return ComponentHealth.degraded(name, height + ", another node is further ahead");
        }
        return ComponentHealth.up(name, height);
    }
}
