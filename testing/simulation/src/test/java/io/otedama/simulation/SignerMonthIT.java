package io.otedama.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.simulation.world.World;
import io.otedama.testkit.Tags;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A month of faults without corrections or changed addresses, in which a limit of 1 % of a block refuses nothing. */
@Timeout(4 * 3_600)
@Tag(Tags.LONG)
@Tag(Tags.SIMULATION)
class SignerMonthIT {
    private static final int DAYS = 30;
    private static final int CYCLE_DAYS = 10;

    private static final String POOL = "days=" + DAYS
            + ",signer=true,signerFromHour=0,family=false,mainnet=false,merged=false,regions=false,http=false,approvals=false,"
            + "smallCapacity=false,feeMarket=false,backups=false,continuousBackup=true,payer=wallet,payoutHours=3,threshold=1000000,"
            + "feeRateLimit=false,fee=100,operatorSteps=2,miners=3,dustMiner=false,hardwareFloor=false,declaredMinimum=false,"
            + "accounts=true,names=true,selfService=false,miner-1=split,miner-2=shared,miner-3=address,routineAccountChanges=false,"
            + "scheme=pplns,direct=true,cluster=true,witness=true,upstreams=true,sources=split_with_own,firstFollowsSuggestions=true";

    /** A payment can be cancelled only once it has lost an input. */
    private static final List<Event> CYCLE = Event.parse("30:fee-bump,40:orphaned-division,84:reorganisation,100:kill,"
            + "140:signer-outage,200:stolen-input,300:fee-spike,400:kill-while-paying,480:lost-disk,"
            + "540:signer-kill-while-paying,620:downtime,720:signer-node-outage");

    /** At this step, the seed draws {@code tides}. */
    private static final Event CHANGE_OF_SCHEME = new Event(2177, "change-scheme");

    @Test
    void nothingIsRefused() {
        List<Event> history = new ArrayList<>(List.of(CHANGE_OF_SCHEME));
        for (int day = 0; day < DAYS; day += CYCLE_DAYS) {
            int start = day * World.STEPS_PER_DAY;
            CYCLE.forEach(event -> history.add(new Event(start + event.step(), event.fault())));
        }

        Result result = Simulation.run(Scenario.of(1, POOL).withHistory(history));

        assertThat(result.violation()).withFailMessage(result::report).isEmpty();
        assertThat(result.received()).isPositive();
        assertThat(String.join("\n", result.notes()))
                .doesNotContain("SIGNER_REFUSES", "notifies REFUSED")
                .contains(
                        "scheme=TIDES",
                        "an upstream pays",
                        "the operator starts node",
                        "divisions of orphans",
                        "bumps the fee",
                        "cancels payment",
                        "restores the continuous backup");
    }
}
