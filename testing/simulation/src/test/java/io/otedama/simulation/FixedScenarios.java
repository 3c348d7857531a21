package io.otedama.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.testkit.Tags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;

/**
 * Scenarios that together cover every feature. Their seeds are fixed, so that a failure belongs to the
 * change that is being built; {@link FreshSeedsCheck} explores. Each subject has its own subclass, because a JVM runs
 * one simulation at a time and Maven shares out whole classes.
 */
@Timeout(3_600)
@Tag(Tags.SIMULATION)
abstract class FixedScenarios {
    /** Every optional feature is off, unless a scenario names it again. */
    private static final String PLAIN =
            "days=1,signer=false,family=false,mainnet=false,cluster=false,merged=false,upstreams=false,http=false,approvals=false,ownStorage=false,standbyNode=false,"
                    + "psbt=false,newHostClock=false,newHostCatchesUp=false,unmarkedCopies=false,"
                    + "perfectRecords=false,regions=false,accounts=false,selfService=false,feeMarket=false,smallCapacity=false,backups=false,continuousBackup=false,payer=wallet,payoutHours=1,threshold=1000000,operatorSteps=2,fee=100,";

    /** The operator finishes a restore with {@code payout book} and {@code ledger close-restore}. */
    static final String RELEASED = "releasedRestore=true,";

    static Result simulate(long seed, String choices, String history) {
        Result result = Shrinker.runOrFail(Scenario.of(seed, PLAIN + choices).withHistory(Event.parse(history)));
        assertThat(result.received()).isPositive();
        return result;
    }
}
