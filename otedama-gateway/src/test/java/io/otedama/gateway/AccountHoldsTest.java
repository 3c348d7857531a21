package io.otedama.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.account.Account;
import io.otedama.testkit.Tags;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Who may lift the hold of an account. */
@Tag(Tags.SLOW)
class AccountHoldsTest {
    private final CustomersRig rig =
            new CustomersRig(accounts -> accounts.put(Account.named("alice")).join(), Map.of(), gateway -> gateway);
    private final String signUp = rig.key("accounts:write");
    private final String admin = rig.http.adminKey;

    @AfterEach
    void stop() {
        rig.close();
    }

    private long version() {
        return rig.accounts.find("alice").orElseThrow().version();
    }

    private int put(String key, String field, Object value) {
        return rig.http
                .send(
                        "PUT",
                        CustomersRig.ACCOUNTS + "/alice",
                        key,
                        "{\"version\":%d,\"%s\":%s}".formatted(version(), field, value))
                .statusCode();
    }

    private int upload(String key, String held) {
        return rig.upload(
                        key,
                        ("name,version,held\nalice," + version() + "," + held).getBytes(StandardCharsets.UTF_8),
                        false)
                .statusCode();
    }

    private void newWatcher() {
        assertThat(rig.http
                        .send("POST", CustomersRig.ACCOUNTS + "/alice/watcher", signUp, "{}")
                        .statusCode())
                .isEqualTo(201);
    }

    private void assertOnlyAnAdminLiftsIt() {
        assertThat(put(signUp, "held", false)).isEqualTo(403);
        assertThat(upload(signUp, "no")).isEqualTo(403);
        assertThat(rig.accounts.find("alice").orElseThrow().held()).isTrue();
        assertThat(put(admin, "held", false)).isEqualTo(200);
    }

    @Test
    void noChangeMakesTheOperatorsHoldASignUpKeys() {
        put(admin, "held", true);

        assertThat(List.of(
                        put(signUp, "held", true),
                        upload(signUp, "yes"),
                        put(signUp, "closed", true),
                        put(signUp, "closed", false)))
                .containsOnly(200);
        newWatcher();

        assertOnlyAnAdminLiftsIt();
    }

    @Test
    void aSignUpKeyLiftsItsOwnHoldAfterUnrelatedChanges() {
        assertThat(List.of(put(signUp, "held", true), put(admin, "feeBasisPoints", 5), upload(admin, "")))
                .containsOnly(200);
        newWatcher();

        assertThat(List.of(upload(signUp, "no"), upload(signUp, "yes"), put(signUp, "held", false)))
                .containsOnly(200);
    }

    @Test
    void theOperatorTakesOverAHoldByPlacingItAgain() {
        for (Runnable hold : List.<Runnable>of(
                () -> put(admin, "held", true),
                () -> upload(admin, "yes"),
                () -> rig.accounts
                        .put(rig.accounts.find("alice").orElseThrow().withHeld(true))
                        .join())) {
            assertThat(put(signUp, "held", true)).isEqualTo(200);
            hold.run();
            assertOnlyAnAdminLiftsIt();
        }
    }
}
