package io.otedama.payment;

import static io.otedama.payment.NamedAccounts.DELAY;
import static io.otedama.payment.NamedAccounts.address;
import static io.otedama.payment.NamedAccounts.split;
import static io.otedama.payment.NamedAccounts.to;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.Reversal;
import io.otedama.account.Account;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.chain.Sha256d;
import io.otedama.chain.ShareTarget;
import io.otedama.error.JournalException;
import io.otedama.operator.ReversalAction;
import io.otedama.operator.SettlementAction;
import io.otedama.payment.PayoutStatus.State;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.ConfigRecord;
import io.otedama.spi.CorrectionRecord;
import io.otedama.spi.RecordType;
import io.otedama.spi.ShareRecord;
import io.otedama.spi.TransactionPlan.FeePayer;
import io.otedama.spi.TransferRecord;
import io.otedama.spi.WithdrawalRecord;
import io.otedama.spi.WorkerRecord;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Nobody is paid twice after a restore, although a named account's addresses may have changed since the backup. */
@Timeout(60)
class RestoredAccountsTest {
    private final PayoutRig rig = new PayoutRig(PayoutRig.POLICY.withDust(546));
    private final NamedAccounts accounts = new NamedAccounts(rig);

    @BeforeEach
    void start() throws Exception {
        rig.wallet.reportsHeights = true;
        rig.bootWithNewestRules();
    }

    @AfterEach
    void close() {
        try (rig) {
            accounts.assertReplays();
        }
    }

    private void book(Charge... charges) {
        assertThat(rig.runCommand(run -> run.bookSends(List.of(), List.of(charges)))
                        .state())
                .isEqualTo(State.IDLE);
    }

    private void resumeAndPay() {
        accounts.resume();
        rig.clock.advance(DELAY);
        accounts.pay();
    }

    private void assertReceived(long... amounts) {
        assertThat(IntStream.rangeClosed(1, amounts.length)
                        .mapToLong(rig::received)
                        .toArray())
                .isEqualTo(amounts);
    }

    private void payAliceAtANewAddress() throws Exception {
        accounts.payTo("alice", to(1));
        rig.credit("alice", 50_000);
        rig.backUp();
        accounts.payTo("alice", to(2));
        rig.clock.advance(DELAY);
        accounts.pay();
        assertReceived(0, 50_000);
    }

    @Test
    void aPaymentToAChangedAddressNeedsACharge() throws Exception {
        payAliceAtANewAddress();
        rig.restore();

        assertThat(rig.dueRound().state()).isEqualTo(State.HELD);
        assertThatThrownBy(this::book)
                .hasMessageContaining("--charge")
                .hasMessageContaining(address(2) + " received 0.00050000");
        book(new Charge(address(2), "alice"));
        resumeAndPay();

        assertReceived(0, 50_000);
        rig.assertSettled(2);
    }

