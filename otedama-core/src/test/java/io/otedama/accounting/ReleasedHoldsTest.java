package io.otedama.accounting;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.spi.PaymentNoteRecord;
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
        Optional<String> pause = Optional.of("[pool] " + reason + ". An older remedy");
        assertThat(SafetyHold.values()).filteredOn(known -> known.isIn(pause)).containsExactly(hold);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SECOND_MAIN_POOL | Stop the copy that should not run, and book what it has paid with `payout paid` on the other | payout paid TXID
            LEDGER_DIVERGED  | Stop the pool, run `ledger verify`, and start it again | ledger verify
            CREDITS_DOUBLED  | Hold them, or take that credit back with `ledger correct` | ledger correct --from
            """)
    void theJournalHasTheReleasedTextAndTheOperatorACompleteCommand(SafetyHold hold, String released, String command) {
        String pause = hold.addedTo(Optional.empty());

        assertThat(pause).endsWith(". " + released);
        assertThat(SafetyHold.describe(Optional.of(pause)).orElseThrow()).contains("`otedama " + command);
    }

    @Test
    void allHoldsAreRecognisedInOneRecord() {
        Optional<String> pause = Optional.empty();
        for (SafetyHold hold : SafetyHold.values()) {
            pause = Optional.of(hold.addedTo(pause));
        }

        Optional<String> stored =
                pause.map(text -> PaymentNoteRecord.payoutsHeld(0, text).text());
        assertThat(SafetyHold.values()).allMatch(hold -> hold.isIn(stored));
    }
}
