package io.otedama.simulation.world;

import io.otedama.error.PoolException;
import io.otedama.health.HealthCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The pool's operator, who knows nothing but what health reports and does exactly what its remedies say. Features teach
 * the operator how to carry out the remedy of each code. A code that nobody has taught fails the simulation.
 */
public final class Operator {
    private final World world;
    private final List<Procedure> procedures = new ArrayList<>();
    private final List<Predicate<Issue>> exceptions = new ArrayList<>();
    private final int reactionSteps;

    /** The step at which each current issue was first seen, or last acted on. */
    private final Map<String, Integer> waitingSince = new HashMap<>();

    private Optional<Consumer<Issue>> sheetProcedure = Optional.empty();

    private record Procedure(Set<HealthCode> codes, Consumer<Issue> action) {}

    Operator(World world) {
        this.world = world;
        this.reactionSteps = world.choices().pick("operatorSteps", List.of(2, 6, 18));
    }

    /** Teaches how to carry out the remedy of an issue. */
    public void on(HealthCode code, Consumer<Issue> action) {
        on(Set.of(code), action);
    }

    public void on(Set<HealthCode> codes, Consumer<Issue> action) {
        procedures.add(new Procedure(codes, action));
    }

    /** Teaches a remedy that replaces the usual ones whenever it returns true, because the operator's own records say more. */
    public void instead(HealthCode code, Predicate<Issue> action) {
        exceptions.add(issue -> issue.isAnyOf(Set.of(code)) && action.test(issue));
    }

    /** Teaches what to do, instead of the usual remedy, about an issue that waits for a reconciliation sheet. */
    public void onSheetRequest(Consumer<Issue> action) {
        sheetProcedure = Optional.of(action);
    }

    /** Teaches a remedy that books what a reconciliation sheet would, and so is not followed while one is open. */
    public void onUnlessReconciling(HealthCode code, Consumer<Issue> action) {
        onUnlessReconciling(Set.of(code), action);
    }

    public void onUnlessReconciling(Set<HealthCode> codes, Consumer<Issue> action) {
        on(codes, issue -> {
            if (!world.restores().awaitsSheet(world.coinOf(issue))) {
                action.accept(issue);
            }
        });
    }

    /** Teaches remedies that say to wait, or to repair something that the simulation repairs when its fault ends. */
    public void waitsOn(HealthCode... codes) {
        on(Set.of(codes), issue -> {});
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
        if (issue.awaitsSheet() && sheetProcedure.isPresent()) {
            attempt(() -> sheetProcedure.get().accept(issue));
            return;
        }
        if (exceptions.stream().anyMatch(exception -> exception.test(issue))) {
            return;
        }
        List<Procedure> matching = procedures.stream()
                .filter(procedure -> issue.isAnyOf(procedure.codes))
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