    /** Address 2 is a thief's: either it was never in effect, or it was the customer's until its key was stolen. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void returningToTheAddressesOfTheBackupDoesNotEndTheDelay(boolean wasInEffect) throws Exception {
        accounts.payTo("alice", to(wasInEffect ? 2 : 1));
        accounts.payTo("alice", to(2));
        rig.credit("alice", 50_000);
        rig.backUp();
        accounts.payTo("alice", to(1));
        rig.clock.advance(DELAY);
        rig.restore();
        accounts.payTo("alice", to(1));
        accounts.resume();
        rig.reboot();

        accounts.payTo("alice", to(3));
        accounts.payTo("alice", to(2));
        accounts.pay();
        assertReceived(0, 0, 0);

        accounts.payTo("alice", to(1));
        rig.clock.advance(DELAY);
        accounts.payTo("alice", to(2));
        accounts.payTo("alice", to(1));
        accounts.pay();
        assertReceived(50_000, 0, 0);
    }

    @Test
    void aChangeWhoseDelayOutlastsTheRestoreIsUndoneAtOnce() throws Exception {
        accounts.payTo("alice", to(1));
        accounts.payTo("alice", to(2));
        rig.credit("alice", 50_000);
        rig.backUp();
        rig.restore();

        accounts.payTo("alice", to(1));
        accounts.resume();
        accounts.pay();

        assertReceived(50_000, 0);
    }

    @Test
    void aChangeThatIsRepeatedFirstNeedsNoCharge() throws Exception {
        payAliceAtANewAddress();
        rig.restore();
        accounts.payTo("alice", to(2));
        book();
        resumeAndPay();

        assertReceived(0, 50_000);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCopyThatIsNotMarkedAsRestoredHoldsPayoutsToo(boolean walletKnowsOrigins) throws Exception {
        rig.wallet.reportsOrigins = walletKnowsOrigins;
        payAliceAtANewAddress();
        rig.restoreCopy(rig.backup);

        assertThat(rig.dueRound().state()).isEqualTo(State.HELD);
        book(new Charge(address(2), "alice"));
        accounts.pay();

        assertReceived(0, 50_000);
    }

    @Test
    void aWithdrawalHoldsPayoutsOnlyIfItIsFirstSeenAtStartup() throws Exception {
        accounts.payTo("alice", to(1));
        rig.credit("alice", 50_000);
        rig.round();
        rig.sendExternally(8, 1_000);
        accounts.pay();
        rig.reboot();
        accounts.pay();

        Hash256 unseen = rig.sendExternally(9, 1_000);
        rig.reboot();
        assertThat(rig.round().state()).isEqualTo(State.HELD);
        assertThat(rig.runCommand(run -> run.ignoreSends(List.of(unseen), "mine"))
                        .state())
                .isEqualTo(State.IDLE);
        accounts.pay();
    }

    @Test
    void aManualPaymentToAPayoutAddressIsNoWithdrawal() throws Exception {
        accounts.payTo("alice", to(1));
        rig.credit("alice", 50_000);
        rig.round();
        rig.sendExternally(1, 20_000);

        assertThat(rig.dueRound().state()).isEqualTo(State.HELD);
        book();
        accounts.pay();

        assertReceived(50_000);
    }

    @ParameterizedTest
    @EnumSource(FeePayer.class)
    void unchangedAddressesAreChargedToTheirAccount(FeePayer feePayer) throws Exception {
        rig.policy = rig.policy.withFeePayer(feePayer);
        rig.reboot();
        accounts.payTo("alice", split(1, 9_000, 2));
        rig.credit("alice", 50_000);
        rig.credit(1, 3_000);
        rig.credit(3, 20_000);
        rig.backUp();
        accounts.pay();
        rig.restore();
        book();
        resumeAndPay();

        assertThat(rig.wallet.transactions()).hasSize(1);
        assertThat(accounts.payable("alice")).isZero();
        rig.assertSettled(3);
    }

    private void payASharedAddress() throws Exception {
        accounts.payTo("alice", to(1));
        accounts.payTo("bob", to(1));
        rig.credit("alice", 50_000);
        rig.credit("bob", 30_000);
        rig.backUp();
        accounts.pay();
        rig.restore();
    }

    @Test
    void aSharedAddressNeedsAChargeForEachAccount() throws Exception {
        payASharedAddress();

        assertThatThrownBy(this::book).hasMessageContaining("alice, bob");
        assertThatThrownBy(() -> book(new Charge(Charge.OTHERS, Charge.POOL))).hasMessageContaining("--charge");
        assertThatThrownBy(() -> book(new Charge(address(1), "carol")))
                .hasMessageContaining("carol is not a named account");
        assertThatThrownBy(() -> book(new Charge(address(7), "alice"))).hasMessageContaining("pays " + address(7));
        assertThatThrownBy(() -> book(new Charge(address(1), "alice"), new Charge(address(1), "bob")))
                .hasMessageContaining("without an amount");
        assertThatThrownBy(() -> book(new Charge(address(1), "alice", 50_000L)))
                .hasMessageContaining("add up to 0.00050000");
        assertThatThrownBy(() -> book(new Charge(address(1), "alice", 80_001L), new Charge(address(1), "bob")))
                .hasMessageContaining("add up to 0.00080001");
        assertThat(accounts.payable("alice")).isEqualTo(50_000);

        book(new Charge(address(1), "alice", 50_000L), new Charge(address(1), "bob"));
        resumeAndPay();

        assertReceived(80_000);
        rig.assertSettled(1);
    }

    @Test
    void oneAccountCannotBeOverdrawnWhileAnotherOnTheAddressKeepsItsBalance() throws Exception {
        payASharedAddress();

        assertThatThrownBy(this::book).hasMessageContaining("alice, bob, which are owed 0.00050000, 0.00030000");
        assertThatThrownBy(() -> book(new Charge(address(1), "alice")))
                .hasMessageContainingAll("bob", "0.00030000", "paid again");
        assertThat(accounts.payable("alice")).isEqualTo(50_000);
    }

    @Test
    void anAmountConfirmsThatTheOtherAccountOnTheAddressWasNotPaid() throws Exception {
        accounts.payTo("alice", to(1));
        accounts.payTo("bob", to(1));
        rig.credit("alice", 50_000);
        rig.credit("bob", 30_000);
        rig.backUp();
        accounts.hold("bob", true);
        rig.credit("alice", 10_000);
        accounts.pay();
        rig.restore();

        book(new Charge(address(1), "alice", 60_000L));

        assertThat(accounts.payable("bob")).isEqualTo(30_000);
    }

    @Test
    void aBookedWithdrawalDoesNotHoldPayoutsAfterARestart() throws Exception {
        accounts.payTo("alice", to(1));
        rig.credit("alice", 50_000);
        rig.round();
        rig.wallet.payLessFee(PayoutRig.output(9, 7_000), 300);
        rig.publish(WithdrawalRecord.of(rig.clock.epochMillis(), 7_000, "pool:fee", "to cold storage"));
        rig.reboot();

        accounts.pay();

        assertReceived(50_000);
    }

    @Test
    void aBookedWithdrawalExplainsOnlyOneTransaction() throws Exception {
        accounts.payTo("alice", to(1));
        rig.credit("alice", 50_000);
        rig.round();
        rig.wallet.payLessFee(PayoutRig.output(9, 7_000), 300);
        rig.publish(WithdrawalRecord.of(rig.clock.epochMillis(), 7_000, "pool:fee", "to cold storage"));
        Hash256 other = rig.wallet.payLessFee(PayoutRig.output(8, 7_000), 300);
        rig.reboot();

        assertThat(rig.round().reason())
                .contains(other.toString(), "pays no known miner", "payout ignore")
                .doesNotContain("to miners");
        rig.reboot();
        assertThat(rig.round().state()).isEqualTo(State.HELD);
    }

    @Test
    void anInterruptedBookingCanBeRepeated() throws Exception {
        payASharedAddress();
        Charge[] charges = {new Charge(address(1), "alice", 50_000L), new Charge(address(1), "bob", 30_000L)};
        AtomicInteger transfers = new AtomicInteger();
        rig.payThrough(record -> record.type() == RecordType.TRANSFER && transfers.incrementAndGet() > 1
                ? CompletableFuture.failedFuture(new JournalException("the disk is full"))
                : rig.pipeline.publish(record));
        assertThatThrownBy(() -> book(charges)).hasMessageContaining("Repeat the same command");
        assertThat(accounts.payable("alice")).isZero();

        book(charges);
        resumeAndPay();

        assertReceived(80_000);
        rig.assertSettled(1);
    }

    @Test
    void aMinerWhoJoinedAfterTheBackupIsChargedToThePool() throws Exception {
        accounts.payTo("alice", to(1));
        rig.credit("alice", 50_000);
        rig.backUp();
        rig.credit(2, 20_000);
        accounts.pay();
        rig.restore();
        book(new Charge(Charge.OTHERS, Charge.POOL));
        rig.credit(2, 20_000);
        resumeAndPay();

        assertReceived(50_000, 20_000);
    }

    @Test
    void earningsSinceTheRestoreStayOwedAndRepeatedCreditsAreOffset() throws Exception {
        accounts.payTo("alice", to(1));
        rig.credit("alice", 50_000);
        rig.backUp();
        rig.credit("alice", 20_000);
        accounts.pay();
        rig.restore();
        rig.publish(new CorrectionRecord()
                .encode(PayoutRig.bytes(), rig.clock.epochMillis(), 15_000, "pool:fee", "alice", "new")
                .asAdditional());
        book(new Charge(Charge.LISTED, Charge.PAY_TO));
        assertThat(accounts.payable("alice")).isEqualTo(15_000);

        rig.credit("alice", 20_000);
        resumeAndPay();

        assertReceived(85_000);
    }

    private void block(BlockRecord.Status status) throws Exception {
        rig.publish(new BlockRecord()
                .encode(
                        PayoutRig.bytes(),
                        rig.clock.epochMillis(),
                        status,
                        1,
                        Sha256d.of(new byte[] {42}),
                        1,
                        1,
                        1,
                        PayoutRig.SUBSIDY,
                        0));
    }

    /** Lets alice find a block under a proportional scheme. */
    private void findBlock() throws Exception {
        findBlock("alice");
    }

