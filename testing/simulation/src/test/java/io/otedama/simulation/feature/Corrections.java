package io.otedama.simulation.feature;

import io.otedama.Correction;
import io.otedama.simulation.world.Feature;
import io.otedama.simulation.world.OwnEntries;
import io.otedama.simulation.world.SheetDraft;
import io.otedama.simulation.world.World;

/** Refunds from the pool's fees to addresses that have never mined, which the operator repeats after a restore. */
public final class Corrections implements Feature {
    private static final int REFUNDS_PER_SUBSIDY = 1_000;
    private static final int ROUTINE_STEPS = 4 * World.STEPS_PER_HOUR;

    private int refunds;

    private record Refund(String customer, Correction correction) {}

    @Override
    public void install(World world) {
        OwnEntries<Refund> entries = world.restores().keepRecord((draft, refund) -> enter(world, draft, refund));
        world.addFault("refund", fault -> {
            String customer = "customer-" + ++refunds;
            long amount = world.coin().subsidy() / REFUNDS_PER_SUBSIDY;
            Correction refund = new Correction("pool:fee", world.coin().addressOf(customer), amount, "refund");
            if (write(world, refund)) {
                world.payees().add(customer);
                world.oracle().gift(customer, amount);
                world.undividedDebts(world.coin()).add(refund.to(), amount);
                entries.add(new Refund(customer, refund));
            }
        });
        if (world.choices().chance("routineRefunds", 40)) {
            world.aimFault("refund", step -> step % ROUTINE_STEPS == 0);
        }
        world.on(World.Hook.AFTER_MINING, () -> {
            if (!world.restores().usesSheet()
                    && !entries.lost().isEmpty()
                    && write(world, entries.lost().element().correction)) {
                world.note("the operator has repeated a refund");
                entries.add(entries.lost().remove());
            }
        });
    }

    /** The sheet does not show what a lost coinbase has paid, so the operator looks at the address on the chain. */
    private static void enter(World world, SheetDraft draft, Refund refund) {
        boolean coinbasesPayBalances =
                world.choices().isChosen("direct") && !world.settings().has("wallet");
        long paid = coinbasesPayBalances ? world.coin().received(refund.customer) : 0;
        if (paid > 0) {
            world.noteOnce("a coinbase has paid the lost refund to " + refund.customer);
        }
        draft.correct(refund.correction.to(), refund.correction.amount() - paid);
    }

    private static boolean write(World world, Correction correction) {
        return world.operator()
                .attempt(() -> world.host().pool().corrections().orElseThrow().write(correction));
    }
}
