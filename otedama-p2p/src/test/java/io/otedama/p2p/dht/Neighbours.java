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
final class Neighbours {
    /** The start of simulated time, in 2026. */
    static final long EPOCH_MS = 1_780_000_000_000L;

    private final Simulation world;
    private final Map<SimulatedPool, Dht> tables = new HashMap<>();
    private final List<SimulatedPool> running = new ArrayList<>();

    Neighbours(Simulation world) {
        this.world = world;
    }

    /** Adds a pool that knows one of the running pools. */
    SimulatedPool join() {
        SimulatedPool pool = world.pool();
        start(pool, running.isEmpty() ? null : any());
        return pool;
    }

    private void start(SimulatedPool pool, @Nullable SimulatedPool member) {
        start(pool, member, List.of());
    }

    void start(SimulatedPool pool, @Nullable SimulatedPool member, List<SignedRecord> book) {
        Dht dht = new Dht(pool, pool, () -> EPOCH_MS + world.nowMs(), SimulatedPool.PORT, Set.of());
        pool.start((from, message) -> dht.onMessage(from, (LookupMessage) message));
        tables.put(pool, dht);
        running.add(pool);
        dht.start(book);
        if (member != null) {
            dht.onOpen(member.contact());
        }
    }

    void stop(SimulatedPool pool) {
        pool.stop();
        running.remove(pool);
        tables.remove(pool);
    }

    /** Makes the given number of pools hostile. */
    void turn(Liar liar, int pools) {
        for (int i = 0; i < pools; i++) {
            SimulatedPool pool = any();
            stop(pool);
            liar.turn(pool, EPOCH_MS + world.nowMs());
        }
    }

    SimulatedPool any() {
        return running.get(world.random().nextInt(running.size()));
    }

    List<SimulatedPool> running() {
        return running;
    }

    Dht of(SimulatedPool pool) {
        return Objects.requireNonNull(tables.get(pool));
    }

    /** Runs overlapping lookups between random pools and returns their statistics. */
    Tally search(int searches) {
        Tally tally = new Tally();
        for (int i = 0; i < searches; i++) {
            SimulatedPool asker = any();
            SimulatedPool wanted = any();
            if (asker != wanted) {
                tally.begun++;
                world.after(10L * i, () -> of(asker).find(wanted.key(), tally::add));
            }
        }
        world.runUntil(() -> tally.ended == tally.begun, 10L * searches + 600_000);
        return tally;
    }

    /** Statistics over many lookups. */
    static final class Tally {
        private int begun;
        private int ended;
        private int found;
        private int mostHops;
        private long hops;
        private long questions;

        private void add(LookupResult finding) {
            ended++;
            questions += finding.requests();
            if (finding.contact() != null) {
                found++;
                hops += finding.hops();
                mostHops = Math.max(mostHops, finding.hops());
            }
        }

        double share() {
            return (double) found / begun;
        }

        int mostHops() {
            return mostHops;
        }

        @Override
        public String toString() {
            return "%d of %d found, hops %.1f, at most %d, questions %.0f"
                    .formatted(found, begun, (double) hops / found, mostHops, (double) questions / begun);
        }
    }
}
