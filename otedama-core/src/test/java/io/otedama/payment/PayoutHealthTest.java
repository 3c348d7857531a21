package io.otedama.payment;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.error.WalletException;
import io.otedama.error.WalletException.Reason;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.ComponentHealth.Status;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Payments that do not go on say why and what to do, in words that everybody may read. */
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

    /** New ones are made all the same. */
    @Test
    void aPaymentThatDoesNotGetIntoABlock() {
        rig.dueRound();
        rig.wallet.replaces = false;
        rig.clock.advance(PaymentVersions.FIRST_RAISE);
        assertSays("not confirming", "payout raise");
    }
}
