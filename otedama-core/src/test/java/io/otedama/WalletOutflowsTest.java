package io.otedama;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.accounting.OutsideSend;
import io.otedama.chain.Hash256;
import io.otedama.payment.PayoutStatus.State;
import io.otedama.testkit.FakeWallet;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Coins that leave the wallet of a running pool, which are reported until they are explained. */
class WalletOutflowsTest extends WalletFixture {
    @Test
    void anOutflowIsReportedDespiteASurplusAndARestartUntilItIsBooked() {
        openWithSurplus();
        Hash256 txid = wallet.spendAll(FEE, to(OUTSIDE, COIN), to(FakeWallet.RECEIVING_ADDRESS, 20 * COIN));
        assertReported(txid);
        start();
        assertReported(txid);

        runPrintedBooking(fundsDetail());

        assertQuiet();
        assertThat(fees()).isEqualTo(3 * COIN - FEE);
        assertPays();
    }

    @Test
    void aSendToAMinerIsReportedBetweenRunsAndIsAWithdrawalOnlyByItsId() {
        openWithSurplus();
        book(COIN + FEE);
        Hash256 txid = wallet.spendAll(FEE, to(ALICE, COIN));
        assertThat(issuesIn(6)).containsExactly("PAYMENTS_UNBOOKED");

        treasury().withdraw(new Withdrawal("pool:fee", COIN + FEE, "my own miner", txid.toString()));

        assertQuiet();
    }

    @Test
    void aHeldSendIsReportedOnlyByItsHoldUntilItIsIgnored() {
        open();
        rig.pool.close();
        Hash256 txid = send(COIN);
        start();
        assertThat(issuesIn(6)).containsExactly("PAYMENTS_UNBOOKED");

        treasury().ignore(txid, "not a payout");

        assertThat(issuesIn(6)).containsExactly(OUTFLOW);
    }

    @ParameterizedTest
    @ValueSource(strings = {"nothing", "payment", "payment to unknown payees", "withdrawal", "withdrawal by amount"})
    void whatTheWalletLacksBeyondAHeldSendIsReported(String booked) {
        open();
        Hash256 txid = wallet.spendAll(FEE, to(ALICE, 2 * COIN));
        if (booked.endsWith("unknown payees")) {
            wallet.payeesUnknown.add(txid);
            wallet.amountsSent.put(txid, 2 * COIN);
        }
        switch (booked) {
            case "nothing" -> {}
            case "withdrawal" -> book(COIN, txid);
            case "withdrawal by amount" -> book(2 * COIN);
            default -> treasury().bookPayment(txid, Map.of("alice", COIN), 0);
        }
        assertThat(issuesIn(6)).singleElement().asString().startsWith("PAYMENT");

        rig.credit("pool:fee", 1); // The wallet has never received it.

        assertThat(issuesIn(6)).hasSize(2).contains(OUTFLOW);
        assertThat(rig.check("funds").facts()).containsEntry("atStake", "1");
    }

    @Test
    void aTheftDuringAHoldIsReportedByItsId() {
        open();
        wallet.spendAll(FEE, to(ALICE, COIN));
        wallet.mine(1);
        assertThat(issuesIn(6)).containsExactly("PAYMENTS_UNBOOKED");

        Hash256 theft = send(COIN);

        assertThat(issuesIn(6)).containsExactlyInAnyOrder("PAYMENTS_UNBOOKED", OUTFLOW);
        assertThat(fundsDetail()).contains("payout ignore " + theft);
    }

    @Test
    void aLedgerWithoutMinersHoldsNothingSoTheFundsCheckReportsUnknownPayees() {
        wallet.fund(4 * COIN);
        start();
        rig.credit("pool:fee", 4 * COIN);
        assertQuiet();

        Hash256 txid = send(COIN);
        wallet.payeesUnknown.add(txid);
        wallet.amountsSent.put(txid, COIN);

        assertThat(issuesIn(6)).containsExactly(OUTFLOW);
    }

    @Test
    void aHeldSendDoesNotHideAShortfall() {
        open();
        rig.pool.close();
        send(5 * COIN);
        start();

        assertThat(issuesIn(6)).containsExactlyInAnyOrder("PAYMENTS_UNBOOKED", "FUNDS_SHORTFALL");
        assertThat(rig.check("funds").facts()).containsEntry("atStake", String.valueOf(COIN + FEE));
    }

