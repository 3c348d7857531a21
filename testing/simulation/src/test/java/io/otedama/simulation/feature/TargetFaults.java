package io.otedama.simulation.feature;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.health.HealthCode;
import io.otedama.simulation.time.SimulatedTime;
import io.otedama.simulation.world.CrashImage;
import io.otedama.simulation.world.Issue;
import io.otedama.simulation.world.World;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** A lost disk together with a continuous backup that is, or seems to be, stale, rolled back or damaged. One happens at a time. */
final class TargetFaults {
    /** In this order, a copy of a target that is in use has everything that its newest base needs. */
    private static final List<String> FOLDERS = List.of("base", "chunks", "log", "claims");

    private static final String REPAIR = "BACKUP_INCOMPLETE|BACKUP_UNVERIFIED";

    private final World world;
    private final ContinuousBackups backups;
    private final Path target;
    private final Path snapshot;
    private final UnmarkedCopies unmarked = new UnmarkedCopies();

    /** Ends the current fault, or returns false to be asked again in the next step; null if there is no fault. */
    private BooleanSupplier ending;

    private int stepsLeft;
    private boolean isAbandoned;
    private boolean isDamaged;
    private boolean expectsOpenRestore;

    TargetFaults(World world, ContinuousBackups backups, Path target) {
        this.world = world;
        this.backups = backups;
        this.target = target;
        this.snapshot = world.directory().resolve("target-snapshot");
    }

    void install() {
        offer("stale-target", this::abandon);
        offer("rolled-back-target", this::rollBack);
        offer("damaged-target", this::damage);
        if (world.choices().isChosen("wrongClocks")) {
            offer("lost-disk-to-wrong-clock", this::restoreWithAnotherClock);
        }
        if (UnmarkedCopies.arePossible(world)) {
            unmarked.install(world);
            offer("reverted-host", this::revertHost);
        }
        world.on(World.Hook.STEP_ENDED, this::onStep);
        world.on(World.Hook.STARTED, this::requireOpenRestore);
        Backups.teachRemedies(world);
        Backups.onUnrepeatableChange(world, () -> {
            if (isAbandoned) {
                isAbandoned = false;
                ending = null;
                world.note("the operator deletes the abandoned target");
            }
        });
        world.operator().waitsOn(HealthCode.BACKUP_INCOMPLETE, HealthCode.BACKUP_UNVERIFIED);
        // As after any old copy, the oracle counts the lost blocks of a pool without a wallet as lost.
        world.operator().on(HealthCode.RESTORE_BLOCK_UNCREDITED, issue -> world.restart());
    }

    /** Returns whether the target may still be damaged, so that a lost disk would lose the ledger. */
    boolean isDamaged() {
        return isDamaged;
    }

    private void offer(String name, Consumer<SplittableRandom> fault) {
        world.addFault(name, random -> {
            if (ending == null && world.clock().isSteady() && backups.backUp()) {
                fault.accept(random);
            } else {
                world.note("skipped because the target has another fault, or the clock jumps");
            }
        });
    }

    /** @param steps counts only those in which the pool runs and reaches its target */
    private void endAfter(int steps, BooleanSupplier action) {
        stepsLeft = steps;
        ending = action;
    }

    private void onStep() {
        if (ending == null) {
            return;
        }
        world.after(2, () -> {}); // The run must not end before the fault does.
        if (isDamaged) {
            world.excuses().allow(REPAIR, 1);
        }
        if (!backups.isTargetDown() && --stepsLeft < 0 && backups.canRestartAtOnce() && ending.getAsBoolean()) {
            ending = null;
        }
    }

    /** The pool goes on with another target, and the operator restores the first. */
    private void abandon(SplittableRandom fault) {
        takeSnapshot();
        Runnable rollback = world.oracle().backup();
        world.fire(World.Hook.BACKED_UP);
        isAbandoned = true;
        // Within the hour, only a block reveals the gap.
        boolean blockRevealsGap = backups.findsLostBlocks() && !backups.hasRoutineRequests();
        boolean isShort = blockRevealsGap && fault.nextBoolean();
        int start = world.step();
        long startMillis = world.time().epochMillis();
        endAfter(isShort ? 2 : fault.nextInt(World.STEPS_PER_HOUR + 1, 12 * World.STEPS_PER_HOUR), () -> {
            long apparentSteps = Math.abs(world.time().epochMillis() - startMillis) / World.STEP.toMillis();
            boolean seemsCurrent = Math.min(world.step() - start, apparentSteps) <= World.STEPS_PER_HOUR;
            if (seemsCurrent && !(blockRevealsGap && findBlock())) {
                return false;
            }
            isAbandoned = false;
            Backups.restoreOldCopy(world, rollback, () -> {
                world.setIsolated(false);
                returnToSnapshot();
                world.host().restore(target.toString());
            });
            if (!world.settings().has("wallet")) {
                world.excuses().allow("RESTORE_BLOCK_UNCREDITED", World.STEPS_PER_HOUR);
            }
            expectsOpenRestore = true;
            world.note("the operator restores a target that is " + (world.step() - start) + " steps old");
            return true;
        });
    }

