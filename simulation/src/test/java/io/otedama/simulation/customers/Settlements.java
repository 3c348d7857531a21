package io.otedama.simulation.customers;

import io.otedama.Correction;
import io.otedama.simulation.world.Coin;
import io.otedama.simulation.world.Feature;
import io.otedama.simulation.world.Issue;
import io.otedama.simulation.world.World;
import java.util.Map;

/** Once an hour, the application credits some customers in its own ledger with what its mirror shows as payable. */
final class Settlements implements Feature {
    private final Application application;
    private final Map<Coin, LedgerMirror> mirrors;
    private World world;
    private boolean isRestored;

    Settlements(Application application, Map<Coin, LedgerMirror> mirrors) {
        this.application = application;
        this.mirrors = mirrors;
    }

    @Override
    public void install(World newWorld) {
        world = newWorld;
        world.on(World.Hook.RESTORED, () -> isRestored = true);
        world.on(World.Hook.AFTER_MINING, () -> {
            if (world.step() % World.STEPS_PER_HOUR == 0) {
                application.customers().forEach(this::creditLostShares);
                world.coins().forEach(coin -> application.customers().forEach(customer -> settle(customer, coin)));
            }
        });
    }

    /**
     * A restore can lose shares that the application has settled. Later shares usually make up for them. If they have not when
     * mining ends, the operator credits the rest from the reserve, so that the settlement can be repeated.
     */
    private void creditLostShares(Customer customer) {
        Coin coin = world.coin();
        if (!isRestored
                || !world.fleet().isStopped()
                || !world.host().isUp()
                || !Issue.of(world.host().health()).isEmpty()) {
            return;
        }
        long booked = world.poolCoin(coin)
                .balance(customer.miner)
                .map(balance -> balance.immature() + balance.payable() + balance.paid())
                .orElse(0L);
        long missing = world.oracle().destinations(coin).settled().getOrDefault(customer.miner, 0L) - booked;
        boolean lacksOnlyLostShares =
                booked >= world.oracle().earned(coin, customer.miner).least()
                        && missing <= world.oracle().lostPerShareCredit(customer.miner);
        if (missing > 0 && lacksOnlyLostShares) {
            world.note("the operator credits " + missing + " for the lost shares of " + customer.miner);
            Correction credit = new Correction("pool:reserve", customer.miner, missing, "shares lost in a restore");
            world.operator().attempt(() -> world.poolCoin(coin).corrections().write(credit));
        }
    }

    private void settle(Customer customer, Coin coin) {
        LedgerMirror.Balance balance = mirrors.get(coin).balance(customer.miner);
        if (!application.settles(customer, coin) || customer.isHeld || balance.payable() <= 0) {
            return;
        }
        long total = balance.paid() + balance.payable();
        if (request(customer, coin, total)) {
            world.noteOnce("the application settles " + customer.miner);
            world.oracle().destinations(coin).settle(customer.miner, total);
            // A retry and an older request that arrives late must move nothing
            request(customer, coin, total);
            request(customer, coin, balance.paid());
        }
    }

    /** The mirror may be behind a reversal or a restore, so the pool can reject a total. */
    private boolean request(Customer customer, Coin coin, long total) {
        return world.host().isUp()
                && world.operator()
                        .attempt(() -> world.host()
                                .pool()
                                .accounts()
                                .settle(customer.miner, world.poolCoin(coin).ticker(), total)
                                .join());
    }
}
