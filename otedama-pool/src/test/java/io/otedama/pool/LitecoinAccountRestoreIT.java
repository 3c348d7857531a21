package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.Accounts;
import io.otedama.account.Account;
import io.otedama.account.Payout;
import io.otedama.payment.PaymentPolicy;
import io.otedama.payout.PayoutTerms;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.pool.testkit.LoggedLines;
import io.otedama.spi.ComponentHealth;
import io.otedama.testkit.Tags;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Named accounts are paid once by a real wallet, although a restore loses their payment and a change of address. */
@Timeout(300)
@Tag(Tags.DAEMON)
class LitecoinAccountRestoreIT {
    private static final long OWED = PayingDirectory.OWED;
    private static final PaymentPolicy POLICY =
            PaymentPolicy.defaults().withThreshold(OWED).withConfirmations(1);

    @TempDir
    private Path directory;

    @Test
    void changedUnchangedAndSharedAddressesArePaidOnce() throws Exception {
        try (LitecoinRegtest chain = startNodes();
                LitecoinWallet wallet = new LitecoinWallet(chain, "pool", 1);
                RestorablePool pool = new RestorablePool(
                        chain.node(0), "pool", chain.newAddress(0, "pool"), PayoutTerms.of("prop"), directory)) {
            String replaced = chain.newAddress(0, LitecoinWallet.BANK);
            String changed = chain.newAddress(0, LitecoinWallet.BANK);
            String unchanged = chain.newAddress(0, LitecoinWallet.BANK);
            String shared = chain.newAddress(0, LitecoinWallet.BANK);
            PayingDirectory original = new PayingDirectory(pool.data(), wallet);
            pool.start(POLICY);
            Map.of("alice", replaced, "bob", unchanged, "carol", shared, "dave", shared)
                    .forEach((name, address) -> payTo(pool, name, address));
            pool.stop();
            original.owe("alice", "bob", "carol", "dave");
            assertThat(run(original, "payout", "plan", "--threshold", "1"))
                    .containsPattern("alice +0.02000000 +to be transferred")
                    .containsPattern(shared + " +0.04000000 +to be paid");
            String backups = directory.resolve("backups").toString();
            run(original, "backup", backups);

            pool.start(POLICY);
            payTo(pool, "alice", changed);
            assertThat(pool.payouts().runNow().join().openPayments()).isOne();
            pool.stop();
            wallet.mine(1);

            PayingDirectory backup = new PayingDirectory(directory.resolve("restored"), wallet);
            run(backup, "restore", backups);
            pool.restore(backup.data());
            PayingDirectory restored = new PayingDirectory(pool.data(), wallet);
            assertThat(restored.payout("run").err()).contains("restored from a backup");
            assertThat(restored.payout("book", "all").err())
                    .contains(changed + " received 0.02000000", "carol", "--charge")
                    .doesNotContain(unchanged);
            assertThat(restored.payout("book", "all", "--charge", changed + "=alice:lots")
                            .err())
                    .contains("is not ADDRESS=NAME");
            CommandRun booked = restored.payout(
                    "book",
                    "all",
                    "--charge",
                    changed + "=alice",
                    "--charge",
                    shared + "=carol:0.02",
                    "--charge",
                    shared + "=dave");
            assertThat(booked.exitCode()).as(booked.err()).isZero();

            restored.owe("alice");
            pool.start(POLICY);
            assertThat(pool.payouts().runNow().join().reason()).contains("account resume");
            assertThat(health(pool, "accounts")).singleElement().satisfies(health -> {
                assertThat(health.status()).isEqualTo(ComponentHealth.Status.DEGRADED);
                assertThat(health.remedy()).contains("POST admin/accounts/resume");
                assertThat(health.toString()).doesNotContain("alice");
            });
            payTo(pool, "alice", changed);
            pool.pool().accounts().resumeTransfers().join();
            assertThat(pool.payouts().runNow().join().reason()).isEmpty();
            pool.stop();

            assertThat(Stream.of(replaced, changed, unchanged, shared).map(restored::received))
                    .containsExactly(0L, 2 * OWED, OWED, 2 * OWED);
            run(restored, "ledger", "verify");
        }
    }

