package io.otedama.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import java.io.IOException;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

class S3ConfigTest {
    private static final String SECRET = "hunter2";

    private static List<String> rejectedKeys(ThrowingCallable construction) {
        ConfigurationException rejection = catchThrowableOfType(ConfigurationException.class, construction);
        assertThat(rejection).hasMessageNotContaining(SECRET);
        return rejection.problems().stream().map(ConfigProblem::key).toList();
    }

    @Test
    void textHasNoCredentialsAndEndpointNeedsNoRegion() throws IOException {
        try (ScriptedServer server = ScriptedServer.plain()) {
            S3Config config = new S3Config("s3://pool/main/", server.endpoint(), null, "ACCESS", SECRET);

            assertThat(config)
                    .hasToString("s3://pool/main at " + server.endpoint().getAuthority());
            assertThat(config.signingRegion()).isEqualTo("us-east-1");
        }
    }

    @Test
    void everyProblemIsListedAtOnce() {
        List<String> all = List.of("backup.to", "backup.region", "backup.accessKey", "backup.secretKey");

        assertThat(rejectedKeys(() -> new S3Config(null, null, null, null, ""))).isEqualTo(all);
        assertThat(rejectedKeys(() -> new S3Config(SECRET, null, SECRET + ".invalid/", " " + SECRET, SECRET + "\n")))
                .isEqualTo(all);
    }
}
