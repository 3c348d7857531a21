package io.otedama.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.gateway.http.PublicAccess;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A number that is not meant as milliseconds must not yield an empty period that looks valid. */
class PeriodsTest {
    private static GatewayRig rig;

    @BeforeAll
    static void open() {
        rig = GatewayRig.open(PublicAccess.MINERS);
    }

    @AfterAll
    static void close() {
        rig.close();
    }

    private static HttpResponse<String> get(String route) {
        return rig.get("/api/v1/miners/" + RigPool.ALICE + "/" + route);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "statement?from=20261201&to=20261231",
                "statement?from=2026",
                "statement?to=31",
                "statement?from=1796083200&to=1798761599",
                "statement?from=202612010000&to=202612312359",
                "statement?from=2026-12-01&to=20261231235959",
                "statement?from=1796083200000000&to=1798761599000000",
                "hashrate?from=1796083200&to=1796169600",
                "hashrate?to=20261231"
            })
    void otherUnitsAreRejected(String route) {
        HttpResponse<String> response = get(route);

        assertThat(response.statusCode()).as(response.body()).isEqualTo(400);
        assertThat(response.body()).contains("milliseconds since 1970");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "statement?from=0",
                "statement?from=1&to=9999999999999",
                "statement?from=1796083200000&to=1798761599000",
                "statement?from=1999-01-01&to=2026-12-31"
            })
    void millisecondsAndOpenEndsAreAccepted(String route) {
        assertThat(get(route).statusCode()).isEqualTo(200);
    }
}
