package io.otedama.monero.wallet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.RecoveredReward;
import io.otedama.ledger.BlockBook;
import io.otedama.ledger.Bucket;
import io.otedama.monero.MoneroFamily;
import io.otedama.monero.randomx.RandomX;
import io.otedama.monero.testkit.MoneroPrograms;
import io.otedama.monero.testkit.MoneroSamples;
import io.otedama.monero.testkit.MoneroWalletRpc;
import io.otedama.monero.testkit.Monerod;
import io.otedama.monero.testkit.RandomXMiner;
import io.otedama.monero.testkit.Xmrig;
import io.otedama.plugin.PluginParameters;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.InMemoryJournal;
import io.otedama.spi.TransactionPlan.FeePayer;
import io.otedama.spi.Wallet;
import io.otedama.spi.WalletReceipt;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * End-to-end test from the first share to the miners' own wallet, with real programs. At difficulty 1 every share is a
 * block.
 */
@Tag(Tags.DAEMON)
class MoneroPaymentsIT {
    private static final String OUTSIDE_ADDRESS = MoneroSamples.ALICE;
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    @TempDir
    Path directory;

    /** The pool takes no fee and its wallet has no other funds, so the last payment must spend the last piconero. */
    @Test
    void minersReceiveExactlyTheirLedgerBalances() throws Exception {
        try (RandomX randomX = MoneroPrograms.randomX();
                Monerod daemon = new Monerod(directory.resolve("daemon"), 1, Map.of());
                MoneroWalletRpc wallet = new MoneroWalletRpc(directory.resolve("pool"), daemon);
                MoneroWalletRpc minersWallet = new MoneroWalletRpc(directory.resolve("miners"), daemon)) {
            List<String> addresses =
                    List.of(minersWallet.address(), minersWallet.newIntegratedAddress(), minersWallet.newSubaddress());
            assertOwnsOnlyItsAddress(wallet, daemon);
            daemon.generate(30, OUTSIDE_ADDRESS); // These blocks provide decoys.
            try (PayingPool pool = new PayingPool(
                    daemon, wallet.url(), wallet.address(), "pplns:fee=0", FeePayer.OUTPUTS, new InMemoryJournal())) {
                InMemoryJournal backup = pool.copyOfJournal();
                mineBlock(pool, daemon, randomX, addresses.get(0));
                mineBlock(pool, daemon, randomX, addresses.get(1));
                if (Xmrig.program().isPresent()) {
                    mineWithXmrig(pool, addresses.get(2));
                } else {
                    System.out.println("OTEDAMA_XMRIG is not set; the test's own miner stands in for xmrig");
                    mineBlock(pool, daemon, randomX, addresses.get(2));
                }
                daemon.generate(60, OUTSIDE_ADDRESS);
                await().atMost(TIMEOUT)
                        .until(() -> pool.pool().snapshot().blocks().stream()
                                .noneMatch(block -> block.status() == BlockRecord.Status.FOUND
                                        || block.status() == BlockRecord.Status.IN_CHAIN));
                assertBackupRecoversRewards(pool, backup, daemon, wallet);
                long owed = pool.total(Bucket.PAYABLE);

                for (int round = 0; !pool.isSettled(); round++) {
                    assertThat(round).as(pool.runRound().toString()).isLessThan(20);
                    daemon.generate(pool.isSettled() ? 1 : 10, OUTSIDE_ADDRESS);
                }

                for (String address : addresses) {
                    assertThat(minersWallet.received(address))
                            .isPositive()
                            .isEqualTo(pool.balance(address, Bucket.PAID));
                }
                JsonNode sent =
                        wallet.call("get_transfers", Map.of("out", true)).path("out");
                assertThat(sent).as("the integrated address is paid alone").hasSize(2);
                long fees = sent.get(0).path("fee").asLong()
                        + sent.get(1).path("fee").asLong();
                assertThat(pool.total(Bucket.PAID)).isEqualTo(owed - fees);
                assertThat(sent.get(0).path("confirmations").asInt()).isGreaterThanOrEqualTo(20);
            }
        }
    }

    @Test
    void listsRewardsFrozenOutputsAndOtherAccounts() throws Exception {
        try (Monerod daemon = new Monerod(directory.resolve("daemon"), 1, Map.of());
                MoneroWalletRpc rpc = new MoneroWalletRpc(directory.resolve("pool"), daemon);
                MoneroWallet wallet = (MoneroWallet) new MoneroFamily()
                        .wallet(
                                rpc.url(),
                                List.of(daemon.url()),
                                MoneroFamily.REGTEST,
                                new PluginParameters("family", Map.of()))) {
            daemon.generate(30, OUTSIDE_ADDRESS); // These blocks provide decoys.
            daemon.generate(2, rpc.address());
            assertThat(wallet.rewards(10).orElseThrow()).hasSize(2);
            assertThat(wallet.unspendable()).isEmpty();
            daemon.generate(58, OUTSIDE_ADDRESS);
            assertThat(wallet.funds())
                    .as("spendable from exactly 60 confirmations")
                    .isEqualTo(wallet.rewards(100).orElseThrow().stream()
                            .filter(reward -> reward.confirmations() >= 60)
                            .mapToLong(WalletReceipt::amount)
                            .sum());
            daemon.generate(5, OUTSIDE_ADDRESS);
            rpc.call("refresh", Map.of());

            JsonNode output = rpc.call("incoming_transfers", Map.of("transfer_type", "available"))
                    .path("transfers")
                    .get(0);
            rpc.call("freeze", Map.of("key_image", output.path("key_image").asText()));
            String other = rpc.call("create_account", Map.of()).path("address").asText();
            rpc.call("transfer", Map.of("destinations", List.of(Map.of("address", other, "amount", 7_000))));
            await().atMost(TIMEOUT).untilAsserted(() -> {
                daemon.generate(1, OUTSIDE_ADDRESS);
                rpc.call("refresh", Map.of());
                assertThat(wallet.unspendable().values())
                        .containsExactly(output.path("amount").asLong(), 7_000L);
            });
        }
    }

