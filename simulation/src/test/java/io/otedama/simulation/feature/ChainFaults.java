package io.otedama.simulation.feature;

import io.otedama.simulation.world.Coin;
import io.otedama.simulation.world.Feature;
import io.otedama.simulation.world.World;
import java.util.SplittableRandom;

/** Reorganisations of any of the pool's chains, and outages of their nodes and wallets. */
public final class ChainFaults implements Feature {
    private World world;

    /** The step until which a deep reorganisation may have left a payment without its input. */
    private int lastStepWithDeadPayments = -1;

    private int lastBackupStep;

    @Override
    public void install(World newWorld) {
        world = newWorld;
        world.addFault("reorganisation", fault -> world.reorganise(anyCoin(fault), fault.nextInt(1, 5)));
        world.addFault("deep-reorganisation", fault -> {
            Coin coin = anyCoin(fault);
            world.excuses().allow("^(payments|blocks|outcomes/pay)", World.STEPS_PER_DAY);
            lastStepWithDeadPayments = world.step() + World.STEPS_PER_DAY;
            world.reorganise(coin, coin.maturity() + fault.nextInt(2, 12));
        });
        world.on(World.Hook.BACKED_UP, () -> lastBackupStep = world.step());
        world.on(World.Hook.RESTORED, this::excuseRestoredPayments);
        world.addFault("node-outage", this::beginOutage);
        world.operator()
                .waitsOn(
                        "Check that its daemon is running",
                        "^Start (its|the coin) daemon",
                        "^Check that the coin daemon",
                        "^Restore the connection to a node");
    }

    /** A backup that lacks the cancellation of such a payment brings it back. */
    private void excuseRestoredPayments() {
        if (lastBackupStep <= lastStepWithDeadPayments) {
            lastStepWithDeadPayments = world.step() + World.STEPS_PER_DAY;
            world.excuses().allow("^payments.*input of a payment|^outcomes/payment", World.STEPS_PER_DAY);
        }
    }

    private Coin anyCoin(SplittableRandom fault) {
        return world.coins().get(fault.nextInt(world.coins().size()));
    }

    private void beginOutage(SplittableRandom fault) {
        Coin coin = anyCoin(fault);
        if (world.isReachable(coin)) {
            int steps = fault.nextInt(1, 24);
            world.note("the node of " + coin.name() + " is down for " + steps + " steps");
            world.setReachable(coin, false);
            world.excuses().allow("^(node|work|stratum|merged|payments|upstreams|outcomes)", steps + 3);
            world.after(steps, () -> world.setReachable(coin, true));
        }
    }
}
