package io.otedama.pool.check;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.pool.settings.PoolOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A daemon or a wallet that responds may still be of no use to a leader. */
class ClusterNodeCheckTest {
    private static final int ALWAYS = 1_000;

    private final RegtestServer node =
            RegtestServer.start(RegtestChain.builder().build());

    @TempDir
    Path directory;

    @AfterEach
    void stopNode() {
        node.close();
    }

    private ClusterNodeCheck check(String moreSettings) throws IOException {
        String settings = "nodes: %s\nwallet: %s\naddress: %s\npayout: pplns\nlisten: 127.0.0.1:0\ndata: %s\n"
                .formatted(node.url(), node.url(), node.newWalletAddress(), directory.resolve("data"));
        Path file = Files.writeString(directory.resolve("pool.yaml"), settings + moreSettings);
        return new ClusterNodeCheck(PoolOptions.ofFile(file).load(), key -> key);
    }

    private void requireWallets(String moreSettings, boolean isThorough) throws IOException {
        check(moreSettings).requireWallets(node.chain().network(), isThorough);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anotherWalletOfTheSameNameFails(boolean isThorough) {
        node.fakeAnswers("getaddressinfo", ALWAYS, "{\"ismine\":false}");

        assertThatThrownBy(() -> requireWallets("", isThorough)).hasMessageContaining("copy of the leader's wallet");
        assertThatCode(() -> requireWallets("payments: {externalAddress: true}", isThorough))
                .doesNotThrowAnyException();
    }

    @Test
    void aWalletFailsUntilItsRescanHasFinished() {
        node.fakeAnswers("getwalletinfo", ALWAYS, "{\"scanning\":{\"progress\":0.25}}");
        assertThatThrownBy(() -> requireWallets("", false)).hasMessageContaining("rescan");

        node.clearFaults();
        assertThatCode(() -> requireWallets("", false)).doesNotThrowAnyException();
    }

    @Test
    void aMissingWalletIsToBeRestored() {
        node.failCalls("getwalletinfo", ALWAYS, -18, "Requested wallet does not exist or is not loaded");
        node.fakeAnswers("listwalletdir", ALWAYS, "{\"wallets\":[]}");

        assertThatThrownBy(() -> requireWallets("", true)).hasMessageContaining("load a copy of its wallet");
    }

    /** No peers, initial block download and warm-up. Bitcoin Core returns the first two only on mainnet. */
    @ParameterizedTest
    @ValueSource(ints = {-9, -10, -28})
    void aDaemonThatWithholdsTemplatesFails(int code) {
        node.failCalls("getblocktemplate", ALWAYS, code, "not now");

        assertThatThrownBy(() -> check("").requireDaemon(0)).hasMessageContaining("not now");
    }
}
