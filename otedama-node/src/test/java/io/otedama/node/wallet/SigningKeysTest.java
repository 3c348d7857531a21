package io.otedama.node.wallet;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.error.ConfigurationException;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A watch-only wallet is noticed before its first payment. */
class SigningKeysTest {
    @TempDir
    private Path directory;

    @Test
    void onlyWalletThatReportsNoPrivateKeysIsRejected() {
        try (RegtestDaemon daemon = new RegtestDaemon(directory, RegtestDaemon.PASSPHRASE)) {
            assertThatCode(daemon.wallet()::checkCanSign).doesNotThrowAnyException();

            daemon.server().fakeAnswers("getwalletinfo", 1, "{\"private_keys_enabled\":false}");
            assertThatThrownBy(daemon.wallet()::checkCanSign)
                    .isInstanceOf(ConfigurationException.class)
                    .hasMessageContaining("watch-only");

            daemon.server()
                    .fakeAnswers("getwalletinfo", 1, "{\"private_keys_enabled\":false,\"external_signer\":true}");
            assertThatThrownBy(daemon.wallet()::checkCanSign)
                    .isInstanceOf(ConfigurationException.class)
                    .hasMessageContaining("external signer");

            daemon.server().forbid(Set.of("getwalletinfo"));
            assertThatCode(daemon.wallet()::checkCanSign).doesNotThrowAnyException();
        }
    }
}
