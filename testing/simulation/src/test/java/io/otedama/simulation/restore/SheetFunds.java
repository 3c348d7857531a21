package io.otedama.simulation.restore;

import io.otedama.Deposit;
import io.otedama.simulation.world.Coin;
import io.otedama.simulation.world.OwnEntries;
import io.otedama.simulation.world.World;
import java.math.BigDecimal;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The operator pays for edits that the pool's own accounts cannot cover, which is the only problem that may remain. */
final class SheetFunds {
    private static final Pattern LACK = Pattern.compile("the pool's own accounts would lack ([0-9.]+)");

    private final World world;
    private final Coin coin;
    private final OwnEntries<Long> deposits;
    private int references;

    SheetFunds(World world, Coin coin) {
        this.world = world;
        this.coin = coin;
        this.deposits = new OwnEntries<>(world);
        world.on(World.Hook.RESTORED, () -> {
            while (!deposits.lost().isEmpty()) {
                world.addOutsideFunds(coin, deposits.lost().remove());
            }
        });
    }

    void solve(String problem) {
        Matcher lack = LACK.matcher(problem);
        if (!lack.find()) {
            throw new AssertionError("the operator cannot solve this problem of a sheet: " + problem);
        }
        if (coin.isCongested()) {
            return;
        }
        long amount =
                new BigDecimal(lack.group(1)).movePointRight(coin.decimals()).longValueExact() + coin.subsidy();
        world.note("the operator pays " + amount + " of " + coin.name() + " for its edits");
        world.fundWallet(coin, amount);
        if (problem.endsWith("book a deposit first.")) {
            world.poolCoin(coin).treasury().deposit(new Deposit("pool:fee", amount, "edits", "sheet-" + ++references));
            world.addOutsideFunds(coin, -amount);
            deposits.add(amount);
        }
    }
}
