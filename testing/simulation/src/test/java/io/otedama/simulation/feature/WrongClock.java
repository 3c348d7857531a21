package io.otedama.simulation.feature;

import io.otedama.health.HealthCode;
import io.otedama.simulation.world.Feature;
import io.otedama.simulation.world.RegtestCoin;
import io.otedama.simulation.world.World;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** The wall clock of the pool's host is wrong for some payout runs. The nodes and wallets keep the true time. */
public final class WrongClock implements Feature {
    private static final List<Duration> AHEAD = List.of(Duration.ofHours(5), Duration.ofDays(3), Duration.ofDays(400));

    /** From two hours on, the pool rejects the timestamp of every share. */
    private static final Duration BEHIND = Duration.ofMinutes(-90);

    /** Health compares the clocks when it gets a template. */
    private static final int REPORTING_STEPS = 2;

    private World world;
    private boolean isWrong;

    @Override
    public void install(World newWorld) {
        world = newWorld;
        // All servers of a simulation share one clock, and upstream days and address delays follow it by design.
        if (!(world.coin() instanceof RegtestCoin)
                || Stream.of("cluster", "regions", "upstreams", "accounts").anyMatch(world.choices()::isChosen)) {
            return;
        }

        world.addFault("clock-ahead", fault -> begin(AHEAD.get(fault.nextInt(AHEAD.size())), fault));
        world.addFault("clock-behind", fault -> begin(BEHIND, fault));
        world.operator().waitsOn(HealthCode.CLOCK_SKEW);
        world.onClose(() -> world.time().setClockError(Duration.ZERO));
    }

    private void begin(Duration error, SplittableRandom fault) {
        if (isWrong) {
            world.note("skipped because the clock is already wrong");
            return;
        }

        int steps = world.paymentTerms(world.coin()).intervalSteps() + fault.nextInt(1, 2 * World.STEPS_PER_HOUR);
        long receivedBefore = received();
        world.note("the pool's clock is wrong by " + error + " for " + steps + " steps");
        isWrong = true;
        world.time().setClockError(error);
        world.excuses().allow("CLOCK_SKEW", steps + REPORTING_STEPS);
        if (!error.isNegative()) { // A payment that is under way seems to have waited for as long as the clock has
            // jumped.
            world.excuses().allow("OVERDUE_CONFIRMATION|PAYMENT_UNCONFIRMED", REPORTING_STEPS);
        }

        world.after(steps, () -> {
            world.note("the clock is corrected" + (received() > receivedBefore ? " after a payout" : ""));
            isWrong = false;
            world.time().setClockError(Duration.ZERO);
        });
    }

    private long received() {
        return world.payees().stream().mapToLong(world.coin()::received).sum();
    }
}
