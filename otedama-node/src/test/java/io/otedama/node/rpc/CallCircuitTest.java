package io.otedama.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.otedama.error.NodeException;
import io.otedama.error.WalletException;
import io.otedama.error.WalletException.Reason;
import io.otedama.node.rpc.CallGate.Kind;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CallCircuitTest {
    private final NodeException timeout = new NodeException("h:1 did not answer x within 5000 ms");

    private final AtomicLong nowNs = new AtomicLong(-5);
    private final AtomicInteger sent = new AtomicInteger();
    private final CallCircuit circuit = new CallCircuit("h:1", CircuitLimits.DEFAULT, nowNs::get);

    private String respond() {
        return "answer " + sent.incrementAndGet();
    }

    private Supplier<String> throwing(RuntimeException e) {
        return () -> {
            sent.incrementAndGet();
            throw e;
        };
    }

    private void fail(int times) {
        for (int i = 0; i < times; i++) {
            assertThat(catchThrowable(() -> circuit.pass(Kind.USUAL, throwing(timeout))))
                    .isSameAs(timeout);
        }
    }

    private void openCircuit() {
        fail(CircuitLimits.DEFAULT.minimumCalls());
        assertThat(circuit.state().word()).isEqualTo("open");
    }

    private void advance(Duration time) {
        nowNs.addAndGet(time.toNanos());
    }

    private void assertSuspended(Kind kind) {
        int before = sent.get();
        assertThatThrownBy(() -> circuit.pass(kind, this::respond))
                .isInstanceOf(CircuitOpenException.class)
                .hasMessageContaining("did not answer x")
                .hasMessageContaining("calls are suspended");
        assertThat(sent).hasValue(before);
    }

    @Test
    void circuitOpensExactlyAtFailureLimit() {
        fail(CircuitLimits.DEFAULT.minimumCalls() - 1);
        assertThat(circuit.state().isClosed()).isTrue();
        fail(1);
        assertThat(circuit.state().word()).isEqualTo("open");
        assertThat(circuit.state().failureRatePercent()).isEqualTo(100);
        assertThat(circuit.state().lastError()).isEqualTo(timeout.getMessage());
        assertSuspended(Kind.USUAL);
        assertSuspended(Kind.PATIENT);
    }

    @Test
    void circuitOpensAtFiveFailuresOfTenButNotFour() {
        for (int i = 0; i < 6; i++) {
            circuit.pass(Kind.USUAL, this::respond);
        }
        fail(4);
        assertThat(circuit.state().isClosed()).isTrue();
        assertThat(circuit.state().failureRatePercent()).isEqualTo(40);
        fail(1);
        assertThat(circuit.state().word()).isEqualTo("open");
    }

    @Test
    void sendsOneProbeAfterOpenIntervalAndClosesOnResponse() {
        openCircuit();
        advance(CircuitLimits.DEFAULT.openFirst());
        assertSuspended(Kind.USUAL);
        advance(Duration.ofMillis(1));
        String response = circuit.pass(Kind.USUAL, () -> {
            assertThat(circuit.state().word()).isEqualTo("half-open");
            assertSuspended(Kind.USUAL);
            assertSuspended(Kind.PATIENT);
            return respond();
        });
        assertThat(response).startsWith("answer");
        assertThat(circuit.state().isClosed()).isTrue();
        assertThat(circuit.state().answeredNs()).isEqualTo(nowNs.get());
        circuit.pass(Kind.PATIENT, this::respond);
    }

    @Test
    void openIntervalDoublesUpToLimit() {
        openCircuit();
        Duration pause = CircuitLimits.DEFAULT.openFirst();
        for (int probe = 0; probe < 6; probe++) {
            advance(pause);
            assertSuspended(Kind.USUAL);
            advance(Duration.ofMillis(1));
            fail(1);
            assertSuspended(Kind.USUAL);
            Duration doubled = pause.multipliedBy(2);
            pause = doubled.compareTo(CircuitLimits.DEFAULT.openMax()) < 0 ? doubled : CircuitLimits.DEFAULT.openMax();
        }
        assertThat(pause).isEqualTo(CircuitLimits.DEFAULT.openMax());
        advance(pause.plusMillis(1));
        circuit.pass(Kind.USUAL, this::respond);
        openCircuit();
        advance(CircuitLimits.DEFAULT.openFirst().plusMillis(1));
        circuit.pass(Kind.USUAL, this::respond); // The open interval is back at its initial length.
    }

    @Test
    void rule13_urgentCallsBypassOpenCircuitAndCloseItOnResponse() {
        openCircuit();
        assertThatThrownBy(() -> circuit.pass(Kind.URGENT, throwing(timeout))).isSameAs(timeout);
        assertSuspended(Kind.USUAL);
        assertThat(circuit.pass(Kind.URGENT, this::respond)).startsWith("answer");
        assertThat(circuit.state().isClosed()).isTrue();
        circuit.pass(Kind.USUAL, this::respond);
    }

    @Test
    void failuresOfUrgentCallsCount() {
        for (int i = 0; i < CircuitLimits.DEFAULT.minimumCalls(); i++) {
            assertThatThrownBy(() -> circuit.pass(Kind.URGENT, throwing(timeout)))
                    .isSameAs(timeout);
        }
        assertSuspended(Kind.USUAL);
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, -5, -10, -28, -32601})
    void rpcErrorIsNotACircuitFailure(int code) {
        RpcException error = new RpcException("h:1", "x", code, "no");
        for (int i = 0; i < 20; i++) {
            assertThat(catchThrowable(() -> circuit.pass(Kind.USUAL, throwing(error))))
                    .isSameAs(error);
        }
        assertThat(circuit.state().failureRatePercent()).isZero();
        assertThat(circuit.state().lastError()).isEmpty();
    }

    @Test
    void rejectedPasswordIsNotACircuitFailure() {
        UnauthorizedException rejection = new UnauthorizedException("h:1");
        for (int i = 0; i < 20; i++) {
            assertThat(catchThrowable(() -> circuit.pass(Kind.USUAL, throwing(rejection))))
                    .isSameAs(rejection);
        }
        assertThat(circuit.state().isClosed()).isTrue();
    }

    @Test
    void longPollTimeoutIsNotCounted() {
        for (int i = 0; i < 20; i++) {
            assertThat(catchThrowable(() -> circuit.pass(Kind.PATIENT, throwing(timeout))))
                    .isSameAs(timeout);
        }
        assertThat(circuit.state().isClosed()).isTrue();
        assertThat(circuit.state().answered()).isFalse();
    }

    @Test
    void cancelledCallIsNotCountedAndReleasesProbe() {
        openCircuit();
        advance(CircuitLimits.DEFAULT.openFirst().plusMillis(1));
        BrokenOffException cancelled = new BrokenOffException("closed");
        assertThat(catchThrowable(() -> circuit.pass(Kind.USUAL, throwing(cancelled))))
                .isSameAs(cancelled);
        assertThat(circuit.state().word()).isEqualTo("half-open");
        IllegalArgumentException callerError = new IllegalArgumentException("ours, too");
        assertThat(catchThrowable(() -> circuit.pass(Kind.USUAL, throwing(callerError))))
                .isSameAs(callerError);
        circuit.pass(Kind.USUAL, this::respond);
        assertThat(circuit.state().isClosed()).isTrue();
    }

    @Test
    void walletExceptionsAreClassifiedLikeNodeExceptions() {
        WalletException rejection = new WalletException(Reason.REFUSED, "dust");
        WalletException warmingUp =
                new WalletException(Reason.UNREACHABLE, "x", new RpcException("h:1", "x", RpcException.WARM_UP, "y"));
        WalletException unreachable = new WalletException(Reason.UNREACHABLE, "h:1 did not answer x", timeout);
        for (int i = 0; i < 20; i++) {
            assertThat(catchThrowable(() -> circuit.pass(Kind.USUAL, throwing(rejection))))
                    .isSameAs(rejection);
            assertThat(catchThrowable(() -> circuit.pass(Kind.USUAL, throwing(warmingUp))))
                    .isSameAs(warmingUp);
        }
        assertThat(circuit.state().failureRatePercent()).isZero();
        for (int i = 0; i < CircuitLimits.DEFAULT.minimumCalls(); i++) {
            assertThat(catchThrowable(() -> circuit.pass(Kind.USUAL, throwing(unreachable))))
                    .isSameAs(unreachable);
        }
        assertSuspended(Kind.USUAL);
    }
}
