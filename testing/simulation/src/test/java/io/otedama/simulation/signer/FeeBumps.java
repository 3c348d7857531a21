package io.otedama.simulation.signer;

import io.otedama.ledger.PaymentBook.Payment;
import io.otedama.operator.CoinLedger;
import io.otedama.operator.OperatorAction;
import io.otedama.simulation.world.Feature;
import io.otedama.simulation.world.World;
import java.util.Optional;

/** The operator bumps the fee of the next payment, so that the signer signs two versions of it. */
final class FeeBumps implements Feature {
    private World world;
    private boolean isWanted;
    private long lastTried;

    @Override
    public void install(World newWorld) {
        world = newWorld;
        world.addFault("fee-bump", fault -> isWanted = true);
        world.on(World.Hook.AFTER_MINING, () -> {
            if (isWanted) {
                world.poolCoin(world.coin())
                        .treasury()
                        .operatorLedger()
                        .preview(new NewestPayment())
                        .filter(id -> id != lastTried)
                        .ifPresent(this::bump);
            }
        });
    }

    private void bump(long id) {
        lastTried = id;
        if (world.operator()
                .attempt(() -> world.poolCoin(world.coin())
                        .payouts()
                        .orElseThrow()
                        .raise(id)
                        .join())) {
            isWanted = false;
            world.note("the operator bumps the fee of payment " + id);
        }
    }

    private record NewestPayment() implements OperatorAction<Optional<Long>> {
        @Override
        public Optional<Long> preview(CoinLedger ledger) {
            return ledger.gate()
                    .ask(accounting -> accounting.payments().open().stream()
                            .filter(payment -> !payment.isByHand())
                            .map(Payment::id)
                            .max(Long::compare));
        }

        @Override
        public Optional<Long> apply(CoinLedger ledger) {
            return preview(ledger);
        }
    }
}