    @Test
    void anOutflowThatCannotBeBookedIsDismissedOnlyByItsId() {
        open(0, 2 * COIN);
        Hash256 txid = send(COIN);
        assertReported(txid);
        payouts().ignoreSends(List.of(), "all").join();
        assertReported(txid);
        assertThat(fundsDetail()).contains("payout ignore " + txid).doesNotContain("ledger withdraw");

        treasury().ignore(txid, "my float");

        start();
        assertQuiet();
    }

    @Test
    void aSendToAMinerIsReportedWhilePayoutsAreHeld() {
        openWithSurplus();
        treasury().holdPayouts("audit");
        Hash256 txid = wallet.spendAll(FEE, to(ALICE, COIN));
        assertThat(issuesIn(6)).contains("PAYMENTS_UNBOOKED");
        assertThat(payouts().status().reason()).contains("audit", txid.toString());

        treasury().bookPayment(txid, Map.of("alice", COIN), 0);

        assertThat(issuesIn(1)).doesNotContain("PAYMENTS_UNBOOKED");
        assertThat(payouts().status().state()).isEqualTo(State.HELD);
    }

    @Test
    void anOutflowIsReportedAgainAfterAStartWithAWalletThatLacksIt() {
        openWithSurplus();
        Hash256 txid = send(COIN);
        assertReported(txid);
        FakeWallet original = wallet;
        wallet = new FakeWallet();
        wallet.fund(110 * COIN);
        start();
        assertQuiet();
        wallet = original;
        start();

        assertReported(txid);
    }

    @Test
    void anOutflowStaysExplainedWhenItsManualPaymentIsForgotten() {
        openWithSurplus();
        Hash256 txid = wallet.spendAll(FEE, to(ALICE, COIN), to(OUTSIDE, COIN));
        treasury().bookPayment(txid, Map.of("alice", COIN), 0);
        book(COIN + FEE, txid);
        assertQuiet();

        // The ledger forgets it only after 10,000 further payees, so this checks the verdict that outlasts it.
        List<OutsideSend> sends = rig.pool
                .coins()
                .get(0)
                .accounting()
                .gate()
                .ask(ledger -> ledger.outsideSends().sends());
        assertThat(sends).extracting(OutsideSend::kind).containsExactly(OutsideSend.Kind.DISMISSED);
    }

    @Test
    void whatAnotherWalletsInputPaysForHasNotLeft() {
        open();
        wallet.spendAll(-5 * COIN, to(OUTSIDE, 2 * COIN));
        wallet.mine(1);
        assertQuiet();
        assertThat(fees()).isEqualTo(4 * COIN);

        assertReported(wallet.spendAll(-COIN, to(OUTSIDE, 3 * COIN)));
        assertThat(fundsDetail()).contains("2.00000000 BTC left");
    }

    @Test
    void theOnlyCommandForAGapIsComplete() {
        open();
        wallet.sweep();
        wallet.fund(9 * COIN);

        assertThat(issuesIn(6)).containsExactly(OUTFLOW);
        assertThat(rig.check("funds").remedy() + fundsDetail())
                .containsOnlyOnce("otedama ledger withdraw")
                .doesNotContain("BASE_UNITS", "REASON");
    }

    @ParameterizedTest
    @ValueSource(strings = {"booking", "dismissal", "funding"})
    void aRemedyEndsTheIssueBeforeTheNextCheck(String remedy) {
        open(4 * COIN, COIN);
        Hash256 txid = send(COIN - FEE);
        if (remedy.equals("funding")) {
            book(COIN, txid);
            rig.credit("alice", 5 * COIN);
        }
        assertThat(issuesIn(6)).hasSize(1);
        rig.advance(Duration.ofSeconds(3));
        assertThat(rig.check("funds").code()).isNotEmpty();

        switch (remedy) {
            case "booking" -> runPrintedBooking(fundsDetail());
            case "dismissal" -> treasury().ignore(txid, "my float");
            default -> wallet.fund(5 * COIN);
        }

        // A reading that is slow is used by a later attempt.
        for (int attempt = 0; attempt < 3; attempt++) {
            rig.advance(Duration.ofSeconds(3));
            payouts().refresh().join();
        }
        assertThat(rig.check("funds").code()).isEmpty();
    }
}
