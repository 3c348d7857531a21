package io.otedama.watch.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.contract.internal.Seeds;
import io.otedama.metrics.WorkerCondition.State;
import io.otedama.testkit.Tags;
import io.otedama.watch.fleet.SimulatedFleet.Miner;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Compares uptime and alerts with what a simulated farm has really done. Every worker is new at the start, varies by 5% over the day,
 * and reboots for three minutes about every other day. The pool fails over twice, and once has no work for an hour. Every fourth customer
 * is switched off for six hours each night, and half of the workers get a fault.
 *
 * <p>The true uptime is the average part of a worker's hardware that was hashing for the pool. It uses neither shares nor states.
 */
@Timeout(3_600)
@Tag(Tags.SLOW)
class FleetMonthTest {
    /** Times are in scans. */
    private static final int MINUTE = 6;

    private static final int HOUR = 60 * MINUTE;
    private static final int DAY = 24 * HOUR;

    /** @param difficulty 0 for vardiff */
    private record Size(String label, int percent, double hashrate, long difficulty) {}

    private static final List<Size> SIZES = List.of(
            new Size("vardiff", 70, 200e12, 0),
            new Size("vardiff", 5, 10e15, 0),
            new Size("vardiff", 15, 1e12, 0),
            new Size("1 share/min", 5, 75e12, 1 << 20),
            new Size("3 shares/h", 5, 3.6e6, 1));

    private enum Fault {
        DIES,
        HANGS,
        LONG_REPAIR,
        LOOPS,
        LOOPS_CONNECTED,
        LOOPS_FROM_THE_START,
        LOSES_A_HASHBOARD,
        SHARED_LOGIN_SHRINKS
    }

    private final SimulatedFleet fleet = new SimulatedFleet(Seeds.of(FleetMonthTest.class));
    private final List<String> falseAlerts = new ArrayList<>();
    private final List<Case> cases = new ArrayList<>();
    private final Map<String, Integer> repeatedAlerts = new TreeMap<>();

    @AfterEach
    void stop() {
        fleet.close();
    }

    private final class Case {
        private final Size size;
        private final List<Miner> asics;
        private final boolean isCurtailed;
        private final Fault fault;
        private final int faultScan;
        private final int repairScan;
        private final int off = fleet.random.nextInt(MINUTE, 15 * MINUTE);
        private final int on = fleet.random.nextInt(MINUTE, 2 * off + 1);
        private final int stoppedAsics = fleet.random.nextInt(1, 3);
        private int rebootedScan;
        private long slowSinceMillis;
        private int slowAlerts;
        private double hashingScans;
        private int unnoticedScans;
        private boolean isNoticed;
        private State state = State.UNKNOWN;

        Case(Size size, int customer, Fault fault, int days) {
            String name = size.label.replaceAll("\\W", "") + "-" + customer + ".rig" + cases.size();
            double hashrate = size.hashrate * fleet.random.nextDouble(0.5, 1.5);
            this.size = size;
            this.asics = Stream.generate(() -> fleet.add(name, hashrate, size.difficulty))
                    .limit(fault == Fault.SHARED_LOGIN_SHRINKS ? 3 : 1)
                    .toList();
            this.isCurtailed = customer % 4 == 3;
            this.fault = fault;
            this.faultScan = fault == Fault.LOOPS_FROM_THE_START ? 0 : fleet.random.nextInt(DAY, days * DAY * 2 / 3);
            boolean isRepaired = fault == Fault.LONG_REPAIR || (fault != Fault.DIES && fleet.random.nextBoolean());
            this.repairScan = isRepaired ? faultScan + days * DAY * 3 / 10 : days * DAY;
        }

        private boolean isFaulty(int scan) {
            return fault != null && scan >= faultScan && scan < repairScan;
        }

        private boolean isNight(int scan) {
            return isCurtailed && scan % DAY >= 18 * HOUR;
        }

        void drive(int scan, double weather) {
            if (fleet.random.nextInt(2 * DAY) == 0 && scan > rebootedScan + HOUR) {
                rebootedScan = scan + 3 * MINUTE;
            }
            for (int i = 0; i < asics.size(); i++) {
                Miner asic = asics.get(i);
                asic.hasPower = scan >= rebootedScan && !isNight(scan);
                asic.speed = 1;
                if (isFaulty(scan)) {
                    impair(asic, i, (scan - faultScan) % (on + off) < on);
                }
                hashingScans += asic.hasPower && fleet.isServing ? asic.speed / asics.size() : 0;
                asic.speed *= weather;
            }
        }

        private void impair(Miner asic, int number, boolean isOn) {
            switch (fault) {
                case DIES, LONG_REPAIR -> asic.hasPower = false;
                case HANGS -> asic.speed = 0;
                case LOOPS, LOOPS_FROM_THE_START -> asic.hasPower &= isOn;
                case LOOPS_CONNECTED -> asic.speed = isOn ? 1 : 0;
                case LOSES_A_HASHBOARD -> asic.speed = 2 / 3.0;
                case SHARED_LOGIN_SHRINKS -> asic.hasPower &= number >= stoppedAsics;
            }
        }

