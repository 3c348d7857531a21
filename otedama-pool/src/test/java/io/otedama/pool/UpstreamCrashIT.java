package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.WorkerSnapshot;
import io.otedama.chain.Address;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Sha256d;
import io.otedama.chain.Target;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.node.rpc.JsonRpcClient;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.node.rpc.RpcLimits;
import io.otedama.pool.embed.Otedama;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.pool.testkit.DataCommands;
import io.otedama.pool.testkit.PoolProcess;
import io.otedama.stratum.client.StratumClient;
import io.otedama.stratum.client.StratumJob;
import io.otedama.testkit.FakeAddresses;
import io.otedama.testkit.FreePort;
import io.otedama.testkit.Tags;
import io.otedama.testkit.VirtualClock;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A pool that shares an upstream's payments is killed with SIGKILL at a different stage of each payment, alone or as the
 * leader of a cluster. It starts about a dozen processes.
 */
@Tag(Tags.LONG)
class UpstreamCrashIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    /** One hash in 16 is a share, and one in 256 a block. */
    private static final Difficulty SHARE = Difficulty.powerOfTwoFor(Target.ofCompact(0x200fffff), 1);

    private static final int BLOCK_BITS = 0x2000ffff;
    private static final String PASSWORD = "upstream-secret-7f3a";
    private static final String ALICE = FakeAddresses.of(1);
    private static final String BOB = FakeAddresses.of(2);

    private static final int RECEIPTS = 4;
    private static final int BLOCKS_BETWEEN_RECEIPTS = 5;
    private static final int MATURITY = 100;
    private static final long REWARD = 5_000_000_000L;

    /** What Bob earns of each receipt after the fee of 1%. Alice does three times his work. */
    private static final long BOBS_PART = REWARD * 99 / 100 / 4;

    @TempDir
    private Path directory;

    private final Deque<AutoCloseable> resources = new ArrayDeque<>();

    private final RegtestChain chain = closeAfterTest(RegtestChain.builder()
            .bits(BLOCK_BITS)
            .transactionsPerBlock(0)
            .clock(new VirtualClock(Instant.now().getEpochSecond()))
            .build());

    private final RegtestServer daemon = closeAfterTest(RegtestServer.start(chain));
    private final JsonRpcClient rpc =
            closeAfterTest(new JsonRpcClient(NodeEndpoint.parse(daemon.url()), RpcLimits.DEFAULT));
    private final CuttingProxy wallet = closeAfterTest(new CuttingProxy(daemon.endpoint()));
    private final String paysTo = rpc.call("getnewaddress").asText();
    private final Otedama upstream = closeAfterTest(Otedama.builder()
            .node(daemon.url())
            .address(FakeAddresses.of(3))
            .listen("127.0.0.1:0")
            .noDashboard()
            .difficulty(SHARE)
            .start());

    private final List<Host> hosts = new ArrayList<>();
    private final List<PoolProcess> everStarted = new ArrayList<>();
    private final Set<String> everLed = new HashSet<>();
    private int extranonce;

    UpstreamCrashIT() throws IOException {}

    /** One node of the pool. It logs in to the upstream under its own name. */
    private final class Host {
        final String name;
        final int raftPort = FreePort.find();
        PoolProcess process;

        Host(String name) {
            this.name = name;
        }

        Path data() {
            return directory.resolve(name);
        }

        Path settings() {
            return directory.resolve(name + ".yaml");
        }

        void start() {
            process = closeAfterTest(PoolProcess.start(
                    PoolMain.class, "run", "--config", settings().toString()));
            everStarted.add(process);
        }

        /** Returns the miners' port while this node runs the pool, and otherwise 0. */
        int port() {
            int port = 0;
            for (String line : process.out()) {
                if (line.startsWith("stratum: listening on ")) {
                    port = Integer.parseInt(line.substring(line.lastIndexOf(':') + 1));
                } else if (line.endsWith(" follows")) {
                    port = 0;
                }
            }
            return port;
        }
    }

    @AfterEach
    void closeEverything() throws Exception {
        // Prints the output of all processes for the test report.
        everStarted.forEach(process -> System.out.println(process.out() + "\n" + process.err()));
        for (AutoCloseable part : resources) {
            part.close();
        }
    }

    @Test
    void eachReceiptIsDistributedOnceAcrossCrashes() throws Exception {
        hosts.add(new Host("a"));
        writeSettings(hosts.get(0), "");
        hosts.get(0).start();

        distributeReceiptsThroughCrashes();

        killAllAndVerifyData();
    }

    @Test
    void eachReceiptIsDistributedOnceAcrossLeaderChangesAndOnlyTheLeaderConnects() throws Exception {
        startCluster();

        distributeReceiptsThroughCrashes();

        Host leader = awaitLeader();
        for (Host host : hosts) {
            await().atMost(TIMEOUT).until(() -> receiptsIn(host) == RECEIPTS);
        }
        for (Host host : hosts) {
            if (host != leader) {
                host.process.kill();
            }
        }
        await("a leader without a quorum disconnects")
                .atMost(TIMEOUT)
                .until(() -> upstream.snapshot().connections() == 0);
        killAllAndVerifyData();
    }

    private void startCluster() throws Exception {
        Stream.of("a", "b", "c").map(Host::new).forEach(hosts::add);
        String clusterNodes = hosts.stream()
                .map(host -> host.name + "@127.0.0.1:" + host.raftPort)
                .collect(Collectors.joining(", "));
        String key = run(hosts.get(0), "replica", "found").replaceFirst("(?s).* ", "");
        for (Host host : hosts) {
            writeSettings(host, "replica: { name: " + host.name + ", members: [" + clusterNodes + "] }\n");
            if (host != hosts.get(0)) {
                run(host, "replica", "join", key);
            }
            host.start();
        }
    }

    private void writeSettings(Host host, String extraSettings) throws IOException {
        String walletUrl = daemon.url().replace(":" + daemon.port(), ":" + wallet.port());
        int upstreamPort = upstream.stratumAddress().getPort();
        Files.writeString(
                host.settings(),
                """
                nodes: %s
                wallet: %s
                data: '%s'
                listen: 127.0.0.1:0
                http: off
                difficulty: %s
                payout: "pplns:fee=100"
                payments: { interval: 0, confirmations: 1 }
                upstreams:
                  - name: hub
                    url: stratum+tcp://127.0.0.1:%d
                    user: %s
                    password: %s
                    paysTo: %s
                    pays: blocks
                """.formatted(daemon.url(), walletUrl, host.data(), SHARE, upstreamPort, host.name, PASSWORD, paysTo)
                        + extraSettings);
    }

    private void distributeReceiptsThroughCrashes() throws Exception {
        Host leader = awaitLeader();
        // The first job may precede the node's template, and its work would then count for a later block.
        chain.mineBlocks(1);
        mine(leader, ALICE, 3);
        mine(leader, BOB, 1);
        List<Hash256> receipts = mineImmatureReceipts(); // A coinbase pays only for work up to its height.

        // The first receipt matures while the pool is down, so the work is known only from the journal.
        leader.process.kill();
        matureNextReceipt();
        leader = recover(leader, 1);

        // Kill after the wallet has listed the second receipt.
        matureNextReceipt();
        killAt("listtransactions", leader).get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        leader = recover(leader, 2);

        // Kill after the third receipt is in the journal.
        matureNextReceipt();
        PoolProcess leaderProcess = leader.process;
        await().atMost(TIMEOUT) // On a busy host, another node may have taken over.
                .until(() -> leaderProcess.err().contains(receipts.get(2).toString()) || received(BOB) > 2 * BOBS_PART);
        leader.process.kill();
        leader = recover(leader, 3);

        // Kill after the fourth receipt's payout is broadcast, before the pool gets the response.
        CompletableFuture<Void> killed = killAt("sendrawtransaction", leader);
        matureNextReceipt();
        killed.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        leader = recover(leader, 4);

        mine(leader, ALICE, 1);
    }

    /** Returns the ids of coinbases that pay the pool, as an upstream's blocks do. None of them is mature yet. */
    private List<Hash256> mineImmatureReceipts() {
        byte[] script = Address.parse(paysTo, chain.network()).script();
        int start = chain.height();
        List<Hash256> coinbases = new ArrayList<>();
        for (int i = 0; i < RECEIPTS; i++) {
            coinbases.add(chain.mineBlock(script).transactions().get(0).txid());
            chain.mineBlocks(BLOCKS_BETWEEN_RECEIPTS - 1);
        }
        chain.mineBlocks(start + MATURITY + 2 - BLOCKS_BETWEEN_RECEIPTS - chain.height());
        return coinbases;
    }

    private void matureNextReceipt() {
        chain.mineBlocks(BLOCKS_BETWEEN_RECEIPTS);
    }

    private CompletableFuture<Void> killAt(String walletCall, Host leader) {
        CompletableFuture<Void> killed = new CompletableFuture<>();
        PoolProcess process = leader.process;
        wallet.cut(walletCall, true, () -> {
            try {
                process.kill();
                killed.complete(null);
            } catch (InterruptedException e) {
                killed.completeExceptionally(e);
            }
        });
        return killed;
    }

    /** Restarts a killed node, waits until this many receipts have been paid out, and returns the new leader. */
    private Host recover(Host killed, int paid) throws Exception {
        if (hosts.size() > 1) {
            await().atMost(TIMEOUT).until(() -> hosts.stream().anyMatch(host -> host != killed && host.port() > 0));
        }
        killed.start();
        await().atMost(TIMEOUT).until(() -> received(BOB) >= paid * BOBS_PART);
        assertThat(received(BOB)).isEqualTo(paid * BOBS_PART);
        assertThat(received(ALICE)).isEqualTo(3L * paid * BOBS_PART);
        return awaitLeader();
    }

    /** Waits until one node runs the pool with all others following, and checks that no follower has ever connected. */
    private Host awaitLeader() {
        Host leader = await().atMost(TIMEOUT)
                .until(
                        () -> hosts.stream().filter(host -> host.port() > 0).toList(),
                        running -> running.size() == 1 && allVote())
                .get(0);
        await().atMost(TIMEOUT).until(() -> upstream.snapshot().connections() == 1);
        Set<String> loggedIn =
                upstream.snapshot().workers().stream().map(WorkerSnapshot::name).collect(Collectors.toSet());
        for (PoolProcess process : everStarted) {
            process.out().stream()
                    .filter(line -> line.matches("replica: \\S+ leads"))
                    .forEach(line -> everLed.add(line.split(" ")[1]));
        }
        everLed.add(leader.name);
        assertThat(everLed).containsAll(loggedIn);
        return leader;
    }

    private boolean allVote() {
        if (hosts.size() == 1) {
            return true;
        }
        String settings = hosts.get(0).settings().toString();
        return CommandRun.of("replica", "status", "--config", settings).out().stream()
                        .filter(row -> row.matches(".* (leads|follows) +\\d+ *"))
                        .count()
                == hosts.size();
    }

    /** Submits shares, and waits until the upstream has credited them. */
    private void mine(Host host, String address, int shares) {
        long before = upstream.snapshot().creditedShares();
        try (StratumClient miner = StratumClient.builder()
                .server("127.0.0.1", host.port())
                .user(address)
                .userAgent("cgminer/4")
                .build()) {
            miner.start().join();
            StratumJob job = await().atMost(TIMEOUT)
                    .until(
                            miner::currentJob,
                            current -> current != null
                                    && current.previousBlock()
                                            .equals(chain.tip().hash()));
            for (int i = 0; i < shares; i++) {
                byte[] extranonce2 = new byte[job.extranonceSize()];
                extranonce2[0] = (byte) ++extranonce;
                assertThat(miner.submit(job, extranonce2, job.time(), solve(job, extranonce2), 0)
                                .join()
                                .accepted())
                        .isTrue();
            }
        }
        await().atMost(TIMEOUT).until(() -> upstream.snapshot().creditedShares() == before + shares);
    }

    private static int solve(StratumJob job, byte[] extranonce2) {
        for (int nonce = 0; ; nonce++) {
            Hash256 hash =
                    Sha256d.of(job.header(extranonce2, job.time(), nonce, 0).toBytes());
            if (job.target().isMetBy(hash) && !job.networkTarget().isMetBy(hash)) {
                return nonce;
            }
        }
    }

    /** Returns what the wallet has sent to an address, in base units. */
    private long received(String address) {
        return rpc.call("listtransactions", "*", 1_000)
                .valueStream()
                .filter(entry -> entry.path("address").asText().equals(address))
                .mapToLong(entry -> -LitecoinWallet.units(entry.path("amount")))
                .sum();
    }

    private static int receiptsIn(Host host) {
        return Integer.parseInt(run(host, "ledger", "earnings").replaceFirst("(?s).* receipts=(\\d+) .*", "$1"));
    }

    private void killAllAndVerifyData() throws Exception {
        for (Host host : hosts) {
            host.process.kill();
            assertThat(new DataCommands(host.data()).earned())
                    .as("the verified ledger of %s", host.name)
                    .containsEntry(ALICE, 3L * RECEIPTS * BOBS_PART)
                    .containsEntry(BOB, RECEIPTS * BOBS_PART);
            assertThat(run(host, "ledger", "earnings")).contains("receipts=" + RECEIPTS + " unassigned=0");
            try (Stream<Path> files = Files.walk(host.data())) {
                assertThat(files.filter(Files::isRegularFile))
                        .allSatisfy(file -> assertThat(Files.readString(file, StandardCharsets.ISO_8859_1)
                                        .indexOf(PASSWORD))
                                .as("the password in %s", file)
                                .isNegative());
            }
        }
        assertThat(received(ALICE) + received(BOB)).isEqualTo(4L * RECEIPTS * BOBS_PART);
        assertThat(everStarted)
                .allSatisfy(process -> assertThat(process.out() + process.err()).doesNotContain(PASSWORD));
    }

    /** Runs a command on a node's data directory, which must succeed, and returns its output. */
    private static String run(Host host, String... args) {
        CommandRun run = new DataCommands(host.data()).run(args);
        assertThat(run.exitCode()).as(run.err()).isZero();
        return String.join("\n", run.out());
    }

    private <T extends AutoCloseable> T closeAfterTest(T part) {
        resources.push(part);
        return part;
    }
}
