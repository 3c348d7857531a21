package io.otedama.accounting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.OfflineStatements;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.coin.OfflineReplay;
import io.otedama.coin.ReversalPlan;
import io.otedama.coin.UnpaidCredits;
import io.otedama.ledger.BlockBook;
import io.otedama.ledger.Bucket;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.EntryKind;
import io.otedama.spi.PaymentIntentRecord.Input;
import io.otedama.spi.PaymentIntentRecord.Output;
import io.otedama.spi.PaymentStatusRecord;
import io.otedama.spi.ReversalRecord;
import io.otedama.spi.ReversalRecord.Credit;
import io.otedama.spi.Statement;
import io.otedama.testkit.Tags;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests blocks that leave the chain after maturing, and how statements show them. */
class ReversalTest {
    private static final long VALUE = 1_000;
    private static final Hash256 FIRST = AccountingRig.hash(1);
    private static final Hash256 SECOND = AccountingRig.hash(2);
    private static final Hash256 THIRD = AccountingRig.hash(3);

    private final AccountingRig rig = new AccountingRig();
    private long payments;

    @BeforeEach
    void setUpPoolWithTenPercentFee() {
        rig.changeTerms("prop:fee=1000");
        rig.job(0x1d00ffff, VALUE);
    }

    /** Mines a block of which Alice gets 600, Bob 300 and the pool 100. */
    private void mine(Hash256 block, Status last) {
        rig.share("alice", 2);
        rig.blockShare("bob", BigInteger.ONE, block);
        List.of(Status.FOUND, Status.IN_CHAIN, last).forEach(status -> recordStatus(block, status));
    }

    private void recordStatus(Hash256 block, Status status) {
        rig.block(status, block, "bob", VALUE);
    }

    private void pay(String miner, long amount) {
        Hash256 txid = AccountingRig.hash(100 + ++payments);
        rig.intent(
                payments,
                txid,
                0,
                List.of(new Input(txid, 0)),
                List.of(new Output(rig.account(miner), amount, amount)));
        rig.payment(payments, PaymentStatusRecord.Status.CONFIRMED, txid);
    }

    private List<Credit> unpaid(Hash256 block) {
        return plan(block).credits();
    }

    private ReversalPlan plan(Hash256 block) {
        return UnpaidCredits.of(new OfflineReplay(rig.journal, null), block, Network.BITCOIN_REGTEST);
    }

    private void reverse(Hash256 block) {
        records(block).forEach(rig::append);
    }

    private List<ReversalRecord> records(Hash256 block) {
        return plan(block).records(1_800_000_000_000L, "reorg");
    }

    private List<Long> payable() {
        return Stream.of("alice", "bob", "pool:fee")
                .map(name -> rig.balance(name, Bucket.PAYABLE))
                .toList();
    }

    private Statement statement(String account) {
        return OfflineStatements.replay(rig.journal, null, account, 0, Long.MAX_VALUE, sequence -> {})
                .orElseThrow();
    }

    @AfterEach
    void checkStatementsAndSnapshot() {
        for (String account : List.of("alice", "bob", "pool:fee")) {
            assertThat(statement(account).opening()).as(account).isZero();
            assertThat(statement(account).closing()).isEqualTo(rig.balance(account, Bucket.PAYABLE));
        }
        assertThat(rig.restored(rig.accounting.state()).state())
                .isEqualTo(rig.replayed().state());
    }

    @Test
    void lostBlockChangesStatusButNoBalance() {
        mine(FIRST, Status.MATURE);
        recordStatus(FIRST, Status.LOST);

        assertThat(rig.accounting.blocks().hasStatus(FIRST, Status.LOST)).isTrue();
        assertThat(rig.accounting.blocks().earned()).isZero();
        assertThat(rig.accounting.creditedBlocks()).hasSize(1);
        assertThat(payable()).containsExactly(600L, 300L, 100L);
    }

    @Test
    void minerAlreadyPaidForLostBlockKeepsLaterEarnings() {
        mine(FIRST, Status.MATURE);
        pay("alice", 600);
        pay("bob", 100);
        mine(SECOND, Status.MATURE);
        recordStatus(FIRST, Status.LOST);

        reverse(FIRST);

        assertThat(payable()).containsExactly(600L, 300L, 100L - 700);
        assertThat(rig.accounting.creditedBlocks())
                .extracting(BlockBook.Entry::hash)
                .containsExactly(SECOND);
        assertThat(statement("bob").corrections()).isEqualTo(-200);
        assertThat(unpaid(FIRST)).isEmpty();
    }

