package io.otedama.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.testkit.Tags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Pools that are restored from an old copy, and must not repeat what they have paid since. */
class RestoreScenariosIT extends FixedScenarios {
    @Test
    void mergedMiningPoolPaysOnceDespiteKillsAndRestore() {
        Result result = simulate(
                1,
                RELEASED + "scheme=pplns,merged=true,backups=true,backupHours=12,balancePolling=true,entry=both",
                "14:kill-while-paying,22:power-loss,30:reorganisation,42:refund,62:restore,80:change-scheme");

        assertThat(result.notes()).anyMatch(note -> note.contains("the pool is killed at"));
        assertThat(result.notes()).anyMatch(note -> note.contains("shares a recovered reward: LIST"));
        assertThat(result.notes())
                .filteredOn(note -> note.contains("closes the restore"))
                .hasSize(2);
        assertThat(result.notes()).anyMatch(note -> note.contains("payout book"));
    }

    @Test
    void aLostBlockEndsTheBackupsRoundOnEachCoinAndAtItsSigner() {
        Result result = simulate(
                1,
                "scheme=prop,signer=true,signerFromHour=0,merged=true,miners=3,backups=true,backupHours=12",
                "62:restore");

        assertThat(result.notes()).anyMatch(note -> note.contains("lost blocks before the approval"));
    }

    @Test
    void sharesFromBeforeALateMarkingCountOnEachCoin() {
        Result result = simulate(
                1, "scheme=prop,merged=true,miners=3,backups=true,backupHours=12,lateMarking=true", "62:restore");

        assertThat(result.notes()).anyMatch(note -> note.contains("marks the copy"));
        assertThat(result.notes())
                .filteredOn(note -> note.contains("approves sheet 1"))
                .hasSize(2);
    }

    /** Without a wallet, nothing reports the lost blocks before the next backup is taken and restored. */
    @Test
    @Tag(Tags.LONG)
    void sharesBetweenTwoRestoresCountIfOnlyTheFirstHasLostABlock() {
        Result result = simulate(
                4,
                "scheme=prop,direct=false,payer=operator,miners=3,backups=true,backupHours=6",
                "53:restore,55:restore");

        assertThat(result.notes())
                .filteredOn(note -> note.contains("lost blocks that no wallet shows"))
                .hasSize(1);
    }

    @Test
    void coinbasePayoutsSinceBackupAreNotRepeated() {
        Result result = simulate(
                5,
                "scheme=solo,direct=true,fee=500,payer=operator,miners=2,smallCoinbasePercent=0,backups=true,backupHours=12",
                "35:refund,40:refund,68:restore");

        assertThat(result.notes()).anyMatch(note -> note.contains("a coinbase has paid the lost refund"));
    }

    @Test
    void manualPaymentsSinceTheBackupAreBookedAgainAndNotRepeated() {
        Result result = simulate(
                4, "scheme=pplns,direct=false,payer=operator,miners=2,backups=true,backupHours=12", "80:restore");

        assertThat(result.notes()).anyMatch(note -> note.matches(".*reads sheet 1.*ManualPayment.*"));
        assertThat(result.notes()).anyMatch(note -> note.contains("lost blocks that no wallet shows"));
    }

    @Test
    @Tag(Tags.LONG)
    void releasedProcedureRepeatsManualPaymentsAndRefunds() {
        Result result = simulate(
                4,
                RELEASED + "scheme=pplns,direct=false,payer=operator,miners=2,backups=true,backupHours=12",
                "60:refund,80:restore");

        assertThat(result.notes()).anyMatch(note -> note.contains("repeated a refund"));
        assertThat(result.notes()).anyMatch(note -> note.contains("repeats the booking"));
        assertThat(result.notes()).anyMatch(note -> note.contains("closes the restore"));
    }

    @Test
    void coinFamilyPoolPaysDespiteOverloadAndServerLoss() {
        Result result = simulate(
                1,
                RELEASED + "family=true,scheme=pplns,backups=true,backupHours=12,minersPayFees=true",
                "5:verifier-overload,30:kill-while-paying,62:lost-server,85:deep-reorganisation");

        assertThat(result.notes()).anyMatch(note -> note.contains("by hand"));
    }

    /** The backup has a pending payment, whose input a payment that the backup lacks has spent since. */
    @Test
    @Tag(Tags.LONG)
    void payoutsResumeAfterRestoringAPaymentThatWasCancelledSinceTheBackup() {
        Result result = simulate(
                532930927,
                "scheme=prop,window=1,direct=false,fee=0,miners=8,smallCapacity=true,threshold=500000000,"
                        + "backups=true,backupHours=12,lateRestores=true",
                "42:deep-reorganisation,107:restore");
        assertThat(result.notes()).anyMatch(note -> note.contains("PAYMENT_INPUT_SPENT"));
        assertThat(result.notes()).anyMatch(note -> note.matches(".*cancels payment \\d+ for the sheet"));
    }

    @Test
    @Tag(Tags.LONG)
    void aRestoredPaymentWhoseInputWasStolenIsCancelledAgain() {
        Result result = simulate(
                1,
                "days=2,scheme=pplns,direct=false,miners=2,operatorSteps=18,backups=true,backupHours=24",
                "56:stolen-input,160:restore");

        assertThat(result.notes())
                .filteredOn(note -> note.contains("health: payments: PAYMENT_INPUT_SPENT"))
                .hasSize(2);
        assertThat(result.notes()).anyMatch(note -> note.matches(".*cancels payment \\d+ for the sheet"));
    }

    @Test
    @Tag(Tags.LONG)
    void lostRewardsWaitForTheirSheetThroughALongHostMove() {
        Result result = simulate(
                638725089,
                "days=2,scheme=solo,direct=true,miners=2,threshold=5000000000,operatorSteps=18,backups=true,backupHours=24",
                "206:restore,209:move-host");

        assertThat(result.notes().stream().dropWhile(note -> !note.contains("starts on its new host")))
                .anyMatch(note -> note.contains("FUNDS_REWARDS_UNASSIGNED"))
                .anyMatch(note -> note.contains("approves sheet 1"));
    }
}
