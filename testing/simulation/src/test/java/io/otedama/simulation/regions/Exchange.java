package io.otedama.simulation.regions;

import io.otedama.RegionStatus;
import io.otedama.simulation.time.SimulatedTime;
import io.otedama.simulation.world.Issue;
import io.otedama.simulation.world.World;
import java.time.Duration;

/** Lets one server and the main pool exchange messages until neither lacks anything. No miner submits meanwhile. */
final class Exchange {
    private static final String EXPORT_THREAD = "otedama-region-export";
    private static final String INTAKE_THREAD = "otedama-region-intake";
    private static final Duration MESSAGE_INTERVAL = Duration.ofSeconds(1);
    private static final Duration TICK = Duration.ofMillis(100);
    private static final Duration START_WAIT = Duration.ofMillis(50);

    /** The first reply shows that the account names differ, and the second one has them. */
    private static final int LEAST_ROUND_TRIPS = 2;

    /** Further ones follow in real time, so that a slow start does not use up the step. */
    private static final int ROUND_TRIPS_THAT_SKIP_TIME = 12;

    private final World world;
    private final RegionalServer server;
    private final long startMillis;

    Exchange(World world, RegionalServer server) {
        this.world = world;
        this.server = server;
        this.startMillis = world.time().trueMillis();
    }

    /** Ends early if the main pool is killed. */
    void run() {
        long endNs = System.nanoTime() + SimulatedTime.PATIENCE.toNanos();
        int roundTrips = 0;
        while (world.host().isUp()) {
            if (roundTrips >= LEAST_ROUND_TRIPS && isComplete()) {
                finish();
                return;
            }
            if (System.nanoTime() - endNs >= 0) {
                throw new AssertionError(counts() + ", and the exchange does not end. The main pool reports "
                        + Issue.of(world.host().health()) + ", and the server " + server.health());
            }
            if (roundTrips < ROUND_TRIPS_THAT_SKIP_TIME && server.isRunning()) {
                roundTrips++;
                roundTrip();
            } else if (!SimulatedTime.waitFor(this::isComplete, START_WAIT)) {
                world.time().skip(TICK);
                world.time().runLoops();
                world.time().runTasks(EXPORT_THREAD);
                world.time().runTasks(INTAKE_THREAD);
            }
        }
    }

    /** Lets every server send its next message. */
    static void send(SimulatedTime time) {
        time.skip(MESSAGE_INTERVAL);
        time.runTasks(EXPORT_THREAD);
    }

    void roundTrip() {
        send(world.time());
        world.time().runTasks(INTAKE_THREAD);
        world.time().skip(TICK);
        world.time().runTasks(EXPORT_THREAD);
    }

    private boolean isComplete() {
        long elapsedMillis = world.time().trueMillis() - startMillis;
        RegionStatus status = status();
        return status.lagMillis() < elapsedMillis
                && status.bookedShares() >= server.shares().accepted()
                && server.isInTouch();
    }

    private void finish() {
        if (status().bookedShares() != server.shares().accepted()) {
            throw new AssertionError(counts());
        }
        if (server.shares().hasBlockToRebook()) {
            world.note("blocks of " + server.name() + " are booked again");
        }
        server.onContact();
    }

    private String counts() {
        return server.name() + " has accepted " + server.shares().accepted() + " shares, the ledger has "
                + status().bookedShares();
    }

    private RegionStatus status() {
        return world.host().pool().regions().stream()
                .filter(status -> status.name().equals(server.name()))
                .findFirst()
                .orElseThrow();
    }
}
