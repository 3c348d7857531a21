package io.otedama.watch.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.contract.internal.Seeds;
import io.otedama.event.PoolEvent;
import io.otedama.metrics.WorkerCondition.State;
import io.otedama.testkit.Tags;
import io.otedama.watch.fleet.SimulatedFleet.Miner;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Counts false alerts, and the time to notice a fault, over a simulated week with 1,000 workers. Every worker is new at the start,
 * varies by 5% over the day, and reboots for three minutes about every other day. The pool fails over twice, and once has no work
 * for an hour. Three in ten workers get a lasting fault between the second and the sixth day.
 */
@Timeout(1_800)
@Tag(Tags.MANUAL)
class FleetWeekMeasurement {
    private static final int SCANS_PER_MINUTE = 6;
    private static final int HOUR = 60 * SCANS_PER_MINUTE;
    private static final int DAY = 24 * HOUR;

    private record Size(String label, int count, double hashrate, long difficulty) {}

    private static final List<Size> SIZES = List.of(
            new Size("vardiff", 600, 200e12, 0),
            new Size("vardiff", 50, 10e15, 0),
            new Size("vardiff", 150, 1e12, 0),
            new Size("1 share/min", 100, 75e12, 1 << 20),
            new Size("3 shares/h", 100, 3.6e6, 1));

    private enum Fault {
        DISCONNECTS,
        HANGS,
        LOSES_A_THIRD
    }

    private final SimulatedFleet fleet = new SimulatedFleet(Seeds.of(FleetWeekMeasurement.class));
    private final Map<String, Integer> falseStates = new TreeMap<>();

    private final class Case {
        private final Size size;
        private final Miner miner;
        private final Fault fault;
        private final int faultScan;
        private long faultMillis = Long.MAX_VALUE;
        private int rebootedScan;
        private double noticedMinutes = Double.POSITIVE_INFINITY;
        private State state = State.UNKNOWN;

        Case(Size size, int number) {
            this.size = size;
            this.miner = fleet.add(size.hashrate * fleet.random.nextDouble(0.5, 1.5), size.difficulty);
            this.fault = number % 10 < 3 ? Fault.values()[number % 10] : null;
            this.faultScan = fault == null ? Integer.MAX_VALUE : fleet.random.nextInt(DAY, 6 * DAY);
        }

        void drive(int scan, double speed) {
            if (fleet.random.nextInt(2 * DAY) == 0 && scan > rebootedScan + HOUR) {
                rebootedScan = scan + 3 * SCANS_PER_MINUTE;
            }
            if (scan == faultScan) {
                faultMillis = fleet.clock.epochMillis();
            }
            Fault present = scan >= faultScan ? fault : null;
            miner.hasPower = scan >= rebootedScan && present != Fault.DISCONNECTS;
            miner.speed = present == Fault.HANGS ? 0 : speed * (present == Fault.LOSES_A_THIRD ? 2 / 3.0 : 1);
        }

        void observe(int scan) {
            State before = state;
            state = miner.state();
            if (state == before) {
                return;
            }
            if (scan >= faultScan && state == (fault == Fault.LOSES_A_THIRD ? State.UNDERPERFORMING : State.OFFLINE)) {
                noticedMinutes = Math.min(noticedMinutes, (fleet.clock.epochMillis() - faultMillis) / 60_000.0);
            } else if (state == State.OFFLINE
                    || state == State.UNDERPERFORMING
                    || (state == State.STOPPED && scan < faultScan && scan > rebootedScan + SCANS_PER_MINUTE)) {
                boolean hasMined = fleet.watch.latest().findings().stream()
                        .anyMatch(finding -> finding.worker().equals(miner.name) && finding.lastShareMillis() > 0);
                falseStates.merge(
                        size.label + " " + state + (hasMined ? "" : " before its first share"), 1, Integer::sum);
            }
        }
    }

    @Test
    void aWeekWithAThousandWorkers() {
        List<Case> cases = SIZES.stream()
                .flatMap(size -> IntStream.range(0, size.count).mapToObj(number -> new Case(size, number)))
                .toList();
        for (int scan = 0; scan < 7 * DAY; scan++) {
            if (scan == 2 * DAY || scan == 5 * DAY) {
                fleet.failOver(Duration.ofMinutes(scan == 2 * DAY ? 1 : 30));
            }
            fleet.isServing = scan / HOUR != 84;
            double speed = 1 + 0.05 * Math.sin(2 * Math.PI * scan / DAY);
            for (Case each : cases) {
                each.drive(scan, speed);
            }
            fleet.run(SimulatedFleet.SCAN);
            for (Case each : cases) {
                each.observe(scan);
            }
        }

        Map<String, Long> deaths = cases.stream()
                .filter(each -> each.fault != Fault.LOSES_A_THIRD)
                .collect(Collectors.toMap(each -> each.miner.name, each -> each.faultMillis));
        List<PoolEvent> falseAlerts = fleet.events().stream()
                .filter(event -> event instanceof PoolEvent.WorkerSilent silent
                        && silent.epochMillis() < deaths.getOrDefault(silent.worker(), Long.MAX_VALUE))
                .toList();
        System.out.printf(
                "%d shares; false alerts: %s; false states on the overview: %s%n",
                fleet.shares, falseAlerts, falseStates);
        cases.stream()
                .filter(each -> each.fault != null)
                .collect(Collectors.groupingBy(
                        each -> each.size.label + " " + each.fault, TreeMap::new, Collectors.toList()))
                .forEach(FleetWeekMeasurement::print);
        assertThat(falseAlerts).hasSizeLessThanOrEqualTo(3);
    }

    private static void print(String label, List<Case> cases) {
        double[] minutes = cases.stream()
                .mapToDouble(each -> each.noticedMinutes)
                .filter(Double::isFinite)
                .sorted()
                .toArray();
        System.out.printf("%-28s noticed %d of %d", label, minutes.length, cases.size());
        if (minutes.length > 0) {
            System.out.printf(
                    ", after minutes: median %.1f, most %.1f",
                    minutes[minutes.length / 2], minutes[minutes.length - 1]);
        }
        System.out.println();
    }
}
