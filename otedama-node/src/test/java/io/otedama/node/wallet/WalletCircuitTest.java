package io.otedama.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.otedama.error.WalletException;
import io.otedama.error.WalletException.Reason;
import io.otedama.node.rpc.CircuitLimits;
import io.otedama.spi.BroadcastResult;
import io.otedama.spi.ComponentHealth.Status;
import io.otedama.spi.FeeRate;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.PreparedTransaction;
import io.otedama.spi.TransactionPlan;
import io.otedama.spi.TransactionPlan.FeePayer;
import io.otedama.spi.TransactionState;
import io.otedama.testkit.VirtualClock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the wallet's circuit breaker: an operation either runs as a whole or is guaranteed not to have been sent. */
class WalletCircuitTest {
    private static final int OPENS_AT = CircuitLimits.DEFAULT.minimumCalls();

    /** After one successful operation and this many failures, one more failure opens the circuit. */
    private static final int FAILURES_BEFORE_OPENING = OPENS_AT - 2;

    /** The client retries a call once if the connection breaks before the response. */
    private static final int TWICE = 2;

    @TempDir
    private Path directory;

    private final VirtualClock clock = new VirtualClock(1_800_000_000L);
    private RegtestDaemon daemon;
    private CoreWallet wallet;

    @BeforeEach
    void start() {
        daemon = new RegtestDaemon(directory, "");
        wallet = daemon.builder().clock(clock).build();
    }

    @AfterEach
    void stop() {
        wallet.close();
        daemon.close();
    }

    private TransactionPlan plan() {
        List<PaymentOutput> outputs = List.of(new PaymentOutput(daemon.stranger(), 700_000));
        return new TransactionPlan(outputs, FeeRate.estimated(6, 3_000), FeePayer.WALLET, 100_000);
    }

    private static Reason failureReason(ThrowingCallable call) {
        WalletException e = catchThrowableOfType(WalletException.class, call);
        assertThat(e).isNotNull();
        return e.reason();
    }

    private void fail(int times) {
        daemon.server().dropCalls("listunspent", TWICE * times);
        for (int i = 0; i < times; i++) {
            assertThat(failureReason(wallet::spendable)).isEqualTo(Reason.UNREACHABLE);
        }
    }

    @Test
    void rule26_openCircuitGuaranteesNothingWasSent() {
        PreparedTransaction prepared = wallet.prepare(plan());
        fail(FAILURES_BEFORE_OPENING);
        assertThat(wallet.health().status()).isEqualTo(Status.UP);
        fail(1);

        assertThat(failureReason(() -> wallet.broadcast(prepared.raw(), prepared.txid())))
                .isEqualTo(Reason.NOT_ASKED);
        assertThat(daemon.wallet().state(prepared.txid(), prepared.inputs())).isEqualTo(TransactionState.UNKNOWN);
        assertThat(wallet.health().status()).isEqualTo(Status.DEGRADED);
        assertThat(wallet.health().facts()).containsEntry("circuit", "open").containsKey("lastError");

        clock.advance(CircuitLimits.DEFAULT.openFirst().plusMillis(1));
        assertThat(wallet.broadcast(prepared.raw(), prepared.txid())).isEqualTo(BroadcastResult.ACCEPTED);
        assertThat(wallet.health().facts()).containsEntry("circuit", "closed");
        assertThat(wallet.state(prepared.txid(), prepared.inputs())).isEqualTo(TransactionState.IN_MEMPOOL);
    }

    @Test
    void rule26_aLostSendIsUnknownEvenWhenItOpensTheCircuit() {
        PreparedTransaction prepared = wallet.prepare(plan());
        fail(FAILURES_BEFORE_OPENING);
        daemon.server().dropAnswers("sendrawtransaction", TWICE);
        daemon.server().dropCalls("gettransaction", TWICE); // The follow-up lookup by txid gets no response either.

        assertThat(failureReason(() -> wallet.broadcast(prepared.raw(), prepared.txid())))
                .as("it may have arrived, and it has")
                .isEqualTo(Reason.UNREACHABLE);
        assertThat(failureReason(() -> wallet.state(prepared.txid(), prepared.inputs())))
                .isEqualTo(Reason.NOT_ASKED);
        clock.advance(CircuitLimits.DEFAULT.openFirst().plusMillis(1));
        assertThat(wallet.state(prepared.txid(), prepared.inputs())).isEqualTo(TransactionState.IN_MEMPOOL);
    }

    @Test
    void startedOperationCleansUpSoNoUtxoStaysLocked() {
        long before = wallet.spendable();
        fail(FAILURES_BEFORE_OPENING);
        daemon.server().dropAnswers("signrawtransactionwithwallet", TWICE);
        assertThat(failureReason(() -> wallet.prepare(plan()))).isEqualTo(Reason.UNREACHABLE);

        assertThat(failureReason(wallet::spendable)).isEqualTo(Reason.NOT_ASKED);
        assertThat(daemon.call("listlockunspent")).isEmpty();
        clock.advance(Duration.ofSeconds(3));
        assertThat(wallet.spendable()).isEqualTo(before);
    }

    @Test
    void rejectionsDoNotOpenCircuit() {
        daemon.server().failCalls("listunspent", 2 * OPENS_AT, -4, "no");
        for (int i = 0; i < 2 * OPENS_AT; i++) {
            assertThat(failureReason(wallet::spendable)).isEqualTo(Reason.REFUSED);
        }
        assertThat(wallet.health().facts()).containsEntry("circuit", "closed").doesNotContainKey("lastError");
    }

    @Test
    void unreachableWalletIsRarelyCalledHoweverOftenItIsNeeded() {
        daemon.server().dropCalls("listunspent", TWICE * 600);

        int calls = 0;
        for (int second = 0; second < 600; second++) {
            calls += failureReason(wallet::spendable) == Reason.NOT_ASKED ? 0 : 1;
            clock.advance(Duration.ofSeconds(1));
        }

        assertThat(calls).isBetween(OPENS_AT + 1, 60);
    }
}
