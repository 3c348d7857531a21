package io.otedama.simulation.feature;

import io.otedama.chain.Difficulty;
import io.otedama.health.HealthCode;
import io.otedama.simulation.world.Choices;
import io.otedama.simulation.world.Feature;
import io.otedama.simulation.world.Issue;
import io.otedama.simulation.world.Miner;
import io.otedama.simulation.world.Scale;
import io.otedama.simulation.world.World;
import java.math.BigDecimal;
import java.util.List;
import java.util.SplittableRandom;

/** The miners, their quirks, and sudden changes of their hashrate. */
public final class Miners implements Feature {
    /** On the small scale, like the other amounts of work here. */
    public static final long EASIEST_SHARE_WORK = 16;

    /** Vardiff counts a jump of the clock as 30 seconds at most, so it can only lower difficulties with less than that. */
    public static final int SHARE_INTERVAL_SECONDS = 15;

    /** About an eighth of the network, so that the pool finds a block in little more than an hour. */
    private static final int HASHES_PER_STEP = 256;

    private static final long FLOOR_WORK = 4 * EASIEST_SHARE_WORK;

    /** Detection takes about 15 shares, and the miner with a floor finds two in a step. */
    private static final int FLOOR_DETECTION_STEPS = 3 * World.STEPS_PER_HOUR;

    /** What a small ASIC at home accepts, as a difficulty. */
    private static final long HOME_WORK = 256;

    private static final List<Long> MIDDLE_WORK = List.of(50_000L, 1L << 24, 3_000_000_000L, 1_000_000_000_000L);

    /** Returns the work of a share at the pool's starting difficulty. */
    static long usualShareWork(World world) {
        return world.scale().scale(EASIEST_SHARE_WORK);
    }

    @Override
    public void install(World world) {
        Choices choices = world.choices();
        Scale scale = world.scale();
        int count = choices.number("miners", List.of(2, 4, 8));
        int smallLimits = choices.pick("smallCoinbasePercent", List.of(0, 50, 100));
        SplittableRandom random = choices.random("miners");
        for (int i = 1; i <= count; i++) {
            int hashes = HASHES_PER_STEP / count * random.nextInt(50, 150) / 100;
            add(
                    world,
                    new Miner(
                            "miner-" + i,
                            scale.scale(hashes),
                            0,
                            0,
                            random.nextInt(100) < smallLimits,
                            i % 3 == 0 ? 40 : 0));
        }
        if (choices.chance("dustMiner", 50)) {
            add(world, new Miner("dust-miner", scale.scale(1), 0, 0, false, 80));
        }
        boolean hasHardwareFloor = choices.chance("hardwareFloor", 30);
        if (hasHardwareFloor) {
            add(
                    world,
                    new Miner("floor-miner", scale.scale(HASHES_PER_STEP / 2), scale.scale(FLOOR_WORK), 0, false, 0));
        }
        if (choices.chance("declaredMinimum", 30)) {
            add(
                    world,
                    new Miner(
                            "rented-miner", scale.scale(HASHES_PER_STEP / 2), 0, 4 * usualShareWork(world), false, 0));
        }
        if (scale == Scale.MAINNET) {
            long middle = choices.pick("middleDifficulty", MIDDLE_WORK);
            add(world, new Miner("home-miner", HOME_WORK, 0, HOME_WORK, false, 0));
            add(world, new Miner("middle-miner", middle, 0, middle, false, 0));
        }
        world.settings().set("listen", "127.0.0.1:0");
        world.addFault("hashrate-change", fault -> {
            world.fleet().setHashratePercent(fault.nextBoolean() ? 10 : 400);
            world.after(fault.nextInt(3, 18), () -> world.fleet().setHashratePercent(100));
        });
        world.addFault("reconnect", fault -> {
            world.fleet().disconnect();
            if (hasHardwareFloor) { // Each connection starts the detection of a floor anew.
                world.excuses().allow("CREDIT_HARDWARE_FLOOR", FLOOR_DETECTION_STEPS);
            }
        });
        world.operator().on(HealthCode.CREDIT_HARDWARE_FLOOR, issue -> pinDifficulty(world, issue));
    }

    private static void pinDifficulty(World world, Issue issue) {
        String workers = issue.detail().replaceFirst(".*affected workers: ", "");
        Difficulty floor = Difficulty.of(
                new BigDecimal(world.scale().difficultyOf(world.scale().scale(FLOOR_WORK))));
        for (String worker : workers.split(", ", -1)) {
            boolean isKnown = world.host().pool().control().orElseThrow().fixDifficulty(worker, floor);
            world.note("the operator pins the difficulty of " + worker + (isKnown ? "" : ", which is unknown"));
        }
    }

    private static void add(World world, Miner miner) {
        world.fleet().add(miner);
        world.payees().add(miner.name());
    }
}
