package io.otedama.simulation.customers;

import io.otedama.simulation.world.Coin;
import io.otedama.simulation.world.Feature;
import io.otedama.simulation.world.World;
import java.util.Map;

/** Once an hour, the application credits some customers in its own ledger with what its mirror shows as payable. */
final class Settlements implements Feature {
    private final Application application;
    private final Map<Coin, LedgerMirror> mirrors;
    private World world;

    Settlements(Application application, Map<Coin, LedgerMirror> mirrors) {
        this.application = application;
        this.mirrors = mirrors;
    }

    @Override
    public void install(World newWorld) {
        world = newWorld;
        world.on(World.Hook.AFTER_MINING, () -> {
            if (world.step() % World.STEPS_PER_HOUR == 0) {
                world.coins().forEach(coin -> application.customers().forEach(customer -> settle(customer, coin)));
            }
        });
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
