package io.otedama;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Hash256;
import io.otedama.payment.PayoutStatus.State;
import io.otedama.pipeline.BooksGate;
import io.otedama.spi.EarningsRecord;
import io.otedama.spi.ReceiptRecord;
import io.otedama.spi.TransactionPlan.FeePayer;
import io.otedama.spi.WalletReceipt;
import io.otedama.testkit.FakeAddresses;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A pool that has little or no income from which to pay transaction fees. */
class FeeOverdraftTest extends WalletFixture {
    @Test
    void withoutFeeIncomeOnlyTheRealFeesAreWithheld() {
        open(0, 0);
        consolidate(FEE);
        wallet.mine(1);
        assertQuiet();
        assertThat(fundsDetail()).contains("overdrawn by 0.00001800 BTC");
        book(FEE);
        assertThat(fees()).isEqualTo(-FEE);

        assertThat(payouts().runNow().join().state()).isEqualTo(State.IDLE);

        long payoutFee =
                wallet.find(wallet.transactions().get(1).txid()).orElseThrow().fee();
        assertThat(6 * COIN - FEE - received()).isBetween(payoutFee, 2 * payoutFee);
    }

    @ParameterizedTest
    @EnumSource(FeePayer.class)
    void withoutFeeIncomeAConsolidationNeedsNoCommand(FeePayer payer) {
        policy = policy.withFeePayer(payer);
        wallet.feeRate = 300_000;
        open(0, 0);
        consolidate(200_000);

        for (int run = 0; run < 2; run++) {
            wallet.mine(6);
            assertThat(payouts().runNow().join().state()).isEqualTo(State.IDLE);
            assertQuiet();
        }

        assertThat(received()).isBetween(6 * COIN - 210_000, 6 * COIN - 200_000);
        assertThat(treasury().finances().join().payable()).isGreaterThanOrEqualTo(200_000);
    }

    @Test
    void anOverdraftHidesNoMissingSatoshi() {
        open(0, 0);
        consolidate(FEE);
        wallet.mine(1);
        assertQuiet();
        wallet.sweep();
        wallet.fund(6 * COIN - FEE - 1);

        assertThat(issuesIn(6)).containsExactly("FUNDS_SHORTFALL");
    }

    @Test
    void anOverdraftOfMoreThanHalfAMinimumPayoutIsAShortfall() {
        policy = policy.withThreshold(2 * FEE);
        open(0, 0);
        consolidate(FEE);
        wallet.mine(1);
        assertQuiet();
        consolidate(1);

        assertThat(issuesIn(6)).containsExactly("FUNDS_SHORTFALL");
    }

    @Test
    void anUnassignedPaymentIsNotWithdrawable() {
        open();
        long before = treasury().withdrawable().join();

        receiveUnassigned(COIN);

        assertThat(treasury().withdrawable().join()).isEqualTo(before);
    }

    @Test
    void anUnassignedPaymentCoversAnOverdraftOnlyUpToItsAmount() {
        policy = policy.withThreshold(2 * FEE);
        open(0, 0);
        consolidate(3 * FEE);
        wallet.mine(1);
        assertThat(issuesIn(6)).containsExactly("FUNDS_SHORTFALL");

        receiveUnassigned(FEE);
        assertThat(issuesIn(6)).containsExactly("FUNDS_SHORTFALL");

        receiveUnassigned(COIN);
        assertThat(issuesIn(12)).isEmpty();
        assertThat(rig.pool.health().troubles()).anyMatch(issue -> issue.code().equals("UNPAYABLE_UNASSIGNED"));
        assertThat(fees()).isEqualTo(-3 * FEE);
        assertThat(treasury().withdrawable().join()).isZero();
    }

    @Test
    void anUnassignedPaymentHidesNoMissingSatoshi() {
        open(0, 0);
        consolidate(FEE);
        wallet.mine(1);
        receiveUnassigned(COIN);
        assertQuiet();
        wallet.sweep();
        wallet.fund(7 * COIN - FEE - 1);

        assertThat(issuesIn(6)).containsExactly(OUTFLOW);
    }

    /** An upstream pays an amount that matches no work. */
    private void receiveUnassigned(long amount) {
        String paysTo = FakeAddresses.of(8);
        Hash256 txid = RestoreRig.hash((int) amount);
        long now = rig.clock.epochMillis();
        BooksGate gate = rig.pool.coins().get(0).accounting().gate();
        wallet.fund(amount);
        gate.write(EarningsRecord.of(now, 1, paysTo, "daily", 100));
        gate.write(ReceiptRecord.of(now, new WalletReceipt(txid, paysTo, amount, txid, 1, now, false, 100)));
    }

    @Test
    void aBookingDoesNotLowerWhatIsWithdrawableAgain() {
        open();
        assertReported(send(COIN - FEE));
        long before = treasury().withdrawable().join();

        book(COIN);

        assertThat(treasury().withdrawable().join()).isPositive().isEqualTo(before);
    }

    @Test
    void whatIsWithdrawableLeavesEnoughForThePayout() {
        open();
        long amount = treasury().withdrawable().join();
        assertThat(amount).isEqualTo(4 * COIN - 100_000);

        assertReported(send(amount - FEE));
        assertThat(treasury().withdrawable().join()).isZero();
        book(amount);

        assertPays();
        assertQuiet();
    }

    @Test
    void aBookedOverpaymentIsNotKeptBackLikeAFee() {
        open();
        Hash256 txid = wallet.spendAll(FEE, to(ALICE, 7 * COIN));
        wallet.mine(6);
        payouts().bookSends(List.of(txid), List.of()).join();
        assertQuiet();

        assertThat(fees()).isEqualTo(3 * COIN - FEE);
        assertThat(treasury().withdrawable().join()).isEqualTo(fees() - FEE - 100_000);
    }

    @Test
    void theNextFeeIncomeRepaysWhatWasWithheld() {
        open(0, 0);
        consolidate(FEE);
        wallet.mine(1);
        payouts().runNow().join();
        wallet.mine(6);
        assertQuiet();
        assertThat(received()).isLessThan(6 * COIN - FEE);

        wallet.fund(2 * COIN);
        rig.credit("alice", COIN);
        rig.credit("pool:fee", COIN);
        payouts().runNow().join();

        assertThat(received()).isEqualTo(7 * COIN);
    }
}
