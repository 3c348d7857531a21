package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.chain.SeededRandom;
import io.otedama.pool.BackupHost.Response;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.pool.testkit.PoolProcess;
import io.otedama.s3.S3Target;
import io.otedama.s3.testkit.SeaweedServer;
import io.otedama.spi.RecordType;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A pool on {@code litecoind} loses its disk, its bucket on SeaweedFS fails, or a copy takes over. */
@Tag(Tags.DAEMON)
@Tag(Tags.S3)
class BackupOnS3IT {
    private static final String BUCKET = "backups";

    /** A round's requests and responses: two for each upload and two for its confirmation. */
    private static final int MESSAGES_PER_ROUND = 24;

    private static SeaweedServer server;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final BackupFeedConsumer feed = new BackupFeedConsumer();

    /** Every address that an account has had, or was about to get. */
    private final Map<String, List<String>> addresses = new HashMap<>();

    private BackupChain chain;
    private BackupProxy proxy;
    private CuttingProxy wallet;
    private BackupHost pool;
    private String url;
    private String settings;

    // What the pool has acknowledged.
    private int shares;
    private int sharesBeforeLastAction;
    private long bobsVersion;
    private long settled;
    private String revokedKey = "";

    @BeforeAll
    static void startServer(@TempDir Path directory) {
        server = SeaweedServer.start(directory);
        server.createBucket(BUCKET);
    }

    @AfterAll
    static void stopServer() {
        if (server != null) {
            server.close();
        }
    }

    @BeforeEach
    void configure(@TempDir Path directory) throws IOException {
        chain = new BackupChain(directory);
        proxy = new BackupProxy(server.endpoint());
        wallet = new CuttingProxy(chain.rpcUrl());
        url = "s3://" + BUCKET + "/" + directory.getFileName();
        settings = chain.paying("automatic", wallet.port())
                + BackupChain.FPPS
                + BackupChain.NAMED_ACCOUNTS
                + proxy.backupTo(url);
        pool = new BackupHost(directory.resolve("data"), settings);
    }

    @AfterEach
    void stopEverything() throws Exception {
        threads.shutdownNow();
        for (AutoCloseable part : new AutoCloseable[] {pool, wallet, proxy, chain}) {
            if (part != null) {
                part.close();
            }
        }
    }

    private String newAddressOf(String account) {
        String address = chain.newAddress();
        addresses.computeIfAbsent(account, name -> new ArrayList<>()).add(address);
        return address;
    }

    /** Alice splits her payouts, Bob keeps changing his address, and the application settles with Carol. */
    private void createAccounts() throws IOException {
        pool.awaitBackup();
        pool.payTo("alice", newAddressOf("alice"), newAddressOf("alice")).requireSuccess();
        pool.payTo("bob", newAddressOf("bob")).requireSuccess();
        pool.payTo("carol").requireSuccess();
    }

    private void mineForEverybody() {
        for (String account : List.of("alice", "bob", "carol")) {
            chain.mineShares(pool, account, 2);
            shares += 2;
        }
    }

    /** Waits until each account has received exactly what it has earned, and the feed agrees with the ledger. */
    private void assertPaidOnce() throws IOException {
        chain.generate(1);
        await().pollInterval(BackupHost.POLL).untilAsserted(() -> {
            chain.confirmPayments();
            feed.read(pool);
            for (String account : addresses.keySet()) {
                assertThat(chain.received(addresses.get(account)))
                        .as(account)
                        .isPositive()
                        .isEqualTo(feed.earned(account));
                for (String address : addresses.get(account)) {
                    assertThat(feed.balance(address, "paid")).isEqualTo(chain.received(address));
                }
            }
            for (String bucket : List.of("payable", "paid")) {
                assertThat(feed.balance("carol", bucket)).isEqualTo(pool.balance("carol", bucket));
            }
        });
    }

    @Test
    void nothingAcknowledgedIsLostWithTheDiskAndNobodyIsPaidTwice() throws Exception {
        loseDisks(2);
    }

    @Test
    @Tag(Tags.LONG)
    void manyLostDisks() throws Exception {
        loseDisks(Integer.getInteger("otedama.lostDisks", 40));
    }

