package io.otedama.pool.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.otedama.chain.Network;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.pool.settings.PoolOptions;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MergedCheckTest {
    private static final String PARENT_ADDRESS = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";
    private static final String MERGED_ADDRESS = "mipcBbFg9gMiCh81Kj8tqqdgoZub1ZJRfn";

    private static RegtestServer parent;
    private static RegtestServer child;

    @TempDir
    private Path directory;

    @BeforeAll
    static void start() {
        parent = RegtestServer.start(RegtestChain.builder().build());
        child = RegtestServer.start(RegtestChain.builder()
                .network(Network.named("namecoin-regtest").orElseThrow())
                .mergedChainId(1)
                .build());
    }

    @AfterAll
    static void stop() {
        child.close();
        parent.close();
    }

    private static String mergedEntry(String chain, String url) {
        return "  - chain: " + chain + "\n    nodes: " + url + "\n    address: " + MERGED_ADDRESS + "\n";
    }

    private CommandRun check(String extraYaml) throws IOException {
        Path file = Files.writeString(
                directory.resolve("pool.yaml"),
                "nodes: " + parent.url() + "\naddress: " + PARENT_ADDRESS + "\nlisten: 127.0.0.1:0\n" + extraYaml);
        return CommandRun.of("check", "--config", file.toString());
    }

    @Test
    @Tag(Tags.SLOW)
    void clusterNodeNeedsOnlyOneDaemonOfAMergedCoin() throws IOException {
        String unusable = child.url().replace(child.password(), "wrong");

        for (String nodes : List.of(parent.url() + "', '" + child.url(), child.url() + "', '" + parent.url())) {
            assertThat(check("merged:\n" + mergedEntry("namecoin-regtest", "['" + nodes + "']"))
                            .exitCode())
                    .isNotZero();
            assertThatCode(this::checkClusterNode).doesNotThrowAnyException();
        }
        assertThat(check("merged:\n" + mergedEntry("namecoin-regtest", unusable))
                        .exitCode())
                .isNotZero();
        assertThatCode(this::checkClusterNode).hasMessageContaining("merged[0]");
    }

    private void checkClusterNode() {
        new ClusterNodeCheck(PoolOptions.ofFile(directory.resolve("pool.yaml")).load(), key -> key).requireServices(0);
    }

    @Test
    void unusableDaemonIsReportedWithMatchingRemedy() throws IOException {
        CommandRun good = check("merged:\n" + mergedEntry("namecoin-regtest", child.url()));
        assertThat(good.exitCode()).as(good.err()).isZero();

        assertThat(check("merged:\n"
                                + mergedEntry("namecoin-regtest", child.url().replace(child.password(), "wrong")))
                        .err())
                .contains("merged[0]: ", "rejects the RPC user and password", "Compare with rpcauth");
        assertThat(check("merged:\n" + mergedEntry("namecoin-regtest", parent.url()))
                        .err())
                .contains("the pool mines namecoin-regtest. Configure a daemon of the pool's chain");

        child.failCalls("createauxblock", 1, -10, "Namecoin is downloading blocks...");
        CommandRun syncing = check("merged:\n" + mergedEntry("namecoin-regtest", child.url()));
        assertThat(syncing.exitCode()).as("it is over by itself").isZero();
        assertThat(syncing.err())
                .contains("merged[0]: ", "still downloading the block chain", "Wait until it is ready");
    }

    @Test
    void reportsForbiddenAuxPowRpcMethods() throws IOException {
        String coin = "merged:\n" + mergedEntry("namecoin-regtest", child.url());
        try {
            child.forbid(Set.of("submitauxblock"));
            assertThat(check(coin).err())
                    .contains("user may not call submitauxblock. Its rpcwhitelist must include")
                    .contains(",createauxblock,submitauxblock");
            child.forbid(Set.of("createauxblock", "submitauxblock"));
            assertThat(check(coin).err()).contains("call createauxblock, submitauxblock. ");
        } finally {
            child.forbid(Set.of());
        }
    }

    @Test
    void rejectsDaemonWithDifferentChainId() throws IOException {
        try (RegtestServer other = RegtestServer.start(RegtestChain.builder()
                .network(Network.named("namecoin-regtest").orElseThrow())
                .mergedChainId(2)
                .build())) {
            assertThat(check("merged:\n" + mergedEntry("namecoin-regtest", other.url()))
                            .err())
                    .contains("mines a chain with id 2, not 1. Configure a daemon of namecoin-regtest");
        }
    }

    @Test
    void daemonWithoutMergedMiningIsReportedAsTooOld() throws IOException {
        child.failCalls("createauxblock", 1, -32601, "Method not found");
        assertThat(check("merged:\n" + mergedEntry("namecoin-regtest", child.url()))
                        .err())
                .contains("Method not found. Use a newer version of the daemon");
    }

    @Test
    void mergedChainMustMatchConfiguredAlgorithm() throws IOException {
        CommandRun scrypt = check("algorithm: scrypt\nmerged:\n" + mergedEntry("namecoin-regtest", child.url()));
        assertThat(scrypt.err()).contains("merged[0]: is mined with sha256d, this pool with scrypt");
        assertThat(scrypt.exitCode()).isNotZero();
    }

    @Test
    void reportsDuplicateChainIdAndWalletsWithNobodyToPay() throws IOException {
        String coin = mergedEntry("namecoin-regtest", child.url());
        assertThat(check("merged:\n" + coin + coin).err())
                .contains("merged[1]: has chain id 1, which merged[0] also uses");
        assertThat(check("wallet: " + parent.url() + "\nmerged:\n" + coin + "    wallet: " + child.url() + "\n")
                        .err())
                .contains("wallet: has nobody to pay, because", "merged[0].wallet: has nobody to pay");
    }
}