    @Test
    void reversingAnEarlierBlockDoesNotMakeALaterOneLookUnpaid() {
        mine(FIRST, Status.MATURE);
        mine(SECOND, Status.MATURE);
        recordStatus(FIRST, Status.LOST);
        reverse(FIRST);
        pay("alice", 600);
        mine(THIRD, Status.MATURE);
        recordStatus(SECOND, Status.LOST);

        reverse(SECOND);

        assertThat(payable()).containsExactly(600L, 300L, 100L - 600);
    }

    @Test
    void lostBlockThatReturnsIsCreditedOnce() {
        mine(FIRST, Status.MATURE);
        for (boolean isReversed : List.of(false, true)) {
            recordStatus(FIRST, Status.LOST);
            if (isReversed) {
                reverse(FIRST);
                assertThat(payable()).containsOnly(0L);
            }
            recordStatus(FIRST, Status.MATURE);
            assertThat(payable()).containsExactly(600L, 300L, 100L);
        }
    }

    @Test
    void lateOrRepeatedReversalDeductsNothingMore() {
        mine(FIRST, Status.MATURE);
        recordStatus(FIRST, Status.LOST);
        List<Credit> planned = unpaid(FIRST);
        recordStatus(FIRST, Status.MATURE);
        rig.append(ReversalRecord.of(0, FIRST, planned, "the block is back"));
        assertThat(rig.accounting.isRefused(rig.accounting.lastSequence())).isTrue();

        recordStatus(FIRST, Status.LOST);
        pay("alice", 500);
        rig.append(ReversalRecord.of(0, FIRST, planned, "a payment came first"));
        rig.append(ReversalRecord.of(0, FIRST, planned, "repeated"));

        assertThat(payable()).containsExactly(0L, 0L, -500L);
    }

    /** The usual case: the payment spent the lost block's reward, so it never reaches the miner. */
    @Test
    void paymentInvalidatedByReorgMustBeCancelledFirst() {
        mine(FIRST, Status.MATURE);
        pay("alice", 600);
        recordStatus(FIRST, Status.LOST);
        Hash256 txid = AccountingRig.hash(101);
        rig.payment(1, PaymentStatusRecord.Status.UNDONE, txid);
        rig.payment(1, PaymentStatusRecord.Status.CONFLICTED, txid);
        assertThatThrownBy(() -> unpaid(FIRST)).hasMessageContaining("payout cancel 1");

        rig.payment(1, PaymentStatusRecord.Status.CANCELLED, txid);
        reverse(FIRST);

        assertThat(payable()).containsOnly(0L);
    }

    /** A daemon may keep a transaction in its mempool although its input is gone, so no conflict is reported. */
    @Test
    void reversalWaitsUntilAPendingPaymentIsFinalOrCancelled() {
        mine(FIRST, Status.MATURE);
        pay("alice", 600);
        recordStatus(FIRST, Status.LOST);
        Hash256 txid = AccountingRig.hash(101);
        rig.payment(1, PaymentStatusRecord.Status.UNDONE, txid);
        assertThatThrownBy(() -> unpaid(FIRST)).hasMessageContaining("payment 1 to its miners is not final");

        rig.payment(1, PaymentStatusRecord.Status.CONFIRMED, txid);
        reverse(FIRST);

        assertThat(payable()).containsExactly(0L, 0L, -600L);
    }

    /** This happens after a restore, when a recorded payment paid for work that the backup lacks. */
    @Test
    void overpaymentIsShownAsCorrectionNotFee() {
        mine(FIRST, Status.MATURE);
        Hash256 txid = AccountingRig.hash(101);
        rig.intent(1, txid, 7, List.of(new Input(txid, 0)), List.of(new Output(rig.account("alice"), 600, 900)));
        rig.payment(1, PaymentStatusRecord.Status.CONFIRMED, txid);

        assertThat(List.of(statement("alice").corrections(), statement("alice").payments()))
                .containsExactly(300L, -900L);
        assertThat(List.of(
                        statement("pool:fee").corrections(),
                        statement("pool:fee").payments()))
                .containsExactly(-300L, -7L);

        rig.payment(1, PaymentStatusRecord.Status.UNDONE, txid);
        rig.payment(1, PaymentStatusRecord.Status.CANCELLED, txid);
        assertThat(List.of(statement("alice").corrections(), statement("alice").payments()))
                .containsOnly(0L);
    }

