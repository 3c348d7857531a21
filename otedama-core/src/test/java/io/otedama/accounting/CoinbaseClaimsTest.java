package io.otedama.accounting;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.account.Account;
import io.otedama.accounting.CoinbaseClaims.Payment;
import io.otedama.contract.NetworkBits;
import io.otedama.job.CoinbaseRoom;
import io.otedama.ledger.Bucket;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.PaymentNoteRecord;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CoinbaseClaimsTest {
    private static final long VALUE = 1_000_000;
    private static final int OUTPUT_BYTES = 31;
    private static final byte[] SCRIPT = new byte[22];

    private final AccountingRig rig = new AccountingRig();

    /** Without a fee, each block earns A 600,000, B 200,000, C 190,000 and D 10,000. */
    @BeforeEach
    void setUp() {
        rig.job(NetworkBits.ofWork(1000), VALUE);
        rig.terms("tides:window=1");
        rig.share("A", 600);
        rig.share("B", 200);
        rig.share("C", 190);
        rig.share("D", 10);
    }

    private void addDebt(String account, long amount) {
        rig.worker(account);
        rig.correct(amount, "pool:fee", account);
    }

    private CoinbaseClaims claims() {
        return CoinbaseClaims.byWeight(rig.accounting, VALUE, true);
    }

    private static int fitting(CoinbaseClaims claims, int outputs) {
        return claims.countFitting(new CoinbaseRoom(outputs * OUTPUT_BYTES), address -> SCRIPT);
    }

    private static List<String> pay(CoinbaseClaims claims, int outputs, long available) {
        return claims.pay(fitting(claims, outputs), available).stream()
                .map(p -> p.address() + " " + p.share() + "+" + p.carried())
                .toList();
    }

    @Test
    void registeredNameIsCreditedInsteadOfPaid() {
        addDebt("B", 50_000);
        rig.register(Account.named("B"), false);
        assertThat(pay(claims(), 9, VALUE)).containsExactly("A 600000+0", "C 190000+0", "D 10000+0");
        assertThat(CoinbaseClaims.debts(rig.accounting).claims()).isEmpty();

        rig.split(1, VALUE, Map.of("A", 600_000L, "C", 190_000L, "D", 10_000L));
        rig.block(Status.MATURE, AccountingRig.hash(1), "A", VALUE, 1);
        assertThat(rig.balance("B", Bucket.PAYABLE)).isEqualTo(250_000);
        assertThat(rig.balance("B", Bucket.PAID)).isZero();
    }

    @Test
    void heldAddressGetsItsShareButNotItsOlderBalance() {
        addDebt("C", 20_000);
        addDebt("idle", 30_000);
        rig.register(Account.named("C").withHeld(true), true);
        rig.register(Account.named("idle").withHeld(true), true);
        assertThat(pay(claims(), 9, 2 * VALUE)).containsExactly("A 600000+0", "B 200000+0", "C 190000+0", "D 10000+0");

        rig.register(Account.named("C"), true);
        assertThat(pay(claims(), 9, 2 * VALUE)).contains("C 190000+20000");
    }

    @Test
    void withoutDebtsTheLargestSharesArePaid() {
        assertThat(pay(claims(), 2, VALUE)).containsExactly("A 600000+0", "B 200000+0");
        assertThat(pay(claims(), 9, VALUE)).containsExactly("A 600000+0", "B 200000+0", "C 190000+0", "D 10000+0");
        assertThat(pay(claims(), 0, VALUE)).isEmpty();
    }

    @Test
    void accumulatedDebtRaisesClaimAboveOthers() {
        addDebt("C", 20_000);
        assertThat(pay(claims(), 2, VALUE)).containsExactly("A 600000+0", "C 190000+20000");
    }

    @Test
    void equalClaimsAreOrderedByAddress() {
        addDebt("C", 10_000);
        assertThat(pay(claims(), 2, VALUE)).containsExactly("A 600000+0", "B 200000+0");
    }

    @Test
    void debtsArePaidFromPoolOutputNeverFromOtherMinersShares() {
        addDebt("C", 700_000);
        assertThat(pay(claims(), 1, VALUE)).containsExactly("C 190000+700000");
        assertThat(pay(claims(), 2, VALUE)).containsExactly("C 190000+210000", "A 600000+0");
        assertThat(pay(claims(), 9, VALUE)).as("the pool gets nothing of it").contains("C 190000+0");
    }

    @Test
    void theLargestDebtIsPaidFirst() {
        addDebt("B", 100_000);
        addDebt("C", 300_000);
        assertThat(pay(claims(), 3, VALUE)).containsExactly("A 600000+0", "C 190000+10000", "B 200000+0");
    }

    @Test
    void shareOfAccountWithoutOutputFundsOthersDebts() {
        rig.terms("tides:window=1"); // This empties the window.
        rig.share("A", 800);
        rig.share("B", 191);
        rig.share("C", 9);
        addDebt("A", 100_000);
        // With this debt C has enough for an output, but the pool's output has nothing to pay it from.
        addDebt("C", 5_000);
        addDebt("B", 4_000);
        assertThat(pay(claims(), 9, VALUE)).containsExactly("A 800000+0", "B 191000+4000");
    }

    @Test
    void accountOutsideWindowIsStillPaidItsDebt() {
        addDebt("E", 195_000);
        assertThat(pay(claims(), 3, VALUE)).containsExactly("A 600000+0", "B 200000+0", "E 0+195000");
    }

    @Test
    void claimBelowMinimumOutputIsPaidOnlyIfDebtLiftsIt() {
        rig.terms("tides:window=1"); // This empties the window.
        rig.share("A", 991);
        rig.share("B", 9);
        assertThat(pay(claims(), 9, VALUE)).containsExactly("A 991000+0");
        addDebt("B", 1_000);
        assertThat(pay(claims(), 9, VALUE + 5_000)).containsExactly("A 991000+0", "B 9000+1000");
        assertThat(pay(claims(), 9, VALUE)).as("the pool has nothing for B").containsExactly("A 991000+0");
    }

    @Test
    void operatorsPauseStopsOlderBalancesButNotShares() {
        addDebt("C", 20_000);
        rig.append(PaymentNoteRecord.payoutsHeld(
                0, PayoutPause.byOperator("paying by hand").encode()));
        assertThat(pay(claims(), 9, 2 * VALUE)).containsExactly("A 600000+0", "B 200000+0", "C 190000+0", "D 10000+0");
        assertThat(CoinbaseClaims.debts(rig.accounting).claims()).isEmpty();

        rig.append(PaymentNoteRecord.payoutsReleased(0));
        assertThat(pay(claims(), 9, 2 * VALUE)).contains("C 190000+20000");
    }

    @Test
    void debtsAreIgnoredWhenCarryingIsDisabled() {
        addDebt("E", 500_000);
        CoinbaseClaims claims = CoinbaseClaims.byWeight(rig.accounting, VALUE, false);
        assertThat(claims.pay(fitting(claims, 9), VALUE))
                .extracting(Payment::carried)
                .containsOnly(0L);
        assertThat(fitting(claims, 9)).isEqualTo(4);
    }

    @Test
    void debtOnlyPaymentsAreCappedAtAvailableAmount() {
        addDebt("C", 70_000);
        addDebt("B", 20_000);
        addDebt("D", 9_999);
        CoinbaseClaims debts = CoinbaseClaims.debts(rig.accounting);
        assertThat(pay(debts, 9, 100_000)).containsExactly("C 0+70000", "B 0+20000");
        assertThat(pay(debts, 9, 75_000)).containsExactly("C 0+70000");
        assertThat(pay(debts, 9, 85_000)).containsExactly("C 0+70000", "B 0+15000");
    }

    @Test
    void accountsWithoutScriptMakeRoomForTheOthers() {
        CoinbaseClaims claims = claims().withScript(address -> address.equals("A") ? null : SCRIPT);
        assertThat(pay(claims, 2, VALUE)).containsExactly("B 200000+0", "C 190000+0");
    }

    @Test
    void claimsRecordLedgerSequenceTheyWereComputedAt() {
        assertThat(claims().computedAt()).isEqualTo(rig.accounting.lastSequence());
    }

    @Test
    void sigopLimitAlsoCapsCoinbaseOutputs() {
        AccountingRig many = new AccountingRig();
        many.job(NetworkBits.ofWork(1000), VALUE);
        many.terms("tides:window=1");
        for (int i = 0; i < 200; i++) {
            many.share("m" + i, 5);
        }
        byte[] payToPubkeyHash = new byte[25];
        payToPubkeyHash[24] = (byte) 0xac;
        CoinbaseClaims claims = CoinbaseClaims.byWeight(many.accounting, 100 * VALUE, true);
        assertThat(claims.countFitting(new CoinbaseRoom(16_000), address -> payToPubkeyHash))
                .isEqualTo(99);
    }
}
