package io.otedama.payment;

import static io.otedama.payment.NamedAccounts.address;
import static io.otedama.payment.NamedAccounts.split;
import static io.otedama.payment.NamedAccounts.to;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.chain.Hash256;
import io.otedama.error.PoolException;
import io.otedama.ledger.Bucket;
import io.otedama.payment.PaymentPolicy.Approval;
import io.otedama.payment.PayoutPreview.Excess;
import io.otedama.payment.PayoutStatus.State;
import io.otedama.spi.RecordType;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** An approval that is bound to a preview never pays more than that, or anybody else. */
@Timeout(60)
class BoundApprovalTest {
    private final PayoutRig rig = new PayoutRig(PayoutRig.POLICY.withDust(546).withApproval(Approval.HELD));
    private final NamedAccounts accounts = new NamedAccounts(rig);

    @BeforeEach
    void start() throws Exception {
        rig.bootWithNewestRules();
        rig.credit(1, 20_000);
        rig.credit(2, 30_000);
    }

    @AfterEach
    void close() {
        try (rig) {
            accounts.assertReplays();
        }
    }

    private String preview() {
        return rig.run.makePreview().id();
    }

    private PayoutStatus approve(String preview, Excess excess) {
        return rig.run.roundWithApproval(preview, excess);
    }

    private void assertRejected(String preview, Excess excess, String reason) {
        int sent = rig.wallet.transactions().size();
        long lastRecord = rig.journal.durableSequence();
        assertThatThrownBy(() -> approve(preview, excess))
                .isInstanceOf(PoolException.class)
                .hasMessageContaining(reason);
        assertThat(rig.wallet.transactions()).hasSize(sent);
        assertThat(rig.journal.durableSequence()).isEqualTo(lastRecord);
    }

    /** Confirms payments until the run has ended, and returns what miners 1 to 4 have received. */
    private List<Long> received() {
        for (int i = 0; i < 4; i++) {
            rig.wallet.mine(3);
            rig.dueRound();
        }
        return IntStream.rangeClosed(1, 4).mapToObj(rig::received).toList();
    }

    @Test
    void previewChangesNothingAndItsApprovalPaysItOnce() throws Exception {
        PayoutPreview preview = rig.run.makePreview();
        assertThat(rig.wallet.hasLocks()).isFalse();
        assertThat(preview()).isEqualTo(preview.id());

        assertThat(approve(preview.id(), Excess.REJECT).state()).isEqualTo(State.IDLE);
        assertThat(preview.estimatedFee()).isEqualTo(rig.pendingTransaction().fee());

        rig.credit(1, 20_000);
        assertRejected(preview.id(), Excess.DEFER, "no longer valid");
        assertThat(received()).containsExactly(20_000L, 30_000L, 0L, 0L);
    }

    @Test
    void oneMoreBaseUnitRejectsItAndApprovesNothingLater() throws Exception {
        assertThat(rig.dueRound().state()).isEqualTo(State.AWAITING_APPROVAL);
        String preview = preview();
        rig.credit(2, 1);

        assertRejected(preview, Excess.REJECT, address(2) + " would get 0.00030001 BTC instead of 0.00030000");
        assertThat(received()).containsOnly(0L);
        assertThat(rig.run.status().state()).isEqualTo(State.AWAITING_APPROVAL);
    }

    @Test
    void anotherPayeeRejectsItAlthoughTheTotalIsLower() throws Exception {
        String preview = preview();
        accounts.hold(address(2), true);
        rig.credit(3, 10_000);

        assertRejected(preview, Excess.REJECT, "instead of nothing");
    }

    @Test
    void payingLessIsAccepted() {
        String preview = preview();
        accounts.hold(address(2), true);

        approve(preview, Excess.REJECT);

        assertThat(received()).containsExactly(20_000L, 0L, 0L, 0L);
    }

    @Test
    void changedAddressIsNeverPaid() throws Exception {
        accounts.payTo("alice", to(3));
        rig.credit("alice", 40_000);
        String preview = preview();
        accounts.move("alice", to(4));

        assertRejected(preview, Excess.REJECT, "alice at " + address(4));
        approve(preview, Excess.DEFER);

        assertThat(received()).containsExactly(20_000L, 30_000L, 0L, 0L);
        assertThat(accounts.payable("alice")).isEqualTo(40_000);
    }

    @Test
    void anotherAccountCannotUseThePartOfASharedAddress() throws Exception {
        accounts.payTo("alice", to(3));
        accounts.payTo("bob", to(3));
        rig.credit("alice", 40_000);
        String preview = preview();
        accounts.hold("alice", true);
        rig.credit("bob", 40_000);

        assertRejected(preview, Excess.REJECT, "bob at ");
    }

