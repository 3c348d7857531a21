package io.otedama.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.testkit.Tags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Pools with a continuous backup, which lose their disk or their target. */
class LostDiskScenariosIT extends FixedScenarios {
    @Test
    void lostDisksNeedNothingButRestoreOfContinuousBackup() {
        Result result = simulate(
                1,
                "scheme=pplns,merged=true,accounts=true,names=true,miners=4,continuousBackup=true",
                "14:lost-disk,20:lost-disk-while-paying,40:refund,41:lost-disk,50:lost-disk-while-paying,70:power-loss,80:lost-disk");

        assertThat(result.notes()).anyMatch(note -> note.contains("the pool loses its disk at"));
        assertThat(result.notes()).anyMatch(note -> note.contains("restores the continuous backup"));
        assertThat(result.notes()).noneMatch(note -> note.matches(".*health: (restore|payments|outcomes).*"));
    }

    @Test
    void ownStorageSurvivesCrashesAndTheLossOfOneOrBothDisks() {
        Result result = simulate(
                1,
                "scheme=pplns,continuousBackup=true,ownStorage=true",
                "14:lost-disk,20:lost-disk-while-paying,40:lost-data-directory,44:reorganisation,50:lost-disk-with-block,56:kill-while-paying,70:power-loss,80:empty-volume");

        assertThat(result.notes()).anyMatch(note -> note.contains("the pool loses its disk at"));
        assertThat(result.notes()).anyMatch(note -> note.contains("beside its journal"));
        assertThat(result.notes()).noneMatch(note -> note.matches(".*health: (restore|payments|outcomes).*"));
    }

    @Test
    void blockThatIsLostBeforeItsUploadNeedsNoRemedy() {
        Result result = simulate(
                1, "scheme=prop,continuousBackup=true", "14:lost-disk-with-block,30:lost-disk-with-block,31:kill");

        assertThat(result.notes()).anyMatch(note -> note.contains("the backup lacks block"));
        assertThat(result.notes()).noneMatch(note -> note.matches(".*health: (restore|payments|outcomes).*"));
    }

    @Test
    void rolledBackAndDamagedTargetsAreRepairedBeforeTheDiskIsLost() {
        Result result = simulate(
                1, "scheme=pplns,continuousBackup=true,payoutHours=1", "14:rolled-back-target,60:damaged-target");

        assertThat(result.notes()).anyMatch(note -> note.contains("the target is rolled back"));
        assertThat(result.notes())
                .filteredOn(note -> note.contains("restores the continuous backup"))
                .hasSize(2);
        assertThat(result.notes()).noneMatch(note -> note.matches(".*health: (restore|payments|outcomes).*"));
    }

    @Test
    void staleTargetIsRestoredAsOldCopy() {
        Result result = simulate(
                1, "scheme=pplns,continuousBackup=true,perfectRecords=true", "14:stale-target,90:stale-target");

        assertThat(result.notes()).anyMatch(note -> note.contains("from its own records"));
        assertThat(result.notes())
                .filteredOn(note -> note.contains("approves sheet 1"))
                .hasSize(2);
    }

    @Test
    void outageOfBackupTargetOnlyDelaysPayments() {
        Result result = simulate(
                1,
                "scheme=pplns,continuousBackup=true,operatorSteps=18,payoutHours=1",
                "50:backup-outage,80:lost-disk");

        assertThat(result.notes()).anyMatch(note -> note.contains("BACKUP_BEHIND"));
        assertThat(result.notes()).anyMatch(note -> note.contains("PAYMENTS_AWAIT_BACKUP"));
        assertThat(result.notes()).anyMatch(note -> note.contains("the backup's target is back"));
    }

    @Test
    @Tag(Tags.LONG)
    void aDiskThatIsLostWhileASheetIsOpenLeavesThatSheet() {
        Result result = simulate(
                823485736,
                "backups=false,cluster=false,continuousBackup=true,days=1,http=false,mainnet=false,miners=3,smallCapacity=false,upstreams=false",
                "14:stale-target,20:refund,30:kill-while-paying,40:change-fee,70:lost-disk");

        assertThat(result.notes())
                .filteredOn(note -> note.contains("reads sheet") || note.contains("restores the continuous backup"))
                .last()
                .asString()
                .as("the sheet from before the loss is approved without being read again")
                .contains("restores the continuous backup");
    }
}
