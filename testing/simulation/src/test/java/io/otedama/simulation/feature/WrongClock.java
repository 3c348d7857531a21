package io.otedama.simulation.feature;

import io.otedama.health.HealthCode;
import io.otedama.simulation.world.Feature;
import io.otedama.simulation.world.HostClock;
import io.otedama.simulation.world.RegtestCoin;
import io.otedama.simulation.world.World;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** The {@link HostClock} goes wrong while the pool runs, or is wrong on the host that starts an old copy. */
public final class WrongClock implements Feature {
    @Override
    public void install(World world) {
        // All servers of a simulation share one clock, and upstream days and address delays follow it by design.
        boolean needsTrueTime =
                Stream.of("cluster", "regions", "upstreams", "accounts").anyMatch(world.choices()::isChosen);
        if (!(world.coin() instanceof RegtestCoin) || !world.choices().chance("wrongClocks", needsTrueTime ? 0 : 100)) {
            return;
        }
        world.addFault("clock-ahead", world.clock()::setAhead);
        world.addFault("clock-behind", world.clock()::setBehind);
        if (world.choices().chance("newHostClock", 40)) {
            world.on(World.Hook.RESTORED, () -> setOnNewHost(world));
        }
        world.operator().waitsOn(HealthCode.CLOCK_SKEW);
        world.onClose(() -> world.time().setClockError(Duration.ZERO));
    }

    /** A clock that is behind can hide the age of a stale continuous backup, which is a documented risk. */
    private static void setOnNewHost(World world) {
        SplittableRandom random = world.choices().random("clock of the new host " + world.step());
        if (world.choices().isChosen("backups") && random.nextBoolean()) {
            world.clock().setBehind(random);
        } else {
            world.clock().setAhead(random);
        }
    }
}
