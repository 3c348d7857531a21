package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.EarningsReport;
import io.otedama.chain.BlockHeader;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Sha256d;
import io.otedama.chain.ShareTarget;
import io.otedama.chain.Target;
import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.node.rpc.JsonRpcClient;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.node.rpc.RpcLimits;
import io.otedama.pool.embed.Otedama;
import io.otedama.pool.embed.OtedamaBuilder;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.stratum.client.StratumClient;
import io.otedama.stratum.client.StratumJob;
import io.otedama.testkit.ClosedPort;
import io.otedama.testkit.FakeAddresses;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A hub and three member pools on the embedded chain, where shares are not blocks and every amount is known. */
@Tag(Tags.SLOW)
class PoolOfPoolsIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    /** One hash in 8 is a share, and one in 256 a block. */
    private static final Difficulty SHARE = Difficulty.powerOfTwoFor(Target.ofCompact(0x200fffff), 1);

    private static final int BLOCK_BITS = 0x2000ffff;

    @TempDir
    private Path directory;

    private final Deque<AutoCloseable> resources = new ArrayDeque<>();
    private final RegtestChain chain =
            closeAfterTest(RegtestChain.builder().bits(BLOCK_BITS).build());
    private final RegtestServer daemon = closeAfterTest(RegtestServer.start(chain));
    private final JsonRpcClient rpc =
            closeAfterTest(new JsonRpcClient(NodeEndpoint.parse(daemon.url()), RpcLimits.DEFAULT));
    private int extranonce;

    /** A member pool with two miners, of whom the first does three times the work of the second. */
    private record Member(Path data, ApiPool pool, String big, String small) {}

    @AfterEach
    void closeEverything() throws Exception {
        for (AutoCloseable part : resources) {
            part.close();
        }
    }

    @Test
    void hubBlockPaysTheMinersOfEveryMemberPool() throws Exception {
        ApiPool hub = startHub();
        CommandRun check = CommandRun.of(
                "check", "--config", directory.resolve("hub/pool.yaml").toString());
        assertThat(String.valueOf(check.err())).as("a hub must have no wallet").doesNotContain("wallet: is missing");
        List<Member> members = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            members.add(join(hub, i));
        }
        for (int i = 0; i < 3; i++) {
            Member member = members.get(i);
            int rounds = i + 1;
            mine(member, member.big(), i == 0 ? 2 : 3 * rounds, false); // The block will be the third share.
            mine(member, member.small(), rounds, false);
            int sent = i == 0 ? 3 : 4 * rounds;
            await().atMost(TIMEOUT)
                    .until(() ->
                            member.pool().get("upstreams").findValue("accepted").asInt() == sent);
        }
        var unused = chain.mineBlock(); // The hub's next coinbase pays all three member pools.
        Member finder = members.get(0);
        mine(finder, finder.big(), 1, true);
        await().atMost(TIMEOUT).until(() -> chain.height() == 2);
        long reward = chain.template().coinbaseValue();

        assertThat(finder.pool().get("blocks").get("items")).isEmpty();
        assertThat(earnings(finder).receipts()).as("before maturity").isEmpty();
        long work = 4 * ShareTarget.of(SHARE, 1).work().lo();
        assertThat(earnings(finder).accounts().get(0).unsettled()).isCloseTo(reward * work / 256, withinPercentage(1));

        unused = chain.mineBlocks(101).get(0);
        long[] sharesInCoinbase = {3, 8, 12};
        for (int i = 0; i < 3; i++) {
            Member member = members.get(i);
            EarningsReport.Receipt receipt = awaitReceipts(member, 1).get(0);
            assertThat(receipt.amount())
                    .isCloseTo(reward * 99 / 100 * sharesInCoinbase[i] / 23, withinPercentage(0.01));
            assertThat(receipt.shared()).isTrue();
            awaitPayment(member);
            long forMiners = receipt.amount() - receipt.amount() * 2 / 100;
            assertThat(received(member.big()) + received(member.small())).isEqualTo(forMiners);
            assertThat(received(member.small())).isCloseTo(forMiners / 4, withinPercentage(0.01));
        }
        await().atMost(TIMEOUT).until(() -> hub.get("blocks").get("items").size() == 1);

        mine(finder, finder.big(), 1, false);
        runCommandsAfterStopping(finder);
    }

    private void runCommandsAfterStopping(Member member) throws Exception {
        String shared = earnings(member).receipts().get(0).txid();
        member.pool().close();
        String data = member.data().toString();
        var unused = ledger(data, "verify");
        assertThat(ledger(data, "explain", shared)).contains("receipt: txid=" + shared, member.big(), member.small());
        assertThat(ledger(data, "earnings")).contains("receipts=1 unassigned=0");
        JsonNode statement = new ObjectMapper().readTree(ledger(data, "statement", member.small(), "--json"));
        assertThat(statement.findValuesAsText("kind")).contains("RECEIPT");
        String today = LocalDate.now(ZoneOffset.UTC).toString();
        CommandRun again = CommandRun.of(
                "ledger", "assign", shared, "--from", today, "--to", today, "--reason", "twice", "--data", data);
        assertThat(again.exitCode()).isNotZero();
        assertThat(String.valueOf(again.err())).contains("already been shared");
        writeOffLaterWork(data);
    }

    private static void writeOffLaterWork(String data) {
        String[] command = {"write-off", "--from", "2020-01-01", "--to", "2100-01-01", "--reason", "left the hub"};
        String[] dryRun =
                Stream.concat(Stream.of(command), Stream.of("--dry-run")).toArray(String[]::new);
        assertThat(ledger(data, dryRun)).contains("write-off: address=", " days=1 ", "record=none");
        assertThat(ledger(data, command)).contains(" days=1 ").doesNotContain("record=none");
        assertThat(ledger(data, "earnings", "--json")).contains("\"unsettledDays\":[]");
    }

    /** Runs a ledger command that must succeed, and returns its output. */
    private static String ledger(String data, String... arguments) {
        List<String> line = new ArrayList<>(List.of(arguments));
        line.add(0, "ledger");
        line.addAll(List.of("--data", data));
        CommandRun run = CommandRun.of(line.toArray(String[]::new));
        assertThat(run.exitCode()).as("%s: %s", line, run.err()).isZero();
        return String.join("\n", run.out());
    }

    @Test
    void payoutRequiresADistinctAddressForEachUpstream() {
        String poolAddress = FakeAddresses.of(1);
        OtedamaBuilder builder = Otedama.builder()
                .node(daemon.url())
                .address(poolAddress)
                .payout("pplns")
                .upstream(
                        "a", u -> u.url("stratum+tcp://" + ClosedPort.address()).user("x"))
                .upstream(
                        "b",
                        u -> u.url("stratum+tcp://" + ClosedPort.address())
                                .user("x")
                                .paysTo(poolAddress))
                .upstream(
                        "c",
                        u -> u.url("stratum+tcp://" + ClosedPort.address())
                                .user("x")
                                .paysTo(poolAddress)
                                .pays("blocks"));

        assertThatThrownBy(builder::build)
                .isInstanceOfSatisfying(
                        ConfigurationException.class,
                        e -> assertThat(e.problems())
                                .extracting(ConfigProblem::key)
                                .contains(
                                        "upstreams",
                                        "upstreams[0].paysTo",
                                        "upstreams[1].paysTo",
                                        "upstreams[2].pays"));
    }

    @Test
    void checkWarnsAboutTwoUpstreamsWithOneAddress() throws Exception {
        int port = startHub().stratum().getPort();
        String paysTo = rpc.call("getnewaddress").asText();
        String entry = "url: 'stratum+tcp://127.0.0.1:" + port + "', user: " + paysTo + ", paysTo: " + paysTo + "}\n";
        Path config = Files.writeString(
                directory.resolve("shared.yaml"),
                "nodes: " + daemon.url() + "\nwallet: " + daemon.url() + "\ndata: " + directory.resolve("shared")
                        + "\nlisten: 127.0.0.1:0\nhttp: 'off'\npayout: pplns\nupstreams:\n"
                        + "  - {name: a, " + entry + "  - {name: b, " + entry);

        CommandRun check = CommandRun.of("check", "--config", config.toString());

        assertThat(check.out() + check.err()).contains("upstreams[1].paysTo", "is also used by upstream a");
    }

    private Member join(ApiPool hub, int number) throws IOException, InterruptedException {
        String paysTo = rpc.call("getnewaddress").asText();
        String name = "pool" + number;
        ApiPool pool = start(name, """
                wallet: %1$s
                payout: "pplns:fee=200"
                upstreams:
                  - {name: hub, url: "stratum+tcp://127.0.0.1:%2$d", user: %3$s, paysTo: %3$s, pays: "blocks:window=8"}
                """.formatted(daemon.url(), hub.stratum().getPort(), paysTo));
        return new Member(dataOf(name), pool, FakeAddresses.of(10 + number), FakeAddresses.of(20 + number));
    }

    private Path dataOf(String name) {
        return directory.resolve(name).resolve("data");
    }

    private ApiPool startHub() throws IOException, InterruptedException {
        return start("hub", """
                address: %s
                payout: "tides:window=8,fee=100"
                manualPayments: true
                """.formatted(FakeAddresses.of(1)));
    }

    private ApiPool start(String name, String settings) throws IOException, InterruptedException {
        return closeAfterTest(
                ApiPool.start(directory.resolve(name), settings + """
                nodes: %s
                data: '%s'
                listen: 127.0.0.1:0
                http: 127.0.0.1:0
                difficulty: %s
                """.formatted(daemon.url(), dataOf(name), SHARE)));
    }

    private void mine(Member member, String address, int shares, boolean block) {
        try (StratumClient miner = StratumClient.builder()
                .server(member.pool().stratum())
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
                int nonce = solve(job, extranonce2, block);
                assertThat(miner.submit(job, extranonce2, job.time(), nonce, 0)
                                .join()
                                .accepted())
                        .isTrue();
            }
        }
    }

    private static int solve(StratumJob job, byte[] extranonce2, boolean block) {
        byte[] header = job.header(extranonce2, job.time(), 0, 0).toBytes();
        ByteBuffer fields = ByteBuffer.wrap(header).order(ByteOrder.LITTLE_ENDIAN);
        for (int nonce = 0; ; nonce++) {
            fields.putInt(BlockHeader.NONCE_OFFSET, nonce);
            Hash256 hash = Sha256d.of(header);
            if (job.target().isMetBy(hash) && job.networkTarget().isMetBy(hash) == block) {
                return nonce;
            }
        }
    }

    private static EarningsReport earnings(Member member) throws IOException, InterruptedException {
        return new ObjectMapper().treeToValue(member.pool().get("admin/earnings"), EarningsReport.class);
    }

    private static List<EarningsReport.Receipt> awaitReceipts(Member member, int count) {
        return await().atMost(TIMEOUT)
                .until(
                        () -> {
                            var unused = member.pool().post("admin/payout/run");
                            return earnings(member).receipts();
                        },
                        receipts -> receipts.size() == count);
    }

    private void awaitPayment(Member member) {
        await().atMost(TIMEOUT).until(() -> {
            var unusedStatus = member.pool().post("admin/payout/run");
            var unusedBlock = chain.mineBlock();
            return received(member.small()) > 0;
        });
    }

    /** Returns what the wallet has sent to an address, in base units. */
    private long received(String address) {
        return rpc.call("listtransactions", "*", 100)
                .valueStream()
                .filter(entry -> entry.path("address").asText().equals(address)
                        && entry.path("confirmations").asInt() > 0)
                .mapToLong(entry -> -LitecoinWallet.units(entry.path("amount")))
                .sum();
    }

    private <T extends AutoCloseable> T closeAfterTest(T part) {
        resources.push(part);
        return part;
    }
}
