package io.otedama.monero.wallet;

import static io.otedama.monero.wallet.PayingPool.XMR;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.Correction;
import io.otedama.chain.AddressFormat;
import io.otedama.chain.Hash256;
import io.otedama.ledger.Bucket;
import io.otedama.ledger.PaymentBook.Payment;
import io.otedama.monero.MoneroFamily;
import io.otedama.monero.rpc.MoneroRpc;
import io.otedama.monero.testkit.MoneroSamples;
import io.otedama.monero.testkit.MoneroWalletRpc;
import io.otedama.monero.testkit.Monerod;
import io.otedama.monero.testkit.WalletTrap;
import io.otedama.monero.testkit.WalletTrap.Step;
import io.otedama.payment.PayoutStatus;
import io.otedama.payment.PayoutStatus.State;
import io.otedama.payment.WalletFunds;
import io.otedama.spi.InMemoryJournal;
import io.otedama.spi.PaymentNoteRecord;
import io.otedama.spi.PoolClock;
import io.otedama.spi.TransactionPlan.FeePayer;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests crashes, restored backups and reorganisations with a real daemon and wallet. Every test ends by comparing what
 * the miners' wallet has received with what was owed. A pool crash is simulated by copying the journal at that moment.
 */
@Tag(Tags.LONG)
@Tag(Tags.DAEMON)
class MoneroPaymentFaultsIT {
    private static final String OUTSIDE_ADDRESS = MoneroSamples.ALICE;
    private static final long AMOUNT = 2 * XMR;

    private static Monerod daemon;
    private static MoneroRpc daemonRpc;
    private static MoneroWalletRpc wallet;
    private static MoneroWalletRpc minersWallet;
    private static String poolAddress;
    private static WalletTrap trap;

    private final List<String> payees = new ArrayList<>();
    private PayingPool pool;

    @BeforeAll
    static void startPrograms(@TempDir Path directory) throws IOException {
        daemon = new Monerod(directory.resolve("daemon"), 1, Map.of());
        daemonRpc = new MoneroRpc("nodes", daemon.url(), Duration.ofMinutes(5));
        wallet = new MoneroWalletRpc(directory.resolve("pool"), daemon);
        minersWallet = new MoneroWalletRpc(directory.resolve("miners"), daemon);
        poolAddress = wallet.address();
        trap = new WalletTrap(wallet.url());
        daemon.generate(40, poolAddress);
        daemon.generate(65, OUTSIDE_ADDRESS);
    }

    @AfterAll
    static void stopPrograms() throws Exception {
        for (AutoCloseable part : new AutoCloseable[] {trap, minersWallet, wallet, daemonRpc, daemon}) {
            if (part != null) {
                part.close();
            }
        }
    }

    @BeforeEach
    void startPool() {
        start(new InMemoryJournal());
    }

    @AfterEach
    void stopPool() {
        pool.close();
        // Outputs that a failed test has left frozen would fail all later ones.
        frozenKeyImages().forEach(image -> wallet.call("thaw", Map.of("key_image", image)));
    }

    private void start(InMemoryJournal journal) {
        trap.cut(false);
        pool = new PayingPool(daemon, trap.url(), poolAddress, "pps:reserve=" + 10_000 * XMR, FeePayer.WALLET, journal);
        pool.payouts().refresh().join();
    }

    private void restart(InMemoryJournal journal) {
        pool.close();
        start(journal);
    }

    private String creditNewPayee() {
        String payee = minersWallet.newSubaddress();
        pool.correct(new Correction("pool:reserve", payee, AMOUNT, "test"));
        payees.add(payee);
        return payee;
    }

    private Payment openPayment() {
        List<Payment> open =
                pool.queryReplayedLedger(ledger -> ledger.payments().open());
        assertThat(open).as(pool.payouts().status().toString()).hasSize(1);
        return open.get(0);
    }

    /** Runs rounds until nothing is left to send, which may take more than one after a fault. */
    private void sendAll() {
        for (int round = 0; pool.runRound().state() != State.IDLE; round++) {
            assertThat(round).as(pool.payouts().status().toString()).isLessThan(5);
        }
    }

