package io.otedama.storage.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.otedama.chain.SeededRandom;
import io.otedama.error.JournalException;
import io.otedama.spi.CorrectionRecord;
import io.otedama.spi.PoolClock;
import io.otedama.storage.journal.FaultyDisk.Fault;
import io.otedama.testkit.Tags;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Fails each disk operation in turn and simulates power losses at arbitrary instants. Every acknowledged record must
 * survive. A normal build runs one case in five; the {@code long-runs} profile runs all.
 */
class DiskFaultIT {
    private static final int BATCHES = 30;
    private static final int STEP = SeededRandom.rounds(5, 1);
    private static final int FIRST = SeededRandom.forTest(DiskFaultIT.class).nextInt(STEP);
    private static final Durability INTERVAL = Durability.every(Durability.MAX_WINDOW);

    @ParameterizedTest
    @EnumSource(Fault.class)
    void noAcknowledgedRecordIsLostWhenAnyOperationFails(Fault fault) {
        long n = 1L + FIRST - STEP;
        boolean fired = true;
        while (fired) {
            n += STEP;
            FaultyDisk disk = new FaultyDisk(new Random(n));
            JournalWorkload workload = new JournalWorkload(disk, new Random(1));
            fired = runTwiceWithFault(disk, workload, n, fault, JournalWorkload.SMALL);
        }
        assertThat(n).as("operations of a whole life").isGreaterThan(100);
    }

    /** Opens and uses the journal twice. The fault may occur in either run, including during recovery. */
    private static boolean runTwiceWithFault(
            FaultyDisk disk, JournalWorkload workload, long n, Fault fault, JournalConfig config) {
        String description = fault + " at operation " + n;
        disk.failAt(n, fault);
        try {
            for (int run = 1; run <= 2; run++) {
                FileJournal journal = runOnce(disk, workload, config);
                if (journal != null && run == 1) {
                    journal.close();
                }
            }
            boolean fired = disk.fired();
            disk.powerLoss();
            FileJournal last = disk.openJournal(config, workload.clock);
            workload.check(last);
            workload.run(last, 2);
            workload.check(last);
            last.close();
            return fired;
        } catch (RuntimeException | AssertionError e) {
            return fail(description, e);
        }
    }

    /** Opens the journal and runs the workload. Returns null if the power fails before the journal is open. */
    private static @Nullable FileJournal runOnce(FaultyDisk disk, JournalWorkload workload, JournalConfig config) {
        FileJournal journal = null;
        while (journal == null && !disk.isPoweredOff()) {
            disk.freeUpSpace();
            journal = tryOpen(disk, workload, config);
        }
        if (journal != null) {
            workload.run(journal, BATCHES);
            if (!disk.isPoweredOff()) {
                workload.check(journal);
            }
            journal.abandon();
        }
        return journal;
    }

    private static @Nullable FileJournal tryOpen(FaultyDisk disk, JournalWorkload workload, JournalConfig config) {
        try {
            return disk.openJournal(config, workload.clock);
        } catch (JournalDamagedException e) {
            throw e;
        } catch (JournalException e) {
            return null;
        }
    }

    @Test
    @Tag(Tags.SLOW)
    void acknowledgedRecordsSurviveRandomPowerLosses() {
        for (int round = FIRST; round < 300; round += STEP) {
            long seed = 7_000L + round;
            runThroughPowerLosses(seed, JournalWorkload.SMALL, false);
        }
    }

