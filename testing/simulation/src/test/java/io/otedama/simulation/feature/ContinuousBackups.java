package io.otedama.simulation.feature;

import io.otedama.health.HealthCode;
import io.otedama.simulation.oracle.Terms;
import io.otedama.simulation.world.Coin;
import io.otedama.simulation.world.Coin.PaymentStage;
import io.otedama.simulation.world.Feature;
import io.otedama.simulation.world.OwnStorageHost;
import io.otedama.simulation.world.World;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * A continuous backup to a directory. The loss of the pool's disk excuses nothing, and has no remedy but a restore. An outage of
 * the target lasts until the operator acts or another fault happens.
 */
public final class ContinuousBackups implements Feature {
    private World world;
    private TargetFaults targetFaults;
    private Path target;
    private Path detached;
    private volatile boolean isDiskLost;
    private boolean isTargetDown;

    @Override
    public void install(World newWorld) {
        world = newWorld;
        if (world.choices().isChosen("backups") || !world.choices().chance("continuousBackup", 70)) {
            if (world.choices().isChosen("mainnet")) {
                world.settings().set("backup", "none");
            }
            return;
        }

        target = world.directory().resolve("target");
        detached = world.directory().resolve("detached-target");
        try {
            Files.createDirectory(target);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        world.settings().section("backup").put("to", target.toString());
        world.settings().section("backup").put("sameDevice", true);
        world.settings().section("backup").put("interval", 1); // A restored pool waits that long in real time.
        if (world.choices().chance("encryptedBackup", 50)) {
            world.settings().section("backup").put("key", "ab".repeat(32));
        }
        // The manual payer uses commands, which cannot reach an application's journal.
        if (!world.choices().isChosen("cluster")
                && !world.settings().has("manualPayments")
                && world.choices().chance("ownStorage", 30)) {
            OwnStorageHost host = new OwnStorageHost(world, target);
            world.setHost(host);
            world.addFault("lost-data-directory", fault -> loseDataDirectory(host));
        }
        world.onIsolation(this::setDetached);
        world.on(World.Hook.STARTED, this::backUp);
        world.on(World.Hook.BEFORE_START, this::restoreIfLost);

        targetFaults = new TargetFaults(world, this, target);
        targetFaults.install();
        world.on(World.Hook.STEP_ENDED, this::awaitUpkeep);
        world.addFault("lost-disk", fault -> loseDisk());
        if (!world.choices().isChosen("cluster")) {
            world.addFault("lost-disk-while-paying", this::loseDiskWhilePaying);
        }
        if (findsLostBlocks()) {
            world.addFault("lost-disk-with-block", fault -> loseDiskWithBlock());
        }
        if (!world.choices().isChosen("cluster") && !hasRoutineRequests()) {
            world.addFault("backup-outage", fault -> beginOutage());
            world.on(World.Hook.BEFORE_INTERVENTION, this::endOutage);
            world.operator().waitsOn(HealthCode.BACKUP_BEHIND, HealthCode.PAYMENTS_AWAIT_BACKUP);
        }
    }

    /** A base and its proof take real seconds, in which simulated hours would pass and make the backup look late. */
    private void awaitUpkeep() {
        if (!isTargetDown) {
            world.time().awaitQueuedTasks("otedama-backup-base");
        }
    }

    boolean findsLostBlocks() {
        return Stream.of("cluster", "regions", "upstreams", "merged", "family").noneMatch(world.choices()::isChosen);
    }

    boolean isTargetDown() {
        return isTargetDown;
    }

    /** A pool that starts more than an hour from its last record, by its own clock, is an old copy. */
    boolean canRestartAtOnce() {
        return world.isReachable(world.coin())
                && world.fleet().hasWorkingSource()
                && world.clock().isSteady();
    }

    private boolean mayLoseDisk() {
        if (canRestartAtOnce() && !targetFaults.isDamaged()) {
            return true;
        }
        world.note("the disk is not lost, because the target is damaged or would be stale at the next start");
        return false;
    }

    /** Neither the simulated application nor the manual payer repeats a request that is not backed up. */
    boolean hasRoutineRequests() {
        return world.choices().isChosen("accounts") || world.settings().has("manualPayments");
    }

    private void beginOutage() {
        isTargetDown = true;
        setDetached(true);
        world.excuses()
                .allow(
                        "BACKUP_BEHIND|PAYMENTS_AWAIT_BACKUP|^outcomes/payment",
                        world.operator().reactionSteps() + 2);
    }

    private void endOutage() {
        if (isTargetDown) {
            isTargetDown = false;
            setDetached(false);
            world.note("the backup's target is back");
        }
    }

    /** A killed pool goes on until it is closed, and must not upload meanwhile. */
    private synchronized void setDetached(boolean isDetached) {
        try {
            if (isDetached && Files.exists(target)) {
                Files.move(target, detached);
            } else if (!isDetached && Files.exists(detached)) {
                Files.move(detached, target);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Simulated time must not jump while the first base is written, or the backup would look late. */
    boolean backUp() {
        return world.operator()
                .attempt(() ->
                        world.poolCoin(world.coin()).treasury().operatorLedger().awaitBackup());
    }

    /** Loses the shares since the last upload too, unless an upstream pool would pay for them. */
    void loseDisk() {
        if (!mayLoseDisk() || !backUp()) {
            return;
        }
        Runnable rollback = () -> {};
        if (!world.choices().isChosen("upstreams")) {
            rollback = world.oracle().currentBackup();
            int blocks = world.oracle().blockCount();
            setDetached(true);
            world.fleet().mine();
            if (world.oracle().blockCount() > blocks && world.host().isUp()) { // The pool uploads a block at once.
                setDetached(false);
                backUp();
                rollback = () -> {};
            }
        }
        if (world.choices().isChosen("cluster")) {
            world.setIsolated(true);
        } else {
            world.host().kill();
        }
        isDiskLost = true;
        restoreIfLost();
        rollback.run();
    }

    /** The application's journal survives, so even the shares that were not uploaded must be paid. */
    private void loseDataDirectory(OwnStorageHost host) {
        if (!mayLoseDisk() || !backUp()) {
            return;
        }
        setDetached(true);
        world.fleet().mine();
        host.kill();
        host.stop();
        host.restoreDataDirectory();
        world.note("the application restores the data directory beside its journal");
    }

    /** The restored pool must find the block in the chain, and divide it as if the backup's last share had found it. */
    private void loseDiskWithBlock() {
        Terms terms = world.oracle().terms();
        if (terms.direct()
                || terms.scheme() == Terms.Scheme.SOLO
                || !world.isReachable(world.coin())
                || !world.fleet().awaitWork()
                || !world.fleet().submitOne(false)) {
            world.note("skipped because the reward depends on the lost finder, or nobody can mine");
            return;
        }
        if (!mayLoseDisk() || !backUp()) {
            return;
        }
        Runnable rollback = world.oracle().currentBackup();
        String parent = world.coin().tip();
        setDetached(true);
        world.fleet().submitOne(true);
        String block = world.coin().tip();
        world.host().kill();
        isDiskLost = true;
        restoreIfLost();
        rollback.run();
        if (!block.equals(parent)) {
            world.oracle().found(world.coin(), block);
            world.note("the backup lacks block " + block);
        }
    }

    void loseDiskWhilePaying(SplittableRandom fault) {
        PaymentStage stage = PaymentStage.values()[fault.nextInt(PaymentStage.values().length)];
        Coin coin = world.coins().get(fault.nextInt(world.coins().size()));
        coin.onNextPayment(stage, () -> {
            if (world.host().isUp() && mayLoseDisk()) {
                isDiskLost = true;
                world.host().kill();
                world.note("the pool loses its disk at " + stage);
            }
        });
    }

    private void restoreIfLost() {
        if (isDiskLost) {
            isDiskLost = false;
            world.host().stop();
            world.setIsolated(false);
            world.host().restore(target.toString());
            world.note("the operator restores the continuous backup");
            world.fire(World.Hook.DISK_REPLACED);
        }
    }
}
