package io.otedama.payment;

import static io.otedama.payment.NamedAccounts.DELAY;
import static io.otedama.payment.NamedAccounts.address;
import static io.otedama.payment.NamedAccounts.split;
import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.Correction;
import io.otedama.account.Payout;
import io.otedama.operator.CorrectionAction;
import io.otedama.operator.SettlementAction;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A change of {@code payTo} returns the unpaid parts of a split, and the addresses that were paid get no second share. */
@Timeout(60)
class ReturnedSplitsTest {
    private static final int CUSTOMER = 1;
    private static final int HOST = 2;
    private static final int NEW_CUSTOMER = 3;
    private static final int NEW_HOST = 4;
    private static final int THIRD_CUSTOMER = 5;

    private final PayoutRig rig = new PayoutRig(PayoutRig.POLICY.withDust(546));
    private final NamedAccounts accounts = new NamedAccounts(rig);

    @BeforeEach
    void start() throws Exception {
        rig.bootWithNewestRules();
        accounts.payTo("alice", split(CUSTOMER, 9_000, HOST));
    }

    @AfterEach
    void close() {
        try (rig) {
            accounts.assertReplays();
        }
    }

    private void earnAndPay(long amount) throws Exception {
        rig.credit("alice", amount);
        accounts.pay();
    }

    /** Changes the addresses, lets the pool return the unpaid transfers, and waits for the end of the delay. */
    private void changeTo(Payout payout) {
        accounts.payTo("alice", payout);
        accounts.pay();
        assertThat(accounts.payable("alice")).as("returned").isPositive();
        rig.clock.advance(DELAY);
    }

    private List<Long> received() {
        return IntStream.of(CUSTOMER, HOST, NEW_CUSTOMER, NEW_HOST)
                .mapToObj(rig::received)
                .toList();
    }

    @Test
    void aReplacementAddressGetsAllThatTheOldOneReturned() throws Exception {
        earnAndPay(1_000_000);
        accounts.hold(address(CUSTOMER), true);
        earnAndPay(90_000);
        changeTo(split(NEW_CUSTOMER, 9_000, HOST));

        accounts.pay();
        assertThat(received()).containsExactly(900_000L, 109_000L, 81_000L, 0L);

        earnAndPay(100_000);
        assertThat(received()).containsExactly(900_000L, 119_000L, 171_000L, 0L);
    }

    @Test
    void theReplacementOfAPaidAddressGetsNoneOfTheReturnedMoney() throws Exception {
        accounts.hold(address(CUSTOMER), true);
        earnAndPay(90_000);
        changeTo(split(CUSTOMER, 9_000, NEW_HOST));
        accounts.hold(address(CUSTOMER), false);

        earnAndPay(100_000);

        assertThat(received()).containsExactly(171_000L, 9_000L, 0L, 10_000L);
    }

    @ParameterizedTest
    @ValueSource(ints = {CUSTOMER, HOST})
    void addressesThatAreReplacedTogetherAreMatchedByTheirParts(int unpaid) throws Exception {
        accounts.hold(address(unpaid), true);
        earnAndPay(90_000);
        changeTo(split(NEW_CUSTOMER, 9_000, NEW_HOST));

        earnAndPay(100_000);

        assertThat(rig.received(CUSTOMER) + rig.received(NEW_CUSTOMER)).isEqualTo(171_000);
        assertThat(rig.received(HOST) + rig.received(NEW_HOST)).isEqualTo(19_000);
    }

    @Test
    void newPartsApplyToLaterEarningsButNotToMoneyThatWasPaid() throws Exception {
        accounts.hold(address(HOST), true);
        earnAndPay(90_000);
        changeTo(split(CUSTOMER, 5_000, NEW_HOST));

        earnAndPay(100_000);
        earnAndPay(100_000);

        assertThat(received()).containsExactly(181_000L, 0L, 0L, 109_000L);
    }

