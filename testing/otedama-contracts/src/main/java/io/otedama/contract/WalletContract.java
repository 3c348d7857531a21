package io.otedama.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.chain.Hash256;
import io.otedama.error.WalletException;
import io.otedama.error.WalletException.Reason;
import io.otedama.spi.BroadcastResult;
import io.otedama.spi.BroadcastResult.Outcome;
import io.otedama.spi.FeeRate;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.PreparedTransaction;
import io.otedama.spi.TransactionPlan;
import io.otedama.spi.TransactionPlan.FeePayer;
import io.otedama.spi.TransactionState;
import io.otedama.spi.TransactionState.Status;
import io.otedama.spi.TxOutPoint;
import io.otedama.spi.Wallet;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Contract tests for every {@link Wallet}. The fixture starts with at least three UTXOs, each of at least ten million
 * base units times {@link Fixture#scale}.
 */
public abstract class WalletContract {
    private static final long RATE = 2_000;
    private static final long MAX_FEE = 1_000_000;

    private Fixture fixture;

    /** Creates the test; JUnit does so for each test method. */
    protected WalletContract() {}

    /** A wallet and the chain behind it. */
    public interface Fixture extends AutoCloseable {
        /** Returns the wallet, which may be a different object after {@link #restart}. */
        Wallet wallet();

        /** Returns the factor by which amounts and fees must exceed Bitcoin's in order to be relayed. */
        default long scale() {
            return 1;
        }

        /** Returns a fresh output script that does not belong to the wallet. */
        byte[] stranger() throws Exception;

        /** Mines blocks that include all pending transactions. */
        void mine(int blocks) throws Exception;

        /**
         * Spends these UTXOs from another wallet with the same keys, and returns the id of the unconfirmed transaction.
         */
        Hash256 spendElsewhere(List<TxOutPoint> inputs) throws Exception;

        /** Restarts the wallet's backend. */
        void restart() throws Exception;

        /** Returns the total paid to a script, including unconfirmed outputs. */
        long received(byte[] script) throws Exception;

        /** Releases everything that the fixture has opened. Called after each test. */
        @Override
        void close();
    }

    /** Opens a new fixture. Called before each test. */
    protected abstract Fixture open() throws Exception;

    @BeforeEach
    void openFixture() throws Exception {
        fixture = open();
    }

    @AfterEach
    void closeFixture() {
        fixture.close();
    }

    private Wallet wallet() {
        return fixture.wallet();
    }

    private TransactionPlan plan(FeePayer payer, long... amounts) throws Exception {
        List<PaymentOutput> outputs = new ArrayList<>();
        for (long amount : amounts) {
            outputs.add(new PaymentOutput(fixture.stranger(), amount * fixture.scale()));
        }
        return plan(payer, outputs);
    }

    private TransactionPlan plan(FeePayer payer, List<PaymentOutput> outputs) {
        return new TransactionPlan(outputs, FeeRate.fixed(RATE * fixture.scale()), payer, MAX_FEE * fixture.scale());
    }

    private PreparedTransaction prepare(long... amounts) throws Exception {
        return wallet().prepare(plan(FeePayer.WALLET, amounts));
    }

    private BroadcastResult send(PreparedTransaction transaction) {
        return wallet().broadcast(transaction.raw(), transaction.txid());
    }

    private TransactionState state(PreparedTransaction transaction) {
        return wallet().state(transaction.txid(), transaction.inputs());
    }

    private static void assertFails(Reason reason, ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        WalletException.class, e -> assertThat(e.reason()).isEqualTo(reason));
    }

    @Test
    void prepareFollowsPlanWithoutBroadcasting() throws Exception {
        long before = wallet().spendable();
        TransactionPlan plan = plan(FeePayer.WALLET, 1_000_000, 70_000, 1_000_000);
        PreparedTransaction prepared = wallet().prepare(plan);

        assertThat(prepared.outputs()).isEqualTo(plan.outputs());
        assertThat(prepared.fee() / fixture.scale()).isBetween(2L * prepared.weight() / 4, 3L * prepared.weight() / 4);
        assertThat(wallet().spendable()).isEqualTo(before - plan.total() - prepared.fee() - prepared.change());
        assertThat(state(prepared)).isEqualTo(TransactionState.UNKNOWN);
        assertThat(fixture.received(plan.outputs().get(0).script())).isZero();
    }

    @Test
    void feeEstimateIsCloseAndLocksNothing() throws Exception {
        long before = wallet().spendable();
        TransactionPlan plan = plan(FeePayer.WALLET, 1_000_000, 70_000, 1_000_000);
        OptionalLong estimate = wallet().estimateFee(List.of(plan));

        assertThat(wallet().spendable()).isEqualTo(before);
        if (estimate.isPresent()) {
            long fee = wallet().prepare(plan).fee();
            assertThat(estimate.getAsLong()).isBetween(fee * 3 / 4, fee * 5 / 4);
        }
    }

    @Test
    void outputsShareFeeProportionally() throws Exception {
        TransactionPlan plan = plan(FeePayer.OUTPUTS, 3_000_000, 20_000, 2_000_000);
        PreparedTransaction prepared = wallet().prepare(plan);

        long paid = prepared.outputs().stream().mapToLong(PaymentOutput::amount).sum();
        assertThat(prepared.outputs()).isEqualTo(plan.afterFee(plan.total() - paid));
        assertThat(paid).isEqualTo(plan.total() - prepared.fee());
        assertThat(send(prepared).isSuccess()).isTrue();
        for (PaymentOutput output : prepared.outputs()) {
            assertThat(fixture.received(output.script())).isEqualTo(output.amount());
        }
    }

    @Test
    void theSameScriptMayBePaidTwice() throws Exception {
        byte[] script = fixture.stranger();
        List<PaymentOutput> outputs = List.of(
                new PaymentOutput(script, 50_000 * fixture.scale()),
                new PaymentOutput(script, 60_000 * fixture.scale()));
        PreparedTransaction prepared = wallet().prepare(plan(FeePayer.WALLET, outputs));
        assertThat(send(prepared).isSuccess()).isTrue();
        assertThat(fixture.received(script)).isEqualTo(110_000 * fixture.scale());
    }

    @Test
    void broadcastIsIdempotent() throws Exception {
        PreparedTransaction prepared = prepare(500_000);
        byte[] script = prepared.outputs().get(0).script();
        assertThat(send(prepared).isSuccess()).isTrue();
        assertThat(send(prepared).isSuccess()).isTrue();
        assertThat(state(prepared)).isEqualTo(TransactionState.IN_MEMPOOL);

        fixture.mine(1);
        TransactionState mined = state(prepared);
        assertThat(mined.status()).isEqualTo(Status.CONFIRMED);
        assertThat(mined.confirmations()).isEqualTo(1);
        Hash256 block = Objects.requireNonNull(mined.block(), "a confirmed transaction must name its block");
        assertThat(mined.height()).isPositive();
        assertThat(send(prepared)).isEqualTo(BroadcastResult.KNOWN);

        fixture.mine(2);
        assertThat(state(prepared)).isEqualTo(TransactionState.confirmed(3, block, mined.height()));
        assertThat(send(prepared).isSuccess()).isTrue();
        assertThat(fixture.received(script)).isEqualTo(500_000 * fixture.scale());
    }

    @Test
    void preparedTransactionsShareNoUtxo() throws Exception {
        PreparedTransaction first = prepare(100_000);
        PreparedTransaction second = prepare(100_000);
        assertThat(first.inputs()).doesNotContainAnyElementsOf(second.inputs());
        assertThat(send(second).isSuccess()).isTrue();
        assertThat(send(first).isSuccess()).isTrue();
    }

    @Test
    void utxoSpentElsewhereCausesConflict() throws Exception {
        PreparedTransaction prepared = prepare(100_000);
        Hash256 conflicting = fixture.spendElsewhere(prepared.inputs());
        assertThat(send(prepared).outcome()).isEqualTo(Outcome.CONFLICT);
        assertThat(state(prepared)).isEqualTo(TransactionState.conflicted(conflicting));
        fixture.mine(1);
        assertThat(send(prepared).outcome()).isEqualTo(Outcome.CONFLICT);
        assertThat(state(prepared)).isEqualTo(TransactionState.conflicted(conflicting));
        assertThat(fixture.received(prepared.outputs().get(0).script())).isZero();
        wallet().lock(prepared.inputs()); // Spent UTXOs are ignored.
        wallet().unlock(prepared.inputs());
    }

    @Test
    void unlockedUtxosAreSpendableAgain() throws Exception {
        long before = wallet().spendable();
        PreparedTransaction prepared = prepare(100_000);
        wallet().unlock(prepared.inputs());
        wallet().unlock(prepared.inputs());
        assertThat(wallet().spendable()).isEqualTo(before);
    }

    @Test
    void utxosCanBeRelockedAfterRestart() throws Exception {
        PreparedTransaction first = prepare(100_000);
        fixture.restart();
        wallet().lock(first.inputs());
        wallet().lock(first.inputs());
        PreparedTransaction second = prepare(100_000);

        assertThat(first.inputs()).doesNotContainAnyElementsOf(second.inputs());
        assertThat(state(first)).isEqualTo(TransactionState.UNKNOWN);
        assertThat(send(first).isSuccess()).isTrue();
        fixture.restart();
        assertThat(send(first).isSuccess()).isTrue();
        fixture.mine(1);
        assertThat(state(first).status()).isEqualTo(Status.CONFIRMED);
    }

    @Test
    void cannotSpendMoreThanBalance() throws Exception {
        long all = wallet().spendable();
        List<PaymentOutput> exactly = List.of(new PaymentOutput(fixture.stranger(), all));
        List<PaymentOutput> more = List.of(new PaymentOutput(fixture.stranger(), all + 1));
        assertFails(Reason.INSUFFICIENT_FUNDS, () -> wallet().prepare(plan(FeePayer.WALLET, exactly)));
        assertFails(Reason.INSUFFICIENT_FUNDS, () -> wallet().prepare(plan(FeePayer.OUTPUTS, more)));
        assertThat(wallet().spendable()).isEqualTo(all);

        PreparedTransaction everything = wallet().prepare(plan(FeePayer.OUTPUTS, exactly));
        assertThat(everything.change()).isZero();
        assertThat(wallet().spendable()).isZero();
        assertFails(Reason.INSUFFICIENT_FUNDS, () -> prepare(10_000));
        assertThat(send(everything).isSuccess()).isTrue();
    }

    @Test
    void rejectedPlanLocksNoUtxos() throws Exception {
        long before = wallet().spendable();
        List<PaymentOutput> outputs = plan(FeePayer.WALLET, 100_000).outputs();
        TransactionPlan expensive =
                new TransactionPlan(outputs, FeeRate.fixed(50_000 * fixture.scale()), FeePayer.WALLET, 1_000);
        assertThatThrownBy(() -> wallet().prepare(expensive)).isInstanceOf(WalletException.class);
        assertFails(Reason.REFUSED, () -> prepare(1)); // A dust output.
        assertFails(Reason.REFUSED, () -> wallet().prepare(plan(FeePayer.OUTPUTS, 5, 100_000)));
        assertThat(wallet().spendable()).isEqualTo(before);
    }

    @Test
    void broadcastRejectsBytesThatDoNotMatchTxid() throws Exception {
        PreparedTransaction prepared = prepare(100_000);
        assertThatThrownBy(() -> wallet().broadcast(prepared.raw(), Hash256.ZERO))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> wallet().broadcast(new byte[] {1, 2, 3}, prepared.txid()))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void outputsKeepPlanOrder() throws Exception {
        long[] amounts = new long[40];
        for (int i = 0; i < amounts.length; i++) {
            amounts[i] = 10_000 + (i * 7_919L) % 40;
        }
        PreparedTransaction prepared = prepare(amounts);
        assertThat(prepared.outputs()).hasSize(40);
        assertThat(new HashSet<>(prepared.outputs())).hasSize(40);
        for (int i = 0; i < amounts.length; i++) {
            assertThat(prepared.outputs().get(i).amount()).isEqualTo(amounts[i] * fixture.scale());
        }
    }
}
