package io.otedama.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.chain.Hex;
import io.otedama.error.PaymentRefusedException;
import io.otedama.error.WalletException;
import io.otedama.payment.PaymentPolicy;
import io.otedama.spi.FeeRate;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.PreparedTransaction;
import io.otedama.spi.TransactionPlan;
import io.otedama.spi.TransactionPlan.FeePayer;
import io.otedama.spi.TxOutPoint;
import io.otedama.spi.Wallet;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests where daemons derived from Bitcoin Core 0.14 differ: fees, small outputs, locks and missing RPC methods. */
class OlderWalletRulesTest {
    private static final long MIN_OUTPUT = 1_000_000;

    @TempDir
    private Path directory;

    private RegtestDaemon daemon;

    @BeforeEach
    void start() {
        daemon = RegtestDaemon.older(directory, "");
    }

    @AfterEach
    void stop() {
        daemon.close();
    }

    private Wallet wallet() {
        return daemon.wallet();
    }

    private TransactionPlan plan(FeeRate rate, FeePayer payer, int payees, long amount) {
        List<PaymentOutput> outputs = new ArrayList<>();
        for (int i = 0; i < payees; i++) {
            outputs.add(new PaymentOutput(daemon.stranger(), amount));
        }
        return new TransactionPlan(outputs, rate, payer, 1_000 * MIN_OUTPUT);
    }

    private TransactionPlan defaultPlan(int payees, long amount) {
        return plan(PaymentPolicy.defaults().feeRate(), FeePayer.WALLET, payees, amount);
    }

    @Test
    void manySmallPayeesArePaidAtNetworkFeeRate() {
        PreparedTransaction prepared = wallet().prepare(defaultPlan(1_000, MIN_OUTPUT));
        assertThat(prepared.outputs()).hasSize(1_000);
        assertThat(prepared.fee())
                .as("a hundredth of a coin for each thousand bytes")
                .isBetween(1_000L * prepared.raw().length, 1_010L * prepared.raw().length);
        assertThat(wallet().broadcast(prepared.raw(), prepared.txid()).isSuccess())
                .isTrue();
    }

    @Test
    void unrelayablePaymentIsRejectedBeforeSigning() {
        long before = wallet().spendable();
        assertThatThrownBy(() -> wallet().prepare(defaultPlan(2, MIN_OUTPUT - 1)))
                .isInstanceOf(PaymentRefusedException.class)
                .hasMessageContaining("too small");
        assertThatThrownBy(
                        () -> wallet().prepare(plan(FeeRate.fixed(MIN_OUTPUT), FeePayer.OUTPUTS, 2, MIN_OUTPUT + 10)))
                .as("too small after the fee")
                .isInstanceOf(PaymentRefusedException.class);
        assertThatThrownBy(() -> wallet().prepare(plan(FeeRate.fixed(2_000), FeePayer.WALLET, 2, MIN_OUTPUT)))
                .isInstanceOf(WalletException.class)
                .isNotInstanceOf(PaymentRefusedException.class)
                .hasMessageContaining("higher feeRate");
        assertThat(wallet().spendable()).isEqualTo(before);
        assertThat(daemon.call("listlockunspent")).isEmpty();
    }

    @Test
    void inputsAddedByWalletAreNotUsed() {
        TransactionPlan plan = defaultPlan(1, MIN_OUTPUT);
        PreparedTransaction usual = wallet().prepare(plan);
        wallet().unlock(usual.inputs());
        List<TxOutPoint> more = new ArrayList<>(usual.inputs());
        more.add(new TxOutPoint(usual.txid(), 1));
        String funded = Hex.encode(PaymentTransaction.serialise(more, plan.outputs()));
        daemon.server().fakeAnswers("fundrawtransaction", 1, "{\"hex\": \"" + funded + "\"}");

        assertThat(wallet().prepare(plan).inputs())
                .as("one more of those that we know")
                .hasSize(usual.inputs().size() + 1)
                .doesNotContain(new TxOutPoint(usual.txid(), 1));
    }

    @Test
    void locksOfSpentUtxosDoNotAccumulate() {
        PreparedTransaction unsent = wallet().prepare(defaultPlan(1, MIN_OUTPUT));
        PreparedTransaction sent = wallet().prepare(defaultPlan(1, MIN_OUTPUT));
        assertThat(wallet().broadcast(sent.raw(), sent.txid()).isSuccess()).isTrue();
        List<TxOutPoint> all = new ArrayList<>(unsent.inputs());
        all.addAll(sent.inputs());
        wallet().lock(all);
        assertThat(daemon.call("listlockunspent")).hasSize(unsent.inputs().size());
        assertThat(wallet().prepare(defaultPlan(1, MIN_OUTPUT)).inputs()).doesNotContainAnyElementsOf(all);
    }

    /** A wallet learns of a replacement from its node's notification queue, and lists both versions until then. */
    @Test
    void fundsExcludeTheChangeOfAReplacedTransactionThatIsStillListed() {
        TransactionPlan plan = defaultPlan(1, MIN_OUTPUT);
        PreparedTransaction first = wallet().prepare(plan);
        assertThat(wallet().broadcast(first.raw(), first.txid()).isSuccess()).isTrue();
        PreparedTransaction second = wallet().raise(plan, first.raw(), first.fee());
        assertThat(wallet().broadcast(second.raw(), second.txid()).isSuccess()).isTrue();
        daemon.server().fakeAnswers("listunspent", 1, """
                [{"txid": "%s", "vout": 1, "amount": 2, "confirmations": 0},
                 {"txid": "%s", "vout": 1, "amount": 1, "confirmations": 0}]
                """.formatted(first.txid(), second.txid()));

        assertThat(wallet().funds()).isEqualTo(100_000_000);
    }

    /** Anyone can send the pool's address a transaction with thousands of outputs, and each lookup lists them all. */
    @Test
    void fundsLookUpAnUnconfirmedTransactionOnceForAllItsOutputs() {
        var unused = wallet().funds();
        daemon.server().fakeAnswers("listunspent", 1, """
                [{"txid": "%1$s", "vout": 0, "amount": 1, "confirmations": 0},
                 {"txid": "%1$s", "vout": 1, "amount": 2, "confirmations": 0}]
                """.formatted("ab".repeat(32)));
        daemon.server().fakeAnswers("gettransaction", 1, """
                {"fee": -0.1, "confirmations": 0, "walletconflicts": []}
                """);

        assertThat(wallet().funds()).isEqualTo(300_000_000);
    }

    @Test
    void feeBumpReplacesOriginalTransaction() {
        TransactionPlan plan = defaultPlan(3, MIN_OUTPUT);
        PreparedTransaction first = wallet().prepare(plan);
        assertThat(wallet().broadcast(first.raw(), first.txid()).isSuccess()).isTrue();
        PreparedTransaction second = wallet().raise(plan, first.raw(), first.fee());
        assertThat(second.inputs()).isEqualTo(first.inputs());
        assertThat(wallet().broadcast(second.raw(), second.txid()).isSuccess()).isTrue();
        assertThat(wallet().state(first.txid(), first.inputs()).conflict()).isEqualTo(second.txid());
    }

    @Test
    void missingRpcMethodsAreReportedBeforeFirstPayment() {
        daemon.server().fakeAnswers("help", 1, "\"listunspent\\nsignrawtransaction\\ngettxout\"");
        assertThatThrownBy(() -> wallet().spendable())
                .isInstanceOf(WalletException.class)
                .hasMessageContaining("lacks fundrawtransaction")
                .hasMessageNotContaining("gettxout");
    }
}
