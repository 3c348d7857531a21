package io.otedama.monero.protocol;

import static io.otedama.monero.testkit.MoneroSamples.ALICE;
import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.session.MinerLink;
import io.otedama.share.ShareVerdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which logins reach the engine and which errors the others get. */
class XmrigDialogTest {
    private static final String SHORT_ID = "0123456789abcDEF";
    private static final String LONG_ID = SHORT_ID + SHORT_ID + SHORT_ID + SHORT_ID;

    private final RecordingLink link = new RecordingLink();
    private final XmrigDialog dialog = new XmrigDialog(link);

    private void login(String user, String moreParameters) {
        dialog.onLine("{\"id\":1,\"method\":\"login\",\"params\":{\"login\":\"" + user + "\"" + moreParameters + "}}");
    }

    private void assertRejected(String... reason) {
        assertThat(link.users).isEmpty();
        assertThat(link.sent).singleElement().asString().contains("\"error\":{").contains(reason);
        assertThat(link.closed).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "." + SHORT_ID,
                "." + LONG_ID,
                "." + LONG_ID + ".rig",
                "." + SHORT_ID + "+5000",
                "+5000." + SHORT_ID,
                "." + SHORT_ID + ".rig/me@example.org",
                "." + SHORT_ID + "/rig",
                "." + SHORT_ID + "@rig",
                "." + SHORT_ID + ":rig",
                "." + LONG_ID + "_rig",
                "." + LONG_ID + "-rig",
                "_" + SHORT_ID,
                "+" + LONG_ID
            })
    void aPaymentIdIsRejectedBecausePaymentsWouldLackIt(String suffix) {
        login(ALICE + suffix, "");

        assertRejected("payment ID", "integrated address");
    }

    @Test
    void hexNameIsAcceptedAsWorkerUnlessItLooksLikePaymentId() {
        login(ALICE, ",\"rigid\":\"" + SHORT_ID + "\"");
        login(ALICE + "." + SHORT_ID + "0", "");
        login("alice." + SHORT_ID, "");

        assertThat(link.users)
                .containsExactly(ALICE + "." + SHORT_ID, ALICE + "." + SHORT_ID + "0", "alice." + SHORT_ID);
    }

    @ParameterizedTest
    @CsvSource({
        ".rig/me@example.org, .rig",
        ".rig/first.last+1.x@mail.example.org+5000, .rig",
        "/me@example.org, ''",
        ".shed/rig, .shed/rig"
    })
    void anEmailAddressIsNotPartOfThePublicWorkerName(String suffix, String worker) {
        login(ALICE + suffix, "");

        assertThat(link.users).containsExactly(ALICE + worker);
    }

    @Test
    void workerNameAfterPlusIsRejectedWithExpectedFormat() {
        login(ALICE + "+rig", "");

        assertRejected("ADDRESS.WORKER+DIFFICULTY");
    }

    @Test
    void rejectsSelfSelectMode() {
        login(ALICE, ",\"mode\":\"self-select\"");

        assertRejected("self-select");
    }

    @Test
    void verifierOverloadIsNotBlamedOnMiner() {
        login(ALICE, "");
        dialog.onLine(
                "{\"id\":2,\"method\":\"submit\",\"params\":{\"job_id\":\"1\",\"nonce\":\"00000000\",\"result\":\""
                        + LONG_ID + "\"}}");

        assertThat(link.sent).singleElement().asString().contains("pool is overloaded");
    }

    @Test
    void getjobNeedsALogin() {
        dialog.onLine("{\"id\":1,\"method\":\"getjob\"}");

        assertThat(link.sent).singleElement().asString().contains("log in");
    }

    private static final class RecordingLink implements MinerLink {
        final List<String> users = new ArrayList<>();
        final List<String> sent = new ArrayList<>();
        boolean closed;

        @Override
        public Optional<String> login(String user, String password, String userAgent) {
            throw new AssertionError("this form blocks the event loop");
        }

        @Override
        public void login(String user, String password, String userAgent, Consumer<Optional<String>> onResult) {
            users.add(user);
            onResult.accept(Optional.empty());
        }

        @Override
        public void submit(long jobNumber, byte[] solution, Consumer<ShareVerdict> onVerdict) {
            onVerdict.accept(ShareVerdict.OVERLOADED);
        }

        @Override
        public void send(String line) {
            sent.add(line);
        }

        @Override
        public void reportMalformed() {}

        @Override
        public void close() {
            closed = true;
        }
    }
}
