package io.otedama.simulation;

import io.otedama.simulation.Violation.Kind;
import io.otedama.simulation.time.SimulatedTime;
import io.otedama.simulation.world.Choices;
import io.otedama.simulation.world.CrashImage;
import io.otedama.simulation.world.Fleet.Submission;
import io.otedama.simulation.world.Host;
import io.otedama.simulation.world.Issue;
import io.otedama.simulation.world.World;
import io.otedama.simulation.year.OrdinaryYear;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Runs one scenario: the pool mines through its history of faults, then mines on without faults, and finally settles
 * with its miners switched off. One simulation runs at a time, because all pools of a JVM share its clock.
 */
final class Simulation {
    /** Checking money is slower than a step. */
    private static final int AUDIT_STEPS = 4 * World.STEPS_PER_HOUR;

    private static final int CALM_STEPS = 4 * World.STEPS_PER_HOUR;
    private static final int LONGEST_SETTLEMENT_STEPS = 5 * World.STEPS_PER_DAY;

    private static final int MOST_ATTEMPTS = 3;

    private static final Issue UNCREDITED_WORK = new Issue("outcomes/credit", "", Map.of(), "");

    /** Files in memory make an fsync cheap. */
    private static final Path MEMORY_FILE_SYSTEM = Path.of("/dev/shm");

    private final Scenario scenario;
    private final World world;
    private final Course course;
    private final HealthInvariants health;
    private final MoneyInvariants money;
    private final RejectedShares rejected = new RejectedShares();
    private List<Event> history = List.of();
    private List<Issue> issues = List.of();
    private int simulatedSteps;

    private Simulation(Scenario scenario, Path directory) {
        this.scenario = scenario;
        Choices choices = new Choices(scenario.seed(), scenario.choices());
        boolean isYear = scenario.choices().containsKey(OrdinaryYear.CHOICE);
        if (isYear) {
            OrdinaryYear.choose(choices);
            SimulatedTime.instance().resetDate();
        }
        this.world = new World(choices, directory);
        this.course = isYear ? new YearCourse(world) : new FaultCourse(world);
        this.health = new HealthInvariants(world);
        this.money = new MoneyInvariants(world);
    }

    /** Repeats a run that fails after it was {@linkplain Host#wasDisturbed disturbed}, but only a few times. */
    static Result run(Scenario scenario) {
        FastSignatures.install();
        for (int attempt = 1; ; attempt++) {
            Path directory = newDirectory();
            try {
                Simulation simulation = new Simulation(scenario, directory);
                Result result = simulation.run();
                if (result.violation().isEmpty()
                        || !simulation.world.host().wasDisturbed()
                        || attempt == MOST_ATTEMPTS) {
                    return result;
                }
                System.out.println("Repeating a disturbed run: " + result.report());
            } finally {
                CrashImage.delete(directory);
            }
        }
    }

