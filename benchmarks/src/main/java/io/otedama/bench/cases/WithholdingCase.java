package io.otedama.bench.cases;

import io.otedama.bench.run.BenchResult;
import io.otedama.security.detect.AlarmKind;
import io.otedama.security.detect.AlarmLog;
import io.otedama.security.detect.AttackDetectors;
import io.otedama.security.detect.DetectionConfig;
import io.otedama.security.detect.SprtBounds;
import io.otedama.security.detect.WithholdingTest;
import io.otedama.testkit.HonestTraffic;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Simulates the detection rate and false alarm rate of the attack detectors. Block withholding is simulated with
 * Poisson-distributed blocks, evaluated every quarter of an expected block. {@link HonestTraffic} documents the
 * assumptions for all detectors.
 */
@Command(
        name = "withholding",
        description = "Detection rate and false alarm rate of the attack detectors, by simulation.")
public final class WithholdingCase extends CaseCommand {
    private static final double STEP = 0.25;
    private static final double[] WITHHELD_FRACTIONS = {0.25, 0.5, 0.75, 1};
    private static final int[] CHECKPOINTS = {5, 10, 15, 20, 30, 50, 100, 200, 500, 1000};
    private static final double ERROR_RATE = 0.01;

    private static final long STEPS_PER_DAY = 86_400_000 / HonestTraffic.STEP_MS;
    // At this difficulty, the honest pool finds nine blocks a day.
    private static final double NETWORK_DIFFICULTY = 1e7;

    @Option(names = "--seed", description = "random seed")
    private long seed = 2011;

    @Option(names = "--runs", description = "simulated miners per fraction of blocks withheld")
    private int runs = 10_000;

    @Option(names = "--honest-blocks", description = "expected blocks of honest work")
    private long honestBlocks = 20_000_000;

    @Option(names = "--days", description = "simulated days of an honest pool with 601 workers, for all detectors")
    private int days = 5;

    @Override
    BenchResult run() {
        output.require("--runs", runs, 1, 10_000_000);
        output.require("--honest-blocks", honestBlocks, 1, 10_000_000_000L);
        output.require("--days", days, 1, 10_000);
        BenchResult result = new BenchResult("withholding");
        DetectionConfig config = DetectionConfig.DEFAULT;
        result.parameter("seed", seed).parameter("runs", runs).parameter("honestBlocks", honestBlocks);
        result.number("promisedBetweenFalseAlarms", config.expectedBlocks());
        result.number(
                "upperNats",
                SprtBounds.page(config.expectedBlocks(), config.withheld().size())
                        .upper());
        for (double withheldFraction : WITHHELD_FRACTIONS) {
            result.number("withheld" + Math.round(100 * withheldFraction), detectionPower(config, withheldFraction));
        }
        result.number("honest", simulateHonest(config));
        result.number("wald", wald());
        countFalseAlarms(result);
        return result;
    }

    /** Counts the alarms that all detectors together raise for a pool with only honest miners. */
    private void countFalseAlarms(BenchResult result) {
        HonestTraffic traffic = new HonestTraffic(seed, NETWORK_DIFFICULTY)
                .homes(300)
                .farm(200)
                .proxy(100)
                .shared(400);
        AlarmLog log = new AlarmLog(DetectionConfig.DEFAULT.reAlarmMs());
        AttackDetectors detectors = new AttackDetectors(DetectionConfig.DEFAULT);
        traffic.run(detectors, days * STEPS_PER_DAY, log::offer);
        result.parameter("days", days);
        result.number("workers", traffic.workers());
        result.number("workerDays", traffic.workers() * (long) days);
        Map<String, Long> alarms = new LinkedHashMap<>();
        Stream.of(AlarmKind.values()).forEach(kind -> alarms.put(kind.name(), 0L));
        log.newestFirst().forEach(alarm -> alarms.merge(alarm.kind(), 1L, Long::sum));
        result.number("falseAlarms", alarms);
    }

