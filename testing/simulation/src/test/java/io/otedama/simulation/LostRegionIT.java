package io.otedama.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.testkit.Tags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A cluster loses its majority twice. Raft's elections take real time. */
@Timeout(3_600)
@Tag(Tags.SIMULATION)
@Tag(Tags.LONG)
class LostRegionIT {
    private static final String CLUSTER =
            "days=1,signer=false,cluster=true,continuousBackup=true,backups=false,regions=false,mainnet=false,upstreams=false,http=false,"
                    + "approvals=false,smallCapacity=false,payer=wallet,payoutHours=1,threshold=1000000,operatorSteps=2,miners=2,";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "witness=true,family=false,merged=true,accounts=true,selfService=false,scheme=pplns",
                "witness=false,family=true,accounts=false,scheme=pps"
            })
    void aFollowerTakesOverAndEveryShareIsPaidOnce(String choices) {
        Result result = Shrinker.runOrFail(
                Scenario.of(4, CLUSTER + choices).withHistory(Event.parse("30:lost-region,61:lost-region")));

        assertThat(result.received()).isPositive();
        assertThat(result.notes()).anyMatch(note -> note.matches(".*took-over=.* behind=[1-9].*"));
        assertThat(result.notes())
                .filteredOn(note -> note.contains("is fenced"))
                .hasSize(2);
    }
}
