package io.otedama.simulation.restore;

import io.otedama.Deposit;
import io.otedama.Reconciliation;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.Bucket;
import io.otedama.simulation.world.Coin;
import io.otedama.simulation.world.OwnEntries;
import io.otedama.simulation.world.World;
import java.util.stream.IntStream;

/** The operator pays for edits that the pool's own accounts cannot cover, which is the only problem that may remain. */
final class SheetFunds {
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

    void solve(Reconciliation sheet) {
        long lack = lack(sheet);
        if (lack <= 0 || sheet.problems().size() > 1) {
            throw new AssertionError("the operator cannot solve the problems of a sheet: " + sheet.problems());
        }
        if (coin.isCongested()) {
            return;
        }
        long amount = lack + coin.subsidy();
        world.note("the operator pays " + amount + " of " + coin.name() + " for its edits");
        world.fundWallet(coin, amount);
        if (world.poolCoin(coin).payouts().isEmpty()) {
            world.poolCoin(coin).treasury().deposit(new Deposit("pool:fee", amount, "edits", "sheet-" + ++references));
            world.addOutsideFunds(coin, -amount);
            deposits.add(amount);
        }
    }

    /** Returns what the pool's own accounts and the wallet's surplus would lack, if the edits credit miners anything. */
    private long lack(Reconciliation sheet) {
        long added = 0;
        long own = sheet.wallet() == null ? 0 : Math.max(0, sheet.wallet().difference());
        for (Reconciliation.Row row : sheet.rows()) {
            if (AccountTable.isOwn(row.account())) {
                own += row.balance() - row.restored();
            } else {
                added += row.correction() + row.part() - row.proposed();
            }
        }
        own += world.ask(
                coin,
                ledger -> IntStream.range(AccountTable.POOL, AccountTable.CHAIN)
                        .mapToLong(account -> ledger.ledger().balance(account, Bucket.PAYABLE))
                        .sum());
        return added > 0 ? -own : 0;
    }
}
