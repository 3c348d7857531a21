package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.internal.SafeClose;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.pool.testkit.RunningCommand;
import io.otedama.pool.testkit.TestMiner;
import io.otedama.pow.ProofOfWorks;
import io.otedama.testkit.FreePort;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two cluster nodes, each with its own daemon. */
@Tag(Tags.PROCESS)
@Timeout(600)
class StandbyReadinessIT {
    /** The longest with which a follower checks its daemon every two seconds. */
    private static final String SHORT_WAITS = "startTimeout: 11\n";

    private static final int RPC_IN_WARMUP = -28;

    private final RegtestChain chain = RegtestChain.builder().build();
    private RegtestServer leadersDaemon = RegtestServer.start(chain);
    private RegtestServer daemon = RegtestServer.start(chain);
    private final RegtestServer wallet = RegtestServer.start(chain);

    @TempDir
    Path directory;

    private BackupHost leader;
    private BackupHost follower;

    private void startCluster(boolean votes) throws Exception {
        String key = found(votes);
        leader.startThread();
        join(key).awaitErr("ready to take over");
    }

    /** A voting follower has the leader's Stratum port, which a handover must pass on. */
    private String found(boolean votes) throws Exception {
        String settings = """
                address: %s
                payout: pplns
                difficulty: 0.000001
                wallet: %s
                %snodes: %%s
                replica: {members: [a@127.0.0.1:%d, b@127.0.0.1:%d], name: %%s}
                """.formatted(
                        wallet.newWalletAddress(),
                        wallet.url(),
                        BackupHost.backupTo(directory.resolve("target")),
                        FreePort.find(),
                        FreePort.find());
        leader = new BackupHost(
                directory.resolve("a"), settings.formatted(leadersDaemon.url(), "a") + (votes ? SHORT_WAITS : ""));
        follower = new BackupHost(
                directory.resolve("b"),
                votes ? leader.stratumPort() : FreePort.find(),
                settings.formatted(daemon.url(), "b, votes: " + votes) + SHORT_WAITS);
        return leader.run("replica", "found");
    }

    private RunningCommand join(String key) throws Exception {
        leader.awaitBackup();
        follower.run("replica", "join", key);
        return follower.launchThread();
    }

    @AfterEach
    void stopCluster() {
        Stream.of(follower, leader, leadersDaemon, daemon, wallet).forEach(SafeClose::close);
    }

    private RegtestServer startAgain(RegtestServer stopped) {
        return RegtestServer.start(chain, stopped.user(), stopped.password(), stopped.port());
    }

    private void awaitNotReady(String... reasons) {
        await().pollInterval(BackupHost.POLL.multipliedBy(4)).untilAsserted(() -> {
            CommandRun status = leader.attempt("replica", "status");
            assertThat(status.out()).anyMatch(line -> line.contains("(not ready)"));
            assertThat(status.err()).contains(reasons);
        });
    }

    @Test
    void aStandbyKeepsCheckingAndFencesNobodyUnlessItCouldLead() throws Exception {
        String key = found(false);
        leader.startProcess(); // Only a process prints its paths.
        join(key).awaitErr("ready to take over");
        Files.move(directory.resolve("target"), directory.resolve("unmounted"));
        wallet.close();
        awaitNotReady("backup.to", "wallet");
        Files.move(directory.resolve("unmounted"), directory.resolve("target"));
        leader.awaitHealth("CLUSTER_NODE_CANNOT_LEAD", "b is not ready to take over");
        assertThat(leader.health()).contains("`otedama check --config FILE` on that node");
        daemon.close();
        awaitNotReady("nodes[0]");

        leader.stop();
        int claims = directory.resolve("target/claims").toFile().list().length;
        assertTakeoverIsRejected("nodes[0]");
        daemon = startAgain(daemon);
        assertTakeoverIsRejected("wallet");
        assertThat(directory.resolve("target/claims").toFile().list()).hasSize(claims);
        assertThat(follower.run("replica", "take-over", "--force")).endsWith("fenced=true");
    }

    @Test
    void aStandbyNeedsItsPortAndADaemonAtTheTip() throws Exception {
        chain.mineBlocks(3);
        startCluster(false);

        try (ServerSocket other = new ServerSocket(follower.stratumPort(), 1, InetAddress.getLoopbackAddress())) {
            String portInUse = other.getLocalPort() + " cannot be bound";
            daemon.close();
            daemon = RegtestServer.start(
                    RegtestChain.builder().build(), daemon.user(), daemon.password(), daemon.port());
            awaitNotReady(portInUse, "blocks behind");
            leader.stop();
            assertTakeoverIsRejected("blocks behind");
            daemon.close();
            daemon = startAgain(daemon);
            assertTakeoverIsRejected(portInUse);
        }
    }

    @Test
    void aFollowerWhoseDaemonHangsIsNotShownAsReady() throws Exception {
        String key = found(false);
        leader.startThread();
        daemon.close();
        try (ServerSocket hung = new ServerSocket(daemon.port(), 1, InetAddress.getLoopbackAddress())) {
            join(key).awaitLine("replica: b follows"::equals);

            assertThat(leader.attempt("replica", "status").err())
                    .as("with %s", hung)
                    .containsPattern("b is not (known to be )?ready");
        }
    }

    private void assertTakeoverIsRejected(String reason) {
        CommandRun run = follower.attempt("replica", "take-over");
        assertThat(run.exitCode()).as("%s", run).isEqualTo(ExitCode.FAILURE);
        assertThat(run.err()).contains("nothing was changed", reason);
    }

    @Test
    void aLeaderOnAStaleTipHandsOver() throws Exception {
        daemon.close();
        daemon = RegtestServer.start(RegtestChain.builder().build());
        daemon.chain().mineBlocks(2);
        startCluster(true);

        await().until(() -> follower.pool().out().contains("replica: b leads"));
        assertThat(follower.pool().awaitPort()).isEqualTo(leader.stratumPort());
        await().ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(() -> assertThat(follower.health()).contains("\"workHeight\":\"3\""));
    }

    @Test
    void aLeaderWithoutADaemonHandsOverAndStillSubmitsItsBlock() throws Exception {
        startCluster(true);
        int height = chain.height();
        daemon.close();
        // It still supplies templates, so the miner has work for as long as it needs.
        leadersDaemon.failCalls("submitblock", 10_000, RPC_IN_WARMUP, "Loading block index");
        wallet.close();
        String miner = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";
        try (TestMiner rig = new TestMiner(leader.stratumPort(), ProofOfWorks.of(chain.network()), miner, "x")) {
            rig.start();
            await().until(() -> rig.accepted() > 0);
        }
        leadersDaemon.close();
        daemon = startAgain(daemon);

        await().until(() -> follower.pool().out().contains("replica: b leads"));
        follower.pool().awaitPort();
        await().until(() -> Collections.frequency(leader.pool().out(), "replica: a follows") > 1);
        assertThat(chain.height()).isEqualTo(height);

        leadersDaemon = startAgain(leadersDaemon);
        await().pollInterval(BackupHost.POLL).until(() -> follower.balance(miner, "immature") > 0);
        assertThat(chain.height()).isEqualTo(height + 1);
    }
}
