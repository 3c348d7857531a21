package io.otedama.simulation.year;

import io.otedama.simulation.world.World;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * What the operator has to do. An event waits until it is possible, as a withdrawal waits for fees. While there is nothing to do,
 * only the first steps of each day are simulated.
 */
public final class Agenda {
    public static final String RESTART = "restart";
    public static final String MOVE_TO_SIGNER = "move-to-signer";

    private static final int DAILY_STEPS = 2;
    private static final List<Integer> STEPS_AFTER_EVENT = List.of(1, 2, 4, 7, 14);
    private static final int LONGEST_WAIT_STEPS = 20 * World.STEPS_PER_DAY;

    private final World world;
    private final Alarms alarms;
    private final Map<String, Predicate<SplittableRandom>> kinds = new LinkedHashMap<>();
    private final Map<String, Integer> executed = new TreeMap<>();
    private final List<Task> waiting = new ArrayList<>();
    private final List<Sequel> sequels = new ArrayList<>();
    private int busyUntilStep = 3 * World.STEPS_PER_HOUR;
    private int lastEventStep;
    private int reservedUntilStep = -1;

    private record Task(String kind, SplittableRandom random) {}

    private record Sequel(int step, BooleanSupplier isPossible, Runnable action) {}

    public Agenda(World world) {
        this.world = world;
        this.alarms = new Alarms(world);
    }

    Alarms alarms() {
        return alarms;
    }

    void offer(String kind, Consumer<SplittableRandom> event) {
        offer(kind, () -> true, event);
    }

    void offer(String kind, BooleanSupplier isPossible, Consumer<SplittableRandom> event) {
        kinds.put(kind, random -> {
            if (!isPossible.getAsBoolean()) {
                return false;
            }
            world.note("event: " + kind);
            event.accept(random);
            return true;
        });
    }

    /** @param effect what another feature's event notes unless it has found nothing to do; empty if it always acts */
    void adopt(String kind, String effect) {
        Consumer<SplittableRandom> event = world.faults().get(kind);
        kinds.put(kind, random -> {
            int earlier = world.notes().size();
            event.accept(random);
            boolean hasActed =
                    effect.isEmpty() || world.notes().stream().skip(earlier).anyMatch(note -> note.contains(effect));
            if (hasActed) {
                world.note("event: " + kind);
            }
            return hasActed;
        });
    }

    /** Continues an event after some steps, once the pool is up. */
    void after(int steps, Runnable action) {
        after(steps, () -> true, action);
    }

    void after(int steps, BooleanSupplier isPossible, Runnable action) {
        sequels.add(new Sequel(world.step() + steps, isPossible, action));
    }

    boolean hasSequels() {
        return !sequels.isEmpty();
    }

    /** Simulates every step up to this one, and begins no other event meanwhile. */
    void reserveUntil(int step) {
        reservedUntilStep = step;
        busyUntilStep = Math.max(busyUntilStep, step);
    }

    /** Replaces the world's faults with the events that have been offered here. */
    void install() {
        world.faults().clear();
        kinds.keySet()
                .forEach(kind -> world.addFault(kind, random -> {
                    lastEventStep = world.step();
                    waiting.add(new Task(kind, random));
                }));
        world.on(World.Hook.STARTED, this::keepBusy);
        world.on(World.Hook.STEP_ENDED, this::work);
        world.on(World.Hook.FINISHED, () -> {
            String tally = world.choices() + "; events: " + executed + "; never possible: "
                    + waiting.stream().map(Task::kind).toList();
            world.note(tally);
            System.out.println(tally);
        });
    }

    /** A restart follows at once, so that the pool has had no time to see what the operator did. */
    private void work() {
        boolean hasActed = continueOne() || beginOne(kind -> !kind.equals(RESTART));
        hasActed |= world.host().isUp() && beginOne(RESTART::equals);
        if (hasActed) {
            keepBusy();
            alarms.watch();
        }
    }

    private boolean continueOne() {
        Optional<Sequel> due = sequels.stream()
                .filter(sequel -> sequel.step <= world.step() && sequel.isPossible.getAsBoolean())
                .findFirst();
        due.ifPresent(sequel -> {
            sequels.remove(sequel);
            sequel.action.run();
        });
        return due.isPresent();
    }

    private boolean beginOne(Predicate<String> isWanted) {
        for (Task task : List.copyOf(waiting)) {
            if (!world.fleet().isStopped()
                    && world.step() > reservedUntilStep
                    && isWanted.test(task.kind)
                    && kinds.get(task.kind).test(task.random)) {
                waiting.remove(task);
                executed.merge(task.kind, 1, Integer::sum);
                return true;
            }
        }
        return false;
    }

    private void keepBusy() {
        int index = world.choices().random("busy " + world.step()).nextInt(STEPS_AFTER_EVENT.size());
        busyUntilStep = Math.max(busyUntilStep, world.step() + STEPS_AFTER_EVENT.get(index));
    }

    public boolean isUnfinished() {
        boolean isInTime = world.step() < lastEventStep + LONGEST_WAIT_STEPS;
        if (!isInTime && sequels.stream().anyMatch(sequel -> sequel.step < world.step() - World.STEPS_PER_DAY)) {
            throw new AssertionError("an event cannot be finished");
        }
        return !sequels.isEmpty() || (!waiting.isEmpty() && isInTime);
    }

    public int nextStep() {
        int step = world.step();
        boolean isBusy =
                step < busyUntilStep || step % World.STEPS_PER_DAY < DAILY_STEPS - 1 || alarms.awaitsOperator();
        boolean isSettling = world.fleet().isStopped() && !world.hasScheduledActions();
        int next = Math.min(world.nextScheduledStep(), (step / World.STEPS_PER_DAY + 1) * World.STEPS_PER_DAY);
        if (world.host().isUp()) {
            next = isBusy || isSettling
                    ? step
                    : sequels.stream().mapToInt(Sequel::step).reduce(next, Math::min);
        }
        return Math.max(step + 1, next);
    }
}
