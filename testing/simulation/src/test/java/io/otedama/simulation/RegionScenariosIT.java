package io.otedama.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.testkit.Tags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pools with regional servers. */
class RegionScenariosIT extends FixedScenarios {
    @Test
    void workThatAnOutageOrARestoreMovesToALaterFeeIsReported() {
        Result result = simulate(
                1,
                "scheme=pplns,regions=true,regionalServers=2,maxLagHours=0,miners=5,dustMiner=false,hardwareFloor=false,declaredMinimum=false,backups=true,backupHours=12",
                "6:change-fee,12:broker-outage,16:change-fee,17:change-fee,60:change-scheme,66:restore,80:change-fee");

        assertThat(result.notes()).anyMatch(note -> note.contains("REGION_REPRICED"));
        assertThat(result.notes()).anyMatch(note -> note.contains("REGION_RESTORE_UNREVIEWED"));
    }

    @Test
    void aSecondMainPoolHoldsBothCoinsUntilTheOperatorDecides() {
        Result result = simulate(
                1,
                "scheme=pplns,merged=true,regions=true,regionalServers=1,miners=2",
                "20:second-main-pool,22:kill,40:node-outage,70:node-outage");

        assertThat(result.notes())
                .filteredOn(note -> note.contains("ends the pool's hold"))
                .hasSize(2);
    }

    @Test
    @Tag(Tags.LONG)
    void aSettlementOfRegionalBlocksThatWereDividedAgainCanBeRepeated() {
        Result result = simulate(
                1,
                RELEASED
                        + "scheme=tides,fee=0,miners=3,accounts=true,names=true,miner-1=settled,miner-2=settled,miner-3=settled,"
                        + "regions=true,regionalServers=1,backups=true,backupHours=24",
                "130:restore");

        assertThat(result.notes()).anyMatch(note -> note.contains("for the regional blocks of"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"scheme=pplns,merged=true", "scheme=fpps,accounts=true,names=true,miner-5=name,lastSignUpHour=7"
            })
    void regionalSharesArePaidOnceAlthoughTheMainPoolIsRestoredAfterPayingThem(String scheme) {
        Result result = simulate(
                1,
                scheme
                        + ",regions=true,regionalServers=2,maxLagHours=1,miners=5,dustMiner=false,hardwareFloor=false,declaredMinimum=false,"
                        + "backups=true,backupHours=12",
                "6:lost-topics,8:region-restore,12:broker-outage,14:region-kill,76:restore,92:region-wipe");

        assertThat(result.notes()).anyMatch(note -> note.contains("MAIN_POOL_NO_CONTACT"));
        assertThat(result.notes()).anyMatch(note -> note.contains("are booked again"));
        assertThat(result.notes()).anyMatch(note -> note.matches(".*reads sheet 1.* and [1-9]\\d* transactions.*"));
        assertThat(result.notes()).anyMatch(note -> note.contains("the operator accepts the loss"));
    }

    @Test
    @Tag(Tags.LONG)
    void workOfAServerThatWasGivenUpOpensASecondSheet() {
        Result result = simulate(
                529122321,
                "scheme=pplns,miners=3,regions=true,regionalServers=1,maxLagHours=0,impatient=true,perfectRecords=true,backups=true,backupHours=12",
                "62:broker-outage,64:restore");

        assertThat(result.notes()).anyMatch(note -> note.contains("stops waiting for"));
        assertThat(result.notes()).anyMatch(note -> note.contains("approves sheet 2"));
    }

    @Test
    @Tag(Tags.LONG)
    void workThatArrivesAfterTheNextRestoreIsTakenBackOnItsSheet() {
        Result result = simulate(
                1559444630,
                "scheme=tides,mainnet=true,miners=4,regions=true,maxLagHours=0,impatient=true,backups=true,backupHours=6",
                "30:broker-outage,32:restore,58:restore");

        assertThat(result.notes()).anyMatch(note -> note.matches(".*reads sheet 1.*account=sim[^]]* part=-.*"));
    }
}
