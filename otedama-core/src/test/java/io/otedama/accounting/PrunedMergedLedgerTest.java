package io.otedama.accounting;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.account.Account;
import io.otedama.spi.JournalCursor;
import org.junit.jupiter.api.Test;

/** The ledger of a coin that is added after the journal's start was deleted, and with it the last BOOT record. */
class PrunedMergedLedgerTest {
    private final AccountingRig rig = new AccountingRig();

    private MergedBooks dogecoin() {
        return new MergedBooks(rig.journal, "dogecoin", "DOGE");
    }

    /** The query store saves such a state while it catches up, and resumes from it after a restart. */
    @Test
    void aStateFromBeforeTheNextStartLosesNoAccount() {
        long firstKept = rig.accounting.lastSequence() + 1;
        rig.register(Account.named("alice").withFee(350), false);

        try (MergedBooks running = dogecoin();
                MergedBooks resumed = dogecoin()) {
            try (JournalCursor kept = rig.journal.readFrom(firstKept)) {
                while (kept.next()) {
                    running.apply(kept.record());
                }
            }
            resumed.books().restore(running.books().state());

            var introductions = running.introductions(rig.accounting, 1);
            rig.start();
            introductions.forEach(rig::append);
            running.replay(rig.journal);
            resumed.replay(rig.journal);

            assertThat(resumed.books().customers().all())
                    .containsExactlyElementsOf(rig.accounting.customers().all());
            assertThat(resumed.books().state()).isEqualTo(running.books().state());
        }
    }
}
