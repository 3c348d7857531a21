package io.otedama.operation;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.OfflineCoin;
import io.otedama.chain.Chains;
import io.otedama.chain.Network;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PrintedCommandTest {
    private static final PrintedCommand RELEASE = Operation.PAYOUT_RELEASE.command();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/srv/ann",
                "/srv/ann b",
                "/srv/it's $ann",
                "/srv/\"ann\"",
                "/srv/`ann`",
                "/srv/a\nann",
                "C:\\ann",
                "/etc/otedama/../../home/ann"
            })
    void noPrivatePathReachesAnAnonymousReader(String path) {
        String line = RELEASE.coin(Network.BITCOIN).line(new Invocation(null, false, path, path));

        assertThat(PrintedCommand.withoutPaths("Run `" + line + "`."))
                .isEqualTo("Run `otedama payout release --coin BTC --config FILE --data DIR`.");
    }

    @Test
    void thePackagesSettingsArePublic() {
        String line = RELEASE.line(new Invocation(null, false, "/etc/otedama/pool.yaml", null));

        assertThat(PrintedCommand.withoutPaths(line)).endsWith("--config /etc/otedama/pool.yaml");
    }

    @Test
    void aMergedChainWithItsParentsTickerIsSelectedByName() {
        Chains.isolated(() -> {
            Network sidechain =
                    Chains.add("side.txt", """
                    name: sidechain
                    ticker: BTC
                    genesis: %s
                    algorithm: sha256d
                    pubkeyAddress: 111
                    scriptAddress: 196
                    chainId: 77
                    """.formatted("0a".repeat(32))).get(0);

            assertThat(RELEASE.coin(sidechain).toString()).endsWith("--coin sidechain`");
            assertThat(OfflineCoin.of(sidechain).isCalled("sidechain")).isTrue();
            assertThat(RELEASE.coin(Network.BITCOIN).line()).endsWith("--coin BTC");
        });
    }
}
