package io.otedama.payment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.spi.ComponentHealth;
import io.otedama.spi.ComponentHealth.Status;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The payment thread runs its rounds however many requests arrive, and health reports it if it cannot. */
@Timeout(120)
class PayoutDeadlineTest {
    private final PayoutRig rig = new PayoutRig(PayoutRig.POLICY.withSchedule(Duration.ZERO, Duration.ofMillis(200)));

    @AfterEach
    void close() {
        rig.run.close();
        rig.close();
    }

    static Stream<Function<PayoutRun, CompletableFuture<?>>> requestsWithoutARound() {
        return Stream.of(PayoutRun::spendable, run -> run.cancel(99), run -> run.raise(99));
    }

    /** Each request is followed by the next at once. */
    @ParameterizedTest
    @MethodSource("requestsWithoutARound")
    void minersArePaidWhileRequestsKeepArriving(Function<PayoutRun, CompletableFuture<?>> request) throws Exception {
        rig.run.start();
        rig.run.refresh().join();
        CompletableFuture<Void> done = new CompletableFuture<>();
        repeat(request, done);
        try {
            rig.credit(1, 50_000);
            await().atMost(Duration.ofSeconds(30)).until(() -> rig.received(1) == 50_000);
        } finally {
            done.complete(null);
        }
    }

    private void repeat(Function<PayoutRun, CompletableFuture<?>> request, CompletableFuture<Void> done) {
        if (!done.isDone()) {
            var unused = request.apply(rig.run).whenCompleteAsync((result, failure) -> repeat(request, done));
        }
    }

    @Test
    void walletInterruptingThreadDoesNotStopPayouts() throws Exception {
        rig.run.start();
        rig.wallet.before = call -> Thread.currentThread().interrupt();
        rig.run.spendable().join();
        rig.wallet.before = call -> {};

        rig.credit(1, 50_000);
        await().atMost(Duration.ofSeconds(30)).until(() -> rig.received(1) == 50_000);
    }

    @Test
    void healthIsDegradedWhileARoundDoesNotFinish() throws Exception {
        CompletableFuture<Void> entered = new CompletableFuture<>();
        CompletableFuture<Void> released = new CompletableFuture<>();
        rig.wallet.before = call -> {
            entered.complete(null);
            released.join();
        };
        rig.credit(1, 50_000);
        rig.run.start();
        entered.join();
        ComponentHealth atTheLimit;
        ComponentHealth later;
        try {
            rig.clock.advance(Duration.ofMinutes(10));
            atTheLimit = rig.run.health();
            rig.clock.advance(Duration.ofSeconds(1));
            later = rig.run.health();
        } finally {
            released.complete(null);
        }

        assertThat(atTheLimit.status()).isEqualTo(Status.UP);
        assertThat(later.status()).isEqualTo(Status.DEGRADED);
        assertThat(later.detail()).contains("10 minutes");
        assertThat(later.remedy()).contains("wallet");
        rig.run.refresh().join();
        assertThat(rig.run.health().status()).isEqualTo(Status.UP);
    }
}
