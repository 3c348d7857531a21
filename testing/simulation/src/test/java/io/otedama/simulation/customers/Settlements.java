package io.otedama.simulation.customers;

import io.otedama.AccountPayout;
import io.otedama.Correction;
import io.otedama.Deposit;
import io.otedama.Reconciliation.Row;
import io.otedama.Treasury;
import io.otedama.simulation.world.Coin;
import io.otedama.simulation.world.Feature;
import io.otedama.simulation.world.Issue;
import io.otedama.simulation.world.Restores;
import io.otedama.simulation.world.SheetDraft;
import io.otedama.simulation.world.World;
import java.util.HashMap;
import java.util.Map;

/** Once an hour, the application credits some customers in its own ledger with what its mirror shows as payable. */
final class Settlements implements Feature {
    private final Application application;
    private final Map<Coin, LedgerMirror> mirrors;
    private final Map<Coin, Deposit> sentDeposits = new HashMap<>();
    private World world;
    private boolean needsCredits;

    Settlements(Application application, Map<Coin, LedgerMirror> mirrors) {
        this.application = application;
        this.mirrors = mirrors;
    }

    @Override
    public void install(World newWorld) {
        world = newWorld;
        world.on(World.Hook.RESTORED, () -> needsCredits = !world.restores().usesSheet());
        world.restores().onSheet(Restores.Stage.PARTS, this::coverSettled);
        world.on(World.Hook.AFTER_MINING, () -> {
            if (world.step() % World.STEPS_PER_HOUR == 0) {
                world.coins().forEach(coin -> application.customers().forEach(customer -> creditLoss(customer, coin)));
                world.coins().forEach(coin -> application.customers().forEach(customer -> settle(customer, coin)));
            }
        });
    }

    /** Gives each account at least the part that lets the application repeat its settlements. */
    private void coverSettled(SheetDraft draft) {
        Coin coin = draft.coin();
        world.oracle().destinations(coin).settled().forEach((name, total) -> {
            long booked = world.poolCoin(coin).treasury().account(name).paid();
            Row row = draft.row(name);
            long least = total - booked - (row.balance() - row.part());
            if (total > booked && least > draft.part(name)) {
                world.note("the operator raises the part of " + name + " to what the application has settled");
                draft.setPart(name, least, world.fundingAccount(coin));
            }
        });
    }

    /**
     * The released procedure has no parts. A restore can lose shares that the application has settled, or divide a settled regional block differently. Later shares
     * usually make up for that. If they have not when mining ends, the operator credits the rest, so that the settlement can be
     * repeated.
     */
    private void creditLoss(Customer customer, Coin coin) {
        if (!needsCredits
                || !world.fleet().isStopped()
                || !world.host().isUp()
                || !Issue.of(world.host().health()).isEmpty()) {
            return;
        }
        AccountPayout account = world.poolCoin(coin).treasury().account(customer.miner);
        long booked = account.immature() + account.payable() + account.paid();
        long missing = world.oracle().destinations(coin).settled().getOrDefault(customer.miner, 0L) - booked;
        if (missing <= 0 || booked < world.oracle().earned(coin, customer.miner).least()) {
            return;
        }
        if (coin.equals(world.coin()) && missing <= world.oracle().lostPerShareCredit(customer.miner)) {
            credit(coin, new Correction("pool:reserve", customer.miner, missing, "lost shares"));
        } else if (missing <= world.oracle().costOfDividingAgain(coin, customer.miner)) {
            world.after(2 * World.STEPS_PER_HOUR, () -> {}); // The run must not end before the settlement.
            if (fundFeeAccount(coin, missing)) {
                credit(coin, new Correction("pool:fee", customer.miner, missing, "regional blocks"));
            }
        }
    }

    private void credit(Coin coin, Correction credit) {
        world.note("the operator credits " + credit.amount() + " for the " + credit.reason() + " of " + credit.to());
        world.operator().attempt(() -> world.poolCoin(coin).corrections().write(credit));
    }

    /** Returns whether {@code pool:fee} covers the amount. Coins are booked once the pool sees them in its wallet. */
    private boolean fundFeeAccount(Coin coin, long amount) {
        Treasury treasury = world.poolCoin(coin).treasury();
        Deposit sent = sentDeposits.get(coin);
        if (sent != null) {
            if (!world.operator().attempt(() -> treasury.deposit(sent))) {
                return false;
            }
            sentDeposits.remove(coin);
            world.addOutsideFunds(coin, -sent.amount());
        }
        long lacking = amount - treasury.finances().join().fees();
        if (lacking > 0) {
            long sum = Math.max(lacking, coin.subsidy());
            world.fundWallet(coin, sum);
            sentDeposits.put(coin, new Deposit("pool:fee", sum, "regional blocks", "settlement-" + world.step()));
        }
        return lacking <= 0;
    }

    private void settle(Customer customer, Coin coin) {
        LedgerMirror.Balance balance = mirrors.get(coin).balance(customer.miner);
        if (!application.settles(customer, coin)
                || customer.isHeld
                || balance.payable() <= 0
                || world.restores().awaitsSheet(coin)) {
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