    private void assertPaidOnce() {
        sendAll();
        for (int round = 0; !pool.isSettled(); round++) {
            assertThat(round).as(pool.payouts().status().toString()).isLessThan(4);
            daemon.generate(21, OUTSIDE_ADDRESS);
            pool.runRound();
        }
        assertThat(pool.runRound().state()).isEqualTo(State.IDLE);
        assertThat(mempool()).isEmpty();
        for (String payee : payees) {
            assertThat(minersWallet.received(payee)).isEqualTo(AMOUNT);
            assertThat(pool.balance(payee, Bucket.PAID)).isEqualTo(AMOUNT);
        }
        assertThat(frozenKeyImages()).isEmpty();
    }

    private static JsonNode mempool() {
        return daemonRpc.post("get_transaction_pool_hashes", Map.of()).path("tx_hashes");
    }

    private static List<String> frozenKeyImages() {
        return unspentKeyImages(true);
    }

    private static List<String> unspentKeyImages(boolean frozen) {
        wallet.call("refresh", Map.of());
        List<String> images = new ArrayList<>();
        for (JsonNode output : wallet.call("incoming_transfers", Map.of("transfer_type", "available"))
                .path("transfers")) {
            if (output.path("frozen").asBoolean() == frozen) {
                images.add(output.path("key_image").asText());
            }
        }
        return images;
    }

    private void killWalletAt(Step step) throws IOException {
        trap.arm(step, wallet::kill);
        pool.runRound();
        assertThat(trap.hasFired()).as(pool.payouts().status().toString()).isTrue();
        wallet.start();
    }

    /** Simulates a pool crash at the given step and returns the journal that it leaves behind. */
    private InMemoryJournal killPoolAt(Step step) {
        AtomicReference<InMemoryJournal> survivingJournal = new AtomicReference<>();
        PayingPool dying = pool;
        trap.arm(step, () -> {
            survivingJournal.set(dying.copyOfJournal());
            trap.cut(true);
        });
        pool.runRound();
        assertThat(trap.hasFired()).as(pool.payouts().status().toString()).isTrue();
        return survivingJournal.get();
    }

    /**
     * Replaces the newest blocks with a longer branch that has none of their transactions. A real reorganisation is one step, so
     * no payout round may see the shorter chains in between.
     */
    private void reorganise(int depth) {
        pool.payouts()
                .inspect(betweenRounds -> {
                    daemonRpc.post("pop_blocks", Map.of("nblocks", depth));
                    daemon.call("flush_txpool", Map.of());
                    daemon.generate(depth + 1, MoneroSamples.POOL);
                    return depth;
                })
                .join();
    }

    @Test
    void paysOnceWhenWalletIsKilledAtEachStep() throws IOException {
        for (Step step : Step.values()) {
            creditNewPayee();
            killWalletAt(step);
            sendAll();
            daemon.generate(1, OUTSIDE_ADDRESS);
        }
        assertPaidOnce();
    }

    @Test
    void paysOnceWhenDaemonIsKilledAtEachStep() throws IOException {
        for (Step step : Step.values()) {
            creditNewPayee();
            trap.arm(step, daemon::kill);
            pool.runRound();
            assertThat(trap.hasFired()).as(step.name()).isTrue();
            daemon.start();
            await().atMost(Duration.ofMinutes(2)).until(() -> pool.runRound().state() == State.IDLE);
            daemon.generate(1, OUTSIDE_ADDRESS);
            if (step == Step.RELAYED) { // A daemon killed this early may keep the transaction without mining it.
                daemon.call("flush_txpool", Map.of());
                sendAll();
                daemon.generate(1, OUTSIDE_ADDRESS);
            }
        }
        assertPaidOnce();
    }

    @Test
    void paysOnceWhenPoolCrashesAtEachStep() {
        for (Step step : Step.values()) {
            creditNewPayee();
            restart(killPoolAt(step));
            sendAll();
            daemon.generate(1, OUTSIDE_ADDRESS);
        }
        assertPaidOnce();
    }

