package io.otedama.pool.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.OfflineCoin;
import io.otedama.pool.signer.WalletKey;
import io.otedama.pool.testkit.ReservedPort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The pool's side of the settings. In these texts, {@code @} stands for a reserved port, and {@code ;} ends a line. */
class SignerUrlTest {
    private static final String MERGED =
            "merged:;- chain: namecoin-regtest;  nodes: NODE;  address: mipcBbFg9gMiCh81Kj8tqqdgoZub1ZJRfn;";

    private final ReservedPort port = new ReservedPort();

    @TempDir
    Path directory;

    @AfterEach
    void releasePort() throws IOException {
        port.close();
    }

    private Path file(String lines) throws IOException {
        Path key = directory.resolve("wallet.key");
        WalletKey.create(key);
        String yaml = "nodes: NODE;address: bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080;payout: pplns;" + lines;
        return Files.writeString(
                directory.resolve("pool.yaml"),
                yaml.replace(';', '\n')
                        .replace("@", port.address())
                        .replace("NODE", "http://u:p@" + port.address())
                        .replace("KEY", key.toString()));
    }

    @Test
    void thePoolAndItsCommandsReachEachCoinsSigner() throws IOException {
        Path file = file("wallet: signer://@;walletKey: KEY;" + MERGED + "  wallet: ' SIGNER://@/';  walletKey: KEY");
        PoolSettings settings = PoolOptions.ofFile(file).load();
        PoolLocation location = new PoolLocation(file, Map.of());

        assertThat(List.of(
                        settings.wallet(),
                        settings.merged().get(0).wallet(),
                        location.wallet(OfflineCoin.OWN, Optional.empty(), "signer://" + port.address(), null)
                                .orElseThrow(),
                        location.wallet(OfflineCoin.of(settings.merged().get(0).chain()), Optional.empty(), null, null)
                                .orElseThrow()))
                .allSatisfy(wallet -> {
                    assertThat(wallet.name()).isEqualTo(port.address());
                    assertThat(wallet.identity()).isEqualTo("a signer");
                });
        assertThatThrownBy(() -> location.wallet(OfflineCoin.OWN, Optional.empty(), null, "hunter2"))
                .hasMessageContaining("--passphrase: has no effect with a signer");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "wallet: signer://@ | walletKey: is missing",
                "wallet: signer://@;walletKey: KEY.old | wallet.key.old does not exist",
                "wallet: signer://@/hunter2;walletKey: KEY | wallet: is not signer://HOST:PORT",
                "wallet: signer://@00;walletKey: KEY | wallet: is not signer://HOST:PORT",
                "wallet: signer://@;walletKey: KEY;walletPassphrase: hunter2 | walletPassphrase: has no effect with a signer",
                "wallet: NODE;walletKey: KEY | walletKey: has no effect without a signer",
                "walletKey: KEY | walletKey: has no effect without a signer",
                MERGED + "  wallet: signer://@ | merged[0].walletKey: is missing",
                "family: monero;wallet: signer://@ | wallet: cannot be a signer with family monero"
            })
    void namesTheMistake(String lines, String message) throws IOException {
        PoolOptions options = PoolOptions.ofFile(file(lines));

        assertThatThrownBy(options::load).hasMessageContaining(message).hasMessageNotContaining("hunter2");
    }
}