    @Test
    void lostCreditsAreConfirmedByGroupAndALateOffsetDegradesHealth() throws Exception {
        try (LitecoinRegtest chain = startNodes();
                LitecoinWallet wallet = new LitecoinWallet(chain, "pool", 1);
                RestorablePool pool = new RestorablePool(
                        chain.node(0), "pool", chain.newAddress(0, "pool"), PayoutTerms.of("prop"), directory)) {
            String listed = chain.newAddress(0, LitecoinWallet.BANK);
            String unlisted = chain.newAddress(0, LitecoinWallet.BANK);
            PayingDirectory original = new PayingDirectory(pool.data(), wallet);
            pool.start(POLICY);
            payTo(pool, "alice", listed);
            pool.pool().accounts().put(Account.named("bob")).join();
            pool.stop();
            String backups = directory.resolve("backups").toString();
            run(original, "backup", backups);
            original.owe("alice", unlisted);
            pool.start(POLICY);
            assertThat(pool.payouts().runNow().join().openPayments()).isOne();
            pool.stop();
            wallet.mine(1);

            PayingDirectory backup = new PayingDirectory(directory.resolve("restored"), wallet);
            run(backup, "restore", backups);
            pool.restore(backup.data());
            PayingDirectory restored = new PayingDirectory(pool.data(), wallet);
            assertThat(restored.payout("book", "all").err()).contains("listed=payTo", "others=pool:fee");
            CommandRun booked =
                    restored.payout("book", "all", "--charge", "listed=payTo", "--charge", "others=pool:fee");
            assertThat(booked.exitCode()).as(booked.err()).isZero();

            restored.owe("alice", "bob");
            pool.start(POLICY);
            payTo(pool, "bob", unlisted);
            pool.pool().accounts().resumeTransfers().join();
            pool.payouts().runNow().join();

            await().untilAsserted(() -> assertThat(health(pool, "offset credits"))
                    .singleElement()
                    .satisfies(health -> {
                        assertThat(health.status()).isEqualTo(ComponentHealth.Status.DEGRADED);
                        assertThat(health.detail()).contains("0.02000000 LTC");
                        assertThat(health.remedy()).contains("--additional");
                        assertThat(health.toString()).doesNotContain("bob");
                    }));
            assertThat(Stream.of(listed, unlisted).map(restored::received)).containsExactly(OWED, OWED);
        }
    }

    @Test
    void aTransferThatWasPaidAtANewAddressSinceTheBackupIsNotOwedAgain() throws Exception {
        try (LitecoinRegtest chain = startNodes();
                LitecoinWallet wallet = new LitecoinWallet(chain, "pool", 1);
                RestorablePool pool = new RestorablePool(
                        chain.node(0), "pool", chain.newAddress(0, "pool"), PayoutTerms.of("prop"), directory)) {
            String replaced = chain.newAddress(0, LitecoinWallet.BANK);
            String changed = chain.newAddress(0, LitecoinWallet.BANK);
            PayingDirectory original = new PayingDirectory(pool.data(), wallet);
            pool.start(POLICY);
            payTo(pool, "alice", replaced);
            pool.pool().accounts().put(Account.named(replaced).withHeld(true)).join();
            pool.stop();
            original.owe("alice");
            assertThat(original.payout("run").exitCode()).isZero();
            assertThat(original.balance(replaced, "payable")).isEqualTo(OWED);
            String backups = directory.resolve("backups").toString();
            run(original, "backup", backups);
            pool.start(POLICY);
            payTo(pool, "alice", changed);
            assertThat(pool.payouts().runNow().join().openPayments()).isOne();
            pool.stop();
            wallet.mine(1);

            PayingDirectory backup = new PayingDirectory(directory.resolve("restored"), wallet);
            run(backup, "restore", backups);
            pool.restore(backup.data());
            PayingDirectory restored = new PayingDirectory(pool.data(), wallet);
            pool.start(POLICY);
            payTo(pool, "alice", changed);
            pool.stop();
            String logged = LoggedLines.of("otedama-payments-1", () -> {
                CommandRun booked = restored.payout("book", "all", "--charge", "listed=payTo");
                assertThat(booked.exitCode()).as(booked.err()).isZero();
            });
            assertThat(logged).doesNotContain("payments failed");
            run(restored, "account", "resume");
            assertThat(restored.payout("run").exitCode()).isZero();

            assertThat(Stream.of(replaced, changed).map(restored::received)).containsExactly(0L, OWED);
            wallet.mine(PaymentPolicy.defaults().confirmations());
            assertThat(restored.payout("run").exitCode()).isZero();
            assertThat(restored.balance("alice", "paid")).isEqualTo(OWED);
            assertThat(restored.balance("alice", "payable")).isZero();
            assertThat(restored.balance(replaced, "payable")).isZero();
            run(restored, "ledger", "verify");
        }
    }

    /** Starts two daemons, because one without a peer provides no block templates. */
    private LitecoinRegtest startNodes() {
        LitecoinRegtest chain = LitecoinRegtest.start(directory.resolve("nodes"), 2);
        chain.node(0).call("createwallet", LitecoinWallet.BANK);
        chain.mine(0, LitecoinWallet.BANK, 110);
        return chain;
    }

    private static void payTo(RestorablePool pool, String name, String address) {
        Accounts accounts = pool.pool().accounts();
        accounts.put(accounts.find(name).orElse(Account.named(name)).withPayout("LTC", Payout.to(address)))
                .join();
    }

    private static List<ComponentHealth> health(RestorablePool pool, String component) {
        return pool.pool().health().components().stream()
                .filter(health -> health.component().equals(component))
                .toList();
    }

    private static String run(PayingDirectory pool, String... args) {
        CommandRun run = CommandRun.of(
                Stream.concat(Stream.of(args), Stream.of("--data", pool.data().toString()))
                        .toArray(String[]::new));
        assertThat(run.exitCode()).as(run.err()).isZero();
        return String.join("\n", run.out());
    }
}
