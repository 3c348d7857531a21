package io.otedama.monero.wallet;

import static io.otedama.monero.wallet.PayingPool.XMR;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.Correction;
import io.otedama.chain.Hash256;
import io.otedama.ledger.Bucket;
import io.otedama.ledger.PaymentBook.Payment;
import io.otedama.monero.rpc.MoneroRpc;
import io.otedama.monero.testkit.MoneroSamples;
import io.otedama.monero.testkit.MoneroWalletRpc;
import io.otedama.monero.testkit.Monerod;
import io.otedama.monero.testkit.WalletTrap;
import io.otedama.monero.testkit.WalletTrap.Step;
import io.otedama.payment.PayoutStatus;
import io.otedama.payment.PayoutStatus.State;
import io.otedama.spi.InMemoryJournal;
import io.otedama.spi.PaymentNoteRecord;
import io.otedama.spi.TransactionPlan.FeePayer;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests crashes, restored backups and reorganisations with a real daemon and wallet. Every test ends by comparing what
 * the miners' wallet has received with what was owed. A pool crash is simulated by copying the journal at that moment.
 */
@EnabledIfSystemProperty(named = "otedama.long-runs", matches = "true")
class MoneroPaymentFaultsIT {
    private static final String STRANGER = MoneroSamples.ALICE;
    private static final long AMOUNT = 2 * XMR;

    private static Monerod daemon;
    private static MoneroRpc daemonRpc;
    private static MoneroWalletRpc wallet;
    private static MoneroWalletRpc miners;
    private static String poolAddress;
    private static WalletTrap trap;

    private final List<String> payees = new ArrayList<>();
    private PayingPool pool;

    @BeforeAll
    static void startPrograms(@TempDir Path directory) throws IOException {
        daemon = new Monerod(directory.resolve("daemon"), 1, Map.of());
        daemonRpc = new MoneroRpc("nodes", daemon.url(), Duration.ofMinutes(5));
        wallet = new MoneroWalletRpc(directory.resolve("pool"), daemon);
        miners = new MoneroWalletRpc(directory.resolve("miners"), daemon);
        poolAddress = wallet.address();
        trap = new WalletTrap(wallet.url());
        daemon.generate(40, poolAddress);
        daemon.generate(65, STRANGER);
    }

