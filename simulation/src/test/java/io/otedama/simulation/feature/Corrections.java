package io.otedama.simulation.feature;

import io.otedama.Correction;
import io.otedama.simulation.world.Feature;
import io.otedama.simulation.world.OwnEntries;
import io.otedama.simulation.world.World;

/** Refunds from the pool's fees to addresses that have never mined, which the operator repeats after a restore. */
public final class Corrections implements Feature {
    private static final int REFUNDS_PER_SUBSIDY = 1_000;
    private static final int ROUTINE_STEPS = 4 * World.STEPS_PER_HOUR;

    private int refunds;

    @Override
    public void install(World world) {
        OwnEntries<Correction> entries =
                world.restores().keepRecord((draft, refund) -> draft.correct(refund.to(), refund.amount()));
        world.addFault("refund", fault -> {
            String customer = "customer-" + ++refunds;
            long amount = world.coin().subsidy() / REFUNDS_PER_SUBSIDY;
            Correction refund = new Correction("pool:fee", world.coin().addressOf(customer), amount, "refund");
            if (write(world, refund)) {
                world.payees().add(customer);
                world.oracle().gift(customer, amount);
                entries.add(refund);
            }
        });
        if (world.choices().chance("routineRefunds", 40)) {
            world.aimFault("refund", step -> step % ROUTINE_STEPS == 0);
        }
        world.on(World.Hook.AFTER_MINING, () -> {
            if (!world.restores().usesSheet()
                    && !entries.lost().isEmpty()
                    && write(world, entries.lost().peek())) {
                world.note("the operator has repeated a refund");
                entries.add(entries.lost().remove());
            }
        });
    }

    private static boolean write(World world, Correction correction) {
        return world.operator()
                .attempt(() -> world.host().pool().corrections().orElseThrow().write(correction));
    }
}
