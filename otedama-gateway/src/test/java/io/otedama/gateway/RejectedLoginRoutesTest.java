package io.otedama.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.account.Account;
import io.otedama.testkit.FakeMiner;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class RejectedLoginRoutesTest {
    @Test
    void aRejectedNameIsInTheFleetUntilItIsFixedOrDismissed() {
        try (FleetRig rig = new FleetRig()) {
            logIn(rig, "acmee.rig1", "newcomer.rig2", "Stranger ");
            JsonNode first = rig.read(FleetRig.FLEET).get("rejectedLogins").get(0);
            assertThat(first.get("reason").asText()).startsWith("unknown or closed account");
            assertThat(first.get("address").asText()).isEqualTo("192.0.2.1");
            assertThat(first.get("attempts").asInt()).isEqualTo(3);
            rig.awaitCount("rejected", 3);

            JsonNode reply = CustomersRig.ok(
                    rig.http.admin("POST", FleetRig.FLEET + "/dismiss", "{\"rejected\":\"Stranger \"}"));
            assertThat(reply.get("dismissed").asInt()).isOne();
            rig.awaitCount("rejected", 2);

            rig.pool.pool.accounts().put(Account.named("newcomer")).join();
            logIn(rig, "acme.rig1", "newcomer.rig2", "Stranger ");
            rig.awaitCount("rejected", 0);
        }
    }

    static void logIn(FleetRig rig, String... users) {
        for (int attempt = 0; attempt < 3; attempt++) {
            rig.clock.advance(Duration.ofSeconds(15));
            for (String user : users) {
                new FakeMiner(rig.pool.frontEnd, user, "x").session.close();
            }
        }
    }
}
