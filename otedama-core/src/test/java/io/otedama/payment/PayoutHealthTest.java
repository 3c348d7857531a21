package io.otedama.payment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.error.WalletException;
import io.otedama.error.WalletException.Reason;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.ComponentHealth.Status;
import java.nio.file.FileSystemException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Stalled payments report a cause and a remedy, in text that is safe to show publicly. */
@Timeout(60)
class PayoutHealthTest {
    private final PayoutRig rig = new PayoutRig(PayoutRig.POLICY);

    @BeforeEach
    void owe() throws Exception {
        rig.owe(1, 50_000);
    }

    @AfterEach
    void close() {
        rig.close();
    }

    private void assertSays(String cause, String remedy) {
        rig.dueRound();
        ComponentHealth health = rig.run.health();
        assertThat(health.status()).isEqualTo(Status.DEGRADED);
        assertThat(health.cause()).contains(cause).doesNotContainPattern("[0-9]");
        assertThat(health.remedy()).contains(remedy).endsWith(".").doesNotContainPattern("[0-9]");
    }

    @ParameterizedTest
    @CsvSource({
        "LOCKED, the wallet is locked, passphrase",
        "UNREACHABLE, unreachable, daemon",
        "NOT_ASKED, unreachable, daemon",
        "INSUFFICIENT_FUNDS, insufficient funds, Fund",
        "REFUSED, rejects, detail"
    })
    void aWalletThatFails(Reason reason, String cause, String remedy) {
        rig.wallet.before = call -> {
            throw new WalletException(reason, "at 10.0.0.1");
        };
        assertSays(cause, remedy);
        rig.wallet.before = call -> {};
        rig.round();
        assertThat(rig.run.health().cause()).isEmpty();
        assertThat(rig.run.health().remedy()).isEmpty();
    }

    @Test
    void aWalletThatCoversAPart() throws Exception {
        rig.owe(2, 50_000_000);
        assertSays("insufficient funds", "Fund");
    }

    @Test
    void aWalletThatIsBehind() {
        rig.wallet.lag = "block 7 of 9";
        assertSays("not caught up", "Wait");
    }

    @Test
    void theOperatorsHold() {
        rig.run.hold("until 12:00");
        assertSays("held by the operator", "release");
    }

    @Test
    void aTransactionThatTheJournalLacks() {
        rig.sendElsewhere(1, 7_000);
        assertSays("not in the journal", "payout book");
    }

    @Test
    void aCoinThatWasSpentElsewhere() {
        rig.dueRound();
        rig.wallet.restart();
        rig.wallet.spendElsewhere(rig.ask(
                books -> List.copyOf(PaymentTransactions.inputs(books.payments().open()))));
        assertSays("spent elsewhere", "payout cancel");
    }

    /** New payments are still made. */
    @Test
    void aPaymentThatDoesNotGetIntoABlock() {
        rig.dueRound();
        rig.wallet.replaces = false;
        rig.clock.advance(PaymentVersions.FIRST_BUMP_AGE);
        assertSays("not confirming", "payout raise");
    }

    @Test
    void aFullDiskIsNotBlamedOnTheWallet() {
        rig.wallet.before = call -> {
            throw new WalletException(Reason.NOT_ASKED, "no space", new FileSystemException("wallet.locks"));
        };
        assertSays("cannot be written", "disk space");
    }

    /** On Monero, that is part of every run with more payees than one transaction holds. */
    @Test
    void waitingForTheChangeOfARecentPaymentIsNoIssueForAnHour() throws Exception {
        rig.owe(1, 9_500_000);
        rig.dueRound();
        rig.owe(2, 50_000);

        rig.order(run -> {
            var status = run.runNow();
            assertThat(status.join().reason()).contains("change");
            assertThat(run.health().status()).isEqualTo(Status.UP);
            return status;
        });
        assertSays("insufficient funds", "Fund");
    }

    /** {@code payout book} rejects such a transaction. */
    @Test
    void aSendWithUnknownPayeesMustBeBookedByHand() throws Exception {
        rig.wallet.payeesUnknown.add(rig.sendElsewhere(1, 50_000));
        assertSays("no record of its payees", "payout paid");
    }

    /** The next payment needs its change, but that wait will not end by itself. */
    @Test
    void aStuckPaymentIsReportedWhileOthersWaitForItsChange() throws Exception {
        rig.owe(1, 9_500_000);
        rig.dueRound();
        rig.wallet.stuck = "flush it";
        rig.owe(2, 50_000);

        rig.order(run -> {
            var status = run.runNow();
            assertThat(status.join().reason()).contains("payment 1", "flush it", "change");
            assertThat(run.health().cause()).contains("stuck in the mempool");
            return status;
        });
        assertSays("stuck in the mempool", "detail");
    }

    @Test
    void theReasonForAFailedFeeBumpStaysInTheStatus() {
        rig.dueRound();
        rig.wallet.replaces = false;
        rig.clock.advance(PaymentVersions.FIRST_BUMP_AGE);
        rig.round();
        rig.clock.advance(Duration.ofSeconds(30));

        assertThat(rig.round().reason()).contains("txn-mempool-conflict");
    }

    @Test
    void aWalletThatCannotAbandonIsNotAdvisedTo() {
        rig.dueRound();
        rig.wallet.rebroadcasts = false;
        rig.wallet.stuck = "flush it";

        assertThatThrownBy(() -> rig.order(run -> run.cancel(1)))
                .hasMessageContaining("cannot be cancelled")
                .hasMessageContaining("flush it")
                .hasMessageNotContaining("Abandon");
    }

    @Test
    void aWalletThatCannotSignIsReportedBeforeAnybodyIsOwed() {
        try (PayoutRig empty = new PayoutRig(PayoutRig.POLICY)) {
            empty.wallet.isViewOnly = true;
            empty.round();
            ComponentHealth health = empty.run.health();
            assertThat(health.status()).isEqualTo(Status.DEGRADED);
            assertThat(health.cause()).contains("cannot sign");
            assertThat(health.detail()).contains("view-only");

            empty.wallet.isViewOnly = false;
            empty.round();
            assertThat(empty.run.health().status()).isEqualTo(Status.UP);
        }
    }
}
