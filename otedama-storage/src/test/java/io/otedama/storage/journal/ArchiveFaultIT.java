package io.otedama.storage.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.otedama.storage.journal.FaultyDisk.Fault;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Fails each disk operation in turn while segments are archived, followed by a kill or a power loss. No record may be
 * lost.
 */
@Tag(Tags.SLOW)
class ArchiveFaultIT {
    private static final int BATCHES = 40;

    @ParameterizedTest
    @EnumSource(Fault.class)
    void noRecordIsLostWhenAnyArchivingOperationFails(Fault fault) {
        boolean fired = true;
        for (long n = 1; fired; n++) {
            for (boolean powerLoss : new boolean[] {true, false}) {
                try {
                    fired = archiveWithFault(fault, n, powerLoss);
                } catch (IOException | RuntimeException | AssertionError e) {
                    fail(fault + " at operation " + n + (powerLoss ? ", then a power loss" : ", then a kill"), e);
                }
            }
        }
    }

    private static boolean archiveWithFault(Fault fault, long n, boolean powerLoss) throws IOException {
        FaultyDisk disk = new FaultyDisk(new Random(n));
        JournalWorkload workload = new JournalWorkload(disk, new Random(1));
        FileJournal journal = disk.openJournal(JournalWorkload.SMALL, workload.clock);
        workload.run(journal, BATCHES);
        disk.failAt(n, fault);
        try {
            journal.archiveNow(Long.MAX_VALUE);
        } catch (IOException e) {
            assertThat(disk.fired()).as("%s", e).isTrue();
        }
        boolean fired = disk.fired();
        if (!disk.isPoweredOff()) {
            workload.check(journal);
        }
        journal.abandon();
        if (powerLoss) {
            disk.powerLoss();
        } else {
            disk.kill();
        }
        try (FileJournal reopened = disk.openJournal(JournalWorkload.SMALL, workload.clock)) {
            workload.check(reopened);
            reopened.archiveNow(Long.MAX_VALUE);
            workload.check(reopened);
            workload.run(reopened, 2);
            workload.check(reopened);
        }
        List<String> names = disk.list();
        assertThat(names).noneMatch(name -> name.endsWith(Segment.TEMP_SUFFIX));
        assertThat(names.stream().filter(Segment::isArchiveName)).hasSizeGreaterThan(3);
        assertThat(names.stream().filter(Segment::isSegmentName)).hasSizeLessThan(4);
        return fired;
    }
}
