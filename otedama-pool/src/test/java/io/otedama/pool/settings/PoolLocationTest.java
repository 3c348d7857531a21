package io.otedama.pool.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.OfflineCoin;
import io.otedama.chain.Network;
import io.otedama.error.ConfigurationException;
import io.otedama.payment.PaymentPolicy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The environment overrides the file for commands, as it does for the pool. */
class PoolLocationTest {
    @TempDir
    Path home;

    @Test
    void variablesOverrideTheFile() throws IOException {
        Path file = Files.writeString(
                home.resolve("pool.yaml"), "data: a\npayments: {maxFee: 7000, confirmations: 9, fee: miners}\n");
        PoolLocation pool = new PoolLocation(
                file,
                Map.of(
                        "OTEDAMA_DATA",
                        "b",
                        "OTEDAMA_PAYMENTS_MAX_FEE",
                        "8000",
                        "OTEDAMA_MERGED_CHAIN",
                        "NMC",
                        "OTEDAMA_MERGED_WALLETPASSPHRASE",
                        "secret"));

        PaymentPolicy policy = pool.payments(OfflineCoin.OWN, Network.BITCOIN_REGTEST);

        assertThat(pool.data()).isEqualTo(Path.of("b"));
        assertThat(policy.maxFee()).isEqualTo(8_000);
        assertThat(policy.confirmations()).isEqualTo(9);
        assertThat(policy.feePayer().name()).isEqualTo("OUTPUTS");
        assertThat(pool.passphrase(OfflineCoin.OWN)).isEmpty();
        assertThat(pool.passphrase(new OfflineCoin("namecoin", "NMC"))).contains("secret");
    }

    @Test
    void theDefaultFileAppliesOnlyToItsOwnDataDirectory() throws IOException {
        Path own = Files.createDirectory(home.resolve("own"));
        Path other = Files.createDirectory(home.resolve("other"));
        Path file =
                Files.writeString(home.resolve("pool.yaml"), "data: '" + own + "'\npayments: {confirmations: 99}\n");

        assertThat(confirmations(file, other.resolve("../own"))).isEqualTo(99);
        assertThat(confirmations(file, other)).isNotEqualTo(99);
        assertThat(confirmations(Files.writeString(file, "data: ["), own)).isNotEqualTo(99);
    }

    private static int confirmations(Path defaultFile, Path data) {
        return new PoolLocation(null, Map.of("OTEDAMA_DATA", data.toString()), new DefaultSettings(defaultFile, false))
                .payments(OfflineCoin.OWN, Network.BITCOIN_REGTEST)
                .confirmations();
    }

    @Test
    void theChainsOfTheSettingsAreLoaded() {
        PoolLocation pool = new PoolLocation(
                null,
                Map.of(
                        "OTEDAMA_DATA",
                        "b",
                        "OTEDAMA_CHAINS",
                        home.resolve("none.txt").toString()));

        assertThatThrownBy(pool::data)
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("none.txt");
    }
}