    @Test
    void aSweepToTheWalletsOwnAddressCostsOnlyItsFee() throws Exception {
        try (Monerod daemon = new Monerod(directory.resolve("daemon"), 1, Map.of());
                MoneroWalletRpc rpc = new MoneroWalletRpc(directory.resolve("pool"), daemon)) {
            daemon.generate(30, OUTSIDE_ADDRESS); // These blocks provide decoys.
            daemon.generate(2, rpc.address());
            daemon.generate(65, OUTSIDE_ADDRESS);
            try (PayingPool pool =
                    new PayingPool(daemon, rpc.url(), rpc.address(), "pplns", FeePayer.WALLET, new InMemoryJournal())) {
                long before = pool.payouts().funds().join();
                long fee = rpc.call("sweep_all", Map.of("address", rpc.address()))
                        .path("fee_list")
                        .get(0)
                        .asLong();

                for (int blocks = 0; blocks < 3; blocks++) {
                    pool.payouts()
                            .inspect(access -> {
                                access.classifySends();
                                return true;
                            })
                            .join();
                    assertThat(pool.balance("pool:fee", Bucket.PAYABLE)).isEqualTo(-fee);
                    assertThat(pool.payouts().funds().join())
                            .as("after %d blocks", blocks)
                            .isEqualTo(before - fee);
                    daemon.generate(1, OUTSIDE_ADDRESS);
                }
            }
        }
    }

    private static void assertOwnsOnlyItsAddress(MoneroWalletRpc rpc, Monerod daemon) throws Exception {
        Wallet wallet = new MoneroFamily()
                .wallet(
                        rpc.url(),
                        List.of(daemon.url()),
                        MoneroFamily.REGTEST,
                        new PluginParameters("family", Map.of()));
        try {
            assertThat(wallet.ownsAddress(rpc.address())).isTrue();
            assertThat(wallet.ownsAddress(OUTSIDE_ADDRESS)).isFalse();
            assertThat(List.of(rpc.address(), rpc.newSubaddress(), rpc.newIntegratedAddress()))
                    .allMatch(wallet::recognisesAddress);
            assertThat(wallet.recognisesAddress(OUTSIDE_ADDRESS)).isFalse();
        } finally {
            ((AutoCloseable) wallet).close();
        }
    }

    private static void mineBlock(PayingPool pool, Monerod daemon, RandomX randomX, String address) throws IOException {
        try (RandomXMiner miner = new RandomXMiner(pool.port(), randomX)) {
            assertThat(miner.login(address)).isEqualTo("OK");
            int height = daemon.height() + 1;
            miner.awaitJob(height);
            assertThat(miner.submit(miner.find(share -> true))).isEqualTo("OK");
            miner.awaitJob(height + 1);
        }
    }

    private void mineWithXmrig(PayingPool pool, String address) throws IOException {
        try (Xmrig xmrig = new Xmrig(Xmrig.program().orElseThrow(), directory, pool.port(), address)) {
            await().atMost(TIMEOUT)
                    .failFast("xmrig has exited", () -> !xmrig.isAlive())
                    .until(() -> pool.balance(address, Bucket.IMMATURE) > 0);
        }
    }

    /** A pool that runs on a backup from before the blocks finds their rewards in the wallet. */
    private static void assertBackupRecoversRewards(
            PayingPool original, InMemoryJournal backup, Monerod daemon, MoneroWalletRpc wallet) {
        Map<String, Long> rewards = original.pool().snapshot().blocks().stream()
                .filter(block -> block.status() == BlockRecord.Status.MATURE)
                .collect(Collectors.toMap(block -> block.hash().toString(), BlockBook.Entry::coinbaseValue));
        try (PayingPool restored =
                new PayingPool(daemon, wallet.url(), wallet.address(), "pplns:fee=0", FeePayer.OUTPUTS, backup)) {
            restored.payouts().inspect(access -> true).join(); // It is queued behind the audit at startup.

            assertThat(restored.pool().coins().get(0).treasury().recoveredRewards().stream()
                            .collect(Collectors.toMap(RecoveredReward::block, RecoveredReward::amount)))
                    .isNotEmpty()
                    .isEqualTo(rewards);
        }
    }
}
