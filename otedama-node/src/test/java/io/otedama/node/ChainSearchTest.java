package io.otedama.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.chain.ChainRules.Landmark;
import io.otedama.chain.Network;
import io.otedama.error.ConfigurationException;
import io.otedama.node.FakeNode.Fault;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how a node's chain is identified when the genesis block is ambiguous. */
class ChainSearchTest {
    private static final Network DOGECOIN = Network.named("dogecoin").orElseThrow();
    private static final String BITCOIN_LANDMARK = landmarkHash(Network.BITCOIN);
    private static final Network CASH = Network.named("bitcoin-cash").orElseThrow();

    private static String landmarkHash(Network network) {
        return Objects.requireNonNull(network.rules().landmark()).hash().toString();
    }

    /** Returns a {@code getblockhash} handler that simulates a node at the height of a real chain. */
    private static Fault blockHashes(Network genesis, String hashAtLandmark) {
        return request -> {
            int height = request.path("params").path(0).asInt();
            return FakeNode.reply(request, 200, height == 0 ? genesis.genesis().toString() : hashAtLandmark, null);
        };
    }

    private static String detectedChain(FakeNode fake) {
        try (CoreNode node = CoreNode.builder().endpoint(fake.url()).build()) {
            return node.network().name();
        }
    }

    @Test
    void landmarkBlockDistinguishesChainsWithSameGenesis() {
        try (FakeNode fake = new FakeNode(Network.BITCOIN)) {
            assertThat(detectedChain(fake)).as("not that high yet").isEqualTo("bitcoin");
            fake.fault("getblockhash", blockHashes(CASH, landmarkHash(CASH)));
            assertThat(detectedChain(fake)).isEqualTo("bitcoin-cash");
            fake.fault("getblockhash", blockHashes(CASH, BITCOIN_LANDMARK));
            assertThat(detectedChain(fake)).isEqualTo("bitcoin");
            fake.fault("getblockhash", blockHashes(CASH, "ab".repeat(32)));
            assertThatThrownBy(() -> detectedChain(fake))
                    .as("Bitcoin SV and eCash began with the same block too")
                    .hasMessageContaining("its chain is unknown");
        }
    }

    @Test
    void chainNameDistinguishesRegtestFromIdenticalTestnet() {
        try (FakeNode fake = new FakeNode(Network.named("luckycoin-testnet").orElseThrow())) {
            for (String chainName : List.of("test", "regtest")) {
                Map<String, Object> state = Map.of("chain", chainName);
                fake.fault("getblockchaininfo", request -> FakeNode.reply(request, 200, state, null));
                assertThat(detectedChain(fake)).startsWith("luckycoin-" + chainName);
            }
        }
    }

    /**
     * Without that RPC the first matching chain would be chosen, so Namecoin's regtest would be mistaken for Bitcoin's.
     */
    @Test
    void ambiguousChainIsReportedNotGuessed() {
        try (FakeNode fake = new FakeNode(Network.BITCOIN_REGTEST)) {
            fake.fault("validateaddress", FakeNode.status(403, ""));
            assertThatThrownBy(() -> detectedChain(fake))
                    .isInstanceOf(ConfigurationException.class)
                    .hasMessageContaining("cannot be identified yet")
                    .hasMessageContaining("bitcoin-regtest or namecoin-regtest or bitcoin-cash-regtest")
                    .hasMessageContaining("Add validateaddress to its rpcwhitelist");
        }
        try (FakeNode fake = new FakeNode(CASH)) {
            fake.fault("validateaddress", FakeNode.status(403, ""));
            assertThatThrownBy(() -> detectedChain(fake))
                    .hasMessageContaining("wait until it has block 661648 or block 961632");
            fake.clearFaults();
            assertThat(detectedChain(fake)).isEqualTo("bitcoin-cash");
        }
    }