    @Test
    void growthIsDeferredToTheNextApproval() throws Exception {
        accounts.payTo("alice", split(3, 7_500, 1));
        rig.credit("alice", 40_000);
        String preview = preview();
        rig.credit("alice", 16_000);
        rig.credit(2, 15_000);
        rig.credit(4, 50_000);

        approve(preview, Excess.DEFER);

        assertThat(received()).containsExactly(30_000L, 30_000L, 30_000L, 0L);
        assertThat(accounts.payable("alice")).isEqualTo(16_000);
        approve(preview(), Excess.REJECT);
        assertThat(received()).containsExactly(34_000L, 45_000L, 42_000L, 50_000L);
    }

    /** Credits a miner in the middle of a round, as a block that matures would. */
    private void creditAfterTheFirstTransfer(int miner) {
        AtomicBoolean isDone = new AtomicBoolean();
        rig.payThrough(record -> {
            if (record.type() == RecordType.TRANSFER && !isDone.getAndSet(true)) {
                assertThatCode(() -> rig.credit(miner, 70_000)).doesNotThrowAnyException();
            }
            return rig.pipeline.publish(record);
        });
    }

    @Test
    void creditBetweenTheComparisonAndTheSignatureIsNotPaid() throws Exception {
        accounts.payTo("alice", to(3));
        rig.credit("alice", 40_000);
        creditAfterTheFirstTransfer(1);

        approve(preview(), Excess.REJECT);

        assertThat(received()).containsExactly(20_000L, 30_000L, 40_000L, 0L);
        assertThat(rig.balance(1, Bucket.PAYABLE)).isEqualTo(70_000);
    }

    @Test
    void limitHoldsWhileARunWaitsForFundsAndPaysInParts() throws Exception {
        rig.wallet.maxOutputs = 1;
        rig.wallet.maxInputs = 8;
        rig.credit(3, 12_000_000);
        assertThat(approve(preview(), Excess.REJECT).state()).isEqualTo(State.RETRYING);

        rig.credit(1, 50_000);
        rig.credit(3, 50_000);
        IntStream.range(0, 10).forEach(i -> rig.wallet.fund(1_000_000));

        assertThat(received()).containsExactly(20_000L, 30_000L, 12_000_000L, 0L);
    }

    @Test
    void paymentWhoseBroadcastFailedCountsAgainstTheLimit() throws Exception {
        rig.wallet.rejectionReason = "mempool full";
        assertThat(approve(preview(), Excess.REJECT).state()).isEqualTo(State.RETRYING);
        rig.credit(1, 20_000);
        rig.wallet.rejectionReason = null;

        assertThat(received()).containsExactly(20_000L, 30_000L, 0L, 0L);
    }

    @Test
    void unboundApprovalAfterABoundOnePaysWhatIsOwed() throws Exception {
        approve(preview(), Excess.REJECT);
        rig.credit(1, 50_000);
        rig.wallet.mine(3);

        rig.runCommand(PayoutRun::approve);

        assertThat(received()).containsExactly(70_000L, 30_000L, 0L, 0L);
    }

    @ParameterizedTest
    @EnumSource
    void restartOrManualPaymentEndsAPreview(Excess excess) {
        String beforeRestart = preview();
        rig.reboot();
        assertRejected(beforeRestart, excess, "no longer valid");

        String beforePayment = preview();
        rig.recordManualPayment(Hash256.ofDisplay("1f".repeat(32)), 1, 5_000);
        assertRejected(beforePayment, excess, "a payment was made after the preview");
    }

    @Test
    void approvalDuringAPauseDoesNotWaitForItsEnd() {
        String preview = preview();
        rig.run.hold("audit");
        assertRejected(preview, Excess.REJECT, "held by the operator: audit");
        rig.run.release();

        assertThat(received()).containsOnly(0L);
    }

    @Test
    void rejectionMakesNoRunDueInAnAutomaticPool() throws Exception {
        rig.policy = rig.policy.withApproval(Approval.AUTOMATIC);
        rig.reboot();
        String preview = preview();
        rig.credit(1, 1);

        assertRejected(preview, Excess.REJECT, "has changed");
        rig.round();

        assertThat(rig.wallet.transactions()).isEmpty();
    }

    @Test
    void onlyTheLatestPreviewsAreKept() throws Exception {
        String oldest = preview();
        for (int i = 0; i < PayoutPreviews.MAX_KEPT; i++) {
            rig.credit(1, 1);
            preview();
        }

        assertRejected(oldest, Excess.DEFER, "no longer valid");
    }
}
