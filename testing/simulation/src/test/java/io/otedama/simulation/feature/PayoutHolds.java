package io.otedama.simulation.feature;

import io.otedama.health.HealthCode;
import io.otedama.operator.PayoutHoldAction;
import io.otedama.payment.PayoutRun;
import io.otedama.simulation.world.Coin;
import io.otedama.simulation.world.Feature;
import io.otedama.simulation.world.World;
import java.util.HashSet;
import java.util.Set;

/** The operator pauses a coin's payouts, and the pool is killed. The pause must last until the operator ends it. */
public final class PayoutHolds implements Feature {
    /** Health reports a pause as a part of these issues. */
    private static final Set<HealthCode> OUTRANK_PAUSE = Set.of(
            HealthCode.PAYMENTS_UNBOOKED,
            HealthCode.PAYMENT_INPUT_SPENT,
            HealthCode.PAYMENT_INPUT_REORGANISED,
            HealthCode.PAYMENT_ABANDONED,
            HealthCode.PAYMENT_UNCONFIRMED,
            HealthCode.PAYMENT_STUCK);

    private final Set<Coin> held = new HashSet<>();
    private World world;
    private boolean wasEverHeld;

    @Override
    public void install(World newWorld) {
        world = newWorld;
        world.addFault(
                "kill-while-paused",
                fault -> holdAndKill(
                        world.coins().get(fault.nextInt(world.coins().size()))));
        world.on(World.Hook.STARTED, this::checkHolds);
        world.on(World.Hook.RESTORED, held::clear); // The backup decides whether there is a hold.

        world.operator().on(HealthCode.PAYMENTS_PAUSED, issue -> resume(world.coinOf(issue)));
        world.operator().on(OUTRANK_PAUSE, issue -> {
            Coin coin = world.coinOf(issue);
            if (payouts(coin).isHeldByOperator()) {
                resume(coin);
            }
        });
        world.operator().on(HealthCode.PAYMENTS_HELD_BY_POOL, issue -> {
            Coin coin = world.coinOf(issue);
            world.note("the operator ends the pool's hold on " + coin.name());
            PayoutHoldAction release = new PayoutHoldAction(false, "");
            if (world.operator()
                    .attempt(() ->
                            world.poolCoin(coin).treasury().operatorLedger().apply(release))) {
                held.remove(coin);
            }
        });
    }

    private void resume(Coin coin) {
        world.note("the operator resumes the payouts of " + coin.name());
        if (world.operator().attempt(payouts(coin)::release)) {
            held.remove(coin);
        }
    }

    private void holdAndKill(Coin coin) {
        if (world.poolCoin(coin).payouts().isPresent()) {
            world.note("the operator pauses the payouts of " + coin.name());
            payouts(coin).hold("audit");
            held.add(coin);
            wasEverHeld = true;
            world.host().kill();
        }
    }

    private void checkHolds() {
        for (Coin coin : held) {
            if (!payouts(coin).isHeldByOperator()) {
                throw new IllegalStateException("a restart has ended the pause of " + coin.name() + " payouts");
            }
        }
        if (wasEverHeld) {
            world.excuses().allow("PAYMENTS_PAUSED", World.STEPS_PER_HOUR);
        }
    }

    private PayoutRun payouts(Coin coin) {
        return world.poolCoin(coin).payouts().orElseThrow();
    }
}
