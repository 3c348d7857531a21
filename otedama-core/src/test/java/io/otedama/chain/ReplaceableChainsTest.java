package io.otedama.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An operator's definition of a network that released versions lack takes the place of the built-in one. */
class ReplaceableChainsTest {
    private static final String SIGNET = "00000008819873e925422c1ff0f99f7cc9bbb232af63a077a480a3633bee1ef6";
    private static final String TESTNET5 = "00000000000008c1637e7d3252dc1c333d4546fd6fff6a474b200d674a91d497";
    private static final String OTHER = "00000000000000000000000000000000000000000000000000000000000000aa";
    private static final String DEFINITION = """
            name: %s
            ticker: OWN
            genesis: %s
            algorithm: sha256d
            pubkeyAddress: 111
            scriptAddress: 196
            bech32: tb
            test: yes
            %s
            """;

    private final Chains.Registry chains = new Chains.Registry();
    private final List<Network> builtIn = ChainFile.builtIn();

    @ParameterizedTest
    @CsvSource({
        "bitcoin-signet, " + SIGNET + ", ''",
        "my-signet, " + SIGNET + ", ''",
        "my-signet, " + SIGNET + ", block: 7 " + OTHER,
        "bitcoin-signet, " + SIGNET + ", checked: 2020-01-01",
        "bitcoin-testnet5, " + TESTNET5 + ", ''",
        "testnet5, " + TESTNET5 + ", ''",
        "bitcoin-testnet5, " + OTHER + ", ''"
    })
    void ownDefinitionKeepsItsValuesAndTheIdOfItsJournal(String name, String genesis, String more) {
        String text = DEFINITION.formatted(name, genesis, more);

        Network own = chains.add(builtIn, "own.txt", text).get(0);

        assertThat(own.id()).hasToString(genesis);
        assertThat(own.rules().ticker()).isEqualTo("OWN");
        assertThat(chains.add(builtIn, "own.txt", text)).containsExactly(own);
        assertThat(chains.with(builtIn))
                .hasSameSizeAs(builtIn)
                .filteredOn(
                        known -> known.name().equals(name) || known.genesis().equals(own.genesis()))
                .containsExactly(own);
    }

    @Test
    void twoOwnDefinitionsOfOneNetworkStillConflict() {
        chains.add(builtIn, "own.txt", DEFINITION.formatted("bitcoin-signet", SIGNET, ""));

        assertThatThrownBy(() -> chains.add(builtIn, "two.txt", DEFINITION.formatted("my-signet", SIGNET, "")))
                .hasMessageContaining("same genesis");
    }

    @Test
    void otherDefinitionsLeaveTheBuiltInOnes() {
        chains.add(builtIn, "own.txt", DEFINITION.formatted("mycoin", OTHER, ""));

        assertThat(chains.with(builtIn)).containsAll(builtIn);
    }
}
