package io.otedama.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.SeededRandom;
import io.otedama.testkit.Tags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Months without a fault, in which variance, idle miners and dust balances must never fail an outcome check. */
@Timeout(4 * 3_600)
@Tag(Tags.LONG)
@Tag(Tags.SIMULATION)
class HealthyPoolIT {
    private static final String HEALTHY =
            "days=61,faults=0,signer=false,family=false,mainnet=false,cluster=false,regions=false,backups=false,continuousBackup=true,smallCapacity=false,"
                    + "ownStorage=false,standbyNode=false,approvals=false,payer=wallet,fee=100,miners=8,dustMiner=true,threshold=500000000,firstFollowsSuggestions=true,";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "scheme=pplns,merged=true,upstreams=true,sources=split_with_own,accounts=false",
                "scheme=tides,direct=true,merged=false,upstreams=false,accounts=false",
                "scheme=fpps,feeMarket=true,merged=true,upstreams=false,accounts=true,names=true,selfService=false,ownFees=true,ownThresholds=true,schedules=true,routineAccountChanges=true"
            })
    void noOutcomeCheckFails(String choices) {
        Result result = Shrinker.runOrFail(Scenario.of(SeededRandom.seedFor(HealthyPoolIT.class), HEALTHY + choices));

        assertThat(result.received()).isPositive();
        assertThat(result.notes()).noneMatch(note -> note.contains("health: outcomes"));
    }
}
