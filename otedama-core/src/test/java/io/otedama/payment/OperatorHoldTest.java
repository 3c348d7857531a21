package io.otedama.payment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.accounting.SafetyHold;
import io.otedama.error.JournalException;
import io.otedama.payment.PayoutStatus.State;
import io.otedama.spi.PaymentNoteRecord;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The operator's pause of payouts lasts until the operator ends it. */
@Timeout(60)
class OperatorHoldTest {
    private static final String REASON = "Prüfung 矿机 🚀";

    private final PayoutRig rig = new PayoutRig(PayoutRig.POLICY);

    @AfterEach
    void close() {
        rig.close();
    }

    private void startAndOwe() throws Exception {
        rig.bootWithNewestRules();
        rig.credit(1, 50_000);
    }

    private void assertHeld(String reason) {
        PayoutStatus status = rig.dueRound();
        assertThat(status.state()).isEqualTo(State.HELD);
        assertThat(status.reason()).isEqualTo(reason);
        assertThat(rig.wallet.transactions()).isEmpty();
    }

    @Test
    void aHoldAndItsReleaseSurviveCrashesAndPruning() throws Exception {
        startAndOwe();
        rig.run.hold(REASON);

        rig.reboot();
        assertHeld("held by the operator: " + REASON);
        rig.pruneJournal();
        assertHeld("held by the operator: " + REASON);

        rig.run.release();
        rig.reboot();
        rig.settle(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"[pool] audit", "[pool] the ledger has differed from the journal"})
    void noReasonTurnsAPauseIntoASafetyHold(String reason) throws Exception {
        startAndOwe();
        rig.run.hold(reason);
        rig.reboot();

        assertHeld("held by the operator: " + reason);
        assertThat(rig.run.health().code()).isEqualTo("PAYMENTS_PAUSED");
        assertThat(rig.run.plan().total()).isEqualTo(50_000);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "[pool] ", "maybe ", "a. Payouts were already paused: "})
    void noReasonTakesThePlaceOfASafetyHold(String prefix) throws Exception {
        String reason = prefix + "the ledger has differed from the journal";
        startAndOwe();
        rig.run.hold(reason);
        OperatorHold hold = rig.run.rounds().operatorHold();

        assertThat(hold.place(SafetyHold.CREDITS_DOUBLED)).isTrue();
        assertThat(hold.place(SafetyHold.LEDGER_DIVERGED)).isTrue();
        assertThat(hold.place(SafetyHold.CREDITS_DOUBLED)).isFalse();
        assertThat(rig.dueRound().reason())
                .contains("`otedama ledger verify`", "`otedama ledger correct ")
                .endsWith("already paused: " + reason);
    }

    @Test
    void aHoldNeedsNoReason() throws Exception {
        startAndOwe();
        rig.run.hold(" ");
        rig.pruneJournal();

        assertHeld("held by the operator");
    }

    @Test
    void aLongReasonIsTruncated() throws Exception {
        startAndOwe();
        rig.run.hold("矿".repeat(PaymentNoteRecord.MAX_TEXT_CHARS + 1));
        rig.reboot();

        assertHeld("held by the operator: " + "矿".repeat(PaymentNoteRecord.MAX_TEXT_CHARS));
    }

    @Test
    void aRestoreBringsBackTheHoldOfTheBackup() throws Exception {
        startAndOwe();
        rig.run.hold("audit");
        rig.backUp();
        rig.run.release();
        rig.restore();

        assertHeld("held by the operator: audit");
    }

    @Test
    void aHoldStopsThePaymentThatIsBeingPrepared() throws Exception {
        startAndOwe();
        rig.round();
        AtomicBoolean isPlaced = new AtomicBoolean();
        rig.wallet.after = call -> {
            if (rig.wallet.hasLocks() && !isPlaced.getAndSet(true)) {
                rig.run.hold("audit");
            }
        };

        rig.dueRound();

        assertHeld("held by the operator: audit");
        rig.run.release();
        rig.settle(1);
    }

    @Test
    void aHoldThatTheJournalRejectsFailsButStillPauses() throws Exception {
        startAndOwe();
        rig.payThrough(record -> CompletableFuture.failedFuture(new JournalException("the disk is full")));

        assertThatThrownBy(() -> rig.run.hold("audit")).isInstanceOf(JournalException.class);

        assertThat(rig.dueRound().reason())
                .startsWith("held by the operator: audit")
                .contains("restart");
    }

    @Test
    void anOlderJournalFormatCannotKeepAHoldAndSaysSo() throws Exception {
        rig.credit(1, 50_000);
        long last = rig.journal.durableSequence();

        rig.run.hold("audit");

        assertThat(rig.dueRound().reason())
                .startsWith("held by the operator: audit")
                .contains("restart");
        rig.run.release();
        assertThat(rig.journal.durableSequence()).isEqualTo(last);
        rig.settle(1);
    }
}
