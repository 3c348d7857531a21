package io.otedama.simulation.feature;

import io.otedama.Correction;
import io.otedama.simulation.world.Feature;
import io.otedama.simulation.world.World;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** Refunds from the pool's fees to addresses that have never mined, which the operator repeats after a restore. */
public final class Corrections implements Feature {
    private static final int REFUNDS_PER_SUBSIDY = 1_000;
    private static final int ROUTINE_STEPS = 4 * World.STEPS_PER_HOUR;

    private final List<Correction> sinceBackup = new ArrayList<>();
    private final Deque<Correction> lost = new ArrayDeque<>();
    private int refunds;

    @Override
    public void install(World world) {
        world.addFault("refund", fault -> {
            String customer = "customer-" + ++refunds;
            long amount = world.coin().subsidy() / REFUNDS_PER_SUBSIDY;
            Correction refund = new Correction("pool:fee", world.coin().addressOf(customer), amount, "refund");
            if (write(world, refund)) {
                world.payees().add(customer);
                world.oracle().gift(customer, amount);
                sinceBackup.add(refund);
            }
        });
        if (world.choices().chance("routineRefunds", 40)) {
            world.aimFault("refund", step -> step % ROUTINE_STEPS == 0);
        }
        world.on(World.Hook.BACKED_UP, sinceBackup::clear);
        world.on(World.Hook.RESTORED, () -> {
            lost.addAll(sinceBackup);
            sinceBackup.clear();
        });
        world.on(World.Hook.AFTER_MINING, () -> {
            if (!lost.isEmpty() && write(world, lost.peek())) {
                world.note("the operator has repeated a refund");
                sinceBackup.add(lost.remove());
            }
        });
    }

    private static boolean write(World world, Correction correction) {
        return world.operator()
                .attempt(() -> world.host().pool().corrections().orElseThrow().write(correction));
    }
}
