package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.internal.Directories;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.pool.testkit.CommandThread;
import io.otedama.spi.RecordType;
import io.otedama.storage.jdbc.PostgresServer;
import io.otedama.storage.jdbc.PostgresStore;
import io.otedama.testkit.FreePort;
import io.otedama.testkit.Tags;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A pool on {@code litecoind} whose continuous backup is on another disk. */
@Tag(Tags.PROCESS)
class BackupInDirectoryIT extends BackupOnLitecoin {
    private static final long DEBT = 100_000_000;

    @Test
    void blockThatIsLostBeforeItsUploadIsDividedByTheLastShares() throws Exception {
        BackupHost pool = host("data", chain.paying("automatic") + "payout: \"pplns:window=2,fee=0%\"\n");
        pool.startProcess();
        chain.mineShares(pool, alice, 3);
        chain.mineShares(pool, bob, 1);
        pool.awaitBackup();
        unmountTarget();
        Hash256 block = chain.mineBlock(pool, bob);
        Hash256 orphan = chain.mineBlock(pool, bob);
        pool.loseDisk();
        chain.orphan(orphan);
        mountTarget();

        pool.restore();
        pool.startThread();
        await().pollInterval(BackupHost.POLL).until(() -> pool.count(RecordType.BLOCK) > 0);
        chain.generate(Network.COINBASE_MATURITY);

        await().pollInterval(BackupHost.POLL).until(chain::hasUnconfirmedPayment);
        assertThat(chain.received(alice)).isEqualTo(chain.reward(block) / 4 * 3);
        assertThat(chain.received(bob)).isEqualTo(chain.reward(block) / 4);
        assertThat(pool.get("ledger/rewards").toString()).doesNotContain(block.toString());
        pool.run("ledger", "verify");
    }

    @Test
    @Tag(Tags.LONG)
    void coinbasePaysOlderBalanceOnlyWithCurrentBackupAndOnlyOnce() throws Exception {
        BackupHost pool = host("data", chain.mining() + "payout: \"tides:fee=10%\"\n");
        pool.startThread();
        chain.mineShares(pool, alice, 2);
        pool.awaitBackup();
        pool.stop();
        pool.run("ledger", "deposit", "--amount=" + DEBT, "--reason=test");
        pool.run("ledger", "correct", "--from=pool:fee", "--to=" + bob, "--amount=" + DEBT, "--reason=test");

        unmountTarget();
        pool.startProcess();
        chain.mineBlock(pool, alice);
        assertThat(chain.received(alice)).isPositive();
        assertThat(chain.received(bob)).isZero();

        mountTarget();
        pool.awaitBackup();
        unmountTarget();
        chain.generate(1);
        Hash256 lost = chain.mineBlock(pool, alice);
        await().until(() -> chain.received(bob) == DEBT);
        pool.loseDisk();
        mountTarget();

        pool.restore();
        pool.startThread();
        pool.awaitHealth("RESTORE_BLOCK_UNCREDITED", lost.toString());
        await().pollInterval(BackupHost.POLL)
                .until(() -> pool.attempt("payout", "plan").exitCode() == 0);
        chain.generate(1);
        chain.mineBlock(pool, alice);
        chain.generate(Network.COINBASE_MATURITY);
        await().pollInterval(BackupHost.POLL).until(() -> pool.balance(bob, "paid") == DEBT);
        chain.mineBlock(pool, alice);
        assertThat(chain.received(bob)).isEqualTo(DEBT);
        assertThat(pool.balance(bob, "payable")).isZero();
    }

    @Test
    void outdatedDirectoriesDoNotStartAndCommandsNeedTheTarget() throws Exception {
        BackupHost pool = host("data", chain.paying("automatic") + BackupChain.FPPS);
        pool.startThread();
        pool.awaitBackup();
        pool.stop();
        BackupHost snapshot = track(pool.sibling("snapshot"));
        PayingDirectory.copy(pool.data(), snapshot.data());
        assertCommandNeedsTarget(pool);

        pool.startThread();
        BackupHost copy = track(pool.sibling("copy"));
        copy.restore();
        assertThat(copy.count(RecordType.CORRECTION)).isOne();
        chain.mineShares(pool, alice, 1);
        pool.awaitBackup();
        for (BackupHost outdated : List.of(copy, snapshot, track(pool.sibling("empty")))) {
            assertThat(outdated.launchThread().awaitExit())
                    .as(outdated.pool().err())
                    .isEqualTo(ExitCode.CONFIGURATION);
            assertThat(outdated.pool().err()).contains("is out of date", "`otedama restore");
        }
        assertThat(snapshot.attempt("payout", "run").exitCode()).isEqualTo(ExitCode.CONFIGURATION);

        chain.generate(1);
        await().pollInterval(BackupHost.POLL).until(() -> {
            chain.confirmPayments();
            return chain.received(alice) > 0;
        });
        assertThat(chain.received(bob)).isEqualTo(DEBT);
        pool.stop();
    }

