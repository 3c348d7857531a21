package io.otedama.payment;

import static io.otedama.payment.NamedAccounts.address;
import static io.otedama.payment.NamedAccounts.split;
import static io.otedama.payment.NamedAccounts.to;
import static io.otedama.payment.PayoutRig.BITS;
import static io.otedama.payment.PayoutRig.SUBSIDY;
import static io.otedama.payment.PayoutRig.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.Correction;
import io.otedama.Reversal;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Sha256d;
import io.otedama.chain.ShareTarget;
import io.otedama.operator.CorrectionAction;
import io.otedama.operator.ReversalAction;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.ConfigRecord;
import io.otedama.spi.ShareRecord;
import io.otedama.spi.WorkerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A block is lost after the named account that found it has transferred its credit. */
@Timeout(60)
class ReversedTransfersTest {
    private static final Hash256 BLOCK = Sha256d.of(new byte[] {42});

    private final PayoutRig rig = new PayoutRig(PayoutRig.POLICY.withDust(546));
    private final NamedAccounts accounts = new NamedAccounts(rig);

    @BeforeEach
    void findBlock() throws Exception {
        rig.bootWithNewestRules();
        rig.publish(new ConfigRecord().encodeKeeping(bytes(), now(), "prop", "", 0, 0, ""));
        accounts.payTo("alice", to(1));
        rig.publish(new WorkerRecord().encode(bytes(), now(), 1, "alice", "alice"));
        rig.job(1);
        ShareTarget target = ShareTarget.of(Difficulty.ONE, 1);
        rig.publish(new ShareRecord().encode(bytes(), now(), 1, 1, 0, new byte[Hash256.BYTES], target, BITS));
        block(Status.FOUND);
        block(Status.IN_CHAIN);
        block(Status.MATURE);
        rig.wallet.fund(2 * SUBSIDY);
    }

    @AfterEach
    void close() {
        try (rig) {
            accounts.assertReplays();
        }
    }

    @Test
    void aPendingPaymentOfTheTransferIsResolvedFirst() throws Exception {
        rig.dueRound();
        block(Status.LOST);

        assertThatThrownBy(this::reverse).hasMessageContaining("cannot be reversed yet: payment 1");

        rig.wallet.mine(3);
        rig.round();
        assertThat(reverse().alreadyPaid()).isEqualTo(SUBSIDY);
    }

    @Test
    void aPendingPaymentOfAnotherAccountAtTheSameAddressIsNoObstacle() throws Exception {
        accounts.hold("alice", true);
        accounts.payTo("bob", to(1));
        rig.credit("bob", 50_000);
        rig.dueRound();
        block(Status.LOST);

        assertThat(reverse().reversed()).isEqualTo(SUBSIDY);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aTransferWhosePaymentWasCancelledIsTakenBack(boolean isReturnedFirst) throws Exception {
        accounts.pay();
        Hash256 txid = rig.wallet.transactions().get(0).txid();
        rig.wallet.reorgOut(txid, true);
        rig.wallet.abandoned.add(txid);
        rig.wallet.mine(3);
        block(Status.LOST);
        rig.round();
        assertThatThrownBy(this::reverse).hasMessageContaining("payout cancel 1");

        rig.runCommand(run -> run.cancel(1));
        if (isReturnedFirst) {
            accounts.apply(new CorrectionAction(new Correction(address(1), "alice", null, "lost")));
        }

        assertThat(reverse().reversed()).isEqualTo(SUBSIDY);
        assertThat(accounts.payable("alice")).isZero();
        assertThat(accounts.payable(address(1))).isZero();
    }

    @Test
    void aReversalOfReturnedMoneyDoesNotSkewTheSplitOfLaterEarnings() throws Exception {
        accounts.payTo("alice", split(1, 9_000, 2));
        rig.clock.advance(NamedAccounts.DELAY);
        accounts.hold(address(1), true);
        accounts.pay();
        block(Status.LOST);
        assertThat(reverse().alreadyPaid()).isEqualTo(SUBSIDY / 10);
        accounts.hold(address(1), false);

        rig.credit("alice", 1_000_000);
        accounts.pay();

        assertThat(rig.received(1)).isEqualTo(900_000);
        assertThat(rig.received(2)).isEqualTo(SUBSIDY / 10 + 100_000);
    }

    @ParameterizedTest
    @CsvSource({"0, false", "20000, false", "100000, false", "0, true", "20000, true", "100000, true"})
    void aBlockThatReturnsCompletesItsSplit(long earnedSince, boolean isPaidMeanwhile) throws Exception {
        accounts.payTo("alice", split(1, 9_000, 2));
        rig.clock.advance(NamedAccounts.DELAY);
        accounts.hold(address(1), true);
        accounts.pay();
        if (earnedSince > 0) {
            rig.credit("alice", earnedSince);
        }
        block(Status.LOST);
        reverse();
        accounts.hold(address(1), false);
        if (isPaidMeanwhile) {
            accounts.pay();
        }
        rig.pruneJournal();

        block(Status.MATURE);
        accounts.pay();

        assertThat(rig.received(1)).isEqualTo((SUBSIDY + earnedSince) * 9 / 10);
        assertThat(rig.received(2)).isEqualTo((SUBSIDY + earnedSince) / 10);
    }

    @Test
    void otherMoneyAtTheSameAddressStaysOwed() throws Exception {
        accounts.hold(address(1), true);
        accounts.payTo("bob", to(1));
        rig.credit("alice", 20_000);
        rig.credit("bob", 30_000);
        rig.credit(1, 40_000);
        accounts.pay();
        block(Status.LOST);

        assertThat(reverse().reversed()).isEqualTo(SUBSIDY);
        accounts.hold(address(1), false);
        accounts.pay();
        assertThat(rig.received(1)).isEqualTo(90_000);

        block(Status.MATURE);
        accounts.pay();
        assertThat(rig.received(1)).isEqualTo(90_000 + SUBSIDY);
    }

    @Test
    void aTransferOfLaterEarningsStaysAtItsAddress() throws Exception {
        accounts.pay();
        accounts.hold(address(1), true);
        rig.credit("alice", 20_000);
        accounts.pay();
        block(Status.LOST);

        assertThat(reverse().alreadyPaid()).isEqualTo(SUBSIDY);
        assertThat(accounts.payable(address(1))).isEqualTo(20_000);
    }

    private Reversal.Report reverse() {
        return accounts.apply(new ReversalAction(new Reversal(BLOCK, "lost")));
    }

    private void block(Status status) throws Exception {
        rig.publish(new BlockRecord().encode(bytes(), now(), status, 1, BLOCK, 1, 1, 1, SUBSIDY, 0));
    }

    private long now() {
        return rig.clock.epochMillis();
    }
}
