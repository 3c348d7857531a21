package io.otedama.simulation.feature;

import io.otedama.health.HealthCode;
import io.otedama.simulation.world.Coin;
import io.otedama.simulation.world.Coin.PaymentStage;
import io.otedama.simulation.world.Feature;
import io.otedama.simulation.world.World;

/** Restarts, kills and power losses. A supervisor starts the pool again in the next step. */
public final class Crashes implements Feature {
    @Override
    public void install(World world) {
        // The query store follows the journal in real time, so its rebuild can take simulated hours
        world.excuses().allowAlways("STORE_CATCHING_UP");
        world.operator().waitsOn(HealthCode.STORE_CATCHING_UP);
        world.addFault("restart", fault -> world.restart());
        world.addFault("downtime", fault -> {
            world.host().stop();
            world.keepDown(fault.nextInt(6, 48));
        });
        new HostMoves().install(world);
        world.addFault("kill", fault -> world.host().kill());
        world.addFault("power-loss", fault -> world.host().cutPower());
        world.addFault("kill-while-paying", fault -> {
            PaymentStage stage = PaymentStage.values()[fault.nextInt(PaymentStage.values().length)];
            killAtNextPayment(
                    world, world.coins().get(fault.nextInt(world.coins().size())), stage);
        });
    }

    private static void killAtNextPayment(World world, Coin coin, PaymentStage stage) {
        coin.onNextPayment(stage, () -> {
            if (world.host().tryKill()) {
                world.note("the pool is killed at " + stage);

            } else {
                killAtNextPayment(world, coin, stage);
            }
        });
    }
}
