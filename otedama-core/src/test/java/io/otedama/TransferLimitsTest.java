package io.otedama;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Hash256;
import io.otedama.internal.TransferFees;
import io.otedama.spi.WalletSendRecord;
import io.otedama.testkit.FakeWallet;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A thief who has the wallet's keys pays its coins to a miner as the fees of transfers. */
class TransferLimitsTest extends WalletFixture {
    @ParameterizedTest
    @ValueSource(longs = {50_000, COIN})
    void anExorbitantFeeIsAnOutflow(long fee) {
        openWithSurplus();

        assertReported(consolidate(fee));
        assertThat(fees()).isEqualTo(4 * COIN);
    }

    @Test
    void soAreRepeatedTransfersThatMergeNothing() {
        openWithSurplus();
        for (int i = 0; i < 10; i++) {
            consolidate(FEE);
            wallet.mine(1);
        }
        assertQuiet();
        wallet.fund(COIN);
        consolidate(FEE);
        wallet.mine(1);
        start();
        assertQuiet();

        assertReported(consolidate(FEE));
    }

    @Test
    void aSmallWalletHasATenthOfTheBudgetForFees() {
        wallet.feeRate = 200_000;
        open();
        for (int i = 0; i < 9; i++) {
            consolidate(policy.maxFee() / 100);
            wallet.mine(1);
        }
        Hash256 last = consolidate(policy.maxFee() / 200);
        assertQuiet();
        wallet.bumpFee(last, policy.maxFee() / 200);
        wallet.fund(1);
        wallet.mine(1);
        assertQuiet();

        assertReported(consolidate(FEE));
    }

    @Test
    void aFloodOfFreeTransfersDoesNotRenewTheBudget() {
        wallet.feeRate = 2_000_000;
        open();
        consolidate(policy.maxFee() / 10);
        wallet.mine(1);
        assertQuiet();
        for (int i = 0; i < 1_000; i++) {
            Hash256 txid = Hash256.ofDisplay("%064x".formatted(i + 1));
            long now = rig.clock.epochMillis();
            rig.pool
                    .coins()
                    .get(0)
                    .accounting()
                    .gate()
                    .write(WalletSendRecord.classified(now, WalletSendRecord.Kind.TRANSFER, txid, 0, 0, now));
        }

        Hash256 next = consolidate(FEE);
        assertReported(next);

        book(FEE, next);
        wallet.mine(1);
        rig.advance(TransferFees.PERIOD);
        consolidate(FEE);
        assertQuiet();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 31})
    void aTransferThatReturnsAfterItsBudgetWasSpentIsAnOutflow(int daysLater) {
        wallet.feeRate = 2_000_000;
        open();
        long budget = policy.maxFee() / 10;
        Hash256 hidden = wallet.payLessFee(to(FakeWallet.RECEIVING_ADDRESS, COIN / 10), budget);
        assertQuiet();
        wallet.reorgOut(hidden, false);
        assertQuiet();
        wallet.payLessFee(to(FakeWallet.RECEIVING_ADDRESS, COIN / 10), budget);
        assertQuiet();
        rig.advance(Duration.ofDays(daysLater));

        wallet.broadcast(wallet.find(hidden).orElseThrow().raw(), hidden);

        assertReported(hidden);
        runPrintedBooking(fundsDetail());
        assertQuiet();
        assertThat(fees()).isEqualTo(4 * COIN - 2 * budget);
    }

    @Test
    void aFeeThatTheWalletCannotTellIsNotOrdinary() {
        open();
        rig.close();
        Hash256 txid = consolidate(COIN);
        wallet.onlyListed.add(txid);
        start();

        assertThat(issuesIn(6)).containsExactly(OUTFLOW);
        assertThat(warnings()).contains(txid.toString(), "cannot tell its fee");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aManualPaymentDoesNotHideTheUnlistedTransferThatItSpends(boolean isSeenUnbooked) {
        openWithSurplus();
        Hash256 theft = wallet.spendAll(COIN);
        wallet.unlisted.add(theft);
        wallet.mine(1);
        Hash256 payment = wallet.spendAll(FEE, to(ALICE, COIN));
        if (isSeenUnbooked) {
            assertThat(issuesIn(6)).contains("PAYMENTS_UNBOOKED");
            payouts().ignoreSends(List.of(payment), "a gift").join();
        } else {
            treasury().bookPayment(payment, Map.of("alice", COIN), 0);
        }

        assertReported(theft);
    }
}
