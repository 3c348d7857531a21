package io.otedama.simulation.feature;

import io.otedama.health.HealthCode;
import io.otedama.simulation.world.CrashImage;
import io.otedama.simulation.world.Feature;
import io.otedama.simulation.world.World;
import java.util.List;
import java.util.function.IntPredicate;

/** Regular backups of the running pool, and the loss of its data directory. */
public final class Backups implements Feature {
    private static final int UNMARKED_STEPS = 3;

    private final UnmarkedCopies unmarked = new UnmarkedCopies();
    private World world;
    private String directory;

    /** Makes the oracle forget what the newest backup lacks; null before the first backup. */
    private Runnable rollback;

    @Override
    public void install(World newWorld) {
        world = newWorld;
        if (!world.choices().chance("backups", 50)) {
            return;
        }
        directory = world.directory().resolve("backups").toString();
        int intervalSteps = World.STEPS_PER_HOUR * world.choices().pick("backupHours", List.of(6, 12, 24));
        IntPredicate isBackupDue = step -> step % intervalSteps == intervalSteps / 2;
        world.on(World.Hook.AFTER_MINING, () -> {
            if (isBackupDue.test(world.step())) {
                backUp();
            }
        });
        if (!world.choices().chance("lateMarking", 0)
                && UnmarkedCopies.arePossible(world)
                && world.choices().chance("unmarkedCopies", 40)) {
            unmarked.install(world);
        }
        teachRemedies(world);
        onUnrepeatableChange(world, this::backUp);
        world.addFault("restore", fault -> restore());
        if (world.choices().chance("lateRestores", 40)) {
            // Just before the next backup, the newest one lacks the most credits and payments
            world.aimFault(
                    "restore",
                    step -> step > intervalSteps
                            && isBackupDue.test(step + 1)
                            && world.choices().random("late restore " + step).nextBoolean());
        }
    }

    private void backUp() {
        world.host().backUp(directory);
        rollback = world.oracle().backup();
        world.fire(World.Hook.BACKED_UP);
    }

    private void restore() {
        if (rollback != null) {
            restoreOldCopy(world, rollback, () -> world.host().restore(directory));
            if (world.choices().isChosen("lateMarking")) {
                markLate();
            } else if (world.choices().isChosen("unmarkedCopies")) {
                unmarked.unmark();
            }
        } else {
            world.note("there is no backup to restore yet");
        }
    }

    /** Lets miners work on a copy that the pool takes for current, as one made with rsync. */
    private void markLate() {
        CrashImage.delete(UnmarkedCopies.marker(world));
        world.after(UNMARKED_STEPS, () -> {
            world.note("the operator marks the copy");
            world.host().stop();
            UnmarkedCopies.mark(world);
        });
    }

    static void teachRemedies(World world) {
        // The oracle's bounds allow for what such a deduction takes
        world.operator().waitsOn(HealthCode.RESTORE_COINBASES_ESTIMATED);
    }

    /** Runs an action whenever an older copy could no longer be restored without a loss that the manual lists. */
    static void onUnrepeatableChange(World world, Runnable action) {
        world.on(World.Hook.BOOKED_BY_HAND, () -> {
            // A coinbase could pay the balance before the booking is repeated, and only a sheet waits for regional work
            if (world.choices().isChosen("direct")
                    || (world.choices().isChosen("regions") && !world.restores().usesSheet())) {
                action.run();
            }
        });
        world.on(World.Hook.WALLET_ADDED, action);
        world.on(World.Hook.BEFORE_REGION_LOSS, action);
    }

    static void restoreOldCopy(World world, Runnable rollback, Runnable restore) {
        world.fire(World.Hook.BEFORE_RESTORE);
        world.host().stop();
        restore.run();
        rollback.run();
        world.excuses()
                .allow("RESTORE_OPEN|PAYMENTS_UNBOOKED|PAYMENT_PAYEES_UNKNOWN|^earnings", 2 * World.STEPS_PER_DAY);
        if (world.choices().isChosen("direct") && !world.settings().has("wallet")) {
            world.excuses().allow("RESTORE_COINBASES_ESTIMATED", World.STEPS_PER_DAY);
        }
        world.fire(World.Hook.RESTORED);
        world.fire(World.Hook.DISK_REPLACED);
    }
}
