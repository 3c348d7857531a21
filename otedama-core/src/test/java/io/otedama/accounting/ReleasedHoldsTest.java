package io.otedama.accounting;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Network;
import io.otedama.spi.PaymentNoteRecord;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A journal identifies the pool's own hold by the first sentence that a release has written, whatever remedy follows. */
class ReleasedHoldsTest {
    @ParameterizedTest
    @CsvSource({
        "SECOND_MAIN_POOL, a second main pool has booked the same regional shares",
        "LEDGER_DIVERGED, the ledger has differed from the journal",
        "CREDITS_DOUBLED, the accounts that the log names may have been credited twice"
    })
    void aJournaledHoldIsRecognised(SafetyHold hold, String reason) {
        assertThat(PayoutPause.decode("[pool] " + reason + ". An older remedy").holds())
                .containsExactly(hold);
    }

    @Test
    void theHoldsAndTheReasonOfAReleaseAreReadAndWrittenAlike() {
        String released =
                "[pool] the ledger has differed from the journal. Stop the pool, run `ledger verify`, and start it again"
                        + ". Payouts were already paused: the accounts that the log names may have been credited twice"
                        + ". Hold them, or take that credit back with `ledger correct`. Payouts were already paused";
        for (String reason : List.of("", "audit")) {
            String stored = released + (reason.isEmpty() ? "" : ": " + reason);
            PayoutPause pause = PayoutPause.decode(stored);

            assertThat(pause.holds()).containsExactly(SafetyHold.LEDGER_DIVERGED, SafetyHold.CREDITS_DOUBLED);
            assertThat(pause.reason()).contains(reason);
            assertThat(pause.encode()).isEqualTo(stored);
        }
    }

    @Test
    void anUnknownHoldStaysThePools() {
        PayoutPause pause = PayoutPause.decode("[pool] another reason");

        assertThat(pause.isByPool()).isTrue();
        assertThat(pause.describe(Network.BITCOIN)).endsWith("`: another reason");
        assertThat(pause.encode()).isEqualTo("[pool] another reason");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SECOND_MAIN_POOL | Stop the copy that should not run, and book what it has paid with `payout paid` on the other | payout paid TXID
            LEDGER_DIVERGED  | Stop the pool, run `ledger verify`, and start it again | ledger verify
            CREDITS_DOUBLED  | Hold them, or take that credit back with `ledger correct` | ledger correct --from
            """)
    void theJournalHasTheReleasedTextAndTheOperatorACompleteCommand(SafetyHold hold, String released, String command) {
        PayoutPause pause = PayoutPause.byPool(hold, Optional.empty());

        assertThat(pause.encode()).endsWith(". " + released);
        assertThat(pause.describe(Network.BITCOIN)).contains("`otedama " + command);
    }

    @Test
    void allHoldsAreRecognisedInOneRecord() {
        Optional<PayoutPause> pause = Optional.empty();
        for (SafetyHold hold : SafetyHold.values()) {
            pause = Optional.of(PayoutPause.byPool(hold, pause));
        }

        String stored =
                PaymentNoteRecord.payoutsHeld(0, pause.orElseThrow().encode()).text();
        assertThat(PayoutPause.decode(stored).holds()).containsExactlyInAnyOrder(SafetyHold.values());
    }
}
