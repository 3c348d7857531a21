package io.otedama.region;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.metrics.RejectedLogin;
import java.util.Base64;
import org.junit.jupiter.api.Test;

/** A main pool and its regional servers are upgraded one at a time, so each must understand the other's release. */
class ReleasedServerMessageTest {
    /** Written by release 57e115386, the first whose messages end with an outage flag and rejected logins. */
    private static final byte[] RELEASED = Base64.getMimeDecoder().decode("""
            BwAAAAAAAAACAAAAAAAAAIgTAAAAAAAACQAAAAAAAAAAAAAAAQAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
            AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAABIAwAAAwAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAABQAAABhIHNwYXJlIG5vZGUg
            aXMgZG93bgcAAAAAAAAAAQAAAAAAAAAA/////////38AAAAAAAAAAAEAAAAAAAAAAAAAAAAAAAABAAAAAAAAAAABAAAAAAQAAAAA
            AAAAAAAAAAEBAAAACQAAAGFsY2llLnJpZw8AAAB1bmtub3duIGFjY291bnQJAAAAMTkyLjAuMi43AwAAAAAAAADoAwAAAAAAAKAP
            AAAAAAAAAQ==
            """);

    private final ServerMessage message = ServerMessage.read(new StateReader(RELEASED));

    @Test
    void theOutageFlagAndTheRejectedLoginsAreRead() {
        assertThat(message.batch().report().issue()).isEqualTo("a spare node is down");
        assertThat(message.batch().report().isOutageCovered()).isTrue();
        assertThat(message.rejectedLogins())
                .containsExactly(
                        new RejectedLogin("alcie.rig", "unknown account", "192.0.2.7", "", 3, 1_000, 4_000, true));
    }

    /** The release ignores what follows the fields that it knows. */
    @Test
    void todaysMessageBeginsWithTheReleasedFields() {
        StateWriter out = new StateWriter();

        message.write(out);

        assertThat(out.toBytes()).startsWith(RELEASED);
    }
}
