package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.chain.Hash256;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.testkit.Tags;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the safeguards against double payment from a Litecoin Core wallet: concurrent payers, operator intervention and
 * wrong clocks.
 */
@Timeout(300)
@Tag(Tags.DAEMON)
class LitecoinGuardsIT {
    /** The mempool drops unconfirmed transactions after this time. */
    private static final Duration EXPIRY = Duration.ofDays(15);

    private static final int FINAL_DEPTH = 11;

    @TempDir
    private static Path nodes;

    private static LitecoinRegtest chain;
    private static int wallets;

    @TempDir
    private Path directory;

    @BeforeAll
    static void startDaemon() {
        chain = LitecoinWallet.startWithBank(nodes, "-mempoolreplacement=1");
    }

    @AfterAll
    static void stopDaemon() {
        if (chain != null) {
            chain.close();
        }
    }

    private static LitecoinWallet wallet() {
        wallets++;
        return new LitecoinWallet(chain, "g" + wallets, 2_000 + wallets);
    }

    private static String miner() {
        return chain.newAddress(0, LitecoinWallet.BANK);
    }

    private PayingDirectory directory(LitecoinWallet wallet) {
        return new PayingDirectory(directory.resolve("data"), wallet);
    }

    /** This happens in practice because running pools all pay on the hour. */
    @Test
    void concurrentPayoutsFromADirectoryAndItsCopyPayOnce() throws Exception {
        try (LitecoinWallet wallet = wallet()) {
            String miner = miner();
            PayingDirectory pool = directory(wallet);
            pool.owe(miner);
            PayingDirectory copy = pool.copy(directory.resolve("copy"));
            CompletableFuture<CommandRun> other = CompletableFuture.supplyAsync(() -> copy.payout("run"));
            CommandRun run = pool.payout("run");
            assertThat(List.of(run.exitCode(), other.join().exitCode()))
                    .as(run.err() + other.join().err())
                    .containsExactlyInAnyOrder(ExitCode.OK, ExitCode.FAILURE);
            assertThat(pool.received(miner)).isEqualTo(PayingDirectory.OWED);
        }
    }

    @Test
    void abandonedPaymentWaitsForTheOperatorsDecision() throws Exception {
        try (LitecoinWallet wallet = wallet()) {
            String miner = miner();
            PayingDirectory pool = directory(wallet);
            pool.owe(miner);
            assertThat(pool.payout("run").exitCode()).isZero();
            abandonPayment(pool);
            CommandRun held = pool.payout("run");
            assertThat(held.exitCode()).isEqualTo(ExitCode.FAILURE);
            assertThat(held.err()).contains("abandoned", "payout book", "payout cancel 1");
            String manualPayment = chain.node(0)
                    .callWallet(wallet.name(), "sendtoaddress", miner, "0.02")
                    .asText();
            assertThat(pool.payout("run").exitCode()).isEqualTo(ExitCode.FAILURE);
            assertThat(pool.received(miner)).isEqualTo(PayingDirectory.OWED);

            CommandRun booked = pool.payout("book", manualPayment);
            assertThat(booked.exitCode()).as(booked.err()).isZero();
            wallet.mine(FINAL_DEPTH);
            CommandRun after = pool.payout("run");
            assertThat(after.exitCode()).as(after.err()).isZero();
            assertThat(pool.received(miner)).isEqualTo(PayingDirectory.OWED);
            assertThat(pool.status().path("open")).isEmpty();
        }
    }

    @Test
    void abandonedPaymentCanBeCancelledOrResent() throws Exception {
        try (LitecoinWallet wallet = wallet()) {
            String miner = miner();
            PayingDirectory pool = directory(wallet);
            pool.owe(miner);
            assertThat(pool.payout("run").exitCode()).isZero();
            abandonPayment(pool);
            CommandRun cancelled = pool.payout("cancel", "1");
            assertThat(cancelled.exitCode()).as(cancelled.err()).isZero();
            assertThat(pool.payout("run").exitCode()).isZero();
            abandonPayment(pool);
            assertThat(pool.payout("run").err()).contains("abandoned", "payout raise 2");
            CommandRun raised = pool.payout("raise", "2");
            assertThat(raised.exitCode()).as(raised.err()).isZero();

            wallet.mine(FINAL_DEPTH);
            CommandRun after = pool.payout("run");
            assertThat(after.exitCode()).as(after.err()).isZero();
            assertThat(pool.received(miner)).isEqualTo(PayingDirectory.OWED);
            assertThat(pool.status().path("open")).isEmpty();
        }
    }

