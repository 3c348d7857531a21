package io.otedama.simulation.restore;

import io.otedama.Reconciliation;
import io.otedama.Reconciliation.Kind;
import io.otedama.chain.Hash256;
import io.otedama.health.HealthCode;
import io.otedama.simulation.world.Action;
import io.otedama.simulation.world.Coin;
import io.otedama.simulation.world.Feature;
import io.otedama.simulation.world.RegtestCoin;
import io.otedama.simulation.world.Restores;
import io.otedama.simulation.world.SheetDraft;
import io.otedama.simulation.world.World;
import java.util.HashMap;
import java.util.Map;

/** What the operator does when health asks for {@code ledger reconcile}. */
public final class RestoreProcedure implements Feature {
    private World world;

    @Override
    public void install(World newWorld) {
        world = newWorld;
        if (world.restores().usesSheet()) {
            teachSheet();
        } else {
            teachReleasedProcedure();
        }
    }

    private void teachSheet() {
        world.choices().chance("perfectRecords", 40);
        Map<Coin, SheetOperator> operators = new HashMap<>();
        world.coins().forEach(coin -> operators.put(coin, new SheetOperator(world, coin)));
        world.operator()
                .onSheetRequest(issue -> operators.get(world.coinOf(issue)).reconcile());
        world.restores().onSheet(Restores.Stage.PREPARATION, this::cancelReplacedPayments);
        // The lost ledger may have divided these rewards differently, and the first division is final
        world.restores()
                .onApproval(draft -> draft.shown()
                        .rows()
                        .forEach(row ->
                                world.undividedDebts(draft.coin()).add(row.account(), draft.credit(row.account()))));
        if (world.coin() instanceof RegtestCoin coin) {
            boolean ignoresThefts = world.choices().chance("ignoresThefts", 50);
            world.restores().onSheet(Restores.Stage.ENTRIES, draft -> checkKinds(coin, draft, ignoresThefts));
        }
        if (!world.choices().isChosen("names")) {
            world.restores()
                    .onSheet(
                            Restores.Stage.ADDRESSES,
                            draft -> draft.shown()
                                    .addresses()
                                    .forEach(paid -> draft.attribute(paid.address(), paid.address(), paid.received())));
        }
        for (Coin coin : world.coins()) {
            if (coin instanceof RegtestCoin regtest) {
                world.on(World.Hook.RESTORED, regtest::unlockAllUtxos);
            }
        }
        // The lost rewards of a pool without a wallet appear once it has one
        world.on(World.Hook.WALLET_ADDED, world.restores()::expectSecondSheet);
    }

    private void cancelReplacedPayments(SheetDraft draft) {
        Action.in(String.join(" ", draft.shown().waitsFor())).stream()
                .filter(action -> action.is("payout cancel"))
                .map(action -> action.after("cancel").orElseThrow())
                .forEach(payment -> {
                    world.note("the operator cancels payment " + payment + " for the sheet");
                    world.poolCoin(draft.coin())
                            .payouts()
                            .orElseThrow()
                            .cancel(Long.parseLong(payment))
                            .join();
                });
    }

    /**
     * The sheet proposes a withdrawal for whatever pays no known miner, and nothing for what may follow the restore. Unless it is
     * the operator's routine, that is a theft or a payment by hand.
     */
    private void checkKinds(RegtestCoin coin, SheetDraft draft, boolean ignoresThefts) {
        for (Reconciliation.Transaction transaction : draft.shown().transactions()) {
            Hash256 txid = Hash256.ofDisplay(transaction.txid());
            boolean isTheft = coin.thefts().contains(txid);
            if (isTheft) {
                draft.setKind(transaction.txid(), ignoresThefts ? Kind.IGNORE : Kind.WITHDRAWAL);
            } else if (coin.purposeOf(txid).isEmpty()
                    && (transaction.kind() == null || transaction.kind() == Kind.WITHDRAWAL)) {
                draft.setKind(transaction.txid(), Kind.PAYMENT);
            }
        }
    }

    @SuppressWarnings("deprecation") // The released procedure stays under test.
    private void teachReleasedProcedure() {

        world.operator().on(HealthCode.RESTORE_OPEN, issue -> {
            if (world.poolCoin(world.coinOf(issue)).treasury().closeRestore()) {
                world.note("the operator closes the restore of "
                        + world.coinOf(issue).name());
            }
        });
    }
}
