package io.otedama.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.testkit.Tags;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Each event of the ordinary year, in the pools where it matters most. {@link FreshSeedsCheck} runs whole years. */
@Timeout(3_600)
@Tag(Tags.SIMULATION)
class OrdinaryYearIT {
    @Test
    void solo() {
        assertThat(simulate(
                        "year=solo,feePercent=0",
                        "2:edit-comment,3:rotate-api-key,4:change-fee,5:renew-certificate,6:node-restart,7:miner-joins,"
                                + "9:node-upgrade,12:backup,13:miner-leaves,30:downtime"))
                .contains("notified of NODE_NO_TEMPLATES");
    }

    @Test
    void shared() {
        assertThat(simulate(
                        "year=shared,pplns=false,feePercent=1,psbt=true",
                        "2:change-minimum-payout,3:change-pool-address,20:booked-consolidation,21:cold-storage-while-stopped,"
                                + "22:cold-storage-return,23:unbooked-withdrawal"))
                .contains("notified of FUNDS_OUTFLOW_UNBOOKED", "--reason outflow");
    }

    @Test
    void sharedWithSigner() {
        assertThat(
                        simulate(
                                "year=shared-signer,pplns=true,feePercent=1,psbt=false",
                                "18:move-to-signer,19:signer-restart,20:consolidation,21:withdrawal,22:withdrawal-booked-first,23:pause-payouts"))
                .contains("sends the whole balance", "notifies UNSIGNED_SEND");
    }

    @Test
    void hosting() {
        assertThat(simulate(
                        "year=hosting,feePercent=2",
                        "2:change-own-fee,3:change-threshold,4:hold-account,5:node-upgrade,6:rotate-rpc-password,"
                                + "152:consolidation,152:restart,153:unbooked-withdrawal-while-stopped,"
                                + "154:withdrawal-while-stopped,160:move-wallet"))
                .contains(
                        "starts with payments: PAYMENTS_UNBOOKED",
                        "sends the whole balance",
                        "pays from its new wallet");
    }

    @Test
    void hostingWithSigner() {
        assertThat(simulate(
                        "year=hosting-signer,feePercent=2",
                        "1:move-to-signer,2:change-pays-to,140:change-schedule,141:owner-request,142:approved-request,"
                                + "150:move-host,290:change-addresses"))
                .contains("the operator runs signer move");
    }

    @Test
    void hostingWithAFaultyFarm() {
        assertThat(simulate("year=hosting,feePercent=2", "2:farm-faults,30:restart"))
                .contains("on day 1: 0, truly 0");
    }

    /** Returns the notes of a run in which every event has taken effect. */
    private static String simulate(String pool, String history) {
        List<Event> events = Event.parse(history);
        Result result =
                Simulation.run(Scenario.of(1, "days=3,operatorSteps=2," + pool).withHistory(events));

        assertThat(result.violation()).withFailMessage(result::report).isEmpty();
        assertThat(result.received()).isPositive();
        String notes = String.join("\n", result.notes());
        events.forEach(event -> assertThat(notes).contains("event: " + event.fault() + "\n"));
        return notes;
    }
}