    @Test
    void fundsIncludeTheChangeOfAPaymentThatAwaitsBroadcast() {
        AddressFormat addresses = MoneroFamily.REGTEST.addressFormat().orElseThrow();
        try (MoneroWallet adapter =
                new MoneroWallet(wallet.url(), List.of(daemon.url()), "fakechain", addresses, PoolClock.system())) {
            long before = adapter.funds();
            creditNewPayee();
            InMemoryJournal journal = killPoolAt(Step.JOURNALED);
            List<Payment> open = List.of(openPayment());
            long after = before - AMOUNT - open.get(0).newest().fee();

            assertThat(WalletFunds.ofStoppedPool(adapter, open)).as("frozen").isEqualTo(after);
            frozenKeyImages().forEach(image -> wallet.call("thaw", Map.of("key_image", image)));
            assertThat(WalletFunds.ofStoppedPool(adapter, open)).as("thawed").isEqualTo(after);
            restart(journal);
            assertPaidOnce();

            before = adapter.funds();
            creditNewPayee();
            sendAll();
            open = List.of(openPayment());
            daemon.call("flush_txpool", Map.of());
            assertThat(WalletFunds.ofStoppedPool(adapter, open))
                    .as("dropped from the mempool")
                    .isEqualTo(before - AMOUNT - open.get(0).newest().fee());
        }
        assertPaidOnce();
    }

    /** The restarted pool broadcasts through the daemon, and the wallet learns of that only from a block. */
    @Test
    void fundsIncludeTheChangeOfAPaymentThatTheWalletMissesInTheMempool() {
        long before = pool.payouts().funds().join();
        creditNewPayee();
        restart(killPoolAt(Step.JOURNALED));
        sendAll();
        long after = before - AMOUNT - openPayment().newest().fee();

        assertThat(daemon.call("get_info", Map.of()).path("tx_pool_size").asInt())
                .isOne();
        assertThat(pool.payouts().funds().join()).isEqualTo(after);
        assertPaidOnce();
    }

    /** The wallet's own history has no payees for this transaction, and no entry at all while it is in the mempool. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void paysOnceAfterRestoreWhenWalletCrashedBeforeStoringPayment(int blocks) throws IOException {
        creditNewPayee();
        InMemoryJournal backup = pool.copyOfJournal();
        killWalletAt(Step.RELAYED);
        Hash256 txid = openPayment().newest().txid();
        if (blocks > 0) {
            daemon.generate(blocks, OUTSIDE_ADDRESS);
        }

        restart(backup);

        assertThat(pool.runRound().state()).isEqualTo(State.HELD);
        assertThat(pool.runRound().reason()).contains(txid.toString(), "payout book");
        pool.payouts().bookSends(List.of()).join();
        assertPaidOnce();
    }

    @Test
    void correctionRepeatedAfterRestoreIsPaidOnce() {
        InMemoryJournal backup = pool.copyOfJournal();
        backup.append(PaymentNoteRecord.restored(System.currentTimeMillis()));
        String payee = creditNewPayee();
        sendAll();
        daemon.generate(21, OUTSIDE_ADDRESS);

        restart(backup);

        assertThat(pool.runRound().state()).isEqualTo(State.HELD);
        pool.payouts().bookSends(List.of()).join();
        Correction repeated = new Correction("pool:reserve", payee, AMOUNT, "test");
        assertThat(pool.correct(repeated).alreadyPaid()).isEqualTo(AMOUNT);
        assertPaidOnce();
    }

    /** Makes a transfer that the wallet forgets, and returns its id. */
    private static String transferAndKillWallet() throws IOException {
        String txid = wallet.call(
                        "transfer", Map.of("destinations", List.of(Map.of("address", OUTSIDE_ADDRESS, "amount", XMR))))
                .path("tx_hash")
                .asText();
        wallet.kill();
        wallet.start();
        return txid;
    }

    @Test
    void flushingATransferWithUnknownPayeesEndsTheHold() throws IOException {
        creditNewPayee();
        String txid = transferAndKillWallet();
        assertThat(pool.runRound().reason()).contains("flush_txpool " + txid);

        daemon.call("flush_txpool", Map.of("txids", List.of(txid)));

        assertPaidOnce();
    }