    private void findBlock(String finder) throws Exception {
        rig.publish(new ConfigRecord().encodeKeeping(PayoutRig.bytes(), rig.clock.epochMillis(), "prop", "", 0, 0, ""));
        accounts.payTo("alice", to(1));
        rig.publish(new WorkerRecord().encode(PayoutRig.bytes(), rig.clock.epochMillis(), 1, finder, finder));
        rig.job(1);
        rig.publish(new ShareRecord()
                .encode(
                        PayoutRig.bytes(),
                        rig.clock.epochMillis(),
                        1,
                        1,
                        0,
                        new byte[Hash256.BYTES],
                        ShareTarget.of(Difficulty.ONE, 1),
                        PayoutRig.BITS));
        block(BlockRecord.Status.FOUND);
        block(BlockRecord.Status.IN_CHAIN);
        rig.wallet.mine(2);
    }

    @Test
    void aBlockThatIsImmatureInTheBackupMustMatureFirst() throws Exception {
        findBlock();
        rig.backUp();
        block(BlockRecord.Status.MATURE);
        accounts.pay();
        rig.restore();

        assertThatThrownBy(this::book).hasMessageContaining("not mature");
        block(BlockRecord.Status.MATURE);
        book();
        resumeAndPay();

        assertReceived(PayoutRig.SUBSIDY);
    }

