package io.otedama.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.http.HttpResponse;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The reconciliation sheet over HTTP. */
class ReconcileRoutesTest {
    private static final String PATH = "/api/v1/admin/ledger/reconcile";
    private static final OpenApiDocument DOCUMENT = new OpenApiDocument();

    private final RestoredRig rig = new RestoredRig(0);

    @AfterEach
    void close() {
        rig.close();
    }

    /** @param body with apostrophes for quotes */
    private JsonNode call(String method, @Nullable String body, int status) {
        HttpResponse<String> response = rig.gateway.admin(method, PATH, body == null ? null : body.replace('\'', '"'));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        assertThat(DOCUMENT.errors(method + " " + PATH, response))
                .as(response.body())
                .isEmpty();
        return GatewayRig.json(response);
    }

    private String edits() {
        return """
                'edits': {'restore': '%s',
                  'accounts': [{'account': 'dave', 'correction': -1000}],
                  'transactions': [{'txid': '%s', 'kind': 'PAYMENT'}],
                  'addresses': [{'address': '%3$s', 'account': 'carol', 'amount': 40000000}, {'address': '%3$s', 'account': 'dave'}],
                  'payments': [{'txid': '%4$s', 'account': 'carol', 'amount': 500}]}""".formatted(
                        call("GET", null, 200).at("/sheet/restore").asText(),
                        rig.paymentToAlice,
                        RestoredRig.SHARED_ADDRESS,
                        "4d".repeat(32));
    }

    @Test
    void anEditedSheetIsApprovedOnceAndOnlyWithItsEdits() {
        JsonNode unedited = call("GET", null, 200).path("sheet");
        assertThat(unedited.path("id").asText()).isEmpty();
        assertThat(unedited.path("problems").toString()).contains("carol or dave");

        String edits = edits();
        JsonNode sheet = call("POST", "{" + edits + ", 'dryRun': true}", 200).path("sheet");
        assertThat(sheet.path("rows"))
                .filteredOn(row -> !row.path("account").asText().startsWith("pool:"))
                .extracting(row -> row.path("paid").asLong())
                .containsExactly(40_000_500L, 20_000_000L, 150_000_000L);
        String approve = "'approve': '" + sheet.path("id").asText() + "'";
        call("POST", "{" + approve + "}", 409);
        assertThat(rig.treasury().openRestore().join()).isPresent();

        JsonNode record = call("POST", "{" + edits + ", " + approve + "}", 200).path("record");
        JsonNode repeated = call("POST", "{" + edits + ", " + approve + "}", 200);

        assertThat(record.asLong()).isPositive();
        assertThat(repeated.path("record")).isEqualTo(record);
        assertThat(rig.treasury().openRestore().join()).isEmpty();
        assertThat(call("GET", null, 200).path("sheet").isNull()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {3_000, 100_000})
    void tooManyEditsAreRejectedWithTheCommandThatTakesThem(int lines) {
        String edits =
                edits().replace("'accounts': [", "'accounts': [" + "{'account': 'dave', 'part': 1},".repeat(lines));

        assertThat(call("POST", "{" + edits + ", 'dryRun': true}", 413)
                        .path("detail")
                        .asText())
                .contains("65536", "ledger reconcile --coin COIN --csv", "--edits");
    }

    @Test
    void aMalformedEditNamesItsField() {
        String edits = edits();
        Map.of(
                        edits.replace("-1000", "0.5"), "edits.accounts[0].correction",
                        edits.replace("'correction'", "'balance'"), "edits.accounts[0].balance",
                        edits.replace("PAYMENT", "GIFT"), "edits.transactions[0].kind",
                        edits.replace(", 'amount': 500", ""), "edits.payments[0].amount",
                        edits.replace("'dave', 'correction'", "'eve', 'correction'"), "account eve",
                        edits.replace("'restore': '", "'restore': '9"), "sheet")
                .forEach((body, field) -> assertThat(call("POST", "{" + body + ", 'dryRun': true}", 400)
                                .at("/errors/0/field")
                                .asText())
                        .isEqualTo(field));
    }
}
