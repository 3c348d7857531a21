package io.otedama.operation;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.OfflineCoin;
import io.otedama.chain.Chains;
import io.otedama.chain.Network;
import org.junit.jupiter.api.Test;

class PrintedCommandTest {
    private static final PrintedCommand RELEASE = Operation.PAYOUT_RELEASE.command();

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