    @Test
    void aBlockThatIsAnOrphanInTheBackupIsNotPaidAgainWhenItReturns() throws Exception {
        findBlock();
        block(BlockRecord.Status.ORPHANED);
        rig.backUp();
        block(BlockRecord.Status.IN_CHAIN);
        block(BlockRecord.Status.MATURE);
        accounts.pay();
        rig.restore();
        book(new Charge(Charge.LISTED, Charge.PAY_TO));
        block(BlockRecord.Status.IN_CHAIN);
        block(BlockRecord.Status.MATURE);
        resumeAndPay();

        assertReceived(PayoutRig.SUBSIDY);
    }

    @Test
    void theReversalOfALostBlockTakesAnUnpaidTransferButNoLaterEarnings() throws Exception {
        findBlock();
        block(BlockRecord.Status.MATURE);
        accounts.hold(address(1), true);
        accounts.pay();
        rig.credit("alice", 7_000);
        block(BlockRecord.Status.LOST);

        accounts.apply(new ReversalAction(new Reversal(Sha256d.of(new byte[] {42}), "lost")));

        assertThat(accounts.payable("alice")).isEqualTo(7_000);
        assertThat(accounts.payable(address(1))).isZero();
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void aReturnedTransferDoesNotChangeWhatAReversalTakesFromAMiningAddress(boolean precedesMaturity, boolean isPaid)
            throws Exception {
        findBlock(address(1));
        accounts.hold(address(1), true);
        if (!precedesMaturity) {
            block(BlockRecord.Status.MATURE);
        }
        rig.credit("alice", 50_000);
        accounts.pay();
        if (precedesMaturity) {
            block(BlockRecord.Status.MATURE);
        }
        accounts.hold("alice", true);
        accounts.hold(address(1), !isPaid);
        rig.wallet.fund(2 * PayoutRig.SUBSIDY);
        accounts.pay();
        assertReceived(isPaid ? PayoutRig.SUBSIDY : 0);
        rig.credit(1, 7_000);
        block(BlockRecord.Status.LOST);

        accounts.apply(new ReversalAction(new Reversal(Sha256d.of(new byte[] {42}), "lost")));

        assertThat(accounts.payable(address(1))).isEqualTo(7_000);
        assertThat(accounts.payable("alice")).isEqualTo(50_000);
    }

    @Test
    void aReversalLeavesAnUnpaidTransferAtAMiningAddress() throws Exception {
        findBlock(address(1));
        block(BlockRecord.Status.MATURE);
        rig.wallet.fund(2 * PayoutRig.SUBSIDY);
        accounts.pay();
        accounts.hold(address(1), true);
        rig.credit("alice", 50_000);
        accounts.pay();
        block(BlockRecord.Status.LOST);

        accounts.apply(new ReversalAction(new Reversal(Sha256d.of(new byte[] {42}), "lost")));

        assertThat(accounts.payable(address(1))).isEqualTo(50_000);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aBackupThatPredatesTheAccount(boolean adoptsABalance) throws Exception {
        rig.credit(adoptsABalance ? "alice" : "pool:reserve", 50_000);
        rig.backUp();
        for (int attempt = 1; attempt <= 2; attempt++) {
            accounts.payTo("alice", to(1));
            if (!adoptsABalance) {
                rig.credit("alice", 50_000);
            }
            resumeAndPay();
            assertReceived(50_000);
            if (attempt == 1) {
                rig.restore();
                book();
            }
        }
        assertThat(accounts.payable("alice")).isZero();
    }

    @Test
    void aBackupThatPredatesThePayoutAddressCannotBeSettledBeforeTheBooking() throws Exception {
        accounts.put(Account.named("alice"));
        rig.credit("alice", 50_000);
        rig.backUp();
        accounts.payTo("alice", to(1));
        resumeAndPay();
        rig.restore();

        assertThatThrownBy(() -> accounts.apply(new SettlementAction("alice", 50_000)))
                .hasMessageContaining("ledger reconcile");
        book(new Charge(address(1), "alice"));

        assertThat(accounts.payable("alice")).isZero();
    }

    @Test
    void settlementsThatAreRepeatedReorderedOrRestoredBookEachUnitOnce() throws Exception {
        accounts.put(Account.named("bob"));
        rig.credit("bob", 50_000);
        assertThat(settle(10_000)).isEqualTo(10_000);
        rig.backUp();
        assertThat(List.of(settle(30_000), settle(20_000), settle(30_000))).containsExactly(20_000L, 0L, 0L);
        assertThatThrownBy(() -> settle(50_001)).hasMessageContaining("at most 0.00050000 BTC (50000 base units)");
        rig.restore();
        rig.round();

        assertThat(List.of(settle(10_000), settle(30_000), settle(30_000))).containsExactly(0L, 20_000L, 0L);
        assertThat(accounts.payable("bob")).isEqualTo(20_000);
    }

    @Test
    void aLostSettlementCanBeRepeatedUntilTransfersResume() throws Exception {
        accounts.put(Account.named("bob"));
        rig.credit("bob", 50_000);
        rig.backUp();
        settle(30_000);
        rig.restore();
        accounts.payTo("bob", to(1));
        rig.round();

        assertThat(settle(30_000)).isEqualTo(30_000);
        accounts.resume();
        assertThatThrownBy(() -> settle(30_001)).hasMessageContaining("has payout addresses");
        resumeAndPay();
        assertReceived(20_000);
    }

    @Test
    void aPaymentWithUnknownPayeesIsBookedUnderTheName() throws Exception {
        payAliceAtANewAddress();
        Hash256 txid = rig.wallet.transactions().get(0).txid();
        rig.wallet.payeesUnknown.add(txid);
        rig.restore();

        assertThat(rig.round().reason()).contains("ledger reconcile");
        HandPayments byHand = new HandPayments(rig.pipeline, Network.BITCOIN_REGTEST, rig.clock);
        String listed =
                accounts.get("alice").payout(NamedAccounts.COIN).payTo().get(0).address();
        assertThatThrownBy(() -> byHand.book(txid, Map.of(listed, 50_000L))).hasMessageContaining("alice=AMOUNT");
        byHand.book(txid, Map.of("alice", 50_000L));
        rig.runCommand(run -> run.ignoreSends(List.of(txid), "booked by hand"));
        resumeAndPay();

        assertReceived(0, 50_000);
    }

    private long settle(long total) {
        return accounts.apply(new SettlementAction("bob", total)).amount();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void transfersWaitForTheOperatorWhetherOrNotThePoolHasStarted(boolean hasStarted) throws Exception {
        accounts.payTo("alice", to(1));
        rig.credit("alice", 50_000);
        rig.credit(2, 20_000);
        rig.backUp();
        if (hasStarted) {
            rig.restore();
        } else {
            rig.restoreBackup(rig.backup);
        }
        accounts.pay();
        rig.reboot();
        accounts.pay();

        assertReceived(0, 20_000);
        assertThat(rig.run.status().reason()).contains("account resume");

        resumeAndPay();
        assertReceived(50_000, 20_000);
    }

    @Test
    void resumingAStoppedPoolIsNotUndoneByItsStart() throws Exception {
        accounts.payTo("alice", to(1));
        rig.credit("alice", 50_000);
        rig.backUp();
        rig.restoreBackup(rig.backup);
        accounts.resume();

        assertThat(rig.<Boolean>query(accounting -> accounting.restore().isMarked()))
                .isFalse();
        assertThat(rig.<Boolean>query(accounting -> accounting.restore().isUnreconciled()))
                .isTrue();
        accounts.pay();
        assertReceived(50_000);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aTransferThatIsUnpaidInTheBackupIsPaidOnceAndNotBeforeTheResumption(boolean wasPaid) throws Exception {
        accounts.payTo("alice", to(1));
        rig.credit("alice", 50_000);
        rig.publish(TransferRecord.of(rig.clock.epochMillis(), "alice", 1, Map.of(address(1), 50_000L)));
        rig.credit("alice", 5_000);
        rig.backUp();
        if (wasPaid) {
            accounts.pay();
        }
        rig.restore();
        book();
        accounts.pay();
        assertReceived(wasPaid ? 50_000 : 0);
        resumeAndPay();

        assertReceived(50_000);
        assertThat(accounts.payable("alice")).isEqualTo(5_000);
    }
}
