package io.otedama.simulation.customers;

import io.otedama.Correction;
import io.otedama.simulation.oracle.Bounds;
import io.otedama.simulation.world.Feature;
import io.otedama.simulation.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Rebates from the pool's income to named accounts. Each has a reference, so the application repeats them freely. A new
 * one is additional; after a restore it is repeated without that mark, because the wallet may have paid it.
 */
final class Rebates implements Feature {
    private static final int REBATES_PER_SUBSIDY = 500;

    private final Application application;
    private final List<Correction> granted = new ArrayList<>();

    /** Those that the restored backup may lack. The pool rejects them while its funds do not cover them. */
    private final List<Correction> doubtful = new ArrayList<>();

    private World world;
    private int requests;

    Rebates(Application application) {
        this.application = application;
    }

    @Override
    public void install(World newWorld) {
        world = newWorld;
        world.addFault("rebate", this::grant);
        world.on(World.Hook.RESTORED, () -> {
            granted.forEach(rebate -> world.oracle().gift(rebate.to(), new Bounds(-rebate.amount(), 0)));
            doubtful.addAll(granted);
            doubtful.replaceAll(Rebates::asRepeat);
            granted.clear();
        });
        world.on(World.Hook.AFTER_MINING, () -> List.copyOf(doubtful).forEach(this::repeat));
    }

    private void grant(SplittableRandom fault) {
        List<Customer> named =
                application.customers().stream().filter(Customer::isNamed).toList();
        if (named.isEmpty()) {
            return;
        }
        String name = named.get(fault.nextInt(named.size())).miner;
        long amount = world.coin().subsidy() / REBATES_PER_SUBSIDY;
        String source = world.oracle().terms().paysPerShare() ? "pool:reserve" : "pool:fee";
        Correction rebate = new Correction(source, name, amount, "rebate", true).withReference("rebate-" + ++requests);
        if (write(rebate) || !world.host().isUp()) {
            world.note(name + " gets a rebate");
            world.oracle().gift(name, new Bounds(0, amount));
            doubtful.add(rebate);
            repeat(rebate);
        }
    }

    private static Correction asRepeat(Correction rebate) {
        return new Correction(rebate.from(), rebate.to(), rebate.amount(), rebate.reason(), false, rebate.reference());
    }

    private void repeat(Correction rebate) {
        if (write(rebate)) {
            world.oracle().gift(rebate.to(), new Bounds(rebate.amount(), 0));
            doubtful.remove(rebate);
            granted.add(rebate);
        }
    }

    private boolean write(Correction rebate) {
        return world.host().isUp()
                && world.operator()
                        .attempt(
                                () -> world.poolCoin(world.coin()).corrections().write(rebate))
                && world.host().isUp();
    }
}
