package io.otedama.pool.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Network;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.pool.testkit.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MergedCheckTest {
    private static final String OWN = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";
    private static final String THERE = "mipcBbFg9gMiCh81Kj8tqqdgoZub1ZJRfn";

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

    private static String coin(String chain, String url) {
        return "  - chain: " + chain + "\n    nodes: " + url + "\n    address: " + THERE + "\n";
    }

    private CommandRun check(String rest) throws IOException {
        Path file = Files.writeString(
                directory.resolve("pool.yaml"),
                "nodes: " + parent.url() + "\naddress: " + OWN + "\nlisten: 127.0.0.1:0\n" + rest);
        return CommandRun.of("check", "--config", file.toString());
    }

    @Test
    void aDaemonThatCannotBeUsedIsNamedWithTheRightRemedy() throws IOException {
        CommandRun good = check("merged:\n" + coin("namecoin-regtest", child.url()));
        assertThat(good.exitCode()).as(good.err()).isZero();

        assertThat(check("merged:\n" + coin("namecoin-regtest", child.url().replace(child.password(), "wrong")))
                        .err())
                .contains("merged[0]: ", "rejects the RPC user and password", "Compare with rpcauth");
        assertThat(check("merged:\n" + coin("namecoin-regtest", parent.url())).err())
                .contains("the pool mines namecoin-regtest. Configure a daemon of the pool's chain");

        child.failCalls("createauxblock", 1, -10, "Namecoin is downloading blocks...");
        CommandRun young = check("merged:\n" + coin("namecoin-regtest", child.url()));
        assertThat(young.exitCode()).as("it is over by itself").isZero();
        assertThat(young.err()).contains("merged[0]: ", "still downloading the block chain", "Wait until it is ready");
    }

    @Test
    void whatTheUserOfADaemonMayNotCallIsNamed() throws IOException {
        String coin = "merged:\n" + coin("namecoin-regtest", child.url());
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
    void aDaemonThatNamesAnotherIdIsOfAnotherChain() throws IOException {
        try (RegtestServer other = RegtestServer.start(RegtestChain.builder()
                .network(Network.named("namecoin-regtest").orElseThrow())
                .mergedChainId(2)
                .build())) {
            assertThat(check("merged:\n" + coin("namecoin-regtest", other.url()))
                            .err())
                    .contains("mines a chain with id 2, not 1. Configure a daemon of namecoin-regtest");
        }
    }

    @Test
    void aDaemonWithoutMergedMiningIsTooOld() throws IOException {
        child.failCalls("createauxblock", 1, -32601, "Method not found");
        assertThat(check("merged:\n" + coin("namecoin-regtest", child.url())).err())
                .contains("Method not found. Use a newer version of the daemon");
    }

    @Test
    void theAlgorithmThatIsSetCounts() throws IOException {
        CommandRun scrypt = check("algorithm: scrypt\nmerged:\n" + coin("namecoin-regtest", child.url()));
        assertThat(scrypt.err()).contains("merged[0]: is mined with sha256d, this pool with scrypt");
        assertThat(scrypt.exitCode()).isNotZero();
    }

    @Test
    void whatKeepsAPoolFromStartingIsFoundBefore() throws IOException {
        String coin = coin("namecoin-regtest", child.url());
        assertThat(check("merged:\n" + coin + coin).err())
                .contains("merged[1]: has chain id 1, which merged[0] also uses");
        assertThat(check("wallet: " + parent.url() + "\nmerged:\n" + coin + "    wallet: " + child.url() + "\n")
                        .err())
                .contains("wallet: has nobody to pay, because", "merged[0].wallet: has nobody to pay");
    }
}