    /** The backup is current, but the new host cannot know that. */
    private void restoreWithAnotherClock(SplittableRandom fault) {
        if (world.clock().isWrong() || !backups.canRestartAtOnce()) {
            world.note("skipped because the clock is already wrong, or the pool could not start");
            return;
        }
        Runnable rollback = world.oracle().backup();
        world.fire(World.Hook.BACKED_UP);
        Backups.restoreOldCopy(world, rollback, () -> {
            world.setIsolated(false);
            if (fault.nextBoolean()) {
                world.clock().setAhead(fault);
            } else {
                world.clock().setBehind(fault);
            }
            world.host().restore(target.toString());
        });
        expectsOpenRestore = true;
    }

    /** A virtual machine returns to a snapshot of all its disks, so the data and its backup agree, and nothing marks them. */
    private void revertHost(SplittableRandom fault) {
        takeSnapshot();
        Path data = world.directory().resolve("data");
        CrashImage image = CrashImage.take(data);
        Runnable rollback = world.oracle().backup();
        world.fire(World.Hook.BACKED_UP);
        isAbandoned = true;
        endAfter(fault.nextInt(2, 3 * World.STEPS_PER_HOUR), () -> {
            isAbandoned = false;
            Backups.restoreOldCopy(world, rollback, () -> {
                world.setIsolated(false);
                returnToSnapshot();
                image.revert();
            });
            unmarked.unmark();
            world.note("the data and its backup are reverted together");
            return true;
        });
    }

    private boolean findBlock() {
        int blocks = world.oracle().blockCount();
        return world.fleet().awaitWork()
                && world.fleet().submitOne(true)
                && world.oracle().blockCount() > blocks
                && world.host().isUp();
    }

    private void requireOpenRestore() {
        if (expectsOpenRestore && world.coin().isCatchingUp()) {
            world.after(1, this::requireOpenRestore); // The pool judges nothing by a wallet that is behind.
        } else if (expectsOpenRestore) {
            expectsOpenRestore = false;
            world.time()
                    .runWithTimers(() -> assertThat(SimulatedTime.waitFor(this::reportsGap, SimulatedTime.PATIENCE))
                            .as("a pool on a stale backup reports the gap")
                            .isTrue());
        }
    }

    private boolean reportsGap() {
        return !world.host().isUp()
                || Issue.of(world.host().health()).stream()
                        .anyMatch(issue -> issue.code().matches("RESTORE_OPEN|PAYMENTS_UNBOOKED"));
    }

    /** Whatever the pool confirms or pays after the rollback must survive. */
    private void rollBack(SplittableRandom fault) {
        takeSnapshot();
        List<Path> claims = objects(target.resolve("claims"));
        endAfter(fault.nextInt(1, 3 * World.STEPS_PER_HOUR), () -> {
            if (!claims.containsAll(objects(target.resolve("claims")))) {
                world.note("the rollback is skipped because the snapshot is from another run");
                return true;
            }
            returnToSnapshot();
            world.note("the target is rolled back");
            world.excuses().allow(REPAIR, 2);
            if (world.choices().isChosen("cluster") || !world.settings().has("wallet") || fault.nextBoolean()) {
                backups.loseDisk();
            } else {
                backups.loseDiskWhilePaying(fault);
            }
            return true;
        });
    }

    /** The pool reads a small base again every hour, and needs no log object for more than a day. */
    private void damage(SplittableRandom fault) {
        String folder = List.of("base", "chunks", "chunks", "log").get(fault.nextInt(4));
        List<Path> objects = objects(target.resolve(folder));
        for (Path object : folder.equals("log") ? List.of(objects.get(fault.nextInt(objects.size()))) : objects) {
            unlessDeleted(() -> {
                byte[] bytes = Files.readAllBytes(object);
                bytes[bytes.length / 2] ^= 1;
                Files.write(object, bytes);
            });
        }
        isDamaged = true;
        world.note("the target is damaged in " + folder);
        endAfter(3 * World.STEPS_PER_HOUR + (folder.equals("log") ? World.STEPS_PER_DAY : 0), () -> {
            isDamaged = false;
            backups.loseDisk();
            return true;
        });
    }

    private void takeSnapshot() {
        if (Files.exists(snapshot)) {
            CrashImage.delete(snapshot);
        }
        for (String folder : FOLDERS) {
            for (Path object : objects(target.resolve(folder))) {
                Path copy = snapshot.resolve(target.relativize(object));
                unlessDeleted(() -> {
                    Files.createDirectories(copy.getParent());
                    Files.copy(object, copy);
                });
            }
        }
    }

    private void returnToSnapshot() {
        Path discarded = world.directory().resolve("discarded-target");
        Funds.move(target, discarded);
        Funds.move(snapshot, target);
        CrashImage.delete(discarded);
    }

    private static List<Path> objects(Path folder) {
        List<Path> objects = new ArrayList<>();
        unlessDeleted(() -> {
            try (var entries = Files.list(folder)) {
                entries.sorted()
                        .forEach(entry -> objects.addAll(Files.isDirectory(entry) ? objects(entry) : List.of(entry)));
            }
        });
        return objects;
    }

    private interface FileAction {
        void run() throws IOException;
    }

    private static void unlessDeleted(FileAction action) {
        try {
            action.run();
        } catch (NoSuchFileException e) {
            // The running pool has just deleted what it no longer needs.
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
