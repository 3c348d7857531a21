package io.otedama.simulation.feature;

import io.otedama.chain.Hash256;
import io.otedama.operator.CoinLedger;
import io.otedama.operator.OperatorAction;
import io.otedama.simulation.world.Issue;
import io.otedama.simulation.world.RegtestCoin;
import io.otedama.simulation.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** An old copy reopens the payments that were open in it, so the pool must report their {@link LostInputs} again. */
final class RestoredPayments {
    private final World world;
    private final RegtestCoin coin;
    private List<Hash256> openInBackup = List.of();

    /** The transactions of the restored payments that have been open ever since. */
    private List<Hash256> reopened = new ArrayList<>();

    RestoredPayments(World world, RegtestCoin coin) {
        this.world = world;
        this.coin = coin;
    }

    void install() {
        world.on(
                World.Hook.BACKED_UP, () -> openInBackup = readOpen(world, coin).orElse(List.of()));
        world.on(World.Hook.RESTORED, () -> reopened = new ArrayList<>(openInBackup));
        world.on(World.Hook.AFTER_MINING, () -> {
            if (!reopened.isEmpty()) {
                readOpen(world, coin).ifPresent(reopened::retainAll);
            }
        });
        world.excuses().allowIf("PAYMENT_INPUT_SPENT", this::namesPaymentAndSpender);
    }

    private boolean namesPaymentAndSpender(Issue issue) {
        return namesAny(issue, reopened.stream())
                && namesAny(issue, Stream.concat(coin.thefts().stream(), coin.replacements().stream()));
    }

    private static boolean namesAny(Issue issue, Stream<Hash256> transactions) {
        return transactions.map(String::valueOf).anyMatch(issue.detail()::contains);
    }

    /** Returns nothing if the pool has just been killed. */
    static Optional<List<Hash256>> readOpen(World world, RegtestCoin coin) {
        try {
            return Optional.of(world.poolCoin(coin).treasury().operatorLedger().preview(new OpenTransactions()));
        } catch (RuntimeException e) {
            if (world.host().isUp()) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private record OpenTransactions() implements OperatorAction<List<Hash256>> {
        @Override
        public List<Hash256> preview(CoinLedger ledger) {
            return ledger.gate()
                    .ask(accounting -> accounting.payments().open().stream()
                            .flatMap(payment -> payment.transactions().stream())
                            .map(version -> version.txid())
                            .toList());
        }

        @Override
        public List<Hash256> apply(CoinLedger ledger) {
            return preview(ledger);
        }
    }
}