    private void loseDisks(int count) throws Exception {
        Random random = SeededRandom.forTest(BackupOnS3IT.class);
        pool.startProcess();
        createAccounts();
        for (int round = 0; round < count; round++) {
            runUntilKilled(round % 2 == 0, random);
            pool.loseDisk();
            pool.restore();
            assertThat(pool.count(RecordType.SHARE)).isBetween(sharesBeforeLastAction, shares);
            shares = pool.count(RecordType.SHARE);
            if (round + 1 < count) {
                pool.startProcess();
            } else {
                pool.startThread();
            }
            assertAcknowledgedActionsExist();
        }
        mineForEverybody();
        assertPaidOnce();
        settleWithCarol();
        assertPaidOnce();
        assertThat(feed.balance("carol", "paid")).isPositive().isEqualTo(settled);
        pool.run("ledger", "verify");
        System.out.printf(
                "%d lost disks, %d shares, %d payments%n", count, shares, pool.count(RecordType.PAYMENT_INTENT));
    }

    /** Mines, changes, settles and pays, until the pool is killed at a message to its target or a call to its wallet. */
    private void runUntilKilled(boolean isKilledAtTarget, Random random) throws IOException {
        JsonNode key = createKey();
        mineForEverybody();
        AtomicBoolean isKilled = new AtomicBoolean();
        Runnable kill = () -> {
            isKilled.set(true);
            pool.kill();
        };
        if (isKilledAtTarget) {
            killAtMessage(1 + random.nextInt(MESSAGES_PER_ROUND), kill);
        } else {
            String method = random.nextInt(3) == 0 ? "lockunspent" : "sendrawtransaction";
            boolean isProcessed = random.nextBoolean();
            System.out.println("kill " + (isProcessed ? "after " : "before ") + method);
            wallet.cut(method, isProcessed, kill);
        }
        try {
            bobsVersion = pool.payTo("bob", newAddressOf("bob"))
                    .requireSuccess()
                    .required("version")
                    .asLong();
            sharesBeforeLastAction = shares;
            revoke(key).requireSuccess();
            revokedKey = key.required("key").asText();
            chain.generate(1);
            settleWithCarol();
            pool.admin("POST", "payout/run", "{}");
        } catch (IOException e) {
            assertThat(isKilled).as("%s", e).isTrue();
        }
        await().pollInterval(BackupHost.POLL).until(() -> isKilled.get() || chain.hasUnconfirmedPayment());
        pool.kill();
        proxy.observe(BackupProxy.PASS);
        wallet.cut("", false, () -> {});
    }

    private void killAtMessage(int number, Runnable kill) {
        AtomicInteger remaining = new AtomicInteger(number);
        proxy.observe((request, isResponse) -> {
            if (remaining.decrementAndGet() == 0) {
                System.out.println("kill " + (isResponse ? "after " : "before ") + request.substring(0, 3));
                kill.run();
                throw new IOException("killed");
            }
        });
    }

    private JsonNode createKey() throws IOException {
        return pool.admin("POST", "keys", "{'name':'stolen','scopes':['admin:read']}")
                .requireSuccess();
    }

    private Response revoke(JsonNode key) throws IOException {
        return pool.admin("DELETE", "keys/" + key.required("id").asText(), "");
    }

    private void settleWithCarol() throws IOException {
        feed.read(pool);
        // A restored pool first checks the backup for what it lacks.
        await().pollInSameThread()
                .pollInterval(BackupHost.POLL)
                .until(
                        () -> pool.settle("carol", feed.earned("carol")),
                        response -> !response.body().toString().contains("payouts wait until"))
                .requireSuccess();
        settled = feed.earned("carol");
    }

    private void assertAcknowledgedActionsExist() throws IOException {
        feed.read(pool);
        assertThat(pool.get("accounts/bob").required("version").asLong()).isGreaterThanOrEqualTo(bobsVersion);
        assertThat(pool.balance("carol", "paid")).isGreaterThanOrEqualTo(settled);
        if (!revokedKey.isEmpty()) {
            assertThat(pool.request(revokedKey, "GET", "/api/v1/admin/keys", "").status())
                    .isEqualTo(401);
        }
    }

    @Test
    void miningContinuesAndMoneyWaitsWhileTargetIsDownEmptiedOrHanging() throws Exception {
        pool.startThread();
        createAccounts();
        mineForEverybody();
        assertPaidOnce();
        settleWithCarol();

        assertSurvives(() -> {
            proxy.observe((request, isResponse) -> {
                throw new IOException("down");
            });
            return () -> proxy.observe(BackupProxy.PASS);
        });
        assertSurvives(this::emptyBucket);
        assertSurvives(() -> {
            CountDownLatch returned = new CountDownLatch(1);
            proxy.observe((request, isResponse) -> returned.await());
            return returned::countDown;
        });

        pool.stop();
        try (BackupHost copy = pool.sibling("copy")) {
            copy.restore();
            assertThat(copy.count(RecordType.SHARE)).isEqualTo(shares);
        }
    }

