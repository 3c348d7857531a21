package io.otedama.contract;

import io.otedama.payout.BlockWeights;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;

/** A random history that can be replayed, also with all work scaled or with a faulty clock. */
final class SchemeHistory {
    private static final int MINERS = 12;
    private static final int[] NETWORK_WORK = {700, 900, 1000, 1300, 1900};
    private static final Duration YEAR = Duration.ofDays(365);

    /** The sizes of backward clock steps: a correction, a new leader, a wrong time zone, a dead battery. */
    private static final List<Duration> BACKWARD_STEPS =
            List.of(Duration.ofMillis(1), Duration.ofSeconds(40), Duration.ofHours(2), YEAR);

    /** The fees of jobs: none, as in a coinbase-only job, and then up to far more than the subsidy. */
    private static final long[] FEES = {0, 1, 4_321_987, 25_000_000, 312_500_000, 9_000_000_000L};

    private final List<Step> steps;

    private SchemeHistory(List<Step> steps) {
        this.steps = steps;
    }

    /**
     * Generates a history that begins with the terms of a first job; each block directly follows its share. It spans a
     * few days, mostly in steps of seconds.
     */
    static SchemeHistory random(Random random, int length) {
        List<Step> steps = new ArrayList<>();
        steps.add(new Step(Kind.TERMS, 0, "", 1000, Duration.ZERO));
        while (steps.size() < length) {
            int dice = random.nextInt(100);
            int miner = random.nextInt(MINERS);
            String worker = "rig" + random.nextInt(3);
            Duration time = Duration.ofMillis(random.nextInt(dice == 99 ? 21_600_000 : 20_000) * (long) (dice % 2));
            if (dice < 2) {
                steps.add(new Step(Kind.TERMS, 0, "", NETWORK_WORK[random.nextInt(NETWORK_WORK.length)], time));
            } else if (dice == 50) {
                steps.add(new Step(Kind.RETURN, miner, worker, 0, time));
            } else {
                steps.add(new Step(Kind.SHARE, miner, worker, 1 + random.nextInt(60), time));
                if (dice < 6) {
                    steps.add(new Step(Kind.BLOCK, miner, worker, 0, Duration.ZERO));
                }
            }
        }
        return new SchemeHistory(steps);
    }

    SchemeHistory withStepsBack() {
        return withError(i -> i % 101 == 100
                ? BACKWARD_STEPS.get(i / 101 % BACKWARD_STEPS.size()).negated()
                : Duration.ZERO);
    }

    /** Returns this history with the clock a year ahead during its second third. */
    SchemeHistory withJumpOfAYear() {
        int third = length() / 3;
        return withError(i -> i == third ? YEAR : i == 2 * third ? YEAR.negated() : Duration.ZERO);
    }

    private SchemeHistory withError(IntFunction<Duration> errorAt) {
        List<Step> skewed = new ArrayList<>();
        for (Step step : steps) {
            Duration time = step.after.plus(errorAt.apply(skewed.size()));
            skewed.add(new Step(step.kind, step.miner, step.worker, step.work, time));
        }
        return new SchemeHistory(skewed);
    }

    int length() {
        return steps.size();
    }

    /** Returns the finders of all blocks, in order. */
    List<Integer> finders() {
        return steps.stream()
                .filter(step -> step.kind == Kind.BLOCK)
                .map(Step::miner)
                .toList();
    }

    /** Plays a range of steps, and returns the weights of its blocks. */
    List<BlockWeights> play(SchemeBench bench, int from, int to, int scale) {
        List<BlockWeights> blocks = new ArrayList<>();
        for (Step step : steps.subList(from, to)) {
            bench.pass(step.after);
            switch (step.kind) {
                case TERMS -> bench.terms(NetworkBits.ofWork((long) step.work * scale), 312_500_000);
                case RETURN -> bench.returns(step.miner, step.worker);
                case SHARE -> {
                    bench.fees(FEES[(step.miner + step.work) % FEES.length]);
                    bench.share(step.miner, step.worker, BigInteger.valueOf((long) step.work * scale));
                }
                case BLOCK -> blocks.add(bench.block(step.miner));
            }
        }
        return blocks;
    }

    private enum Kind {
        TERMS,
        RETURN,
        SHARE,
        BLOCK
    }

    private record Step(Kind kind, int miner, String worker, int work, Duration after) {}
}
