package io.otedama.simulation.world;

import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;

/** The wall clock of the pool's host, which can be wrong for some payout runs. The nodes and wallets keep the true time. */
public final class HostClock {
    private static final List<Duration> AHEAD = List.of(Duration.ofHours(5), Duration.ofDays(3), Duration.ofDays(400));

    /** From two hours on, the pool rejects the timestamp of every share. */
    private static final Duration BEHIND = Duration.ofMinutes(-90);

    /** Health compares the clocks when it gets a template. */
    private static final int REPORTING_STEPS = 2;

    private final World world;
    private volatile int wrongSinceStep = -1;
    private volatile int correctionStep = -1;

    HostClock(World world) {
        this.world = world;
    }

    public void setAhead(SplittableRandom fault) {
        set(AHEAD.get(fault.nextInt(AHEAD.size())), fault);
    }

    public void setBehind(SplittableRandom fault) {
        set(BEHIND, fault);
    }

    public boolean isWrong() {
        return world.step() < correctionStep;
    }

    /** Returns whether the journal's last records and the next step have the same clock, right or wrong. Thread-safe. */
    public boolean isSteady() {
        int step = world.step();
        return step != wrongSinceStep && step != correctionStep && step + 1 != correctionStep;
    }

    private void set(Duration error, SplittableRandom fault) {
        if (isWrong()) {
            world.note("skipped because the clock is already wrong");
            return;
        }
        int steps = world.paymentTerms(world.coin()).intervalSteps() + fault.nextInt(1, 2 * World.STEPS_PER_HOUR);
        long receivedBefore = received();
        world.note("the pool's clock is wrong by " + error + " for " + steps + " steps");
        wrongSinceStep = world.step();
        correctionStep = world.step() + steps;
        world.time().setClockError(error);
        world.excuses().allow("CLOCK_SKEW", steps + REPORTING_STEPS);
        if (!error.isNegative()) {
            // A payment that is under way seems to have waited for as long as the clock has jumped.
            world.excuses().allow("OVERDUE_CONFIRMATION|PAYMENT_UNCONFIRMED", REPORTING_STEPS);
        }
        world.after(steps, () -> {
            world.note("the clock is corrected" + (received() > receivedBefore ? " after a payout" : ""));
            world.time().setClockError(Duration.ZERO);
        });
    }

    private long received() {
        return world.payees().stream().mapToLong(world.coin()::received).sum();
    }
}
