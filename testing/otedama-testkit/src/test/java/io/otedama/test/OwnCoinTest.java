package io.otedama.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Chains;
import io.otedama.chain.Network;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs a whole pool on custom coins whose genesis block the regtest chain knows only by its hash. */
class OwnCoinTest {
    private static final String COIN = """
            name: kitcoin
            ticker: KIT
            genesis: 00000000000000000000000000000000000000000000000000000000006b6974
            algorithm: scrypt
            pubkeyAddress: 45
            scriptAddress: 46
            subsidy: 7
            maturity: 3
            blockSeconds: 60
            """;

    @ParameterizedTest
    @ValueSource(strings = {"kitcoin", "bells-regtest", "digibyte-regtest", "junkcoin-regtest", "luckycoin-regtest"})
    void customCoinBlockIsAddedToChain(String name) {
        Chains.add("kitcoin.txt", COIN);
        Network coin = Network.named(name).orElseThrow();
        try (TestPool pool = new TestPool(chain -> chain.network(coin))) {
            assertThat(pool.mineBlock()).isEqualTo(pool.chain().tip().hash());
        }
    }
}
