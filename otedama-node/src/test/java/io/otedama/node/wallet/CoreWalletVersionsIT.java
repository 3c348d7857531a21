package io.otedama.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.chain.CoinUnit;
import io.otedama.chain.Hash256;
import io.otedama.error.PaymentRefusedException;
import io.otedama.spi.FeeRate;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.PreparedTransaction;
import io.otedama.spi.TransactionPlan;
import io.otedama.spi.TransactionPlan.FeePayer;
import io.otedama.spi.TransactionState;
import io.otedama.spi.TransactionState.Status;
import io.otedama.spi.TxOutPoint;
import io.otedama.spi.Wallet;
import io.otedama.spi.WalletSend;
import io.otedama.spi.WalletTransaction;
import io.otedama.testkit.Tags;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests fee-bumped versions of a transaction, transactions that others sent from the same wallet, and two programs
 * sharing one wallet.
 */
class CoreWalletVersionsIT {
    private static final long MAX_FEE = 1_000_000;

    @TempDir
    private Path directory;

    private static TransactionPlan plan(RegtestDaemon daemon, long amount) {
        List<PaymentOutput> outputs =
                List.of(new PaymentOutput(daemon.stranger(), amount), new PaymentOutput(daemon.stranger(), amount / 2));
        return new TransactionPlan(outputs, FeeRate.fixed(2_000), FeePayer.WALLET, MAX_FEE);
    }

    private static PreparedTransaction send(Wallet wallet, TransactionPlan plan) {
        PreparedTransaction prepared = wallet.prepare(plan);
        assertThat(wallet.broadcast(prepared.raw(), prepared.txid()).isSuccess())
                .isTrue();
        return prepared;
    }

    @Test
    void feeBumpReplacesOriginalTransaction() {
        try (RegtestDaemon daemon = new RegtestDaemon(directory, RegtestDaemon.PASSPHRASE, true)) {
            Wallet wallet = daemon.wallet();
            TransactionPlan plan = plan(daemon, 700_000);
            PreparedTransaction first = send(wallet, plan);
            PreparedTransaction second = wallet.raise(plan, first.raw(), first.fee());
            assertThat(second.outputs()).isEqualTo(plan.outputs());
            assertThat(second.inputs()).isEqualTo(first.inputs());
            assertThat(second.fee()).isGreaterThan(first.fee());
            assertThat(second.change()).isEqualTo(first.change() - second.fee() + first.fee());
            assertThat(wallet.state(first.txid(), first.inputs())).isEqualTo(TransactionState.IN_MEMPOOL);

            assertThat(wallet.broadcast(second.raw(), second.txid()).isSuccess())
                    .isTrue();
            assertThat(wallet.state(first.txid(), first.inputs()).conflict()).isEqualTo(second.txid());
            WalletTransaction found = wallet.find(second.txid()).orElseThrow();
            assertThat(found.raw()).isEqualTo(second.raw());
            assertThat(found.inputs()).isEqualTo(second.inputs());
            assertThat(found.outputs()).containsAll(plan.outputs()).hasSize(3);
            assertThat(found.fee()).isEqualTo(second.fee());
        }
    }

    @Test
    void feeBumpAddsInputWhenChangeIsInsufficient() {
        try (RegtestDaemon daemon = new RegtestDaemon(directory, "", true)) {
            Wallet wallet = daemon.wallet();
            long coin = wallet.spendable() / daemon.call("listunspent").size();
            List<PaymentOutput> outputs = List.of(new PaymentOutput(daemon.stranger(), coin - 6_000));
            TransactionPlan plan = new TransactionPlan(outputs, FeeRate.fixed(2_000), FeePayer.WALLET, MAX_FEE);
            PreparedTransaction last = send(wallet, plan);
            for (int version = 2; version < 7; version++) {
                String locked = daemon.call("listlockunspent").toString();
                OptionalLong previewed = wallet.replacementFee(plan, last.raw(), last.fee());
                assertThat(daemon.call("listlockunspent")).hasToString(locked);

                PreparedTransaction next = wallet.raise(plan, last.raw(), last.fee());
                assertThat(previewed).hasValue(next.fee());
                assertThat(next.outputs()).isEqualTo(outputs);
                assertThat(next.inputs()).containsAll(last.inputs());
                assertThat(wallet.broadcast(next.raw(), next.txid()).isSuccess())
                        .isTrue();
                last = next;
            }
            daemon.mine(1);
            assertThat(wallet.state(last.txid(), last.inputs()).status()).isEqualTo(Status.CONFIRMED);
            assertThat(daemon.received(outputs.get(0).script())).isEqualTo(coin - 6_000);
        }
    }

    /** Older daemons report the sum in base units, and newer ones in coins. */
    @ParameterizedTest
    @ValueSource(strings = {"{\"fees\":{\"descendant\":0.00050000}}", "{\"descendantfees\":50000}"})
    void feeBumpOutbidsTransactionsThatSpendThePayment(String mempoolEntry) {
        try (RegtestDaemon daemon = new RegtestDaemon(directory, "", true)) {
            Wallet wallet = daemon.wallet();
            TransactionPlan plan = plan(daemon, 700_000);
            PreparedTransaction first = send(wallet, plan);
            daemon.server().fakeAnswers("getmempoolentry", 3, mempoolEntry);

            assertThat(wallet.replacementFee(plan, first.raw(), first.fee()).orElseThrow())
                    .isBetween(50_001L, 55_000L);
            assertThat(wallet.raise(plan, first.raw(), first.fee()).fee()).isBetween(50_001L, 55_000L);
            TransactionPlan limited = new TransactionPlan(plan.outputs(), plan.feeRate(), plan.feePayer(), 50_000);
            assertThatThrownBy(() -> wallet.raise(limited, first.raw(), first.fee()))
                    .hasMessageContaining("transactions that spend the payment")
                    .hasMessageContaining("raise maxFee");
        }
    }