    /** The wallet lists both versions until one confirms, because the pool does not use its {@code bumpfee}. */
    @Test
    @Tag(Tags.LONG)
    void cancelledPaymentThatReturnsInTwoVersionsIsBookedWhenOneHasConfirmed() throws Exception {
        try (LitecoinWallet wallet = wallet()) {
            String miner = miner();
            PayingDirectory pool = directory(wallet);
            pool.owe(miner);
            assertThat(pool.payout("run").exitCode()).isZero();
            String original = pool.openTransaction();
            assertThat(pool.payout("raise", "1").exitCode()).isZero();
            String bumped = pool.openTransaction();
            abandonPayment(pool);
            chain.node(0).callWallet(wallet.name(), "abandontransaction", original);
            assertThat(pool.payout("cancel", "1").exitCode()).isZero();
            for (String txid : List.of(original, bumped)) {
                JsonNode version = chain.node(0).callWallet(wallet.name(), "gettransaction", txid);
                chain.node(0).call("sendrawtransaction", version.path("hex").asText());
            }
            chain.node(0).call("syncwithvalidationinterfacequeue");

            CommandRun early = pool.payout("book", "all");
            assertThat(pool.status().path("open")).as(early.err()).isEmpty();
            assertThat(early.err()).contains(original, bumped, "spend the same input");

            wallet.mine(1);
            CommandRun booked = pool.payout("book", "all");
            assertThat(booked.exitCode()).as(booked.err()).isZero();
            assertThat(pool.openTransaction()).isEqualTo(bumped);
            wallet.mine(FINAL_DEPTH);
            assertThat(pool.payout("run").exitCode()).isZero();
            assertThat(pool.received(miner)).isEqualTo(PayingDirectory.OWED);
        }
    }

    /** A copy from before the cancelled payment learns of it only from the wallet. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void furtherPaymentsWaitUntilACancelledOneCannotConfirm(boolean isOlderCopy) throws Exception {
        try (LitecoinWallet wallet = wallet()) {
            PayingDirectory original = directory(wallet);
            original.owe(miner());
            PayingDirectory pool = isOlderCopy ? original.copy(directory.resolve("copy")) : original;
            assertThat(original.payout("run").exitCode()).isZero();
            String cancelled = original.openTransaction();
            abandonPayment(original);
            assertThat(original.payout("cancel", "1").exitCode()).isZero();
            assertThat(chain.node(0).callWallet(wallet.name(), "listlockunspent"))
                    .isEmpty();
            pool.owe(miner());
            assertThat(pool.payout("run").exitCode()).isZero();

            String later = miner();
            pool.owe(later);
            assertThat(pool.payout("run").err()).contains(cancelled);
            assertThat(pool.received(later)).isZero();

            wallet.mine(FINAL_DEPTH);
            CommandRun after = pool.payout("run");
            assertThat(after.exitCode()).as(after.err()).isZero();
            assertThat(pool.received(later)).isEqualTo(PayingDirectory.OWED);
            wallet.mine(1);
        }
    }

    private static void abandonPayment(PayingDirectory pool) throws Exception {
        String payment = pool.openTransaction();
        expireMempool();
        // The wallet learns of the expiry a moment later.
        await().ignoreExceptionsInstanceOf(LitecoinRpc.RpcFailure.class)
                .untilAsserted(() -> chain.node(0).callWallet(pool.wallet().name(), "abandontransaction", payment));
    }

    private static void expireMempool() {
        long now = System.currentTimeMillis() / 1_000;
        chain.node(0).call("setmocktime", now + EXPIRY.toSeconds());
        chain.node(0).callWallet(LitecoinWallet.BANK, "sendtoaddress", miner(), 1);
        chain.node(0).call("setmocktime", 0);
    }

    @Test
    void detectsUnrecordedPaymentAfterTheClockWasAhead() throws Exception {
        try (LitecoinWallet wallet = wallet()) {
            String miner = miner();
            PayingDirectory pool = directory(wallet);
            pool.owe(System.currentTimeMillis() + Duration.ofHours(2).toMillis(), miner);
            PayingDirectory copy = pool.copy(directory.resolve("copy"));
            assertThat(pool.payout("run").exitCode()).isZero();
            wallet.mine(FINAL_DEPTH);
            CommandRun held = copy.payout("run");
            assertThat(held.exitCode()).isEqualTo(ExitCode.FAILURE);
            assertThat(held.err()).contains("older copy");
            assertThat(pool.received(miner)).isEqualTo(PayingDirectory.OWED);
        }
    }

    /** The payment spends the change of an earlier payment, of which a different version confirms. */
    @Test
    void paymentWhoseInputNoLongerExistsCanBeCancelled() throws Exception {
        try (LitecoinWallet wallet = wallet()) {
            LitecoinNode node = chain.node(0);
            consolidateUtxos(wallet);
            String miner = miner();
            PayingDirectory pool = directory(wallet);
            pool.owe(miner);
            assertThat(pool.payout("run").exitCode()).isZero();
            String first = node.callWallet(wallet.name(), "gettransaction", pool.openTransaction())
                    .path("hex")
                    .asText();
            assertThat(pool.payout("raise", "1").exitCode()).isZero();
            String replacement = node.callWallet(wallet.name(), "gettransaction", pool.openTransaction())
                    .path("hex")
                    .asText();
            String block = wallet.mineOnly(first);

            String other = miner();
            pool.owe(other);
            CommandRun second = pool.payout("run");
            assertThat(second.exitCode()).as(second.err()).isZero();

            node.call("invalidateblock", block);
            wallet.mineOnly(replacement);
            CommandRun held = pool.payout("run");
            assertThat(held.err()).contains("no longer exists", "payout cancel 2");
            assertThat(pool.payout("cancel", "2").exitCode()).isEqualTo(ExitCode.FAILURE);
            wallet.mine(FINAL_DEPTH);
            CommandRun cancelled = pool.payout("cancel", "2");
            assertThat(cancelled.exitCode()).as(cancelled.err()).isZero();
            CommandRun again = pool.payout("run");
            assertThat(again.exitCode()).as(again.err()).isZero();
            assertThat(pool.received(miner)).isEqualTo(PayingDirectory.OWED);
            assertThat(pool.received(other)).isEqualTo(PayingDirectory.OWED);
        }
    }

