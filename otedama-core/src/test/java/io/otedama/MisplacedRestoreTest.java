package io.otedama;

import static io.otedama.RestoreRig.ALICE;
import static io.otedama.RestoreRig.BOUNDARY;
import static io.otedama.RestoreRig.COIN;
import static io.otedama.RestoreRig.POOL;
import static io.otedama.RestoreRig.hash;
import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.Reconciliation.Attribution;
import io.otedama.Reconciliation.Kind;
import io.otedama.Reconciliation.TransactionEdit;
import io.otedama.account.Payout;
import io.otedama.chain.Hash256;
import io.otedama.ledger.HistoryGap;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.RegionNoteRecord;
import io.otedama.testkit.FakeAddresses;
import io.otedama.testkit.Tags;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A restore is opened after the copy has run, or on a node that lacks the last blocks. The lost payments still cover what they paid. */
@Tag(Tags.SLOW)
class MisplacedRestoreTest {
    private final RestoreRig rig = new RestoreRig();

    @BeforeEach
    void oweOneCoin() {
        rig.scheme = "pplns:fee=0,underfull=scale";
        rig.wallet.reportsHeights = true;
        rig.wallet.mine(BOUNDARY);
        rig.start();
        rig.mine(ALICE, 1);
        rig.credit(ALICE, COIN);
    }

    @AfterEach
    void replaysAndCloses() {
        try (rig) {
            rig.assertReplays();
        }
    }

    private void losePayoutOfFourCoins() {
        rig.backUp();
        rig.credit(ALICE, 3 * COIN);
        rig.wallet.fund(COIN);
        rig.pay();
        rig.height += 10;
    }

    private void earnTenCoins() {
        rig.setConfirmations(hash(1), 150);
        rig.matureBlock(hash(1), rig.height + 1, 1, 10 * COIN);
        rig.wallet.fund(10 * COIN);
        rig.height += 150;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void earningsBeforeALateMarkingOrASecondRestoreStayOwed(boolean wasMarked) {
        losePayoutOfFourCoins();
        rig.putBackCopy(wasMarked);
        rig.start();
        earnTenCoins();
        rig.mark();

        rig.approve(rig.sheet());

        assertThat(rig.payable(ALICE)).isEqualTo(10 * COIN);
    }

    @Test
    void thePeriodOfALateMarkedCopyBeginsBeforeItsFirstStart() {
        long copiedMillis = rig.now();
        losePayoutOfFourCoins();
        rig.putBackCopy(false);
        rig.start();
        rig.pool.pool.payouts().orElseThrow().refresh().join();
        rig.pool.clock.advance(Duration.ofMinutes(1));
        rig.mark();

        assertThat(rig.sheet().fromMillis()).isLessThanOrEqualTo(copiedMillis);
        // Address requests are cancelled if they were pending at the start of this period.
        HistoryGap gap = rig.gate().ask(ledger -> ledger.restores().openGap().orElseThrow());
        assertThat(gap.fromMillis()).isLessThanOrEqualTo(copiedMillis);
    }

    @Test
    void aSendOfOtherPeoplesCoinsIsNoWithdrawal() {
        rig.backUp();
        rig.wallet.fund(2 * COIN);
        rig.wallet.spendAll(-COIN, new PaymentOutput(RestoreRig.script(FakeAddresses.of(77)), COIN));
        rig.wallet.mine(1);
        rig.height += 10;
        rig.restore();

        assertThat(rig.sheet().transactions())
                .extracting(Reconciliation.Transaction::kind)
                .containsExactly(Kind.IGNORE);
    }

    @Test
    void theyCoverABalanceThatTheUnmarkedCopyHasPaidAgain() {
        losePayoutOfFourCoins();
        rig.wallet.transactions().forEach(sent -> rig.wallet.forgotten.add(sent.txid()));
        rig.putBackCopy(false);
        rig.start();
        rig.treasury().bookPayment(hash(2), Map.of(ALICE, COIN), 0);
        earnTenCoins();
        rig.wallet.forgotten.clear();
        rig.mark();

        rig.approve(rig.sheet());

        assertThat(rig.payable(ALICE)).isEqualTo(9 * COIN);
    }

    @Test
    void aRegionalBlockAboveTheTipOfAnIsolatedNodeIsNotPaidAgain() {
        backUpWithRegionsAndStop();
        Hash256 txid = losePaymentAfterRegionalBlock(11 * COIN);

        rig.approve(rig.sheet(asPayment(txid)));

        assertThat(List.of(rig.payable(ALICE), rig.payable(RestoreRig.FEE))).containsOnly(0L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theTotalsOfASharedAddressDoNotShowThatAnAccountWasPaidEarly(boolean isRestoredAgain) {
        rig.register("ann", Payout.to(ALICE));
        rig.credit("ann", 2 * COIN);
        backUpWithRegionsAndStop();
        Hash256 first = rig.send(ALICE, 3 * COIN, 0);
        Hash256 second = losePaymentAfterRegionalBlock(10 * COIN);
        if (isRestoredAgain) {
            rig.height += 200;
            rig.mark();
        }

        rig.approve(rig.sheet(
                asPayment(first),
                asPayment(second),
                new Attribution(ALICE, "ann", 2 * COIN),
                new Attribution(ALICE, ALICE, 11 * COIN)));

        assertThat(List.of(rig.payable(ALICE), rig.payable("ann"), rig.payable(RestoreRig.FEE)))
                .containsOnly(0L);
    }

    private void backUpWithRegionsAndStop() {
        rig.gate()
                .write(RegionNoteRecord.of(rig.now(), RegionNoteRecord.Kind.ADDRESS, POOL, RegionNoteRecord.Span.NONE));
        rig.backUp();
        rig.pool.close();
    }

    /** The restored pool books the block's ten coins again, on a node that lacks it. */
    private Hash256 losePaymentAfterRegionalBlock(long amount) {
        rig.wallet.fund(amount);
        rig.wallet.mine(150);
        IntStream.rangeClosed(1, BOUNDARY + 150)
                .forEach(height -> rig.wallet.blocks.put(height, hash(height == BOUNDARY + 1 ? 1 : 1_000 + height)));
        Hash256 txid = rig.send(ALICE, amount, 0);
        rig.restore();
        rig.setConfirmations(hash(1), 150);
        rig.matureBlock(hash(1), BOUNDARY + 1, BlockRecord.REMOTE_JOB, 10 * COIN);
        return txid;
    }

    private static TransactionEdit asPayment(Hash256 txid) {
        return new TransactionEdit(txid.toString(), Kind.PAYMENT, "");
    }
}