    /** Another node has identified the chain, so this one does not have to. */
    @Test
    void oneNodeThatIdentifiesChainIsEnough() {
        try (FakeNode restricted = new FakeNode(Network.BITCOIN_REGTEST);
                FakeNode open = new FakeNode(Network.BITCOIN_REGTEST);
                CoreNode node = CoreNode.builder()
                        .endpoint(restricted.url())
                        .endpoint(open.url())
                        .build()) {
            restricted.fault("validateaddress", FakeNode.status(403, ""));
            node.start();
            assertThat(node.network()).isEqualTo(Network.BITCOIN_REGTEST);
        }
    }

    /** Bitcoin SV has neither sibling chain's landmark block and accepts none of their chain-specific addresses. */
    @Test
    void lastRemainingCandidateIsNotAcceptedUnverified() {
        try (FakeNode fake = new FakeNode(Network.BITCOIN)) {
            fake.fault("getblockhash", request -> {
                int height = request.path("params").path(0).asInt();
                return height == 0
                        ? FakeNode.reply(request, 200, Network.BITCOIN.genesis().toString(), null)
                        : height < 900_000
                                ? FakeNode.reply(request, 200, "ab".repeat(32), null)
                                : FakeNode.error(-8, "Block height out of range")
                                        .respond(request);
            });
            assertThat(detectedChain(fake)).as("it still syncs").isEqualTo("bitcoin");
            fake.fault("validateaddress", request -> FakeNode.reply(request, 200, Map.of("isvalid", false), null));
            assertThatThrownBy(() -> detectedChain(fake))
                    .hasMessageContaining("its chain is unknown")
                    .hasMessageContaining("it lacks block 961632 of bitcoin and 661648 of bitcoin-cash");
        }
    }

    /** Journals identify the chain by this id. */
    @Test
    void bitcoinIdIsStillItsGenesisHash() {
        assertThat(Network.BITCOIN.id()).isEqualTo(Network.BITCOIN.genesis());
    }

    /** These chains share their genesis block and address formats with Bitcoin or Dogecoin. */
    @ParameterizedTest
    @ValueSource(strings = {"fractal", "fractal-testnet", "dingocoin"})
    void chainWithSharedGenesisIsIdentifiedByLandmarkBlock(String name) {
        Network twin = Network.named(name).orElseThrow();
        try (FakeNode fake = new FakeNode(twin)) {
            fake.fault("getblockhash", blockHashes(twin, landmarkHash(twin)));
            assertThat(detectedChain(fake)).isEqualTo(name);
        }
    }

    @Test
    void rejectsUnknownChainWithDogecoinGenesis() {
        try (FakeNode fake = new FakeNode(DOGECOIN)) {
            assertThat(detectedChain(fake)).as("not that high yet").isEqualTo("dogecoin");
            fake.fault("getblockhash", blockHashes(DOGECOIN, "ab".repeat(32)));
            assertThatThrownBy(() -> detectedChain(fake))
                    .isInstanceOf(ConfigurationException.class)
                    .hasMessageContaining("its chain is unknown")
                    .hasMessageContaining("genesis: " + DOGECOIN.genesis())
                    .hasMessageContaining("pubkeyAddress, scriptAddress");
        }
    }

    /** Signet blocks need a signature and eCash blocks must pay third parties. No chain definition can change that. */
    @Test
    void errorExplainsWhenChainDefinitionWouldNotHelp() {
        try (FakeNode fake = new FakeNode(Network.BITCOIN)) {
            fake.fault("getblockhash", blockHashes(Network.BITCOIN, "ab".repeat(32)));
            fake.fault(
                    "getblocktemplate",
                    request -> FakeNode.reply(request, 200, Map.of("rules", List.of("!segwit", "!signet")), null));
            assertThatThrownBy(() -> detectedChain(fake))
                    .hasMessageContaining("would not help")
                    .hasMessageContaining("requires the consensus rule !signet")
                    .hasMessageNotContaining("pubkeyAddress");

            fake.fault("getblocktemplate", request -> FakeNode.reply(request, 200, List.of(), null));
            assertThatThrownBy(() -> detectedChain(fake))
                    .hasMessageContaining("would not help")
                    .hasMessageContaining("getblocktemplate is not an object");
        }
    }

