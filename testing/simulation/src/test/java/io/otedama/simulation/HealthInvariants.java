package io.otedama.simulation;

import io.otedama.simulation.Violation.Kind;
import io.otedama.simulation.time.SimulatedTime;
import io.otedama.simulation.world.Fleet.Submission;
import io.otedama.simulation.world.Issue;
import io.otedama.simulation.world.World;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Checks that health tells the truth: it reports nothing without a cause, and is not UP while work is being lost. */
final class HealthInvariants {
    /** The pool's threads may still be catching up when health is read, so a component's issue must last to count. */
    private static final int TRANSIENT_STEPS = 2;

    private static final int RECOVERY_SECONDS = 45;
    private static final Duration REAL_TIME_PER_SECOND = Duration.ofMillis(100);

    private static final int STALE_STEPS = 3;
    private static final int CREDIT_WINDOW_STEPS = 12 * World.STEPS_PER_HOUR;
    private static final int SIGNIFICANT_SHARES = 100;
    private static final int LEAST_VALUED_PERCENT = 50;

    private final World world;

    /** The step at which each current issue began. */
    private final Map<String, Integer> onsets = new HashMap<>();

    private final Set<String> excused = new HashSet<>();
    private int lastUnhealthyStep;
    private int lastCurrentWorkStep;
    private int lastOverloadStep;

    HealthInvariants(World world) {
        this.world = world;
    }

    /** Returns the last step in which the pool was down or reported an issue. */
    int lastUnhealthyStep() {
        return lastUnhealthyStep;
    }

    void onDown() {
        lastUnhealthyStep = world.step();
    }

    /** Notes that health reports the shares that were just rejected. The next tip ends that issue before {@link #check}. */
    void onReportedOverload() {
        lastOverloadStep = world.step();
    }

    void check(List<Issue> issues, boolean hasCurrentWork) {
        if (!issues.isEmpty()) {
            lastUnhealthyStep = world.step();
        }
        if (hasCurrentWork) {
            lastCurrentWorkStep = world.step();
        }
        checkIssuesAreExplained(issues);
        if (world.step() - Math.max(lastCurrentWorkStep, lastUnhealthyStep) >= STALE_STEPS) {
            throw new Violation(Kind.SILENT_LOSS, "miners have no work on the best tip, and health is UP");
        }
        if (world.step() - Math.max(lastUnhealthyStep, lastOverloadStep) >= CREDIT_WINDOW_STEPS
                && world.step() % World.STEPS_PER_HOUR == 0) {
            checkWorkIsValued();
        }
    }

    private void checkIssuesAreExplained(List<Issue> issues) {
        Set<String> current = issues.stream().map(Issue::key).collect(Collectors.toSet());
        onsets.keySet().stream().filter(key -> !current.contains(key)).forEach(key -> world.note("resolved: " + key));
        onsets.keySet().retainAll(current);
        excused.retainAll(current);
        for (Issue issue : issues) {
            if (onsets.putIfAbsent(issue.key(), world.step()) == null) {
                world.note("health: " + issue.key() + " (" + issue.detail() + ")");
            }
            if (excused.contains(issue.key()) || world.excuses().covers(issue)) {
                excused.add(issue.key());
                world.excuses().persists(issue);
            }
        }
        for (Issue issue : issues) {
            boolean isExplained =
                    excused.contains(issue.key()) || world.excuses().covers(issue);
            if (!isExplained && (issue.component().startsWith("outcomes") || persists(issue))) {
                throw new Violation(Kind.UNEXPLAINED_ISSUE, "no fault explains " + issue);
            }
        }
    }

    /** Steps without miners take almost no real time, so a reconnection needs some of its own before it is judged. */
    private boolean persists(Issue issue) {
        if (world.step() - onsets.get(issue.key()) < TRANSIENT_STEPS) {
            return false;
        }
        for (int second = 0; second < RECOVERY_SECONDS; second++) {
            if (SimulatedTime.waitFor(() -> !isReported(issue), REAL_TIME_PER_SECOND)) {
                return false;
            }
            world.time().skip(Duration.ofSeconds(1));
            world.runTimers();
        }
        return true;
    }

    private boolean isReported(Issue issue) {
        return world.host().isUp()
                && world.withIssuesOfSites(Issue.of(world.host().health())).stream()
                        .anyMatch(other -> other.key().equals(issue.key()));
    }

    private void checkWorkIsValued() {
        List<Submission> all = world.fleet().submissions();
        int first = all.size();
        while (first > 0 && all.get(first - 1).step() > world.step() - CREDIT_WINDOW_STEPS) {
            first--;
        }
        all.subList(first, all.size()).stream()
                .collect(Collectors.groupingBy(Submission::miner))
                .forEach((miner, shares) -> {
                    long proven =
                            shares.stream().mapToLong(Submission::provenWork).sum();
                    long valued =
                            shares.stream().mapToLong(Submission::valuedWork).sum();
                    if (shares.size() >= SIGNIFICANT_SHARES && valued * 100 < proven * LEAST_VALUED_PERCENT) {
                        throw new Violation(
                                Kind.SILENT_LOSS,
                                "only " + valued + " of the " + proven + " hashes that " + miner
                                        + " proved in twelve hours earn money, and health is UP; its last share was "
                                        + shares.get(shares.size() - 1));
                    }
                });
    }
}