    private void assertCommandNeedsTarget(BackupHost pool) throws IOException {
        String correct = "ledger correct --from=pool:reserve --reason=test --amount=" + DEBT + " --to=" + bob;
        long last = pool.lastSequence();
        CommandRun withoutSettings = CommandRun.of((correct + " --data " + pool.data()).split(" "));
        assertThat(withoutSettings.exitCode()).isEqualTo(ExitCode.CONFIGURATION);
        assertThat(withoutSettings.err()).contains("is backed up to " + target);

        unmountTarget();
        CommandRun withoutTarget = pool.attempt(correct.split(" "));
        assertThat(withoutTarget.exitCode()).isEqualTo(ExitCode.FAILURE);
        assertThat(withoutTarget.err()).contains("nothing was recorded", "mount or create it");
        assertThat(pool.lastSequence()).isEqualTo(last);

        mountTarget();
        pool.run(correct.split(" "));
        assertThat(pool.backedUpSequence()).isEqualTo(pool.lastSequence());
    }

    @Test
    @Tag(Tags.LONG)
    void paymentThatIsCutFromTheLogHoldsPayouts() throws Exception {
        BackupHost pool = restoreWithoutLastPayment();
        long paid = chain.received(bob);
        pool.startThread();
        await().pollInterval(BackupHost.POLL)
                .untilAsserted(() -> assertThat(pool.get("payout").toString())
                        .contains("payouts are on hold", "restored from a backup"));
        pool.admin("POST", "payout/approve", "{}");

        pool.run("payout", "book", "all", "--charge", bob + "=carol");
        assertIsOldCopy(pool, paid);
    }

    @Test
    void bookingSuchPaymentBeforeTheFirstStartAlsoMakesOldCopy() throws Exception {
        BackupHost pool = restoreWithoutLastPayment();
        long paid = chain.received(bob);
        pool.run("payout", "book", "all", "--charge", bob + "=carol");
        pool.startThread();
        assertIsOldCopy(pool, paid);
    }

    /** The backup loses Carol's change from Alice's address to Bob's, and the payment that followed. */
    private BackupHost restoreWithoutLastPayment() throws Exception {
        BackupHost pool = host("data", chain.paying("held") + BackupChain.FPPS + BackupChain.NAMED_ACCOUNTS);
        pool.startThread();
        pool.awaitBackup();
        pool.payTo("carol", alice).requireSuccess();
        earn(pool);
        pool.awaitBackup();
        List<String> kept = logObjects();
        pool.payTo("carol", bob).requireSuccess();
        pool.admin("POST", "payout/approve", "{}").requireSuccess();
        await().pollInterval(BackupHost.POLL).until(() -> chain.received(bob) > 0);
        pool.stop();
        chain.confirmPayments();

        Directories.delete(pool.data());
        cutLog(kept);
        pool.restore();
        return pool;
    }

    private void earn(BackupHost pool) {
        chain.mineShares(pool, "carol", 2);
        chain.generate(1);
        await().pollInterval(BackupHost.POLL).until(() -> pool.balance("carol", "payable") > 0);
    }

    private void assertIsOldCopy(BackupHost pool, long paid) throws IOException {
        pool.awaitHealth("RESTORE_OPEN");
        earn(pool);
        pool.admin("POST", "payout/approve", "{}").requireSuccess();
        assertThat(chain.received(alice)).as("the replaced address").isZero();
        assertThat(chain.received(bob)).isEqualTo(paid);
        assertThat(pool.get("accounts").required("transfersSuspended").asBoolean())
                .isTrue();
    }

    @Test
    @Tag(Tags.LONG)
    @Tag(Tags.POSTGRES)
    void storeThatCannotBeRebuiltIsNeverAheadOfTheBackup() throws Exception {
        try (EmbeddedPostgres server = PostgresServer.start()) {
            String url = "jdbc:postgresql://127.0.0.1:" + server.getPort() + "/postgres?user=postgres";
            BackupHost pool =
                    host("data", chain.mining() + "payout: pplns\njournal: {days: 1}\nstore: \"" + url + "\"\n");
            pool.startProcess();
            Hash256 kept = chain.mineBlock(pool, alice);
            awaitListed(pool, kept);
            unmountTarget();
            Hash256 lost = chain.mineBlock(pool, bob);
            pool.awaitHealth("BACKUP_BEHIND", "mount or create it");
            pool.loseDisk();
            mountTarget();

            pool.restore();
            try (PostgresStore store = PostgresStore.at(url)) {
                assertThat(store.position().sequence()).isBetween(1L, pool.lastSequence() - 1);
            }
            pool.startThread();
            awaitListed(pool, lost);
            pool.stop();
        }
    }

