package io.otedama.stratum.loop;

import io.otedama.internal.Log;
import io.otedama.memory.MemoryBudget;
import io.otedama.security.Guard;
import io.otedama.security.RepeatLog;
import io.otedama.session.MinerIngress;
import io.otedama.spi.PoolClock;
import io.otedama.stratum.transport.ConnectionGate;
import io.otedama.stratum.transport.StratumLimits;

/**
 * The limits and services that all event loops and connections of one server share.
 *
 * @param log a rate-limited log for events that remote peers can cause
 */
public record ServerContext(
        StratumLimits limits,
        MinerIngress ingress,
        ConnectionGate gate,
        Guard guard,
        MemoryBudget budget,
        ServerMetrics metrics,
        RepeatLog log) {
    public static ServerContext of(StratumLimits limits, MinerIngress ingress, ConnectionGate gate) {
        return new ServerContext(
                limits,
                ingress,
                gate,
                ingress.guard(),
                ingress.memoryBudget(),
                new ServerMetrics(ingress.metrics()),
                new RepeatLog(Log.of(ServerContext.class)));
    }

    public PoolClock clock() {
        return ingress.clock();
    }
}
