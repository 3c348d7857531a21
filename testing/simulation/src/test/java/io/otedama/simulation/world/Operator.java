package io.otedama.simulation.world;

import io.otedama.error.PoolException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * The pool's operator, who knows nothing but what health reports and does exactly what its remedies say. Features teach
 * the operator how to carry out each remedy. A remedy that nobody has taught fails the simulation.
 */
public final class Operator {
    private final World world;
    private final List<Procedure> procedures = new ArrayList<>();
    private final int reactionSteps;

    /** The step at which each current issue was first seen, or last acted on. */
    private final Map<String, Integer> waitingSince = new HashMap<>();

    private record Procedure(Pattern remedy, Consumer<Issue> action) {}

    Operator(World world) {
        this.world = world;
        this.reactionSteps = world.choices().pick("operatorSteps", List.of(2, 6, 18));
    }

    /** Teaches what to do for each remedy in which this regular expression is found. */
    public void on(String remedy, Consumer<Issue> action) {
        procedures.add(new Procedure(Pattern.compile(remedy), action));
    }

    /** Teaches a remedy that books what a reconciliation sheet would, and so is not followed while one is open. */
    public void onUnlessReconciling(String remedy, Consumer<Issue> action) {
        on(remedy, issue -> {
            if (!world.restores().awaitsSheet(world.coinOf(issue))) {
                action.accept(issue);
            }
        });
    }

    /** Teaches remedies that say to wait, or to repair something that the simulation repairs when its fault ends. */
    public void waitsOn(String... remedies) {
        for (String remedy : remedies) {
            on(remedy, issue -> {});
        }
    }

    public int reactionSteps() {
        return reactionSteps;
    }

    public void respondTo(List<Issue> issues) {
        waitingSince.keySet().retainAll(issues.stream().map(Issue::key).toList());
        for (Issue issue : issues) {
            int since = waitingSince.computeIfAbsent(issue.key(), key -> world.step());
            if (world.step() - since >= reactionSteps && world.host().isUp()) {
                waitingSince.put(issue.key(), world.step());
                follow(issue);
            }
        }
    }

    /** Carries out an issue's remedy now. */
    public void follow(Issue issue) {
        List<Procedure> matching = procedures.stream()
                .filter(procedure -> procedure.remedy.matcher(issue.remedy()).find())
                .toList();
        if (matching.isEmpty()) {
            throw new AssertionError("the operator does not know how to follow the remedy of " + issue);
        }
        matching.forEach(procedure -> attempt(() -> procedure.action.accept(issue)));
    }

    /** Makes a request that the pool may reject for now, and returns whether it succeeded. */
    public boolean attempt(Runnable request) {
        world.fire(World.Hook.BEFORE_INTERVENTION);
        try {
            request.run();
            return true;
        } catch (CompletionException | PoolException e) {
            world.note("the pool rejects the operator's request: " + e.getMessage());
            return false;
        }
    }
}
