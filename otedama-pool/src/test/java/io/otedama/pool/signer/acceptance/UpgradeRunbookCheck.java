package io.otedama.pool.signer.acceptance;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.chain.Hash256;
import io.otedama.pool.PoolMain;
import io.otedama.pool.SignerChain;
import io.otedama.pool.testkit.ApiClient;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.pool.testkit.PoolProcess;
import io.otedama.testkit.FreePort;
import io.otedama.testkit.HttpReceiver;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/**
 * Follows docs/runbooks/upgrade.md from an earlier release, whose runnable jar the property {@code released.jar} names.
 * That release leaves a payment in the mempool, a divided but immature reward and an open round, and miners never stop.
 */
@Tag(Tags.MANUAL)
@EnabledOnOs(OS.LINUX)
class UpgradeRunbookCheck extends SignerFixture {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String ADMIN_KEY = "admin key, shown this once: ";
    private static final String FUNDS_VERIFIED = "the wallet covers the balances and the reserve\"";

    /** Every second hash is a block on regtest, so the miners do withhold them. */
    private static final String TRUE_ALARM = "BLOCK_WITHHOLDING";

    private final Path releasedJar = Path.of(System.getProperty("released.jar", ""));
    private final int stratumPort = FreePort.find();
    private final ApiClient api = new ApiClient(FreePort.find());
    private final Map<Hash256, Long> rewards = new HashMap<>();
    private final List<PoolProcess> upgradedProcesses = new ArrayList<>();
    private HttpReceiver notifications;
    private List<String> accounts;
    private SteadyMiners miners;
    private PoolProcess signerProcess;
    private PoolProcess poolProcess;
    private String adminKey;
    private String pendingTxid;
    private long pendingAmount;

    @BeforeEach
    void runTheReleaseUntilAPaymentIsPending() throws Exception {
        assertThat(releasedJar).as("-Dreleased.jar").isRegularFile();
        startChain("bitcoin");
        notifications = track(new HttpReceiver());
        writeSettings();
        assertSucceeds(released("signer", "init"));
        signerProcess = listening(released("signer", "run"), "signer");
        poolProcess = listening(released("run"), "http");
        poolProcess.awaitErr(ADMIN_KEY);
        adminKey = poolProcess.err().replaceFirst("(?s).*" + ADMIN_KEY + "(\\S+).*", "$1");
        accounts = Stream.generate(chain::newAddress).limit(3).toList();
        miners = track(new SteadyMiners(stratumPort, accounts));

        pendingAmount = findBlock();
        chain.generate(50);
        findBlock();
        chain.generate(50);
        pendingTxid = awaitPayment();
        miners.awaitShares();
    }

    @Test
    void stopCopyAndStart() throws Exception {
        upgradeSigner();
        run("check");
        stop(poolProcess);
        assertSucceeds(released("backup", directory.resolve("copy").toString()));
        requireApproval();
        startUpgradedPool("run");

        assertThat(awaitPayment()).isEqualTo(pendingTxid);
        assertPaysEverythingOnce();
    }

    /** The steps of the package's postinst. */
    @Test
    void replaceAsThePackageDoesAndBumpTheFee() throws Exception {
        upgradeSigner();
        assertSucceeds(released("backup", directory.resolve("copy").toString()));
        requireApproval();
        PoolProcess old = poolProcess;
        startUpgradedPool("run", "--replace");
        assertSucceeds(old);
        run("check");
        stop(poolProcess);
        startUpgradedPool("run");

        run("payout", "raise", "1");
        assertThat(awaitPayment()).isNotEqualTo(pendingTxid);
        assertPaysEverythingOnce();
    }

    private void assertPaysEverythingOnce() throws Exception {
        assertHealthy();
        confirmPayment(1);
        assertThat(chain.received(accounts.toArray(String[]::new))).isCloseTo(pendingAmount, within(3L));

        findBlock();
        matureAndPay(2);
        findBlock();
        JsonNode balances = balances();
        assertNoWarningWasLogged();

        killPool();
        startUpgradedPool("run");
        assertThat(balances()).isEqualTo(balances);
        assertHealthy();

        killPool();
        Files.move(directory.resolve("pool"), directory.resolve("lost"));
        assertThat(run("restore")).contains("complete=true");
        startUpgradedPool("run");
        assertThat(balances()).isEqualTo(balances);
        matureAndPay(3);
        assertHealthy();

        stop(poolProcess);
        assertThat(run("ledger", "verify")).startsWith("ledger: equal");
        assertThat(SteadyMiners.proportionalEarnings(journal(), rewards))
                .containsOnlyKeys(accounts)
                .allSatisfy((account, earned) ->
                        assertThat(chain.received(account)).isCloseTo(earned, within((long) rewards.size())));
        assertNoFalseAlarmWasSent();
    }

    private void writeSettings() throws IOException {
        String notify = "notify: " + notifications.url() + "\n";
        Files.writeString(
                signerSettings(), notify + """
                wallet: %s/wallet/pool
                listen: 127.0.0.1:%d
                data: %s
                dailyLimit: 2000000
                """.formatted(SignerChain.url(chain.port()), signerPort, signerData()));
        String mining = settings("prop", signerPort)
                .replace("127.0.0.1:0", "127.0.0.1:" + stratumPort)
                .replace("http: off", "http: 127.0.0.1:" + api.port())
                .replaceFirst("difficulty: .*", "difficulty: 0.0000000003"); // Below that of a block.
        Files.writeString(
                poolSettings(), mining + notify + """
                backup: {to: '%s', sameDevice: true}
                payments:
                  interval: 0
                """.formatted(Files.createDirectory(directory.resolve("backup"))));
        for (Path settings : List.of(signerSettings(), poolSettings())) {
            Files.setPosixFilePermissions(settings, PosixFilePermissions.fromString("rw-------"));
        }
    }

