package io.otedama.payment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.Correction;
import io.otedama.CorrectionReport;
import io.otedama.accounting.Accounting;
import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Sha256d;
import io.otedama.chain.ShareTarget;
import io.otedama.history.StatementEntries;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.Bucket;
import io.otedama.ledger.PaymentBook.Payment;
import io.otedama.operator.CorrectionAction;
import io.otedama.payment.PayoutStatus.State;
import io.otedama.spi.AssignmentRecord;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.ChainView.BlockPosition;
import io.otedama.spi.ConfigRecord;
import io.otedama.spi.EarningsRecord;
import io.otedama.spi.EntryEvent;
import io.otedama.spi.EntryKind;
import io.otedama.spi.FundsRecord;
import io.otedama.spi.JobRecord;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.PaymentNoteRecord;
import io.otedama.spi.PreparedTransaction;
import io.otedama.spi.ShareRecord;
import io.otedama.spi.TransactionPlan.FeePayer;
import io.otedama.spi.TxOutPoint;
import io.otedama.spi.WalletReceipt;
import io.otedama.testkit.PlainJob;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The ways in which a balance can rise after a restore, none of which may pay again what the wallet has paid: corrections,
 * upstream payments that match or are assigned, and blocks. {@link RestoredLedgerTest} covers per-share credit.
 */
@Timeout(60)
class RepeatedCreditsTest {
    private static final String PAYS_TO = "paysTo";

    /** The expected value of one share. */
    private static final long SHARE = 50_000;

    private final PayoutRig rig = new PayoutRig(PayoutRig.POLICY);
    private final long firstDay = TimeUnit.MILLISECONDS.toDays(rig.clock.epochMillis());
    private int height = 1;
    private byte hashes;

    @BeforeEach
    void start() throws Exception {
        rig.wallet.reportsHeights = true;
        rig.chain = block -> BlockPosition.inChain(rig.wallet.incoming.isEmpty() ? 1 : 100);
        rig.bootWithNewestRules();
        rig.publish(new ConfigRecord().encodeKeeping(PayoutRig.bytes(), now(), "solo", "direct=no", 0, 0, ""));
        rig.job(height);
    }

    @AfterEach
    void checkThatTheStateSurvivesASnapshot() {
        byte[] state = rig.query(Accounting::state);
        try (Accounting restored = new Accounting(rig.journal)) {
            restored.restore(state);
            assertThat(restored.state()).isEqualTo(state);
        }
        assertThat(rig.fatal).isEmpty();
        rig.close();
    }

    private long now() {
        return rig.clock.epochMillis();
    }

    private Hash256 newHash() {
        return Sha256d.of(new byte[] {++hashes});
    }

    private void confirm() {
        rig.wallet.mine(3);
        height += 3;
        rig.round();
    }

    private void pay() {
        assertThat(rig.dueRound().state()).isEqualTo(State.IDLE);
        confirm();
    }

    /** @param isMarked false for a directory that was copied by other means than a backup */
    private void restore(boolean isMarked) throws Exception {
        rig.clock.advance(Duration.ofMinutes(1));
        if (isMarked) {
            rig.restoreBackup(rig.backup);
        } else {
            rig.restoreCopy(rig.backup);
        }
        rig.rebootAsPool(2);
    }

    private void recordAllSends() {
        assertThat(rig.dueRound().state()).isEqualTo(State.HELD);
        assertThat(rig.runCommand(run -> run.bookSends(List.of())).state()).isEqualTo(State.IDLE);
    }

    private long fees() {
        return rig.query(accounting -> accounting.ledger().balance(AccountTable.POOL, Bucket.PAYABLE));
    }

    @ParameterizedTest
    @CsvSource({
        "false, false, false",
        "false, false, true",
        "false, true, false",
        "false, true, true",
        "true, true, false",
        "true, true, true",
        "true, false, false",
        "true, false, true"
    })
    void aRepeatedCorrectionIsPaidOnce(boolean hasAccount, boolean isMarked, boolean isRecordedFirst) throws Exception {
        rig.login(hasAccount ? 1 : 2);
        confirm();
        rig.backUp();
        rig.credit(1, 50_000);
        pay();
        long fees = fees();
        restore(isMarked);

        if (isRecordedFirst) {
            recordAllSends();
            rig.pruneJournal();
            rig.credit(1, 50_000);
        } else {
            assertThat(rig.round().state()).isEqualTo(State.HELD);
            rig.credit(1, 50_000);
            recordAllSends();
        }
        pay();

        assertThat(rig.received(1)).isEqualTo(50_000);
        assertThat(fees()).isEqualTo(fees);
        rig.credit(1, 20_000);
        pay();
        assertThat(rig.received(1)).as("a new correction").isEqualTo(70_000);
    }

