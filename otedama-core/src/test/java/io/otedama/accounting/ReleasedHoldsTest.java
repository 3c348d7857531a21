package io.otedama.accounting;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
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
}