        void observe(int scan) {
            State before = state;
            state = asics.get(0).state();
            boolean isAlert = state == State.OFFLINE || state == State.UNDERPERFORMING;
            if (isFaulty(scan) && !isNoticed && !isNight(scan) && fleet.isServing) {
                unnoticedScans++;
                // Being offline for the night does not report a fault that the worker wakes with.
                isNoticed = state == State.UNDERPERFORMING || (isAlert && (state != before || isDead()));
            }
            boolean isNew = state == State.OFFLINE && state != before && !isNight(scan);
            if (state == State.UNDERPERFORMING) {
                long since = asics.get(0).condition().sinceMillis();
                isNew = since != slowSinceMillis;
                slowSinceMillis = since;
                if (isNew && isFaulty(scan) && ++slowAlerts > 1) {
                    repeatedAlerts.merge(size.label + " " + fault, 1, Integer::sum);
                }
            }
            if (isNew && !isFaulty(scan) && hasMined()) {
                falseAlerts.add(asics.get(0).name + " " + state + " in minute " + scan / MINUTE + " (" + fault
                        + " until " + repairScan / MINUTE + ")");
            }
        }

        private boolean isDead() {
            return fault == Fault.DIES || fault == Fault.HANGS || fault == Fault.LONG_REPAIR;
        }

        /** Nobody is told about a worker that has never had a share accepted. */
        private boolean hasMined() {
            return fleet.watch.latest().findings().stream()
                    .anyMatch(finding -> finding.worker().equals(asics.get(0).name) && finding.lastShareMillis() > 0);
        }
    }

    @Test
    void fourDaysWithFortyWorkers() {
        simulate(40, 4, 5, 2);
    }

    @Test
    @Tag(Tags.LONG)
    void aMonthWithAThousandWorkers() {
        simulate(1_000, 30, 1, 10);
    }

    private void simulate(int workers, int days, int smallestCustomer, int maxFalseAlerts) {
        populate(workers, days, smallestCustomer);
        for (int scan = 0; scan < days * DAY; scan++) {
            if (scan == days * DAY / 3 || scan == days * DAY * 3 / 5) {
                fleet.failOver(Duration.ZERO);
            }
            fleet.isServing = scan / HOUR != days * 12 + 3;
            double weather = 1 + 0.05 * Math.sin(2 * Math.PI * scan / DAY);
            for (Case each : cases) {
                each.drive(scan, weather);
            }
            fleet.run(SimulatedFleet.SCAN);
            for (Case each : cases) {
                each.observe(scan);
            }
        }

        System.out.printf(
                "%d shares; repeated alerts of a lasting fault: %s; %d false alerts: %s%n",
                fleet.shares, repeatedAlerts, falseAlerts.size(), falseAlerts);
        List<Case> faulty = cases.stream().filter(each -> each.fault != null).toList();
        group(faulty, each -> each.size.label + " " + each.fault)
                .forEach((label, group) -> print(
                        label + ", minutes to notice, of " + group.size(),
                        group.stream()
                                .filter(each -> each.isNoticed)
                                .map(each -> each.unnoticedScans / (double) MINUTE)
                                .toList()));
        Map<String, List<Double>> errors = uptimeErrors(days);
        errors.forEach((label, points) -> print(label + ", error of a customer's uptime", points));

        assertThat(errors.get("vardiff")).allMatch(points -> points <= 2);
        assertThat(faulty)
                .filteredOn(each -> each.size.difficulty == 0)
                .allMatch(each -> each.isNoticed && each.unnoticedScans <= 2 * HOUR);
        assertThat(falseAlerts).hasSizeLessThanOrEqualTo(maxFalseAlerts);
    }

    /** Workers with a fixed difficulty have customers of their own, so that their errors stay visible. */
    private void populate(int workers, int days, int smallestCustomer) {
        List<Size> sizes = SIZES.stream()
                .flatMap(size -> Stream.generate(() -> size).limit(workers * size.percent / 100))
                .toList();
        int customer = 0;
        for (int first = 0; first < workers; customer++) {
            int end = Math.min(workers, first + smallestCustomer + customer % 20);
            for (; first < end; first++) {
                Fault fault = first % 2 == 0 ? Fault.values()[first / 2 % Fault.values().length] : null;
                cases.add(new Case(sizes.get(first), customer, fault, days));
            }
        }
    }

    private Map<String, List<Double>> uptimeErrors(int days) {
        Map<String, Double> reported = fleet.report.takePercentages();
        Map<String, List<Double>> errors = new TreeMap<>();
        group(cases, each -> each.asics.get(0).account).forEach((account, own) -> {
            double truth =
                    100 * own.stream().mapToDouble(each -> each.hashingScans).sum() / own.size() / (days * DAY);
            errors.computeIfAbsent(own.get(0).size.label, label -> new ArrayList<>())
                    .add(Math.abs(reported.get(account) - truth));
        });
        return errors;
    }

    private static Map<String, List<Case>> group(List<Case> all, Function<Case, String> key) {
        return all.stream().collect(Collectors.groupingBy(key, TreeMap::new, Collectors.toList()));
    }

    private static void print(String label, List<Double> values) {
        List<Double> sorted = values.stream().sorted().toList();
        System.out.printf("%s: %d", label, sorted.size());
        if (!sorted.isEmpty()) {
            System.out.printf(", median %.2f, most %.2f", sorted.get(sorted.size() / 2), sorted.get(sorted.size() - 1));
        }
        System.out.println();
    }
}
