package io.otedama.simulation.feature;

import io.otedama.simulation.oracle.Terms.Scheme;
import io.otedama.simulation.world.Feature;
import io.otedama.simulation.world.RegtestCoin;
import io.otedama.simulation.world.World;
import java.time.Duration;
import java.util.SplittableRandom;

/** Other people's transactions, whose fees make the jobs on one tip differ in value, at times by several subsidies. */
public final class FeeMarket implements Feature {
    /** After this time the pool fetches a new template for the same tip. */
    private static final Duration TEMPLATE_AGE = Duration.ofSeconds(31);

    private static final int STEPS_PER_TRANSACTION = 3;
    private static final int TRANSACTIONS_PER_SPIKE = 6;

    private int lastStep;

    @Override
    public void install(World world) {
        // The pool values upstream work by its own node's latest template, which neither miners nor the oracle can see
        if (world.choices().isChosen("upstreams")) {
            return;
        }
        boolean isFpps = world.oracle().terms().scheme() == Scheme.FPPS;
        if (!(world.coin() instanceof RegtestCoin coin) || !world.choices().chance("feeMarket", isFpps ? 90 : 30)) {
            return;
        }
        world.on(World.Hook.NEW_TIP, () -> {
            if (world.step() > lastStep && !world.fleet().isStopped()) {
                lastStep = world.step();
                SplittableRandom random = world.choices().random("fee market " + world.step());
                if (random.nextInt(STEPS_PER_TRANSACTION) == 0) {
                    coin.payFee(fee(coin.subsidy(), random));
                    world.time().skip(TEMPLATE_AGE);
                }
            }
        });
    }

    private static long fee(long subsidy, SplittableRandom random) {
        return random.nextInt(TRANSACTIONS_PER_SPIKE) == 0
                ? random.nextLong(subsidy, 3 * subsidy)
                : random.nextLong(subsidy / 100, subsidy / 3);
    }
}
