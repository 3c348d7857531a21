package io.otedama.simulation.customers;

import io.otedama.Correction;
import io.otedama.simulation.oracle.Bounds;
import io.otedama.simulation.world.Feature;
import io.otedama.simulation.world.OwnEntries;
import io.otedama.simulation.world.SheetDraft;
import io.otedama.simulation.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Rebates from the pool's income to named accounts. Each has a reference, so the application repeats them freely. A new
 * one is additional. After a restore it is a correction on the sheet, or in the released procedure it is repeated without that
 * mark, because the wallet may have paid it.
 */
final class Rebates implements Feature {
    private static final int REBATES_PER_SUBSIDY = 500;

    private final Application application;
    private final List<Correction> granted = new ArrayList<>();

    /** Those that the restored backup may lack. The pool rejects them while its funds do not cover them. */
    private final List<Correction> doubtful = new ArrayList<>();

    private World world;
    private OwnEntries<Correction> entries;
    private int requests;

    Rebates(Application application) {
        this.application = application;
    }

    @Override
    public void install(World newWorld) {
        world = newWorld;
        world.addFault("rebate", this::grant);
        entries = world.restores().keepRecord(Rebates::enter);
        if (!world.restores().usesSheet()) {
            world.on(World.Hook.RESTORED, this::doubtAll);
        }
        world.on(World.Hook.AFTER_MINING, () -> List.copyOf(doubtful).forEach(this::repeat));
    }

    /** {@code pool:fee} bears every correction of a sheet, so another source takes one of its own. */
    private static void enter(SheetDraft draft, Correction rebate) {
        draft.correct(rebate.to(), rebate.amount());
        if (!rebate.from().equals("pool:fee")) {
            draft.correct(rebate.from(), -rebate.amount());
        }
    }

    private void doubtAll() {
        granted.forEach(rebate -> world.oracle().gift(rebate.to(), new Bounds(-rebate.amount(), 0)));
        doubtful.addAll(granted);
        doubtful.replaceAll(Rebates::asRepeat);
        granted.clear();
    }

    private void grant(SplittableRandom fault) {
        List<Customer> named =
                application.customers().stream().filter(Customer::isNamed).toList();
        if (named.isEmpty()) {
            return;
        }
        Customer customer = named.get(fault.nextInt(named.size()));
        String name = customer.miner;
        long amount = world.coin().subsidy() / REBATES_PER_SUBSIDY;
        String source = world.fundingAccount(world.coin());
        Correction rebate = new Correction(source, name, amount, "rebate", true).withReference("rebate-" + ++requests);
        if (write(rebate) || !world.host().isUp()) {
            world.note(name + " gets a rebate");
            world.oracle().gift(name, new Bounds(0, amount));
            application.addUndividedDebt(customer, world.coin(), amount);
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
            entries.add(rebate);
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
