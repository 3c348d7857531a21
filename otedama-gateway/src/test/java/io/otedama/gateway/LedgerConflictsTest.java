package io.otedama.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.account.Account;
import io.otedama.gateway.view.PoolSource;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A request that the balances do not permit names the field to correct, so that a form can show the error there. */
class LedgerConflictsTest {
    private final RigPool pool = RigPool.withWallet(builder -> builder);
    private final GatewayRig rig = new GatewayRig(pool, builder -> builder.pool(PoolSource.of(pool.pool)));

    @AfterEach
    void stop() {
        rig.close();
        pool.pool.close();
    }

    private void assertConflict(String path, String body, String field) {
        HttpResponse<String> response = rig.admin("POST", "/api/v1/admin/" + path, body.replace('\'', '"'));
        assertThat(response.statusCode()).as(response::body).isEqualTo(409);
        JsonNode problem = GatewayRig.json(response);
        assertThat(problem.path("errors").findValuesAsText("field")).containsExactly(field);
        assertThat(problem.at("/errors/0/detail")).isEqualTo(problem.get("detail"));
    }

    @Test
    void conflictAboutOneFieldNamesIt() {
        pool.pool.accounts().put(Account.named("carol")).join();

        assertConflict("ledger/withdraw", "{'amount':5,'reason':'rent'}", "amount");
        assertConflict("ledger/correct", "{'from':'pool:fee','to':'carol','amount':5,'reason':'x'}", "amount");
        assertConflict("ledger/correct", "{'from':'pool:fee','to':'carol','reason':'x','dryRun':true}", "from");
        assertConflict("ledger/correct", "{'from':'carol','to':'pool:fee','amount':5,'reason':'x'}", "from");
        assertConflict("accounts/carol/settle", "{'total':5}", "total");
    }
}