    @Test
    @Tag(Tags.SLOW)
    void weakerDurabilityModesLoseOnlyTheTail() {
        for (int round = FIRST; round < 100; round += STEP) {
            JournalConfig os = JournalWorkload.SMALL.withDurability(Durability.OPERATING_SYSTEM);
            JournalConfig interval = JournalWorkload.SMALL.withDurability(INTERVAL);
            runThroughPowerLosses(9_000 + round, round % 2 == 0 ? os : interval, true);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void explicitlyForcedRecordsSurvivePowerLossInEveryMode(long seed) {
        for (Durability mode : List.of(Durability.OPERATING_SYSTEM, INTERVAL, Durability.EVERY_BATCH)) {
            FaultyDisk disk = new FaultyDisk(new Random(seed));
            JournalConfig config = JournalWorkload.SMALL.withDurability(mode);
            FileJournal journal = disk.openJournal(config, PoolClock.system());
            for (int i = 0; i < 50; i++) {
                journal.append(TestRecord.of(i, 100));
                journal.flush();
            }
            journal.force();
            journal.abandon();
            disk.powerLoss();
            try (FileJournal reopened = disk.openJournal(config, PoolClock.system())) {
                assertThat(reopened.durableSequence()).as("%s", mode).isEqualTo(50);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void batchWithMoneyRecordInTheMiddleSurvivesPowerLossInWeakerModes(long seed) {
        ByteBuffer bytes = ByteBuffer.allocate(256).order(ByteOrder.LITTLE_ENDIAN);
        for (Durability mode : List.of(Durability.OPERATING_SYSTEM, INTERVAL)) {
            FaultyDisk disk = new FaultyDisk(new Random(seed));
            JournalConfig config = JournalWorkload.SMALL.withDurability(mode);
            FileJournal journal = disk.openJournal(config, PoolClock.system());
            journal.append(TestRecord.of(1, 1_000));
            journal.append(new CorrectionRecord().encode(bytes, 0, 10_000, "pool:fee", "alice", "test"));
            journal.append(TestRecord.of(3, 1_000));
            journal.flush();
            journal.abandon();
            disk.powerLoss();
            try (FileJournal reopened = disk.openJournal(config, PoolClock.system())) {
                assertThat(reopened.durableSequence()).as("%s", mode).isEqualTo(3);
            }
        }
    }

    @Test
    void harnessDetectsDiskThatIgnoresFsync() {
        int lossesDetected = 0;
        for (int round = 0; round < 20; round++) {
            try {
                Random random = new Random(round);
                FaultyDisk disk = new FaultyDisk(random);
                disk.ignoresForce = true;
                runWithRandomFaults(disk, random, JournalWorkload.SMALL, false);
            } catch (RuntimeException | AssertionError e) {
                lossesDetected++;
            }
        }
        assertThat(lossesDetected).as("rounds in which a loss was noticed").isGreaterThan(15);
    }

    private static void runThroughPowerLosses(long seed, JournalConfig config, boolean mayLoseTail) {
        Random random = new Random(seed);
        try {
            runWithRandomFaults(new FaultyDisk(random), random, config, mayLoseTail);
        } catch (RuntimeException | AssertionError e) {
            fail("seed " + seed, e);
        }
    }

    private static void runWithRandomFaults(FaultyDisk disk, Random random, JournalConfig config, boolean mayLoseTail) {
        JournalWorkload workload = new JournalWorkload(disk, random);
        for (int run = 0; run < 6; run++) {
            if (random.nextBoolean()) {
                Fault first = Fault.values()[random.nextInt(3)];
                disk.beforeOperation = secondFault(disk, random);
                disk.failAt(1 + random.nextInt(60), first);
            } else {
                disk.failAt(1 + random.nextInt(100), Fault.POWER);
            }
            FileJournal journal = runOnce(disk, workload, config);
            if (random.nextInt(3) == 0 && journal != null && !disk.isPoweredOff()) {
                close(journal, mayLoseTail);
            }
            if (random.nextBoolean() && !disk.isPoweredOff()) {
                killAndCheck(disk, workload, config);
            }
            disk.powerLoss();
            disk.beforeOperation = n -> {};
            FileJournal found = disk.openJournal(config, workload.clock);
            if (mayLoseTail) {
                workload.checkPrefix(found);
            } else {
                workload.check(found);
            }
            found.close();
        }
    }

    /**
     * Closes the journal. This may fail only in modes that acknowledge records before the fsync, and the error then
     * names the records at risk.
     */
    private static void close(FileJournal journal, boolean mayLoseTail) {
        try {
            journal.close();
        } catch (JournalException e) {
            assertThat(mayLoseTail).as("a close fails: %s", e).isTrue();
            assertThat(e).hasMessageContaining("their fsync failed");
        }
    }

    /** A kill loses nothing that was written, and whatever the next start finds must be durable from then on. */
    private static void killAndCheck(FaultyDisk disk, JournalWorkload workload, JournalConfig config) {
        disk.kill();
        FileJournal found = tryOpen(disk, workload, config);
        if (found != null) {
            workload.check(found);
            found.abandon();
        }
    }

    /** Returns a hook that cuts the power within a few operations after the first fault. */
    private static LongConsumer secondFault(FaultyDisk disk, Random random) {
        int after = 1 + random.nextInt(40);
        boolean[] armed = {false};
        return n -> {
            if (disk.fired() && !armed[0]) {
                armed[0] = true;
                disk.failAt(after, Fault.POWER);
            }
        };
    }

    @ParameterizedTest
    @Tag(Tags.SLOW)
    @EnumSource(
            value = Fault.class,
            names = {"FAIL", "TEAR", "FULL"})
    void unsyncedRecordsAreRewrittenAfterFault(Fault fault) {
        assertRewritesUnsyncedRecords(fault, JournalWorkload.SMALL.withDurability(INTERVAL));
        assertRewritesUnsyncedRecords(fault, JournalWorkload.SMALL.withDurability(Durability.OPERATING_SYSTEM));
    }

    private static void assertRewritesUnsyncedRecords(Fault fault, JournalConfig config) {
        boolean fired = true;
        for (long n = 1; fired; n++) {
            FaultyDisk disk = new FaultyDisk(new Random(n));
            JournalWorkload workload = new JournalWorkload(disk, new Random(2));
            disk.failAt(n, fault);
            try (FileJournal journal = openWithRetry(disk, workload, config)) {
                for (int i = 0; i < 10; i++) {
                    workload.run(journal, 3);
                    journal.forceAcknowledged();
                }
                workload.check(journal);
                disk.freeUpSpace();
                workload.clock.advance(Duration.ofSeconds(1));
                journal.forceAcknowledged();
                fired = disk.fired();
            } catch (AssertionError e) {
                fail(fault + " at operation " + n, e);
            }
            disk.powerLoss();
            try (FileJournal journal = disk.openJournal(config, workload.clock)) {
                workload.check(journal);
            } catch (RuntimeException | AssertionError e) {
                fail(fault + " at operation " + n, e);
            }
        }
    }

    private static FileJournal openWithRetry(FaultyDisk disk, JournalWorkload workload, JournalConfig config) {
        FileJournal first = tryOpen(disk, workload, config);
        disk.freeUpSpace();
        return first == null ? disk.openJournal(config, workload.clock) : first;
    }
}