    /** Litecoin Core reports no conflict for such a transaction, and counts its other inputs as spent. */
    @Test
    void cancellingAPaymentThatSpentAnOrphanedRewardFreesItsOtherInputs() throws Exception {
        try (LitecoinWallet wallet = wallet()) {
            LitecoinNode node = chain.node(0);
            long withoutReward = wallet.wallet().spendable();
            String block = chain.mine(0, wallet.name(), 1).get(0);
            wallet.mine(100);
            long reward = wallet.wallet().spendable() - withoutReward;
            String miner = miner();
            PayingDirectory pool = directory(wallet);
            pool.oweAmount(reward + PayingDirectory.OWED, miner);
            assertThat(pool.payout("run").exitCode()).isZero();

            node.call("invalidateblock", block);
            wallet.mine(FINAL_DEPTH);
            CommandRun cancelled = pool.payout("cancel", "1");

            assertThat(cancelled.exitCode()).as(cancelled.err()).isZero();
            assertThat(wallet.wallet().spendable()).isEqualTo(withoutReward);
            assertThat(pool.payout("run").err()).contains("insufficient funds");
        }
    }

    @Test
    void theSummaryOfAStoppedPoolCountsTheChangeOfAnEvictedPayment() throws Exception {
        try (LitecoinWallet wallet = wallet()) {
            PayingDirectory pool = directory(wallet);
            pool.owe(miner());
            assertThat(pool.payout("run").exitCode()).isZero();
            long funds = pool.walletFunds();

            expireMempool();
            await().until(() -> wallet.wallet().funds() < funds); // the wallet learns of it a moment later

            assertThat(pool.walletFunds()).isEqualTo(funds);
        }
    }

    @Test
    void lostMatureBlockHoldsPaymentsUntilTheOperatorDecides() throws Exception {
        try (LitecoinWallet wallet = wallet()) {
            LitecoinNode node = chain.node(0);
            String miner = miner();
            PayingDirectory pool = directory(wallet);
            pool.owe(miner);
            String block = chain.mine(0, LitecoinWallet.BANK, 1).get(0);
            pool.recordMatureBlock(Hash256.ofDisplay(block), node.height());
            node.call("invalidateblock", block);
            wallet.mine(2);
            CommandRun held = pool.payout("run");
            assertThat(held.exitCode()).isEqualTo(ExitCode.FAILURE);
            assertThat(held.err()).contains(block, "payout ignore");
            assertThat(pool.payout("ignore", block, "--reason", "ours").exitCode())
                    .isZero();
            CommandRun run = pool.payout("run");
            assertThat(run.exitCode()).as(run.err()).isZero();
            assertThat(pool.received(miner)).isEqualTo(PayingDirectory.OWED);
        }
    }

    /** Consolidates the wallet into one UTXO, so that each payment spends the previous one's change. */
    private static void consolidateUtxos(LitecoinWallet wallet) {
        LitecoinNode node = chain.node(0);
        String ownAddress = chain.newAddress(0, wallet.name());
        JsonNode all = node.callWallet(wallet.name(), "getbalance");
        node.callWallet(wallet.name(), "sendtoaddress", ownAddress, all.asText(), "", "", true);
        wallet.mine(1);
    }
}