    @Test
    void orphanAppearsOnStatementWithoutChangingBalance() {
        mine(FIRST, Status.ORPHANED);

        assertThat(statement("alice").lines()).singleElement().satisfies(line -> {
            assertThat(line.event().kind()).isEqualTo(EntryKind.ORPHAN);
            assertThat(line.amount()).isEqualTo(-600);
            assertThat(line.change()).isZero();
        });
    }

    @Test
    void releasedJournalFormatKeepsItsStateFormatUntilNextStart() {
        mine(FIRST, Status.MATURE);
        AccountingRig released = AccountingRig.ofFormat(4);
        byte[] state = released.accounting.state();
        assertThat(released.accounting.stateFormat()).isEqualTo(6);
        assertThat(released.accounting.takesReversals()).isFalse();

        released.start();

        assertThat(released.restored(state).stateFormat()).isEqualTo(LedgerRules.NEWEST);
    }

    /** The coinbase pays Alice 100 of her older balance of 600, and Bob his 300 of this block. */
    private void mineWithPayingCoinbase(Hash256 block) {
        rig.split(1, VALUE, 0, Map.of("bob", 300L), Map.of("alice", 100L));
        rig.share("alice", 2);
        rig.blockShare("bob", BigInteger.ONE, block);
        List.of(Status.FOUND, Status.IN_CHAIN, Status.MATURE)
                .forEach(status -> rig.block(status, block, "bob", VALUE, 1));
    }

    private List<Long> paid() {
        return List.of(rig.balance("alice", Bucket.PAID), rig.balance("bob", Bucket.PAID));
    }

    @Test
    void olderBalancePaidByLostCoinbaseIsOwedAgain() {
        mine(FIRST, Status.MATURE);
        Map<String, Long> before = rig.balances();
        mineWithPayingCoinbase(SECOND);
        Map<String, Long> mature = rig.balances();
        assertThat(paid()).containsExactly(100L, 300L);

        recordStatus(SECOND, Status.LOST);
        reverse(SECOND);

        assertThat(payable()).containsExactly(600L, 300L, 100L);
        assertThat(rig.balances()).isEqualTo(before);
        assertThat(statement("alice").payments()).isZero();
        assertThat(records(SECOND)).as("a repeat").isEmpty();

        recordStatus(SECOND, Status.MATURE);
        assertThat(rig.balances()).isEqualTo(mature);
    }

    @Test
    void balancePaidAgainBeforeBlockReturnsBecomesAdvance() {
        mine(FIRST, Status.MATURE);
        mineWithPayingCoinbase(SECOND);
        recordStatus(SECOND, Status.LOST);
        reverse(SECOND);
        pay("alice", 600);

        recordStatus(SECOND, Status.MATURE);

        assertThat(payable()).as("her credit for the block repays it").containsExactly(500L, 300L, 200L);
        assertThat(paid()).containsExactly(700L, 300L);
    }

    /** A lost block that is still credited suspends payouts. */
    @Test
    @Tag(Tags.SLOW)
    void anInterruptedReversalLeavesTheBlockUndecided() {
        int miners = ReversalRecord.MAX_CREDITS + 10;
        IntStream.range(0, miners).forEach(miner -> rig.share("miner" + miner, 1));
        rig.share("alice", 1);
        rig.blockShare("bob", BigInteger.ONE, FIRST);
        List.of(Status.FOUND, Status.MATURE, Status.LOST).forEach(status -> rig.block(status, FIRST, "bob", 1_000_000));

        rig.append(records(FIRST).get(0));
        for (Accounting ledger : List.of(rig.accounting, rig.restored(rig.accounting.state()))) {
            assertThat(ledger.creditedBlocks()).hasSize(1);
            assertThat(ledger.decidedLosses()).isEmpty();
        }

        reverse(FIRST);
        assertThat(rig.accounting.decidedLosses()).containsExactly(FIRST);
        assertThat(rig.balance("chain", Bucket.PAYABLE)).isZero();
    }
}