    private Map<String, Object> detectionPower(DetectionConfig config, double withheldFraction) {
        Blocks blocks = new Blocks(seed, STEP * (1 - withheldFraction));
        double[] delays = new double[runs];
        for (int run = 0; run < runs; run++) {
            WithholdingTest test = config.newWithholdingTest();
            int guilty = WithholdingTest.NONE;
            while (guilty == WithholdingTest.NONE) {
                guilty = test.observe(STEP, blocks.next());
            }
            delays[run] = test.expectedBlocks();
        }
        Arrays.sort(delays);
        Map<String, Object> power = new LinkedHashMap<>();
        power.put("meanExpectedBlocks", Arrays.stream(delays).average().orElseThrow());
        power.put("medianExpectedBlocks", delays[runs / 2]);
        power.put("p90ExpectedBlocks", delays[(int) (runs * 0.9)]);
        Map<String, Object> found = new LinkedHashMap<>();
        for (int checkpoint : CHECKPOINTS) {
            found.put(
                    Integer.toString(checkpoint),
                    100.0 * Arrays.stream(delays).filter(d -> d <= checkpoint).count() / runs);
        }
        power.put("foundPercentByExpectedBlocks", found);
        return power;
    }

    private Map<String, Object> simulateHonest(DetectionConfig config) {
        Blocks blocks = new Blocks(seed + 1, STEP);
        WithholdingTest test = config.newWithholdingTest();
        long alarms = 0;
        for (long i = 0; i < honestBlocks / STEP; i++) {
            alarms += test.observe(STEP, blocks.next()) == WithholdingTest.NONE ? 0 : 1;
        }
        Map<String, Object> honest = new LinkedHashMap<>();
        honest.put("expectedBlocks", honestBlocks);
        honest.put("falseAlarms", alarms);
        honest.put("expectedBlocksBetween", (double) honestBlocks / Math.max(1, alarms));
        return honest;
    }

    /**
     * Simulates Wald's single sequential test with alpha = beta = 1 %, for miners that withhold half of their blocks or
     * none.
     */
    private Map<String, Object> wald() {
        SprtBounds bounds = SprtBounds.wald(ERROR_RATE, ERROR_RATE);
        Map<String, Object> wald = new LinkedHashMap<>();
        wald.put("alphaPercent", 100 * ERROR_RATE);
        wald.put("betaPercent", 100 * ERROR_RATE);
        simulateSingleTest(wald, "honest", bounds, 1);
        simulateSingleTest(wald, "withheld50", bounds, 0.5);
        return wald;
    }

    private void simulateSingleTest(Map<String, Object> results, String name, SprtBounds bounds, double rate) {
        Blocks blocks = new Blocks(seed + 2, STEP * rate);
        long guilty = 0;
        double expected = 0;
        for (int run = 0; run < runs; run++) {
            double ratio = 0;
            while (ratio > bounds.lower() && ratio < bounds.upper()) {
                ratio += STEP * 0.5 + blocks.next() * Math.log(0.5);
                expected += STEP;
            }
            guilty += ratio >= bounds.upper() ? 1 : 0;
        }
        results.put(name + "FoundGuiltyPercent", 100.0 * guilty / runs);
        results.put(name + "MeanExpectedBlocks", expected / runs);
    }

    /** Samples Poisson-distributed block counts with a small mean, by inversion. */
    private static final class Blocks {
        private final Random random;
        private final double mean;
        private final double zeroProbability;

        Blocks(long seed, double mean) {
            this.random = new Random(seed);
            this.mean = mean;
            this.zeroProbability = Math.exp(-mean);
        }

        long next() {
            double probability = zeroProbability;
            double remaining = random.nextDouble() - probability;
            long count = 0;
            while (remaining > 0 && probability > 0) {
                count++;
                probability *= mean / count;
                remaining -= probability;
            }
            return count;
        }
    }
}