    /** A ledger without miners does not query the wallet until it has one. */
    @Test
    void anUnmarkedCopyWithoutMinersHoldsTheRepeatedCorrection() throws Exception {
        rig.backUp();
        rig.credit(1, 50_000);
        pay();
        restore(false);
        rig.round();
        confirm();
        rig.job(height);

        rig.credit(1, 50_000);
        recordAllSends();
        pay();

        assertThat(rig.received(1)).isEqualTo(50_000);
    }

    /** No start of the pool follows the payment in the journal. */
    @Test
    void commandOnUnmarkedCopyDoesNotMistakeLostPaymentForWithdrawal() throws Exception {
        rig.credit(2, 5_000);
        rig.backUp();
        rig.credit(1, 50_000);
        pay();
        rig.clock.advance(Duration.ofMinutes(1));
        rig.restoreCopy(rig.backup);

        recordAllSends();
        rig.credit(1, 50_000);
        pay();

        assertThat(rig.received(1)).isEqualTo(50_000);
    }

    @Test
    void lostPaymentsAreOffsetEvenIfWalletReportsNoOrigins() throws Exception {
        rig.wallet.reportsOrigins = false;

        aRepeatedCorrectionIsPaidOnce(true, false, true);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void withdrawalWhilePoolIsStoppedDoesNotHoldPayouts(boolean reportsOrigins) throws Exception {
        rig.wallet.reportsOrigins = reportsOrigins;
        rig.credit(1, 50_000);
        rig.clock.advance(Duration.ofMinutes(1));
        rig.sendExternally(9, 7_000);
        restart();

        pay();

        assertThat(rig.received(1)).isEqualTo(50_000);
    }

    @Test
    void anotherPoolsPaymentWhileRunningDoesNotHoldPayouts() throws Exception {
        rig.credit(1, 50_000);
        rig.round();
        payAsAnotherPool(8);
        pay();
        payAsAnotherPool(9);
        pay();
        rig.job(height);
        restart();

        pay();
    }

    private void payAsAnotherPool(int miner) {
        PreparedTransaction payment =
                rig.wallet.prepare(rig.policy.plan(List.of(PayoutRig.output(miner, 7_000)), FeePayer.WALLET));
        rig.wallet.broadcast(payment.raw(), payment.txid());
    }

    private void restart() throws Exception {
        rig.clock.advance(Duration.ofMinutes(1));
        rig.reboot();
        rig.bootWithNewestRules();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void manualOverpaymentDoesNotOffsetCorrectionWithoutRestore(boolean isStopped) throws Exception {
        rig.credit(1, 5_000);
        rig.clock.advance(Duration.ofMinutes(1));
        rig.wallet.pay(
                List.of(new TxOutPoint(newHash(), 0)),
                List.of(PayoutRig.output(1, 30_000), PayoutRig.output(9, 40_000)));
        if (isStopped) {
            restart();
        } else {
            rig.clock.advance(Duration.ofMinutes(1));
            rig.job(height);
        }
        recordAllSends();
        confirm();

        rig.credit(1, 20_000);

        assertThat(rig.balance(1, Bucket.PAYABLE)).isEqualTo(20_000);
        assertThat(rig.balance(9, Bucket.PAID)).as("a payee that is no miner").isZero();
    }

    @Test
    void repeatedCorrectionIsOffsetIncludingFeePaidByPayee() throws Exception {
        rig.policy = rig.policy.withFee(rig.policy.feeRate(), FeePayer.OUTPUTS, rig.policy.maxFee());
        rig.reboot();
        rig.backUp();
        rig.credit(1, 50_000);
        pay();
        restore(true);
        recordAllSends();

        rig.credit(1, 50_000);

        assertThat(rig.received(1)).isLessThan(50_000);
        assertThat(rig.balance(1, Bucket.PAYABLE)).isZero();
    }

    @Test
    void anAdditionalCorrectionIsPaidInFull() throws Exception {
        rig.backUp();
        rig.credit(1, 50_000);
        pay();
        restore(true);
        recordAllSends();

        rig.creditAdditionally(1, 20_000);
        rig.credit(1, 50_000);
        pay();

        assertThat(rig.received(1)).isEqualTo(70_000);
    }

    @Test
    void anOffsetCreditIsOwedAgainIfThePaymentIsCancelled() throws Exception {
        rig.backUp();
        rig.credit(1, 50_000);
        rig.dueRound();
        restore(true);
        recordAllSends();
        rig.credit(1, 50_000);
        assertThat(rig.balance(1, Bucket.PAYABLE)).isZero();

        Payment payment = rig.query(accounting -> accounting.payments().open().get(0));
        rig.wallet.restart();
        rig.wallet.abandoned.add(payment.newest().txid());
        rig.runCommand(run -> run.cancel(payment.id()));
        pay();

        assertThat(rig.received(1)).isEqualTo(50_000);
    }

    @Test
    void aWithdrawalHoldsPayoutsOnlyUntilTheRestoreIsReconciled() throws Exception {
        rig.credit(1, 50_000);
        rig.backUp();
        Hash256 withdrawal = rig.sendExternally(9, 7_000);
        restore(true);
        rig.publish(PaymentNoteRecord.restored(now()));
        rig.journal.restoredSequence = 0; // Another cluster node has taken over.
        rig.rebootAsPool(2); // Its listing shows that the second withdrawal is newer than the restore.

        assertThat(rig.dueRound().reason()).contains("restored", withdrawal.toString(), "ledger reconcile");
        rig.runCommand(run -> run.ignoreSends(List.of(withdrawal), "mine"));
        rig.journal.restoredSequence = rig.backup;
        rig.sendExternally(8, 7_000);
        pay();

        assertThat(rig.received(1)).isEqualTo(50_000);
    }

    /** Assignments are rejected until then, and a careful operator makes them with payouts on hold. */
    @Test
    void recordingSendsReconcilesRestoreDuringOperatorHold() throws Exception {
        rig.backUp();
        rig.credit(1, 50_000);
        pay();
        restore(true);
        rig.run.hold("checking the restore");

        rig.runCommand(run -> run.bookSends(List.of()));

        assertThat(rig.<Boolean>query(accounting -> accounting.restore().isUnreconciled()))
                .isFalse();
    }

    @Test
    void withdrawalKnownToBackupDoesNotHoldPayouts() throws Exception {
        rig.credit(1, 5_000);
        rig.sendExternally(9, 7_000);
        pay();
        rig.backUp();
        restore(true);

        assertThat(rig.dueRound().state()).isEqualTo(State.IDLE);
    }

    @Test
    void olderJournalFormatRejectsRecordingOverpayment() throws Exception {
        try (PayoutRig old = new PayoutRig(PayoutRig.POLICY)) {
            old.credit(1, 5_000);
            long copy = old.journal.durableSequence();
            old.credit(1, 7_000);
            old.dueRound();
            old.restoreCopy(copy);

            assertThatThrownBy(() -> old.runCommand(run -> run.bookSends(List.of())))
                    .hasMessageContaining("Start the pool once");
            assertThat(old.balance(1, Bucket.PAYABLE)).isEqualTo(5_000);
        }
    }

    /** This happens when an orphan is reconnected, or a block is recovered from its file. */
    @Test
    void oldBlockCreditedAfterReconciliationIsPaidOnce() throws Exception {
        rig.login(1);
        confirm();
        Hash256 block = newHash();
        publishBlock(block, 1, BlockRecord.Status.FOUND);
        publishBlock(block, 1, BlockRecord.Status.ORPHANED);
        rig.backUp();
        publishBlock(block, 1, BlockRecord.Status.MATURE);
        pay();
        restore(true);
        recordAllSends();

        publishBlock(block, 1, BlockRecord.Status.MATURE);
        assertThat(rig.balance(1, Bucket.PAYABLE)).isZero();
        publishBlock(newHash(), height + 1, BlockRecord.Status.MATURE);
        pay();

        assertThat(rig.received(1)).isEqualTo(2 * SHARE);
    }

    /** The wallet's clock is ahead, so nothing dates the unconfirmed payment. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theBlockThatFollowsABookingIsOwedInFull(boolean hasNodes) throws Exception {
        rig.hasNodes = hasNodes;
        rig.login(1);
        confirm();
        rig.job(height);
        rig.backUp();
        rig.credit(1, SHARE);
        rig.wallet.now = () -> now() + Duration.ofDays(1).toMillis();
        rig.dueRound();
        restore(true);
        recordAllSends();

        publishBlock(newHash(), height, BlockRecord.Status.MATURE);

        assertThat(rig.balance(1, Bucket.PAYABLE)).isEqualTo(SHARE);
    }

    /** The backup has the block's file but not its record, which only the next start writes. */
    @Test
    void aBlockThatIsJournaledAfterAnOfflineBookingIsPaidOnce() throws Exception {
        rig.hasNodes = false;
        rig.login(1);
        rig.backUp();
        Hash256 block = newHash();
        rig.wallet.blocks.put(1, block);
        publishBlock(block, 1, BlockRecord.Status.MATURE);
        rig.dueRound();
        restore(true);
        recordAllSends();

        publishBlock(block, 1, BlockRecord.Status.MATURE);

        assertThat(rig.balance(1, Bucket.PAYABLE)).isZero();
    }

    private void publishBlock(Hash256 hash, int at, BlockRecord.Status status) throws Exception {
        rig.publish(new BlockRecord().encode(PayoutRig.bytes(), now(), status, at, hash, 1, 1, 0, SHARE, 0));
    }

    private void useUpstream(String pays) throws Exception {
        rig.publish(EarningsRecord.of(now(), 1, PAYS_TO, pays, 3));
        upstreamJob();
    }

    private void upstreamJob() throws Exception {
        BlockTemplate own = BlockTemplate.builder()
                .version(1)
                .previousBlock(newHash())
                .height(height)
                .bits(PayoutRig.BITS)
                .minTime(1)
                .curTime(2)
                .coinbaseValue(SHARE)
                .build();
        rig.publish(JobRecord.ofUpstream(now(), new PlainJob(height, newHash(), PayoutRig.BITS), PAYS_TO, own, SHARE));
    }

    private void mine(int miner, int shares) throws Exception {
        rig.login(miner);
        for (int i = 0; i < shares; i++) {
            rig.publish(new ShareRecord()
                    .encode(
                            PayoutRig.bytes(),
                            now(),
                            height,
                            miner,
                            ShareRecord.upstreamFlags(1, false),
                            newHash().toBytes(),
                            ShareTarget.of(Difficulty.ONE, 1),
                            PayoutRig.BITS));
        }
    }

    /** Receives the upstream's payment on the next day, and confirms it. */
    private Hash256 receive(long amount, boolean isCoinbase) {
        rig.clock.advance(Duration.ofDays(1));
        Hash256 txid = newHash();
        rig.wallet.incoming.put(txid, new WalletReceipt(txid, PAYS_TO, amount, txid, height, now(), isCoinbase, 3));
        confirm();
        return txid;
    }

    private AssignmentRecord assignment(Hash256 txid) {
        return AssignmentRecord.of(now(), txid, PAYS_TO, firstDay, firstDay, "test");
    }

    private List<Long> receivedBy(int miners) {
        return IntStream.rangeClosed(1, miners).mapToObj(rig::received).toList();
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true"})
    void aReceiptThatNoLongerMatchesIsNotPaidAgainByItsAssignment(boolean isMarked, boolean isConfirmed)
            throws Exception {
        useUpstream("daily");
        mine(1, 2);
        rig.backUp();
        mine(1, 2);
        Hash256 txid = receive(4 * SHARE, false);
        rig.dueRound();
        if (isConfirmed) {
            confirm();
        }
        restore(isMarked);
        recordAllSends();

        rig.publish(assignment(txid));
        pay();

        assertThat(rig.received(1)).isEqualTo(4 * SHARE);
        assertThat(rig.<Long>query(accounting -> accounting.earnings().unassigned()))
                .isZero();
        assertThat(fees()).as("only the transaction fee").isBetween(-SHARE / 10, 0L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRepeatedAssignmentIsPaidOnce(boolean isRecordedFirst) throws Exception {
        useUpstream("daily");
        mine(1, 4);
        Hash256 txid = receive(3 * SHARE, false);
        rig.backUp();
        rig.publish(assignment(txid));
        pay();
        restore(false);

        if (isRecordedFirst) {
            recordAllSends();
            rig.publish(assignment(txid));
        } else {
            rig.publish(assignment(txid));
            recordAllSends();
        }
        pay();

        assertThat(rig.received(1)).isEqualTo(3 * SHARE);
        assertThat(statementEvents())
                .filteredOn(event -> event.kind() == EntryKind.CORRECTION
                        && event.reference().equals(txid.toString()))
                .as("the offset, whose number would be read as a payment's")
                .extracting(EntryEvent::number)
                .isEqualTo(isRecordedFirst ? List.of(0L) : List.of());
    }

    private List<EntryEvent> statementEvents() {
        StatementEntries entries = new StatementEntries();
        List<EntryEvent> events = new ArrayList<>();
        try (Accounting replay = new Accounting(rig.journal, entries);
                JournalCursor cursor = rig.journal.readFrom(1)) {
            while (cursor.next()) {
                replay.apply(cursor.record());
                entries.take(cursor.record(), replay).forEach(entry -> events.add(entry.event()));
            }
        }
        return events;
    }

    /** The restored ledger gives the whole receipt to the first miner, because it does not know the second. */
    @ParameterizedTest
    @CsvSource({
        "daily, 10, true", "daily, 1, true", "blocks, 10, true",
        "daily, 10, false", "daily, 1, false", "blocks, 10, false"
    })
    void aReceiptThatWasPaidToOtherMinersIsNotPaidAgain(String pays, int lostShares, boolean isMarked)
            throws Exception {
        useUpstream(pays);
        mine(1, 20);
        rig.backUp();
        mine(2, lostShares);
        Hash256 txid = receive((20 + lostShares) * SHARE, pays.equals("blocks"));
        pay();
        restore(isMarked);
        recordAllSends();

        if (rig.query(accounting -> accounting.earnings().unassigned()) > 0) {
            rig.publish(assignment(txid));
        }
        pay();

        assertThat(receivedBy(2)).containsExactly(20 * SHARE, lostShares * SHARE);
        assertThat(rig.balance(1, Bucket.PAYABLE)).isZero();
    }

    @Test
    void unpaidPartOfReceiptStaysOwed() throws Exception {
        payFrom(2 * SHARE);
        useUpstream("daily");
        mine(1, 4);
        mine(2, 1);
        rig.clock.advance(Duration.ofDays(1));
        upstreamJob();
        rig.backUp();
        rig.credit(3, 2 * SHARE); // This overpayment is unrelated to the receipt.
        receive(5 * SHARE, false);
        pay();
        restore(true);
        recordAllSends();
        pay();

        assertThat(receivedBy(3)).containsExactly(4 * SHARE, 0L, 2 * SHARE);
        assertThat(rig.balance(2, Bucket.PAYABLE)).isEqualTo(SHARE);
    }

    /** The lost work is the second miner's, so the new division raises the parts of the first and the third. */
    @Test
    void minersWhoWerePaidCoverTheExcessBeforeThoseWhoWereNot() throws Exception {
        payFrom(3 * SHARE);
        useUpstream("daily");
        mine(1, 8);
        mine(3, 2);
        rig.backUp();
        mine(2, 10);
        mine(1, 4);
        Hash256 txid = receive(24 * SHARE, false);
        pay();
        restore(true);
        recordAllSends();

        rig.publish(assignment(txid));

        assertThat(payableTo(3)).containsExactly(0L, 0L, 2 * SHARE);
    }

    /** The pool gets back what it paid for the second day when the operator moves that receipt to its fee. */
    @Test
    void workInTheBackupIsOwedWhateverElseTheWalletHasPaid() throws Exception {
        payFrom(3 * SHARE);
        useUpstream("daily");
        mine(1, 8);
        mine(2, 2);
        rig.backUp();
        mine(1, 10);
        Hash256 txid = receive(20 * SHARE, false);
        pay();
        mine(1, 20);
        receive(20 * SHARE, false);
        pay();
        restore(true);
        recordAllSends();

        rig.publish(assignment(txid));

        assertThat(payableTo(2)).containsExactly(0L, 2 * SHARE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"daily", "blocks"})
    void aReceiptIsNotPaidAgainToTheOnlyMinerInTheBackup(String pays) throws Exception {
        payFrom(3 * SHARE);
        useUpstream(pays);
        mine(1, 1);
        rig.backUp();
        mine(1, 1);
        mine(2, 18);
        Hash256 txid = receive(20 * SHARE, pays.equals("blocks"));
        pay();
        restore(true);
        recordAllSends();

        if (rig.query(accounting -> accounting.earnings().unassigned()) > 0) {
            rig.publish(assignment(txid));
        }

        assertThat(payableTo(2)).containsExactly(2 * SHARE, 0L);
    }

    /** The first receipt cannot cover what was paid of both, so the second miner's part does until the next one. */
    @Test
    void aLaterReceiptReturnsWhatAnUnpaidMinerHasCovered() throws Exception {
        payFrom(5 * SHARE);
        useUpstream("blocks");
        mine(1, 18);
        mine(2, 2);
        rig.backUp();
        receive(20 * SHARE, true);
        receive(20 * SHARE, true);
        pay();
        restore(true);
        recordAllSends();
        rig.round();

        assertThat(payableTo(2)).containsExactly(0L, 4 * SHARE);
    }

    @Test
    void correctionReportsWhatItsRefundCostsThePool() throws Exception {
        reduceSecondMinerForALostCorrection();
        rig.publish(FundsRecord.deposit(now(), "pool:fee", 100 * SHARE, "test", ""));

        CorrectionReport report = repeatLostCorrection();

        assertThat(payableTo(2)).containsExactly(0L, 2 * SHARE);
        assertThat(report.alreadyPaid()).isEqualTo(10 * SHARE);
        assertThat(report.from().after()).isEqualTo(fees());
    }

    @Test
    void correctionWhoseRefundWouldOverdrawThePoolIsRejected() throws Exception {
        reduceSecondMinerForALostCorrection();

        assertThatThrownBy(this::repeatLostCorrection).hasMessageContaining("pool:fee has");

        assertThat(payableTo(2)).containsExactly(0L, 0L);
    }

    private void reduceSecondMinerForALostCorrection() throws Exception {
        payFrom(5 * SHARE);
        useUpstream("blocks");
        mine(1, 18);
        mine(2, 2);
        rig.backUp();
        rig.credit(1, 10 * SHARE);
        receive(20 * SHARE, true);
        pay();
        restore(true);
        recordAllSends();
        rig.round();
        assertThat(payableTo(2)).containsExactly(0L, 0L);
    }

    private CorrectionReport repeatLostCorrection() {
        return new NamedAccounts(rig)
                .apply(new CorrectionAction(
                        new Correction("pool:fee", NamedAccounts.address(1), 10 * SHARE, "restore")));
    }

    private void payFrom(long threshold) {
        rig.policy = rig.policy.withThreshold(threshold);
        rig.reboot();
    }

    private List<Long> payableTo(int miners) {
        return IntStream.rangeClosed(1, miners)
                .mapToObj(miner -> rig.balance(miner, Bucket.PAYABLE))
                .toList();
    }

    @Test
    void aReceiptThatIsNewerThanThePaymentIsPaidInFull() throws Exception {
        useUpstream("daily");
        mine(1, 2);
        rig.backUp();
        rig.credit(1, SHARE);
        pay();
        restore(true);
        recordAllSends();

        receive(2 * SHARE, false);
        pay();

        assertThat(rig.received(1)).isEqualTo(3 * SHARE);
    }

    @Test
    void anAdditionalAssignmentIsPaidInFull() throws Exception {
        useUpstream("daily");
        mine(1, 4);
        Hash256 txid = receive(SHARE, false);
        rig.backUp();
        rig.credit(1, SHARE);
        pay();
        restore(true);
        recordAllSends();

        rig.publish(assignment(txid).asAdditional());
        pay();

        assertThat(rig.received(1)).isEqualTo(2 * SHARE);
    }

    @Test
    void waitingReceiptsAreDistributedByNextRoundOnceTheyMatch() throws Exception {
        useUpstream("daily");
        mine(1, 4);
        Hash256 tooSmall = receive(2 * SHARE, false);
        mine(2, 4);
        receive(4 * SHARE, false);
        assertThat(rig.<Long>query(accounting -> accounting.earnings().unassigned()))
                .isEqualTo(6 * SHARE);

        rig.publish(assignment(tooSmall));
        pay();

        assertThat(receivedBy(2)).containsExactly(2 * SHARE, 4 * SHARE);
    }
}
