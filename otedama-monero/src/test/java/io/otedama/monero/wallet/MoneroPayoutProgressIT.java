package io.otedama.monero.wallet;

import static io.otedama.monero.wallet.PayingPool.XMR;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.Correction;
import io.otedama.accounting.OutsideSend;
import io.otedama.chain.Hash256;
import io.otedama.ledger.Bucket;
import io.otedama.ledger.PaymentBook.Payment;
import io.otedama.monero.MoneroFamily;
import io.otedama.monero.rpc.MoneroRpc;
import io.otedama.monero.testkit.MoneroSamples;
import io.otedama.monero.testkit.MoneroWalletRpc;
import io.otedama.monero.testkit.Monerod;
import io.otedama.payment.PayoutStatus.State;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.InMemoryJournal;
import io.otedama.spi.PoolClock;
import io.otedama.spi.TransactionPlan.FeePayer;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests payouts that depend on the number of the wallet's outputs. Each test therefore has its own daemon and wallets.
 */
@Tag(Tags.LONG)
@Tag(Tags.DAEMON)
class MoneroPayoutProgressIT {
    private static final String OUTSIDE_ADDRESS = MoneroSamples.ALICE;

    private Monerod daemon;
    private MoneroWalletRpc wallet;
    private MoneroWalletRpc minersWallet;
    private MoneroWallet adapter;
    private PayingPool pool;

    @BeforeEach
    void startPrograms(@TempDir Path directory) throws IOException {
        daemon = new Monerod(directory.resolve("daemon"), 1, Map.of());
        wallet = new MoneroWalletRpc(directory.resolve("pool"), daemon);
        minersWallet = new MoneroWalletRpc(directory.resolve("miners"), daemon);
        adapter = new MoneroWallet(
                wallet.url(),
                List.of(daemon.url()),
                "fakechain",
                MoneroFamily.REGTEST.addressFormat().orElseThrow(),
                PoolClock.system());
    }

    @AfterEach
    void stopPrograms() throws Exception {
        for (AutoCloseable part : new AutoCloseable[] {pool, adapter, minersWallet, wallet, daemon}) {
            if (part != null) {
                part.close();
            }
        }
    }

    private void startPool(int rewards, int blocksAfter) {
        daemon.generate(rewards, wallet.address());
        daemon.generate(blocksAfter, OUTSIDE_ADDRESS);
        pool = new PayingPool(
                daemon,
                wallet.url(),
                wallet.address(),
                "pps:reserve=" + 100_000 * XMR,
                FeePayer.WALLET,
                new InMemoryJournal());
    }

    private String creditNewPayee(long amount) {
        String payee = minersWallet.newSubaddress();
        pool.correct(new Correction("pool:reserve", payee, amount, "test"));
        return payee;
    }

    private void settle() {
        for (int round = 0; !pool.isSettled(); round++) {
            assertThat(round).as(pool.runRound().toString()).isLessThan(6);
            daemon.generate(21, OUTSIDE_ADDRESS);
        }
    }

    private List<Payment> openPayments() {
        return pool.queryReplayedLedger(ledger -> ledger.payments().open());
    }

    private void flushFromMempool(Payment payment) {
        daemon.call(
                "flush_txpool", Map.of("txids", List.of(payment.newest().txid().toString())));
    }

    @Test
    void balanceNeedingTooManyInputsIsPaidInSeveralTransactions() {
        startPool(165, 61);
        long amount = adapter.spendable() / 165 * 155;
        String payee = creditNewPayee(amount);

        assertThat(pool.runRound().state())
                .as(pool.payouts().status().toString())
                .isEqualTo(State.IDLE);

        assertThat(openPayments()).hasSize(2);
        settle();
        assertThat(minersWallet.received(payee)).isEqualTo(amount);
    }

    /** The second payment spends the change of the first, which the reorganisation moves to another block. */
    @Test
    void remedyInStatusRepairsPaymentInvalidatedByReorg() throws IOException {
        startPool(1, 100);
        long reward = adapter.spendable();
        daemon.generate(1, wallet.address()); // This reward stays immature.
        String first = creditNewPayee(XMR);
        pool.runRound();
        long change = reward - XMR - openPayments().get(0).newest().fee();
        assertThat(adapter.origin(openPayments().get(0).newest().txid())).isEqualTo(MoneroWallet.Origin.POOL);
        assertThat(adapter.spendable()).isZero();
        assertThat(adapter.funds()).as("unconfirmed change").isEqualTo(change);
        daemon.generate(1, OUTSIDE_ADDRESS);
        assertThat(adapter.funds()).as("locked change").isEqualTo(change);
        daemon.generate(10, OUTSIDE_ADDRESS);
        String second = creditNewPayee(XMR);
        pool.runRound();
        daemon.generate(1, OUTSIDE_ADDRESS);
        pool.runRound();
        wallet.call("refresh", Map.of());
        List<Payment> payments = openPayments();

        try (MoneroRpc rpc = new MoneroRpc("nodes", daemon.url(), Duration.ofMinutes(5))) {
            rpc.post("pop_blocks", Map.of("nblocks", 12));
        }
        flushFromMempool(payments.get(0));
        daemon.generate(13, MoneroSamples.POOL);
        String third = creditNewPayee(XMR);
        pool.runRound();
        daemon.generate(11, OUTSIDE_ADDRESS);
        wallet.call("refresh", Map.of()); // Lets the round find the moved output and lock it again.

        assertThat(pool.runRound().reason())
                .contains("flush_txpool " + payments.get(1).newest().txid());
        ComponentHealth health = pool.payouts().health();
        assertThat(health.status()).isEqualTo(ComponentHealth.Status.DEGRADED);
        assertThat(health.cause()).as(health.detail()).contains("stuck");
        long spent = openPayments().stream()
                .mapToLong(payment -> XMR + payment.newest().fee())
                .sum();
        assertThat(pool.payouts().funds().join())
                .as("the change of the invalid payment")
                .isEqualTo(reward - spent);
        flushFromMempool(payments.get(1));
        String afterFlush = pool.runRound().reason();
        System.out.println("Status after the flush: " + afterFlush);
        if (afterFlush.contains("--shared-ringdb-dir")) { // Happens only before version 0.18.4.3.
            assertThatThrownBy(() -> pool.payouts().cancel(payments.get(1).id()).join())
                    .hasMessageContaining("payout raise");
            wallet.restartWithoutRings();
            pool.payouts().raise(payments.get(1).id()).join();
        }

        settle();
        for (String payee : List.of(first, second, third)) {
            assertThat(minersWallet.received(payee)).isEqualTo(XMR);
        }
    }

