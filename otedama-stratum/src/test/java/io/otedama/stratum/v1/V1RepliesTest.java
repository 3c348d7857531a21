package io.otedama.stratum.v1;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class V1RepliesTest {
    private static String rejection(String reason) {
        return new String(V1Replies.loginRejected(reason), StandardCharsets.US_ASCII);
    }

    @Test
    void rejectionReasonIsEscapedAsAsciiJsonString() {
        assertThat(rejection("say \"no\"\n\u2026"))
                .isEqualTo(",\"result\":null,\"error\":[24,\"say \\\"no\\\"\\n\\u2026\",null]}\n");
    }

    @Test
    void longRejectionReasonIsTruncated() {
        String longest = "r".repeat(V1Replies.MAX_REASON_CHARS);
        assertThat(rejection(longest)).contains("\"" + longest + "\"");
        assertThat(rejection(longest + "s")).contains("\"" + longest + "\"");
    }
}