    @Test
    void returnedMoneyThatWasSettledDoesNotSkewALaterSplit() throws Exception {
        accounts.hold(address(CUSTOMER), true);
        earnAndPay(90_000);
        changeTo(Payout.NONE);
        accounts.apply(new SettlementAction("alice", 81_000));
        accounts.payTo("alice", split(NEW_CUSTOMER, 9_000, HOST));
        rig.clock.advance(DELAY);

        earnAndPay(100_000);

        assertThat(received()).containsExactly(0L, 19_000L, 90_000L, 0L);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 100_000})
    void moneyThatReturnsTwiceStillGivesNoSecondShare(long earnedMeanwhile) throws Exception {
        accounts.hold(address(CUSTOMER), true);
        accounts.hold(address(NEW_CUSTOMER), true);
        earnAndPay(90_000);
        changeTo(split(NEW_CUSTOMER, 9_000, HOST));
        accounts.pay();
        if (earnedMeanwhile > 0) {
            earnAndPay(earnedMeanwhile);
        }
        changeTo(split(THIRD_CUSTOMER, 9_000, HOST));

        accounts.pay();

        long earned = 90_000 + earnedMeanwhile;
        assertThat(rig.received(HOST)).isEqualTo(earned / 10);
        assertThat(rig.received(THIRD_CUSTOMER)).isEqualTo(earned * 9 / 10);
    }

    @Test
    void aHoldThatReturnsTheMoneyAgainGivesNoSecondShare() throws Exception {
        accounts.hold(address(CUSTOMER), true);
        accounts.hold(address(NEW_CUSTOMER), true);
        earnAndPay(90_000);
        changeTo(split(NEW_CUSTOMER, 5_000, HOST));
        accounts.pay();
        accounts.hold("alice", true);
        accounts.pay();
        accounts.hold("alice", false);
        accounts.hold(address(NEW_CUSTOMER), false);

        accounts.pay();

        assertThat(received()).containsExactly(0L, 45_000L, 45_000L, 0L);
    }

    @ParameterizedTest
    @ValueSource(longs = {9, 45_000, 81_000})
    void returnedMoneyThatACorrectionTookDoesNotSkewALaterSplit(long amount) throws Exception {
        returnCustomersPart();
        deduct(amount);

        earnAndPay(100_000);

        assertThat(received()).containsExactly(0L, 19_000L, 171_000 - amount, 0L);
    }

    @Test
    void aCorrectionOfOtherMoneyLeavesTheReturnedMoneyItsOwner() throws Exception {
        returnCustomersPart();
        rig.credit("alice", 50_000);
        deduct(50_000);

        accounts.pay();

        assertThat(received()).containsExactly(0L, 9_000L, 81_000L, 0L);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 40_000, 81_000})
    void aCorrectionOfReturnedMoneyIsBorneByTheAddressThatReturnedIt(long amount) throws Exception {
        accounts.hold(address(CUSTOMER), true);
        earnAndPay(90_000);
        accounts.hold("alice", true);
        accounts.pay();
        deduct(amount);
        accounts.hold(address(CUSTOMER), false);

        earnAndPay(100_000);

        assertThat(received()).containsExactly(171_000 - amount, 19_000L, 0L, 0L);
    }

    /** Pays the host 9,000, and lets the customer's 81,000 return to the account. */
    private void returnCustomersPart() throws Exception {
        accounts.hold(address(CUSTOMER), true);
        earnAndPay(90_000);
        changeTo(split(NEW_CUSTOMER, 9_000, HOST));
    }

    private void deduct(long amount) {
        accounts.hold("alice", true);
        accounts.apply(new CorrectionAction(new Correction("alice", "pool:fee", amount, "invoice")));
        accounts.hold("alice", false);
    }

    @Test
    void aTransferThatReturnsWholeIsDividedByTheNewParts() throws Exception {
        earnAndPay(1_000_000);
        accounts.hold(address(CUSTOMER), true);
        accounts.hold(address(HOST), true);
        earnAndPay(90_000);
        changeTo(split(NEW_CUSTOMER, 5_000, HOST));
        accounts.hold(address(HOST), false);

        accounts.pay();

        assertThat(received()).containsExactly(900_000L, 145_000L, 45_000L, 0L);
    }
}
