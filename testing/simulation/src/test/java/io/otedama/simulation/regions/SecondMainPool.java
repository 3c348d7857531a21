package io.otedama.simulation.regions;

import io.otedama.accounting.SafetyHold;
import io.otedama.operator.PayoutHoldAction;
import io.otedama.pool.embed.Otedama;
import io.otedama.simulation.world.Coin;
import io.otedama.simulation.world.Feature;
import io.otedama.simulation.world.World;
import java.nio.file.Path;
import java.util.Map;

/** A pool with the main pool's {@code regions} section runs for some seconds. The main pool must then hold every coin. */
final class SecondMainPool implements Feature {
    private static final int ROUND_TRIPS = 8;

    private final Broker broker;
    private final RegionalServer server;
    private World world;
    private boolean isDue;

    SecondMainPool(Broker broker, RegionalServer server) {
        this.broker = broker;
        this.server = server;
    }

    @Override
    public void install(World newWorld) {
        world = newWorld;
        world.addFault("second-main-pool", fault -> isDue = true);
        world.on(World.Hook.STEP_BEGUN, () -> {
            // Just after the exchange, no shares are on their way
            if (isDue
                    && world.host().isUp()
                    && server.isUp()
                    && server.hasContact()
                    && world.isReachable(world.coin())) {
                isDue = false;
                run();
            }
        });
    }

    private void run() {
        world.note("a second main pool runs");
        Path data = world.directory().resolve("second-" + world.step());
        Otedama second = world.settings()
                .copyOf("family", "chains", "listen", "address", "regions")
                .set("nodes", world.coin().urlFor(server.name()))
                .set("payout", "pplns")
                .set("http", "off")
                .builder(world.directory().resolve("second.yaml"), Map.of("data", data.toString()))
                .regionTransport(broker)
                .build();
        try {
            world.time().runWithTimers(second::start);
            exchange();
        } finally {
            world.time().runWithTimers(second::close);
        }
        exchange();
        world.excuses().allow("MAIN_POOL_DUPLICATE|REGION_UNHEALTHY", 1);
        // A backup can bring the hold back
        world.excuses().allowIf("PAYMENTS_HELD_BY_POOL", issue -> issue.isHeldFor(SafetyHold.SECOND_MAIN_POOL, world));
        for (Coin coin : world.coins()) {
            if (world.host().isUp()
                    && !world.poolCoin(coin).treasury().operatorLedger().preview(new PayoutHoldAction(false, ""))) {
                throw new AssertionError("a second main pool has not stopped the payouts of " + coin.name());
            }
        }
    }

    private void exchange() {
        for (int i = 0; i < ROUND_TRIPS; i++) {
            broker.release(server.name(), new Exchange(world, server)::roundTrip);
        }
    }
}
