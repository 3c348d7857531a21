package io.otedama.node.regtest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.chain.Address;
import io.otedama.chain.Network;
import io.otedama.chain.Sha256d;
import io.otedama.error.ConfigurationException;
import io.otedama.pow.ProofOfWorks;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which chains can be simulated without their daemon. */
class AnyChainTest {
    private static final String COIN = """
            name: %s
            ticker: TRY
            genesis: %s
            algorithm: sha256d
            pubkeyAddress: 65
            scriptAddress: 66
            subsidy: 7
            maturity: 3
            blockSeconds: 60
            """;

    private static Network defineChain(String name, String extraSettings) {
        String genesis = Sha256d.of(name.getBytes(StandardCharsets.UTF_8)).toString();
        return io.otedama.chain.Chains.add(name, COIN.formatted(name, genesis) + extraSettings)
                .get(0);
    }

    private static RegtestChainBuilder builderFor(Network network) {
        return RegtestChain.builder().network(network).proofOfWork(ProofOfWorks.byName(network.algorithm()));
    }

    @ParameterizedTest
    @CsvSource({"trycoin, ''", "trycoin-two-regtest, halving: 2"})
    void coinFromChainFileIsMinedAndPaysByItsOwnRules(String name, String extraSettings) throws IOException {
        Network coin = defineChain(name, extraSettings);
        RegtestChain chain = builderFor(coin).transactionsPerBlock(0).build();
        try (RegtestServer server = RegtestServer.start(chain)) {
            RpcCaller rpc = new RpcCaller(server);
            assertThat(rpc.result("getblockhash", 0).asText())
                    .isEqualTo(coin.genesis().toString());
            assertThat(chain.mineBlocks(4).stream()
                            .map(block -> block.coinbase().outputValue()))
                    .containsExactly(coin.subsidy(1), coin.subsidy(2), coin.subsidy(3), coin.subsidy(4));
            assertThat(rpc.result("listunspent")).hasSize(2);
            assertThat(Address.parse(rpc.result("getnewaddress").asText(), coin).script())
                    .isNotEmpty();
        }
    }

    @Test
    void everyKnownChainIsSupportedOrRejectedWithReason() {
        List<String> supported = new ArrayList<>();
        for (Network network : Network.known()) {
            try {
                RegtestChain chain = builderFor(network).build();
                assertThat(chain.mineBlock().header().previousBlock()).isEqualTo(network.genesis());
                supported.add(network.name());
            } catch (ConfigurationException e) {
                assertThat(e).hasMessageFindingMatch("has its own regtest network|identified by its block|decimals");
            }
        }
        assertThat(supported).contains("bells-regtest", "digibyte-regtest", "junkcoin-regtest", "luckycoin-regtest");
    }

    @ParameterizedTest
    @CsvSource({
        "litecoin-testnet, 'litecoin-testnet has its own regtest network', litecoin-regtest",
        "dingocoin, 'is identified by its block 1,', without the line block",
        "ecash-regtest, 'amounts with 2 decimals', daemon"
    })
    void rejectionIncludesReasonAndRemedy(String name, String reason, String remedy) {
        assertThatThrownBy(builderFor(Network.named(name).orElseThrow())::build)
                .hasMessageContainingAll(reason, remedy);
    }

    @ParameterizedTest
    @ValueSource(strings = {"bitcoin", "bitcoin-cash", "namecoin", "litecoin", "dogecoin", "pepecoin", "dash"})
    void usesRealGenesisBlockWhereKnown(String coin) {
        Network network = Network.named(coin + "-regtest").orElseThrow();
        byte[] header = builderFor(network).build().tip().header().toBytes();
        assertThat(ProofOfWorks.byName(network.rules().blockNames()).hash(header))
                .isEqualTo(network.genesis());
    }
}
