package io.otedama.pool.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.block.BlockProposal;
import io.otedama.chain.Address;
import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Chains;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.chain.Network;
import io.otedama.node.FakeNode;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.spi.CoinbaseSplitSource.CoinbaseSplit;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code check} tests the work that {@code run} would mine, and reports only what a block proposal proves. */
class CheckWorkTest {
    private static final byte[] SCRIPT = Hex.decode("76a914" + "fe".repeat(20) + "88ac");

    private static CommandRun check(FakeNode daemon, Network chain, String... more) {
        String address = Address.ofScript(SCRIPT, chain).orElseThrow().toString();
        return CommandRun.of(Stream.concat(
                        Stream.of("check", "--node", daemon.url(), "--address", address, "--listen", "127.0.0.1:0"),
                        Stream.of(more))
                .toArray(String[]::new));
    }

    @Test
    void requestsTemplateForConfiguredAlgorithm() {
        Network chain = Network.named("digibyte-regtest").orElseThrow();
        List<String> requested = new CopyOnWriteArrayList<>();
        try (FakeNode daemon = new FakeNode(chain)) {
            daemon.chain().addTemplateField("pow_algo", "skein");
            daemon.fault("getblocktemplate", request -> {
                if (!request.at("/params/0").has("mode")) {
                    requested.add(request.at("/params/1").asText());
                }
                return daemon.respond(request);
            });

            CommandRun run = check(daemon, chain, "--algorithm", "skein");

            assertThat(run.out().get(0)).contains("algorithm=skein", "block=taken");
            assertThat(requested).containsOnly("skein");
        }
    }

    @Test
    void blockIsNotReportedAcceptedIfPoolWouldAlterChainSpecificVersionBits() {
        List<Network> own = Chains.add(
                "own.txt",
                "name: numbered\ngenesis: " + "2013".repeat(16)
                        + "\nalgorithm: sha256d\npubkeyAddress: 47\nscriptAddress: 5\nrules: segwit\ntest: yes\n");
        Network chain = own.get(0);
        try (FakeNode daemon = new FakeNode(chain)) {
            daemon.chain().addTemplateField("version", 0x20130004);
            assertThat(check(daemon, chain).out().get(0)).endsWith("block=open");

            daemon.chain().addTemplateField("version", 0x30000000);
            daemon.chain().addTemplateField("vbavailable", Map.of("testdummy", 28));
            assertThat(check(daemon, chain).out().get(0)).as("a vote").endsWith("block=taken");
        }
    }

    @Test
    void proposalHasTheConfiguredAddressAndTagAndNamesThemIfOnlyItIsRejected(@TempDir Path directory)
            throws IOException {
        Path settings = Files.writeString(directory.resolve("pool.yaml"), "coinbaseTag: /Garage/");
        String tag = Hex.encode("/Garage/".getBytes(StandardCharsets.US_ASCII));
        try (FakeNode daemon = new FakeNode(Network.BITCOIN_REGTEST)) {
            daemon.fault("getblocktemplate", request -> {
                String block = request.at("/params/0/data").asText();
                return block.contains(tag) && block.contains(Hex.encode(SCRIPT))
                        ? FakeNode.reply(request, 200, "bad-cb-output", null)
                        : daemon.respond(request);
            });

            CommandRun run = check(daemon, Network.BITCOIN_REGTEST, "--config", settings.toString());

            assertThat(run.out().get(0)).endsWith("block=refused");
            assertThat(run.err()).contains("bad-cb-output", "use another type of address");
        }
    }

    @Test
    void proposalOfMergeMiningPoolHasCommitment() {
        BlockTemplate template = BlockTemplate.builder()
                .height(1)
                .previousBlock(Hash256.ZERO)
                .bits(0x207fffff)
                .coinbaseValue(1)
                .build();

        byte[] block = BlockProposal.of(
                template,
                new ProposedCoinbase(null, "", true).on(Network.BITCOIN_REGTEST, template),
                CoinbaseSplit.POOL_ONLY);

        assertThat(Hex.encode(block)).containsPattern("2cfabe6d6d[0-9a-f]{64}0100000000000000");
    }

    @Test
    void coinbaseTooLargeForSmallestMinersIsNotProblem() {
        Network chain = Network.named("digibyte-regtest").orElseThrow();
        try (FakeNode daemon = new FakeNode(chain)) {
            daemon.chain().addTemplateField("default_oracle_commitment", "6a".repeat(175));

            assertThat(check(daemon, chain).out().get(0)).endsWith("block=taken");
        }
    }
}