    private static void awaitListed(BackupHost pool, Hash256 block) {
        await().pollInterval(BackupHost.POLL)
                .untilAsserted(() -> assertThat(pool.blocks()).contains(block.toString()));
    }

    @Test
    @Tag(Tags.LONG)
    void clusterFailsOverAndIsRestoredOnOneHost() throws Exception {
        String settings = chain.paying("automatic") + BackupChain.FPPS;
        String first = "a@127.0.0.1:" + FreePort.find();
        String replica = "replica: {name: %s, members: [" + first + ", b@127.0.0.1:" + FreePort.find() + "]}\n";
        BackupHost a = host("a", settings + replica.formatted("a"));
        BackupHost b = host("b", settings + replica.formatted("b"));
        String witnessData = directory.resolve("w").toString();
        String key = CommandRun.of("replica", "found", "--data", a.data().toString())
                .out()
                .get(0)
                .replaceFirst(".* ", "");
        for (String data : List.of(b.data().toString(), witnessData)) {
            assertThat(CommandRun.of("replica", "join", "--data", data, key).exitCode())
                    .isZero();
        }

        a.launchProcess().awaitPort();
        Path inboxOfKilledLeader = Files.createDirectory(DataDirectory.REQUESTS.in(b.data()));
        b.launchProcess().awaitLine("replica: b follows"::equals);
        assertThat(inboxOfKilledLeader).as("commands would wait for it").doesNotExist();
        try (CommandThread witness = CommandThread.start(
                "replica", "witness", "w@127.0.0.1:" + FreePort.find(), "--data", witnessData, "--ask", first)) {
            witness.awaitLine("replica: w votes");
            chain.mineUntilPaid(a, alice);
            assertFollowerWaitsForBackup(a, b);
            a.loseDisk();
            b.pool().awaitPort();
            chain.mineUntilPaid(b, alice);
            b.loseDisk();
        }

        BackupHost restored =
                host("c", settings + "replica: {name: c, members: [c@127.0.0.1:" + FreePort.find() + "]}\n");
        restored.restore();
        assertThat(CommandRun.of("replica", "found", "--data", restored.data().toString())
                        .exitCode())
                .isZero();
        restored.launchThread().awaitPort();
        chain.mineUntilPaid(restored, alice);
        await().pollInterval(BackupHost.POLL).untilAsserted(() -> {
            chain.confirmPayments();
            assertThat(chain.received(alice)).isEqualTo(restored.balance(alice, "paid"));
        });
        assertThat(restored.count(RecordType.SHARE)).isEqualTo(7);
    }

    private void assertFollowerWaitsForBackup(BackupHost leader, BackupHost follower) throws Exception {
        leader.awaitBackup();
        awaitSameProgress(leader, follower);

        unmountTarget();
        long beforeShare = leader.lastSequence();
        chain.mineShares(leader, alice, 1);
        leader.pool().awaitErr("The backup failed");
        await().pollInterval(BackupHost.POLL).until(() -> follower.count(RecordType.SHARE) == 3);
        awaitSameProgress(leader, follower);
        assertThat(follower.backedUpSequence()).isBetween(1L, beforeShare);
        CommandRun plan = follower.attempt("payout", "plan");
        assertThat(plan.exitCode()).as("%s", plan).isEqualTo(ExitCode.FAILURE);
        assertThat(plan.err()).contains("not backed up yet", "on the leader's host");
        assertThat(plan.out()).isEmpty();

        mountTarget();
        leader.awaitBackup();
        awaitSameProgress(leader, follower);
        assertThat(follower.backedUpSequence()).isGreaterThan(beforeShare);
        await().pollInterval(BackupHost.POLL).untilAsserted(() -> follower.run("payout", "plan"));
    }

    private static void awaitSameProgress(BackupHost leader, BackupHost follower) {
        await().pollInterval(BackupHost.POLL)
                .untilAsserted(() -> assertThat(follower.backedUpSequence()).isEqualTo(leader.backedUpSequence()));
    }
}
