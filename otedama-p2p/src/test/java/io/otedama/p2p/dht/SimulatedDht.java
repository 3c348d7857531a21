package io.otedama.p2p.dht;

import io.otedama.p2p.dht.Dht.LookupResult;
import io.otedama.p2p.sim.SimulatedPool;
import io.otedama.p2p.sim.Simulation;
import io.otedama.p2p.wire.LookupMessage;
import io.otedama.p2p.wire.SignedRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Simulated honest pools, each with its own DHT node. */
final class SimulatedDht {
    /** The start of simulated time, in 2026. */
    static final long EPOCH_MS = 1_780_000_000_000L;

    private final Simulation simulation;
    private final Map<SimulatedPool, Dht> tables = new HashMap<>();
    private final List<SimulatedPool> running = new ArrayList<>();

    SimulatedDht(Simulation simulation) {
        this.simulation = simulation;
    }

    /** Adds a pool that knows one of the running pools. */
    SimulatedPool join() {
        SimulatedPool pool = simulation.pool();
        start(pool, running.isEmpty() ? null : randomPool());
        return pool;
    }

    private void start(SimulatedPool pool, @Nullable SimulatedPool seedPeer) {
        start(pool, seedPeer, List.of());
    }

    void start(SimulatedPool pool, @Nullable SimulatedPool seedPeer, List<SignedRecord> savedRecords) {
        Dht dht = new Dht(pool, pool, () -> EPOCH_MS + simulation.nowMs(), SimulatedPool.PORT, Set.of());
        pool.start((from, message) -> dht.onMessage(from, (LookupMessage) message));
        tables.put(pool, dht);
        running.add(pool);
        dht.start(savedRecords);
        if (seedPeer != null) {
            dht.onOpen(seedPeer.contact());
        }
    }

    void stop(SimulatedPool pool) {
        pool.stop();
        running.remove(pool);
        tables.remove(pool);
    }

    /** Makes the given number of pools hostile. */
    void makeHostile(HostilePools hostilePools, int pools) {
        for (int i = 0; i < pools; i++) {
            SimulatedPool pool = randomPool();
            stop(pool);
            hostilePools.makeHostile(pool, EPOCH_MS + simulation.nowMs());
        }
    }

    SimulatedPool randomPool() {
        return running.get(simulation.random().nextInt(running.size()));
    }

    List<SimulatedPool> running() {
        return running;
    }

    Dht of(SimulatedPool pool) {
        return Objects.requireNonNull(tables.get(pool));
    }

    /** Runs overlapping lookups between random pools and returns their statistics. */
    LookupStats search(int searches) {
        LookupStats stats = new LookupStats();
        for (int i = 0; i < searches; i++) {
            SimulatedPool requester = randomPool();
            SimulatedPool target = randomPool();
            if (requester != target) {
                stats.started++;
                simulation.after(10L * i, () -> of(requester).find(target.key(), stats::add));
            }
        }
        simulation.runUntil(() -> stats.finished == stats.started, 10L * searches + 600_000);
        return stats;
    }

    /** Statistics over many lookups. */
    static final class LookupStats {
        private int started;
        private int finished;
        private int found;
        private int maxHops;
        private long hops;
        private long requests;

        private void add(LookupResult result) {
            finished++;
            requests += result.requests();
            if (result.contact() != null) {
                found++;
                hops += result.hops();
                maxHops = Math.max(maxHops, result.hops());
            }
        }

        double successRate() {
            return (double) found / started;
        }

        int maxHops() {
            return maxHops;
        }

        @Override
        public String toString() {
            return "%d of %d found, hops %.1f, at most %d, questions %.0f"
                    .formatted(found, started, (double) hops / found, maxHops, (double) requests / started);
        }
    }
}
