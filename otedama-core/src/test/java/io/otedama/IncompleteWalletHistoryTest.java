package io.otedama;

import static io.otedama.RestoreRig.ALICE;
import static io.otedama.RestoreRig.BOB;
import static io.otedama.RestoreRig.COIN;
import static io.otedama.RestoreRig.FEE;
import static io.otedama.RestoreRig.row;
import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.Reconciliation.Kind;
import io.otedama.Reconciliation.ManualPayment;
import io.otedama.Reconciliation.Transaction;
import io.otedama.Reconciliation.TransactionEdit;
import io.otedama.chain.Hash256;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The sheet with a wallet that lacks the payees or the bytes of a lost payment, as a Monero wallet can. */
class IncompleteWalletHistoryTest {
    private final RestoreRig rig = new RestoreRig();
    private Hash256 txid;

    @BeforeEach
    void payAfterTheBackup() {
        rig.wallet.mine(RestoreRig.BOUNDARY);
        rig.start();
        rig.mine(ALICE, 1);
        rig.credit(ALICE, COIN);
        rig.credit(BOB, 2 * COIN);
        rig.credit(FEE, 5 * COIN);
        rig.backUp();
        rig.payouts().runNow().join();
        txid = rig.wallet.transactions().get(0).txid();
    }

    @AfterEach
    void close() {
        rig.close();
    }

    private void restoreWithoutPayees() {
        rig.wallet.mine(10);
        rig.wallet.payeesUnknown.add(txid);
        rig.wallet.amountsSent.put(txid, 3 * COIN);
        rig.restore();
    }

    private ManualPayment line(String account, long amount) {
        return new ManualPayment(txid.toString(), account, amount);
    }

    private TransactionEdit asWithdrawal() {
        return new TransactionEdit(txid.toString(), Kind.WITHDRAWAL, FEE);
    }

    private void assertPaidOnce() {
        rig.pay();
        assertThat(List.of(rig.received(ALICE), rig.received(BOB))).containsExactly(COIN, 2 * COIN);
        assertThat(rig.surplus()).isZero();
        rig.assertReplays();
    }

    @Test
    void paymentLinesMustAddUpToWhatTheTransactionSent() {
        restoreWithoutPayees();

        assertThat(rig.sheet(line(ALICE, COIN)).problems())
                .singleElement()
                .asString()
                .contains("the other 2 BTC");
        assertThat(rig.sheet(line(ALICE, 4 * COIN)).problems())
                .singleElement()
                .asString()
                .contains("sent 3 BTC");
        assertThat(rig.sheet(line(ALICE, 4 * COIN), asWithdrawal()).id()).isEmpty();

        rig.approve(rig.sheet(line(ALICE, COIN), line(BOB, 2 * COIN)));
        assertPaidOnce();
    }

    @Test
    void aWithdrawalIsBookedWithItsWholeAmount() {
        restoreWithoutPayees();

        Reconciliation sheet = rig.sheet(asWithdrawal());

        assertThat(sheet.transactions()).extracting(Transaction::amount).containsExactly(3 * COIN);
        assertThat(sheet.notes()).noneMatch(note -> note.contains("ledger withdraw"));
        assertThat(sheet.wallet().difference()).isZero();
    }

    @Test
    void thePoolBearsWhatThePaymentLinesOfAWithdrawalLeave() {
        restoreWithoutPayees();

        Reconciliation sheet = rig.sheet(line(ALICE, COIN), asWithdrawal());
        rig.approve(sheet);

        assertThat(row(sheet, FEE).paid())
                .isEqualTo(2 * COIN + sheet.transactions().get(0).fee());
        assertThat(List.of(rig.payable(ALICE), rig.payable(BOB))).containsExactly(0L, 2 * COIN);
        assertThat(rig.surplus()).isZero();
        assertThat(rig.treasury().reconciliation(Reconciliation.Edits.NONE)).isEmpty();
        rig.assertReplays();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPaymentWithoutItsBytesMustConfirmFirst(boolean reportsHeights) {
        rig.wallet.reportsHeights = reportsHeights;
        rig.wallet.withoutBytes.add(txid);
        rig.restore();

        assertThat(rig.sheet().waitsFor()).singleElement().asString().contains(txid.toString(), "broadcast");

        rig.wallet.mine(10);
        rig.approve(rig.sheet());
        assertPaidOnce();
    }
}