    private void requireApproval() throws IOException {
        Files.writeString(poolSettings(), "  approval: held\n", APPEND);
    }

    private void upgradeSigner() throws Exception {
        stop(signerProcess);
        signerProcess = listening(upgraded("signer", "run"), "signer");
    }

    private void startUpgradedPool(String... command) throws Exception {
        poolProcess = listening(upgraded(command), "http");
        miners.awaitShares();
        assertThat(run("ledger", "verify")).startsWith("ledger: equal");
    }

    private void killPool() throws InterruptedException {
        poolProcess.kill();
        miners.assertAllAreIn(journal());
    }

    /** Ends the round, and returns the miners' part of the reward. */
    private long findBlock() throws Exception {
        miners.awaitShares();
        long immature = finances().required("immature").asLong();
        long reward = mine(stratumPort, accounts.get(0));
        patiently().until(() -> finances().required("immature").asLong() > immature);
        rewards.put(Hash256.ofDisplay(chain.tip()), reward);
        return reward;
    }

    private void matureAndPay(int payment) throws Exception {
        chain.mature();
        patiently().until(() -> finances().required("immature").asLong() == 0);
        run("payout", "run");
        awaitPayment();
        confirmPayment(payment);
    }

    /** Returns the txid of the only transaction in the mempool. */
    private String awaitPayment() {
        JsonNode mempool = patiently().until(() -> chain.call("getrawmempool"), all -> !all.isEmpty());
        assertThat(mempool).hasSize(1);
        return mempool.required(0).asText();
    }

    /** Makes the payment with this number final. The chain must then have that many for each miner, as in the ledger. */
    private void confirmPayment(int payment) throws IOException {
        chain.generate(FINAL_DEPTH);
        patiently().until(() -> finances().required("paying").asLong() == 0);
        for (String account : accounts) {
            JsonNode balance = JSON.readTree(run("ledger", "show", account, "--json"));
            assertThat(chain.utxos(account)).hasSize(payment);
            assertThat(chain.received(account))
                    .isEqualTo(balance.required("paid").asLong());
            assertThat(balance.required("payable").asLong()).isZero();
        }
    }

    /** Waits until the pool has compared its ledger with the wallet. */
    private void assertHealthy() {
        JsonNode health = patiently()
                .ignoreException(AssertionError.class) // A disk that stalls makes the pool unready for a moment.
                .until(
                        () -> api.send("GET", "/health/ready", "", adminKey),
                        all -> all.toString().contains(FUNDS_VERIFIED));
        assertThat(health.required("troubles")).isEmpty();
    }

    private void assertNoWarningWasLogged() {
        assertThat(upgradedProcesses.stream().flatMap(process -> process.err().lines()))
                .filteredOn(line -> line.contains("WARN") || line.contains("ERROR"))
                .allMatch(line -> line.contains(TRUE_ALARM));
    }

    private void assertNoFalseAlarmWasSent() throws IOException {
        List<String> kinds = new ArrayList<>();
        for (HttpReceiver.Post post : notifications.posts()) {
            JsonNode body = JSON.readTree(post.body());
            for (JsonNode event : body.required("newest")) {
                kinds.add(event.path("alarm").asText(body.required("kind").asText()));
            }
        }
        assertThat(kinds)
                .as("%s", notifications.posts())
                .containsOnly("block-found", "block-mature", "payment-sent", "signer-report", TRUE_ALARM);
    }

    private JsonNode finances() throws Exception {
        return api.send("GET", "admin/balances", "", adminKey).findParent("paying");
    }

    private JsonNode balances() throws IOException {
        return JSON.readTree(run("ledger", "show", "--json")).required("accounts");
    }

    private Path poolSettings() {
        return directory.resolve("pool.yaml");
    }

    private Path journal() {
        return directory.resolve("pool/journal");
    }

    private PoolProcess released(String... command) {
        return track(PoolProcess.startJar(releasedJar, configured(command)));
    }

    private PoolProcess upgraded(String... command) {
        List<String> java = PoolProcess.java();
        java.add("--enable-native-access=ALL-UNNAMED"); // As the runnable jar's manifest does.
        java.add(PoolMain.class.getName());
        java.addAll(List.of(configured(command)));
        PoolProcess process = track(PoolProcess.startProgram(java));
        upgradedProcesses.add(process);
        return process;
    }

    /** Runs a command of the new version, and returns its output. */
    private String run(String... command) {
        CommandRun run = CommandRun.of(configured(command));
        assertThat(run.exitCode()).as("%s", run).isZero();
        return String.join("\n", run.out());
    }

    private String[] configured(String... command) {
        Path settings = command[0].equals("signer") ? signerSettings() : poolSettings();
        return Stream.concat(Stream.of(command), Stream.of("--config=" + settings))
                .toArray(String[]::new);
    }

    private static PoolProcess listening(PoolProcess process, String server) throws InterruptedException {
        process.awaitLine(line -> line.startsWith(server + ": listening on "));
        return process;
    }

    private static void stop(PoolProcess process) throws Exception {
        process.terminate();
        assertSucceeds(process);
    }

    private static void assertSucceeds(PoolProcess process) throws Exception {
        assertThat(process.awaitExit()).as(process.err()).isZero();
    }

    /** Waits for longer than the minute between two outcome checks. */
    private static ConditionFactory patiently() {
        return await().pollInSameThread().pollInterval(Duration.ofMillis(500)).atMost(Duration.ofMinutes(5));
    }
}