    @AfterAll
    static void stopPrograms() throws Exception {
        for (AutoCloseable part : new AutoCloseable[] {trap, miners, wallet, daemonRpc, daemon}) {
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

    private String owe() {
        String payee = miners.newSubaddress();
        pool.pool().corrections().orElseThrow().write(new Correction("pool:reserve", payee, AMOUNT, "test"));
        payees.add(payee);
        return payee;
    }

    private Payment openPayment() {
        List<Payment> open = pool.replayed(ledger -> ledger.payments().open());
        assertThat(open).as(pool.payouts().status().toString()).hasSize(1);
        return open.get(0);
    }

    /** Runs rounds until nothing is left to send, which may take more than one after a fault. */
    private void sendAll() {
        for (int round = 0; pool.round().state() != State.IDLE; round++) {
            assertThat(round).as(pool.payouts().status().toString()).isLessThan(5);
        }
    }

    private void assertPaidOnce() {
        sendAll();
        for (int round = 0; !pool.isSettled(); round++) {
            assertThat(round).as(pool.payouts().status().toString()).isLessThan(4);
            daemon.generate(21, STRANGER);
            pool.round();
        }
        assertThat(pool.round().state()).isEqualTo(State.IDLE);
        assertThat(mempool()).isEmpty();
        for (String payee : payees) {
            assertThat(miners.received(payee)).isEqualTo(AMOUNT);
            assertThat(pool.balance(payee, Bucket.PAID)).isEqualTo(AMOUNT);
        }
        assertThat(frozen()).isEmpty();
    }

    private static JsonNode mempool() {
        return daemonRpc.post("get_transaction_pool_hashes", Map.of()).path("tx_hashes");
    }

    private static List<String> frozen() {
        return unspent(true);
    }

    private static List<String> unspent(boolean frozen) {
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
        trap.set(step, wallet::kill);
        pool.round();
        assertThat(trap.hasSprung()).as(pool.payouts().status().toString()).isTrue();
        wallet.start();
    }

    /** Simulates a pool crash at the given step and returns the journal that it leaves behind. */
    private InMemoryJournal killPoolAt(Step step) {
        AtomicReference<InMemoryJournal> left = new AtomicReference<>();
        PayingPool dying = pool;
        trap.set(step, () -> {
            left.set(dying.copyOfJournal());
            trap.cut(true);
        });
        pool.round();
        assertThat(trap.hasSprung()).as(pool.payouts().status().toString()).isTrue();
        return left.get();
    }

    /** Replaces the newest blocks with a longer branch that has none of their transactions. */
    private static void reorganise(int depth) {
        daemonRpc.post("pop_blocks", Map.of("nblocks", depth));
        daemon.call("flush_txpool", Map.of());
        daemon.generate(depth + 1, MoneroSamples.POOL);
    }

    @Test
    void theWalletIsKilledAtEachStep() throws IOException {
        for (Step step : Step.values()) {
            owe();
            killWalletAt(step);
            sendAll();
            daemon.generate(1, STRANGER);
        }
        assertPaidOnce();
    }

    @Test
    void theDaemonIsKilledAtEachStep() throws IOException {
        for (Step step : Step.values()) {
            owe();
            trap.set(step, daemon::kill);
            pool.round();
            assertThat(trap.hasSprung()).as(step.name()).isTrue();
            daemon.start();
            await().atMost(Duration.ofMinutes(2)).until(() -> pool.round().state() == State.IDLE);
            daemon.generate(1, STRANGER);
            if (step == Step.RELAYED) { // A daemon killed this early may keep the transaction without mining it.
                daemon.call("flush_txpool", Map.of());
                sendAll();
                daemon.generate(1, STRANGER);
            }
        }
        assertPaidOnce();
    }

    @Test
    void thePoolDiesAtEachStep() {
        for (Step step : Step.values()) {
            owe();
            restart(killPoolAt(step));
            sendAll();
            daemon.generate(1, STRANGER);
        }
        assertPaidOnce();
    }

    /** The wallet's own history has no payees for this transaction, and no entry at all while it is in the mempool. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aBackupIsRestoredAfterTheWalletWasKilledBeforeItStoredThePayment(int blocks) throws IOException {
        owe();
        InMemoryJournal backup = pool.copyOfJournal();
        killWalletAt(Step.RELAYED);
        Hash256 txid = openPayment().newest().txid();
        if (blocks > 0) {
            daemon.generate(blocks, STRANGER);
        }

        restart(backup);

        assertThat(pool.round().state()).isEqualTo(State.HELD);
        assertThat(pool.round().reason()).contains(txid.toString(), "payout book");
        pool.payouts().bookSends(List.of()).join();
        assertPaidOnce();
    }

    @Test
    void aCorrectionThatIsRepeatedAfterARestoreIsPaidOnce() {
        InMemoryJournal backup = pool.copyOfJournal();
        backup.append(PaymentNoteRecord.restored(System.currentTimeMillis()));
        String payee = owe();
        sendAll();
        daemon.generate(21, STRANGER);

        restart(backup);

        assertThat(pool.round().state()).isEqualTo(State.HELD);
        pool.payouts().bookSends(List.of()).join();
        Correction repeated = new Correction("pool:reserve", payee, AMOUNT, "test");
        assertThat(pool.pool().corrections().orElseThrow().write(repeated).alreadyPaid())
                .isEqualTo(AMOUNT);
        assertPaidOnce();
    }

    @Test
    void aTransferWhosePayeesAreForgottenHoldsPayouts() throws IOException {
        owe();
        String txid = wallet.call(
                        "transfer", Map.of("destinations", List.of(Map.of("address", STRANGER, "amount", XMR))))
                .path("tx_hash")
                .asText();
        wallet.kill();
        wallet.start();

        assertThat(pool.round().reason()).as("in the mempool").contains("payout ignore " + txid);
        daemon.generate(1, STRANGER);
        assertThat(pool.round().reason()).as("mined").contains("payout ignore " + txid);
        assertThat(pool.total(Bucket.PAYABLE)).isEqualTo(AMOUNT);

        pool.payouts()
                .ignoreSends(List.of(Hash256.ofDisplay(txid)), "a withdrawal")
                .join();
        assertPaidOnce();
    }

    @Test
    void aPaymentWhoseInputWasSpentElsewhereIsCancelledOnceTheRivalIsFinal() {
        owe();
        InMemoryJournal journal = killPoolAt(Step.JOURNALED);
        Payment payment = openPayment();
        String image = payment.newest().inputs().get(0).txid().toString();
        wallet.call("thaw", Map.of("key_image", image));
        String rival = wallet.call("sweep_single", Map.of("key_image", image, "address", STRANGER))
                .path("tx_hash")
                .asText();
        restart(journal);

        assertThat(pool.round().reason()).contains("spent elsewhere by " + rival);
        daemon.generate(1, STRANGER);
        assertThatThrownBy(() -> pool.payouts().cancel(payment.id()).join()).hasMessageContaining("may still confirm");
        daemon.generate(20, STRANGER);
        pool.payouts().cancel(payment.id()).join();
        assertPaidOnce();
    }

    @Test
    void aFinalPaymentThatLeavesTheChainIsBroadcastAgain() {
        daemon.generate(10, STRANGER);
        owe();
        int before = daemon.height();
        assertPaidOnce();

        reorganise(daemon.height() - before);
        assertThat(miners.received(payees.get(0))).isZero();
        sendAll();

        assertThat(openPayment().transactions()).hasSize(1);
        assertPaidOnce();
    }

    /** The chain's only spendable outputs are rewards that are 60 blocks old, so it takes a deeper reorganisation to remove decoys. */
    @Test
    void aPaymentWhoseDecoysAreGoneIsSignedAgain() {
        daemon.generate(85, STRANGER);
        owe();
        sendAll();
        assertThatThrownBy(() -> pool.payouts().raise(openPayment().id()).join())
                .hasMessageContaining("cannot replace");
        daemon.generate(1, STRANGER);
        // Otherwise the wallet would reserve the inputs for a pending transaction for ten minutes.
        wallet.call("refresh", Map.of());

        reorganise(85);
        sendAll();

        assertThat(openPayment().transactions()).hasSize(2);
        assertPaidOnce();
    }

    @Test
    void aPaymentWhoseInputIsGoneCanBeCancelledLater() {
        List<String> operators = unspent(false);
        operators.forEach(image -> wallet.call("freeze", Map.of("key_image", image)));
        daemon.generate(1, poolAddress);
        daemon.generate(60, STRANGER);
        owe();
        sendAll();
        daemon.generate(1, STRANGER);
        long id = openPayment().id();
        assertThat(frozen()).as("the operator's own freezes").containsAll(operators);

        reorganise(62);
        PayoutStatus held = pool.round();

        assertThat(held.state()).isEqualTo(State.HELD);
        assertThat(held.reason()).contains("no longer exists");
        assertThatThrownBy(() -> pool.payouts().cancel(id).join()).hasMessageContaining("may still confirm");
        daemon.generate(20, STRANGER);
        operators.forEach(image -> wallet.call("thaw", Map.of("key_image", image)));
        pool.payouts().cancel(id).join();
        assertPaidOnce();
    }
}