    /** Returns what puts the objects back. */
    private AutoCloseable emptyBucket() throws IOException {
        S3Target bucket = new S3Target(server.config(url));
        Map<String, byte[]> objects = new HashMap<>();
        for (String folder : List.of("claims/", "base/", "chunks/", "log/")) {
            for (String name : bucket.list(folder, Integer.MAX_VALUE)) {
                objects.put(name, bucket.get(name));
                bucket.delete(name);
            }
        }
        return () -> {
            try (bucket) {
                for (String name : objects.keySet()) {
                    bucket.put(name, objects.get(name));
                }
            }
        };
    }

    /** @param outage begins an outage, and returns what ends it */
    private void assertSurvives(Callable<AutoCloseable> outage) throws Exception {
        JsonNode key = createKey();
        pool.settle("carol", settled).requireSuccess();
        long earned = feed.earned("alice");
        String address = newAddressOf("bob");
        AutoCloseable end = outage.call();

        mineForEverybody();
        chain.generate(1);
        mineForEverybody();
        Future<CommandRun> plan = threads.submit(() -> pool.attempt("payout", "plan"));
        List<Callable<Response>> requests =
                List.of(() -> pool.payTo("bob", address), () -> pool.settle("carol", settled), () -> revoke(key));
        for (Future<Response> response : threads.invokeAll(requests)) {
            assertThat(response.get().status()).as("%s", response.get()).isEqualTo(503);
            assertThat(response.get().body().toString()).contains("recorded, but not yet backed up");
        }
        assertThat(plan.get().exitCode()).as("%s", plan.get()).isEqualTo(ExitCode.FAILURE);
        assertThat(plan.get().out()).isEmpty();
        pool.awaitHealth("PAYMENTS_AWAIT_BACKUP");
        feed.read(pool);
        assertThat(feed.earned("alice")).isEqualTo(earned);
        assertThat(chain.received(addresses.get("alice"))).isEqualTo(earned);

        end.close();
        await().pollInterval(BackupHost.POLL).until(chain::hasUnconfirmedPayment);
        pool.payTo("bob", address).requireSuccess();
        pool.run("payout", "plan");
        assertPaidOnce();
    }

    @Test
    @Tag(Tags.LONG)
    void copyTakesOverFromPoolThatIsPausedBetweenUploadAndListing() throws Exception {
        PoolProcess original = pool.startProcess();
        createAccounts();
        CountDownLatch paused = new CountDownLatch(1);
        proxy.observe((request, isResponse) -> {
            if (isResponse && paused.getCount() > 0 && pool.count(RecordType.PAYMENT_INTENT) > 0) {
                signal("STOP", original);
                paused.countDown();
            }
        });
        mineForEverybody();
        chain.generate(1);
        await().until(() -> paused.getCount() == 0);
        assertThat(chain.hasUnconfirmedPayment()).isFalse();

        pool = pool.sibling("copy");
        try (original) {
            pool.restore();
            pool.startThread();
            pool.awaitBackup();
            signal("CONT", original);
            assertThat(original.awaitExit()).as(original.err()).isEqualTo(ExitCode.FAILURE);
            assertThat(original.err()).contains("another copy of this pool has taken over");
        }
        assertPaidOnce();
    }

    private static void signal(String name, PoolProcess process) throws Exception {
        assertThat(new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid())
                        .start()
                        .waitFor())
                .isZero();
    }

    @Test
    void wrongCredentialsAndWrongKeyAreNamed() throws Exception {
        pool.startThread();
        pool.awaitBackup();
        pool.stop();
        pool.run("restore", "--verify");

        assertNamed(settings.replace(SeaweedServer.SECRET_KEY, "wrong-secret"), "backup.secretKey");
        assertNamed(settings.replace(SeaweedServer.ACCESS_KEY, "WRONGACCESSKEY"), "backup.accessKey");
        assertNamed(settings.replace(BackupProxy.KEY, "ab".repeat(32)), "another key");
    }

    private void assertNamed(String wrongSettings, String cause) throws IOException {
        pool.configure(wrongSettings);
        for (String command : List.of("check", "restore --verify", "ledger deposit --amount 1 --reason test")) {
            CommandRun run = pool.attempt(command.split(" "));
            assertThat(run.exitCode()).as("%s: %s", command, run).isNotZero();
            assertThat(run.err()).as(command).contains(cause).doesNotContain("wrong-secret");
        }
    }
}