    @Test
    void nodeWithoutRbfRejectsFeeBumpBeforeBroadcast() {
        try (RegtestDaemon daemon = new RegtestDaemon(directory, "", false)) {
            Wallet wallet = daemon.wallet();
            TransactionPlan plan = plan(daemon, 700_000);
            PreparedTransaction first = send(wallet, plan);
            long spendable = wallet.spendable();
            assertThatThrownBy(() -> wallet.raise(plan, first.raw(), first.fee()))
                    .isInstanceOf(PaymentRefusedException.class)
                    .hasMessageContaining("txn-mempool-conflict");
            TransactionPlan bounded = new TransactionPlan(plan.outputs(), plan.feeRate(), FeePayer.WALLET, first.fee());
            assertThatThrownBy(() -> wallet.raise(bounded, first.raw(), first.fee()))
                    .hasMessageContaining("more than the " + CoinUnit.BITCOIN.format(first.fee(), "BTC") + " allowed");
            assertThat(wallet.spendable()).isEqualTo(spendable);
        }
    }

    @Test
    @Tag(Tags.SLOW)
    void walletListsSentTransactions() {
        try (RegtestDaemon daemon = new RegtestDaemon(directory, "", false)) {
            Wallet wallet = daemon.wallet();
            assertThat(wallet.sentSince(0)).isEmpty();
            long before = System.currentTimeMillis() - 60_000;
            TransactionPlan first = plan(daemon, 700_000);
            TransactionPlan second = plan(daemon, 900_000);
            PreparedTransaction one = send(wallet, first);
            daemon.mine(1);
            PreparedTransaction two = send(wallet, second);
            List<WalletSend> sends = wallet.sentSince(before);
            assertThat(sends).extracting(WalletSend::txid).containsExactly(one.txid(), two.txid());
            assertThat(sends.get(0).outputs()).containsExactlyInAnyOrderElementsOf(first.outputs());
            assertThat(sends.get(1).outputs()).containsExactlyInAnyOrderElementsOf(second.outputs());
            assertThat(wallet.sentSince(System.currentTimeMillis() + 86_400_000))
                    .isEmpty();
            assertThat(wallet.owns(one.inputs())).isTrue();
            assertThat(wallet.isMissing(one.txid(), one.inputs())).isFalse();
            assertThat(wallet.isMissing(Hash256.ZERO, one.inputs())).isTrue();
            assertThat(wallet.isMissing(Hash256.ZERO, List.of(new TxOutPoint(Hash256.ZERO, 0))))
                    .isFalse();
            daemon.server().forbid(Set.of("listtransactions"));
            assertThat(wallet.sentBy(one.txid())).isEqualTo(first.outputs());
            assertThat(wallet.owns(List.of(new TxOutPoint(Hash256.ZERO, 0)))).isFalse();
        }
    }

    @Test
    @Tag(Tags.SLOW)
    void transactionUnknownToWalletIsFoundInChain() throws Exception {
        try (RegtestDaemon daemon = new RegtestDaemon(directory, "", false)) {
            Wallet wallet = daemon.wallet();
            PreparedTransaction sent = send(wallet, plan(daemon, 700_000));
            daemon.mine(3);
            TransactionState confirmed = wallet.state(sent.txid(), sent.inputs());
            daemon.server().failCalls("gettransaction", 2, -5, "Invalid or non-wallet transaction id");
            assertThat(wallet.state(sent.txid(), sent.inputs())).isEqualTo(confirmed);
            assertThat(confirmed.confirmations()).isEqualTo(3);
        }
    }

    @Test
    @Tag(Tags.SLOW)
    void twoPoolsOnOneWalletNeverSelectSameUtxo() throws Exception {
        try (RegtestDaemon daemon = new RegtestDaemon(directory, "", false);
                CoreWallet other = daemon.builder().build()) {
            daemon.mine(40);
            ExecutorService threads = Executors.newFixedThreadPool(2);
            try {
                List<Future<List<TxOutPoint>>> taken = new ArrayList<>();
                for (Wallet wallet : List.of(daemon.wallet(), other)) {
                    Callable<List<TxOutPoint>> pool = () -> {
                        List<TxOutPoint> coins = new ArrayList<>();
                        for (int i = 0; i < 15; i++) {
                            coins.addAll(wallet.prepare(plan(daemon, 700_000)).inputs());
                        }
                        return coins;
                    };
                    taken.add(threads.submit(pool));
                }
                Set<TxOutPoint> all = new HashSet<>(taken.get(0).get());
                all.addAll(taken.get(1).get());
                assertThat(all).hasSize(30);
                assertThat(daemon.call("listlockunspent")).hasSize(30);
            } finally {
                threads.shutdownNow();
            }
        }
    }
}
