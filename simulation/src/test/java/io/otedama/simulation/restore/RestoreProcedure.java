package io.otedama.simulation.restore;

import io.otedama.Reconciliation;
import io.otedama.simulation.world.Coin;
import io.otedama.simulation.world.Feature;
import io.otedama.simulation.world.Issue;
import io.otedama.simulation.world.RegtestCoin;
import io.otedama.simulation.world.Restores;
import io.otedama.simulation.world.SheetDraft;
import io.otedama.simulation.world.World;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/** What the operator does when health asks for {@code ledger reconcile}. */
public final class RestoreProcedure implements Feature {
    /** What health said for each code before there was a sheet. */
    private static final Map<String, String> RELEASED_REMEDIES = Map.of(
            "RESTORE_OPEN", "Finish the steps of the restore, then run ledger close-restore.",
            "PAYMENTS_UNBOOKED", "Run payout book to count them as payments.",
            "PAYMENT_PAYEES_UNKNOWN", "If it paid miners, book their amounts with payout paid.");

    private static final Pattern CANCEL = Pattern.compile("Run `payout cancel (\\d+)`");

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
                .on(
                        Pattern.quote(Restores.REMEDY),
                        issue -> operators.get(world.coinOf(issue)).reconcile());
        world.restores().onSheet(Restores.Stage.PREPARATION, this::cancelReplacedPayments);
        if (world.coin() instanceof RegtestCoin coin && world.choices().chance("ignoresThefts", 50)) {
            world.restores().onSheet(Restores.Stage.ENTRIES, draft -> ignoreThefts(coin, draft));
        }
        // The lost rewards of a pool without a wallet appear once it has one
        world.on(World.Hook.WALLET_ADDED, world.restores()::expectSecondSheet);
    }

    private void cancelReplacedPayments(SheetDraft draft) {
        CANCEL.matcher(String.join(" ", draft.shown().waitsFor())).results().forEach(command -> {
            world.note("the operator cancels payment " + command.group(1) + " for the sheet");
            world.poolCoin(draft.coin())
                    .payouts()
                    .orElseThrow()
                    .cancel(Long.parseLong(command.group(1)))
                    .join();
        });
    }

    /** The sheet proposes a theft as a withdrawal. This operator leaves it to the funds check instead. */
    private void ignoreThefts(RegtestCoin coin, SheetDraft draft) {
        for (Reconciliation.Transaction transaction : draft.shown().transactions()) {
            if (coin.thefts().stream().anyMatch(theft -> theft.toString().equals(transaction.txid()))) {
                draft.setKind(transaction.txid(), Reconciliation.Kind.IGNORE);
            }
        }
    }

    @SuppressWarnings("deprecation") // The released procedure stays under test.
    private void teachReleasedProcedure() {
        world.operator()
                .on(
                        Pattern.quote(Restores.REMEDY),
                        issue -> world.operator()
                                .follow(new Issue(
                                        issue.component(),
                                        issue.code(),
                                        RELEASED_REMEDIES.get(issue.code()),
                                        issue.detail())));
        world.operator().on("run ledger close-restore", issue -> {
            if (world.poolCoin(world.coinOf(issue)).treasury().closeRestore()) {
                world.note("the operator closes the restore of "
                        + world.coinOf(issue).name());
            }
        });
    }
}