    private static Path newDirectory() {
        try {
            Path parent = Files.isWritable(MEMORY_FILE_SYSTEM)
                    ? MEMORY_FILE_SYSTEM
                    : Path.of(System.getProperty("java.io.tmpdir"));
            return Files.createTempDirectory(parent, "otedama-simulation");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Result run() {
        Violation violation = null;
        long received = 0;
        try (world) {
            course.install();
            int steps = World.STEPS_PER_DAY * course.days() - 2 * CALM_STEPS;
            history = scenario.history().orElseGet(() -> course.drawHistory(steps));
            Event.requireOffered(history, world.faults().keySet());
            world.note("choices: " + world.choices() + "; faults: "
                    + world.faults().keySet());
            world.begin();
            while (world.step() < steps + CALM_STEPS || course.isUnfinished()) {
                step();
            }
            world.note(rejected.toString());
            rejected.check();
            settle();
            received = money.totalReceived();
            if (!world.choices().unused().isEmpty()) {
                System.out.println("Choices without effect: " + world.choices().unused());
            }
        } catch (Violation e) {
            violation = e;
        } catch (RuntimeException | AssertionError e) {
            violation = new Violation(e);
        }
        return new Result(
                scenario.withHistory(history),
                world.choices().toString(),
                world.step(),
                world.fleet().submissions().size(),
                received,
                world.notes(),
                Optional.ofNullable(violation));
    }

    private void step() {
        int nextEventStep = history.stream()
                .mapToInt(Event::step)
                .filter(step -> step > world.step())
                .min()
                .orElse(Integer.MAX_VALUE);
        world.advanceTo(course.nextStep(nextEventStep));
        simulatedSteps++;
        world.supervise();
        world.fire(World.Hook.STEP_BEGUN);
        world.runTimers();
        boolean hasCurrentWork = world.fleet().awaitWork();
        world.fire(World.Hook.BEFORE_MINING);
        if (world.host().isUp()) {
            if (!world.host().health().live()) {
                throw new Violation(
                        Kind.ERROR,
                        "the pool has stopped itself: " + world.host().health());
            }
            List<Issue> ownIssues = Issue.of(world.host().health());
            issues = world.withIssuesOfSites(ownIssues);
            health.check(issues, hasCurrentWork);
            mine();
            world.fire(World.Hook.AFTER_MINING);
            world.operator().respondTo(ownIssues);
        } else {
            health.onDown();
        }
        history.stream().filter(event -> event.step() == world.step()).forEach(course::inject);
        world.fire(World.Hook.STEP_ENDED);
        money.onStep(health.lastUnhealthyStep());
        if (simulatedSteps % AUDIT_STEPS == 0) {
            money.checkNobodyIsOverpaid();
            money.checkNobodyWaitsSilently(health.lastUnhealthyStep());
        }
        if (simulatedSteps % World.STEPS_PER_HOUR == 0) {
            money.checkHoldsAndDelays();
        }
    }

    private void mine() {
        boolean mayReject = world.excuses().covers(UNCREDITED_WORK) || isOverloaded(issues);
        List<Submission> shares = world.fleet().submissions();
        int earlier = shares.size();
        world.fleet().mine();
        List<Submission> submitted = shares.subList(earlier, shares.size());
        if (!mayReject) {
            rejected.add(submitted);
        } else if (submitted.stream().anyMatch(share -> share.rejection() != null)
                && world.host().isUp()
                && isOverloaded(Issue.of(world.host().health()))) {
            health.onReportedOverload();
        }
    }

    private static boolean isOverloaded(List<Issue> issues) {
        return issues.stream().anyMatch(issue -> issue.component().equals("pipeline"));
    }

    /** Continues for a payout interval after everybody is paid, because a second payment would come that late. */
    private void settle() {
        world.fleet().stop();
        int start = world.step();
        int quietSteps = world.coins().stream()
                .mapToInt(coin -> coin.maturity() + world.paymentTerms(coin).intervalSteps() + World.STEPS_PER_HOUR)
                .max()
                .orElseThrow();
        int lastUnsettledStep = start;
        while (world.step() - lastUnsettledStep < quietSteps) {
            int before = world.step();
            step();
            Optional<String> shortfall =
                    world.step() % World.STEPS_PER_HOUR == 0 ? money.anyShortfall() : Optional.empty();
            if (shortfall.isPresent()
                    || world.step() > before + 1
                    || !world.host().isUp()
                    || !issues.isEmpty()
                    || world.hasScheduledActions()) {
                lastUnsettledStep = world.step();
            }
            if (world.step() - start > LONGEST_SETTLEMENT_STEPS) {
                throw money.anyShortfall()
                        .map(text -> new Violation(Kind.UNPAID, text + "; health reports " + issues))
                        .orElseGet(() -> new Violation(Kind.NO_RECOVERY, "health still reports " + issues));
            }
        }
        money.checkNobodyIsOverpaid();
        new WalletInvariants(world).checkSettled();
        world.fire(World.Hook.FINISHED);
        world.host().stop();
        world.host().verifyLedger();
    }
}