    @Test
    void transferWithUnknownPayeesHoldsPayouts() throws IOException {
        creditNewPayee();
        String txid = transferAndKillWallet();

        assertThat(pool.runRound().reason()).as("in the mempool").contains("payout ignore " + txid);
        daemon.generate(1, OUTSIDE_ADDRESS);
        assertThat(pool.runRound().reason()).as("mined").contains("payout ignore " + txid);
        assertThat(pool.total(Bucket.PAYABLE)).isEqualTo(AMOUNT);

        pool.payouts()
                .ignoreSends(List.of(Hash256.ofDisplay(txid)), "a withdrawal")
                .join();
        assertPaidOnce();
    }

    @Test
    void doubleSpentPaymentCanBeCancelledOnceConflictingTransactionIsFinal() {
        creditNewPayee();
        InMemoryJournal journal = killPoolAt(Step.JOURNALED);
        Payment payment = openPayment();
        String image = payment.newest().inputs().get(0).txid().toString();
        wallet.call("thaw", Map.of("key_image", image));
        String rival = wallet.call("sweep_single", Map.of("key_image", image, "address", OUTSIDE_ADDRESS))
                .path("tx_hash")
                .asText();
        restart(journal);

        assertThat(pool.runRound().reason()).contains("spent elsewhere by " + rival);
        daemon.generate(1, OUTSIDE_ADDRESS);
        assertThatThrownBy(() -> pool.payouts().cancel(payment.id()).join()).hasMessageContaining("may still confirm");
        daemon.generate(20, OUTSIDE_ADDRESS);
        pool.payouts().cancel(payment.id()).join();
        assertPaidOnce();
    }

    @Test
    void finalPaymentRemovedByReorgIsRebroadcast() {
        daemon.generate(10, OUTSIDE_ADDRESS);
        creditNewPayee();
        int before = daemon.height();
        assertPaidOnce();

        reorganise(daemon.height() - before);
        assertThat(minersWallet.received(payees.get(0))).isZero();
        sendAll();

        assertThat(openPayment().transactions()).hasSize(1);
        assertPaidOnce();
    }

    /** The chain's only spendable outputs are rewards that are 60 blocks old, so it takes a deeper reorganisation to remove decoys. */
    @Test
    void paymentIsSignedAgainWhenReorgRemovesItsDecoys() {
        daemon.generate(85, OUTSIDE_ADDRESS);
        creditNewPayee();
        sendAll();
        assertThatThrownBy(() -> pool.payouts().raise(openPayment().id()).join())
                .hasMessageContaining("cannot replace");
        daemon.generate(1, OUTSIDE_ADDRESS);
        // Otherwise the wallet would reserve the inputs for a pending transaction for ten minutes.
        wallet.call("refresh", Map.of());

        reorganise(85);
        sendAll();

        assertThat(openPayment().transactions()).hasSize(2);
        assertPaidOnce();
    }

    @Test
    void paymentWithMissingInputCanBeCancelledLater() {
        List<String> operatorKeyImages = unspentKeyImages(false);
        operatorKeyImages.forEach(image -> wallet.call("freeze", Map.of("key_image", image)));
        daemon.generate(1, poolAddress);
        daemon.generate(60, OUTSIDE_ADDRESS);
        creditNewPayee();
        sendAll();
        daemon.generate(1, OUTSIDE_ADDRESS);
        long id = openPayment().id();
        assertThat(frozenKeyImages()).as("the operator's own freezes").containsAll(operatorKeyImages);

        reorganise(62);
        PayoutStatus held = pool.runRound();

        assertThat(held.state()).isEqualTo(State.HELD);
        assertThat(held.reason()).contains("no longer exists");
        assertThatThrownBy(() -> pool.payouts().cancel(id).join()).hasMessageContaining("may still confirm");
        daemon.generate(20, OUTSIDE_ADDRESS);
        operatorKeyImages.forEach(image -> wallet.call("thaw", Map.of("key_image", image)));
        pool.payouts().cancel(id).join();
        assertPaidOnce();
    }
}
