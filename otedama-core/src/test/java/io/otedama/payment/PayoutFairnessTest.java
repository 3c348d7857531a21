package io.otedama.payment;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.ledger.Bucket;
import io.otedama.payment.PayoutStatus.State;
import io.otedama.spi.TransactionPlan.FeePayer;
import io.otedama.testkit.FakeAddresses;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * No miner waits forever because of its account ID or the size of its balance. The wallet has ten UTXOs of a million
 * base units each.
 */
@Timeout(120)
class PayoutFairnessTest {
    private static final long MAX_FEE = 100_000;

    private PayoutRig rig;

    @AfterEach
    void close() {
        rig.close();
    }

    private void open(FeePayer payer, int maxOutputs) {
        rig = new PayoutRig(PayoutRig.POLICY
                .withFee(PayoutRig.POLICY.feeRate(), payer, MAX_FEE)
                .withMaxOutputs(maxOutputs));
    }

    private List<Long> received(int miners) {
        return IntStream.rangeClosed(1, miners).mapToObj(rig::received).toList();
    }

    /** Ten UTXOs allow ten payments in each run, and fourteen miners are due every time. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void minersMissedByOneRunArePaidFirstInNext(boolean restarts) throws Exception {
        open(FeePayer.WALLET, 1);
        rig.bootWithNewestRules();
        for (int run = 1; run <= 3; run++) {
            List<Long> before = received(14);
            for (int miner = 1; miner <= 14; miner++) {
                rig.credit(miner, 20_000);
            }
            assertThat(rig.dueRound().state()).isEqualTo(State.RETRYING);
            for (int miner = 1; miner <= 14 && run > 1; miner++) {
                if (before.get(miner - 1) < (run - 1) * 20_000L) {
                    assertThat(rig.received(miner))
                            .as("miner %s in run %s", miner, run)
                            .isEqualTo(run * 20_000L);
                }
            }
            rig.wallet.mine(3);
            if (restarts) {
                rig.reboot();
            }
        }
    }

    /**
     * Under the first accounting rules the ledger remembers no finished payment, as if its payment history had
     * overflowed.
     */
    @Test
    void waitingOrderOutlastsLedgersPaymentHistory() throws Exception {
        open(FeePayer.WALLET, 1);
        for (int run = 1; run <= 3; run++) {
            for (int miner = 1; miner <= 30; miner++) {
                rig.credit(miner, 20_000);
            }
            rig.dueRound();
            rig.wallet.mine(3);
        }
        assertThat(received(30)).doesNotContain(0L);
    }

    /** A pool without a fee is always short by its transaction fees. */
    @Test
    void aMissingFeeIsWithheldFromTheLargestAmountAndStaysOwed() throws Exception {
        open(FeePayer.WALLET, 100);
        rig.wallet.sweep();
        rig.wallet.fund(10_000_000);
        rig.credit(1, 1_000_000);
        rig.credit(2, 9_000_000);

        assertThat(rig.dueRound().state()).isEqualTo(State.IDLE);

        long fee = rig.pendingTransaction().fee();
        assertThat(received(2)).containsExactly(1_000_000L, 9_000_000 - fee);
        assertThat(rig.balance(2, Bucket.PAYABLE)).isEqualTo(fee);
    }

    @Test
    void aShortfallDoesNotAlwaysFallOnTheLargestBalance() throws Exception {
        open(FeePayer.WALLET, 100);
        rig.credit(1, 1_000_000);
        rig.credit(2, 9_500_000);
        rig.dueRound();
        assertThat(received(2)).containsExactly(1_000_000L, 0L);

        rig.wallet.mine(3);
        rig.wallet.fund(10_000_000);
        rig.credit(1, 1_000_000);
        rig.credit(2, 9_000_000);
        rig.dueRound();

        assertThat(received(2)).containsExactly(1_000_000L, 18_500_000L);
    }

    @Test
    void longestWaitingMinerDoesNotBlockOthersWhenOnlyFeeIsUncovered() throws Exception {
        open(FeePayer.WALLET, 100);
        rig.credit(1, 10_500_000);
        rig.dueRound();
        rig.wallet.fund(500_000);
        rig.credit(2, 500_000);
        rig.dueRound();

        assertThat(rig.received(2)).isEqualTo(500_000);
    }

    @ParameterizedTest
    @EnumSource(FeePayer.class)
    void balanceAboveWalletFundsIsPaidPartiallyFromSecondRun(FeePayer payer) throws Exception {
        open(payer, 100);
        rig.credit(1, 12_000_000);
        rig.dueRound();
        assertThat(rig.received(1)).isZero();

        assertThat(rig.dueRound().reason()).contains("insufficient funds");
        long fee = rig.pendingTransaction().fee();
        assertThat(10_000_000 - rig.received(1))
                .as("this wallet underestimates its fee")
                .isBetween(fee, 2 * fee);

        rig.wallet.mine(3);
        rig.wallet.fund(3_000_000);
        assertThat(rig.round().state()).isEqualTo(State.IDLE);
        rig.settle(1);
    }

    @ParameterizedTest
    @EnumSource(FeePayer.class)
    void aBalanceThatNeedsTooManyInputsIsPaidInParts(FeePayer payer) throws Exception {
        open(payer, 100);
        rig.wallet.maxInputs = 2;
        rig.credit(1, 7_000_001);
        rig.credit(2, 50_000);

        PayoutStatus status = rig.dueRound();

        assertThat(status.state()).isEqualTo(State.IDLE);
        assertThat(status.reason()).isEmpty();
        assertThat(rig.run.lastMade().total()).isEqualTo(7_050_001);
        assertThat(rig.run.lastMade().payees()).isEqualTo(2);
        assertThat(rig.run.lastMade().batches().get(1).payees().get(0).address())
                .as("the others do not wait for all the parts")
                .isEqualTo(FakeAddresses.of(2));
        rig.settle(2);
    }

    @Test
    void theRestOfABalanceIsPaidInTheSameRunOnceTheChangeIsSpendable() throws Exception {
        open(FeePayer.WALLET, 100);
        rig.wallet.maxInputs = 3;
        rig.credit(1, 9_000_000);
        assertThat(rig.dueRound().state()).isEqualTo(State.RETRYING);
        assertThat(rig.received(1)).isBetween(1L, 8_999_999L);

        for (int round = 0; rig.run.status().completedRuns() == 0; round++) {
            assertThat(round).as(rig.run.status().toString()).isLessThan(5);
            rig.wallet.mine(3);
            rig.round();
        }

        assertThat(rig.received(1)).isEqualTo(9_000_000);
        rig.settle(1);
    }

    @Test
    void payoutFailsWithWalletErrorIfEvenPartialPaymentIsTooLarge() throws Exception {
        open(FeePayer.WALLET, 100);
        rig.wallet.maxInputs = 0;
        rig.credit(1, 7_000_000);

        assertThat(rig.dueRound().reason()).contains("too many inputs");
        assertThat(rig.balance(1, Bucket.PAYABLE)).isEqualTo(7_000_000);
    }
}