    @Test
    void changeThatAPendingPaymentHasSpentDoesNotCountAgainAfterAReorg() {
        startPool(1, 100);
        long reward = adapter.spendable();
        creditNewPayee(XMR);
        pool.runRound();
        Payment first = openPayments().get(0);
        daemon.generate(11, OUTSIDE_ADDRESS);
        creditNewPayee(XMR);
        pool.runRound();
        Payment second = openPayments().get(openPayments().size() - 1);
        long funds = reward - 2 * XMR - first.newest().fee() - second.newest().fee();
        assertThat(adapter.funds()).isEqualTo(funds);

        daemon.popBlocks(11);
        flushFromMempool(first);
        daemon.generate(12, MoneroSamples.POOL);
        wallet.call("refresh", Map.of()); // Lets the round lock the first payment's input again.
        pool.runRound();

        assertThat(pool.payouts().funds().join()).isEqualTo(funds);
    }

    @Test
    void paymentThatAReorgHasUnconfirmedCountsOnceBeforeItsInputIsLockedAgain() {
        startPool(1, 100);
        creditNewPayee(XMR);
        pool.runRound();
        daemon.generate(1, OUTSIDE_ADDRESS);
        long funds = adapter.funds();

        replaceBlocksKeepingInMempool(1, openPayments().get(0).newest().txid());

        assertThat(adapter.funds()).isEqualTo(funds);
    }

    @Test
    void fundsAreUnknownWhileAManualTransferSpendsWhatAReorgHasUnconfirmed() {
        startPool(1, 100);
        Hash256 first = transfer(0, OUTSIDE_ADDRESS, XMR);
        daemon.generate(11, OUTSIDE_ADDRESS);
        transfer(0, OUTSIDE_ADDRESS, XMR);
        assertThat(adapter.funds()).isPositive();

        replaceBlocksKeepingInMempool(11, first);

        assertThatThrownBy(adapter::funds).hasMessageContaining("balance is unknown");
    }

    @Test
    void transferFromAnotherAccountMattersOnlyIfItPaysAMiner() {
        startPool(1, 100);
        String other = wallet.call("create_account", Map.of()).path("address").asText();
        transfer(0, other, 5 * XMR);
        daemon.generate(11, OUTSIDE_ADDRESS);
        String payee = creditNewPayee(XMR);
        pool.runRound();
        settle();
        long fees = pool.balance("pool:fee", Bucket.PAYABLE);

        transfer(1, OUTSIDE_ADDRESS, XMR);
        daemon.generate(11, OUTSIDE_ADDRESS);
        creditNewPayee(XMR);
        assertThat(pool.runRound().state()).isEqualTo(State.IDLE);
        assertThat(pool.balance("pool:fee", Bucket.PAYABLE)).isEqualTo(fees);
        List<OutsideSend> sends =
                pool.queryReplayedLedger(ledger -> ledger.outsideSends().sends());
        assertThat(sends).noneMatch(OutsideSend::isUnexplained);
        settle();

        pool.correct(new Correction("pool:reserve", payee, XMR, "test"));
        Hash256 manual = transfer(1, payee, XMR);
        assertThat(pool.runRound().reason()).contains("on hold", manual.toString());
        pool.payouts().bookSends(List.of(manual)).join();
        settle();
        assertThat(minersWallet.received(payee)).isEqualTo(2 * XMR);
    }

    private Hash256 transfer(int account, String address, long amount) {
        wallet.call("refresh", Map.of());
        List<?> destinations = List.of(Map.of("address", address, "amount", amount));
        return Hash256.ofDisplay(wallet.call("transfer", Map.of("account_index", account, "destinations", destinations))
                .path("tx_hash")
                .asText());
    }

    private void replaceBlocksKeepingInMempool(int blocks, Hash256 txid) {
        byte[] raw = adapter.find(txid).orElseThrow().raw();
        daemon.popBlocks(blocks);
        daemon.call("flush_txpool", Map.of("txids", List.of(txid.toString())));
        daemon.generate(blocks + 1, MoneroSamples.POOL);
        assertThat(adapter.broadcast(raw, txid).isSuccess()).isTrue();
    }

    @Test
    void detectsViewOnlyWallet() {
        adapter.checkCanSign();
        String viewKey = wallet.call("query_key", Map.of("key_type", "view_key"))
                .path("key")
                .asText();
        wallet.call(
                "generate_from_keys",
                Map.of("filename", "view", "address", wallet.address(), "viewkey", viewKey, "password", ""));

        assertThatThrownBy(adapter::checkCanSign).hasMessageContaining("view-only");
    }
}