    @ParameterizedTest
    @CsvSource({"bcrt1, bitcoin-regtest", "bchreg:, bitcoin-cash-regtest", "ncrt1, namecoin-regtest"})
    void addressFormatIdentifiesChainWithoutLandmarkBlock(String prefix, String chain) {
        try (FakeNode fake = new FakeNode(Network.BITCOIN_REGTEST)) {
            fake.fault(
                    "validateaddress",
                    request -> FakeNode.reply(
                            request, 200, Map.of("isvalid", address(request).startsWith(prefix)), null));
            assertThat(detectedChain(fake)).isEqualTo(chain);
        }
    }

    private static String address(JsonNode request) {
        return request.path("params").path(0).asText();
    }

    @Test
    void configuredChainMustMatchNode() {
        try (FakeNode fake = new FakeNode(Network.BITCOIN);
                CoreNode node =
                        CoreNode.builder().endpoint(fake.url()).network(CASH).build()) {
            fake.fault("getblockhash", blockHashes(CASH, BITCOIN_LANDMARK));
            assertThatThrownBy(node::start)
                    .hasMessageContaining("it is on bitcoin (genesis block")
                    .hasMessageContaining("the pool mines bitcoin-cash");
        }
    }

    /** Many coins copied Bitcoin Core's regtest, and the application knows which one it uses. */
    @Test
    void configuredChainNeedsOnlyMatchingGenesis() {
        Network own =
                new Network("owncoin", Network.BITCOIN_REGTEST.genesis(), "sha256d", 1, List.of(2), "own", 150, true);
        try (FakeNode fake = new FakeNode(own);
                CoreNode node =
                        CoreNode.builder().endpoint(fake.url()).network(own).build()) {
            fake.fault("validateaddress", request -> FakeNode.reply(request, 200, Map.of("isvalid", false), null));
            assertThat(node.network()).isEqualTo(own);
        }
    }

    /** An application may have defined the chain before the pool had it built in. */
    @Test
    void knownChainMayBeConfiguredUnderAnotherName() {
        Landmark landmark = Objects.requireNonNull(DOGECOIN.rules().landmark());
        Network own = new Network("doge", DOGECOIN.genesis(), "scrypt", 30, List.of(22), "doge", 100_000, false);
        try (FakeNode fake = new FakeNode(own);
                CoreNode node =
                        CoreNode.builder().endpoint(fake.url()).network(own).build()) {
            fake.fault("getblockhash", blockHashes(DOGECOIN, landmark.hash().toString()));
            assertThat(node.network()).isEqualTo(own);
        }
    }

    /** A DigiByte template is for one of its algorithms, which the request must name. */
    @ParameterizedTest
    @ValueSource(strings = {"sha256d", "scrypt"})
    void templateRequestNamesAlgorithmOnMultiAlgorithmChain(String algorithm) {
        Network digibyte = Network.named("digibyte-regtest").orElseThrow();
        try (FakeNode fake = new FakeNode(digibyte);
                CoreNode node = CoreNode.builder()
                        .endpoint(fake.url())
                        .algorithm(algorithm)
                        .build()) {
            assertThat(node.network().algorithm()).isEqualTo(algorithm);
            CompletableFuture<String> requestedAlgorithm = new CompletableFuture<>();
            fake.fault("getblocktemplate", request -> {
                requestedAlgorithm.complete(request.path("params").path(1).asText());
                return FakeNode.status(500, "").respond(request);
            });
            node.start();
            assertThat(requestedAlgorithm.orTimeout(60, TimeUnit.SECONDS).join())
                    .isEqualTo(algorithm);
        }
    }
}
