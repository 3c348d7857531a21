package io.otedama.payment;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Address;
import io.otedama.chain.Network;
import io.otedama.error.ConfigProblem;
import io.otedama.payment.PaymentPlanner.Owed;
import io.otedama.payment.PayoutPlan.Batch;
import io.otedama.payment.PayoutPlan.Payee;
import io.otedama.payment.PayoutPlan.Skipped;
import io.otedama.payment.PayoutPlan.Skipped.Reason;
import io.otedama.spi.FeeRate;
import io.otedama.spi.TransactionPlan.FeePayer;
import io.otedama.testkit.FakeAddresses;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PaymentPlannerTest {
    private static final PaymentPolicy POLICY =
            PaymentPolicy.defaults().withThreshold(10_000).withDust(1_000);
    private static final String ALICE = FakeAddresses.of(1);
    private static final String BOB = FakeAddresses.of(2);

    private static PayoutPlan plan(PaymentPolicy policy, Owed... owed) {
        return new PaymentPlanner(policy, Network.BITCOIN_REGTEST).plan(List.of(owed));
    }

    private static Owed owed(int number, long amount) {
        return new Owed(3 + number, FakeAddresses.of(number), amount);
    }

    @Test
    void balanceAtOrAboveThresholdIsPaidInFull() {
        PayoutPlan plan = plan(POLICY, owed(1, 10_000), owed(2, 9_999), owed(3, 0), owed(4, 70_001));

        assertThat(plan.batches()).hasSize(1);
        Payee first = plan.batches().get(0).payees().get(0);
        assertThat(first.account()).isEqualTo(4);
        assertThat(first.output().script())
                .isEqualTo(Address.parse(ALICE, Network.BITCOIN_REGTEST).script());
        assertThat(plan.total()).isEqualTo(80_001);
        assertThat(plan.payees()).isEqualTo(2);
        assertThat(plan.skipped()).containsExactly(new Skipped(BOB, 9_999, Reason.BELOW_THRESHOLD));
    }

    @Test
    void anAccountMayHaveItsOwnThreshold() {
        PaymentPolicy policy = POLICY.withThresholds(Map.of(ALICE, 1_500L, BOB, 50_000L));
        PayoutPlan plan = plan(policy, owed(1, 1_500), owed(2, 49_999));

        assertThat(plan.total()).isEqualTo(1_500);
        assertThat(plan.skipped()).containsExactly(new Skipped(BOB, 49_999, Reason.BELOW_THRESHOLD));
    }

    @Test
    void thresholdAppliesToEverySpellingOfAddress() {
        String lowerCase = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";
        String upperCase = lowerCase.toUpperCase(Locale.ROOT);
        for (String typed : List.of(lowerCase, upperCase)) {
            PaymentPolicy policy = POLICY.withThresholds(Map.of(typed, 50_000L, "rig.7", 1L));
            for (String account : List.of(lowerCase, upperCase)) {
                assertThat(plan(policy, new Owed(4, account, 49_999)).skipped())
                        .containsExactly(new Skipped(account, 49_999, Reason.BELOW_THRESHOLD));
                assertThat(plan(policy, new Owed(4, account, 50_000)).total()).isEqualTo(50_000);
            }
        }
        assertThat(POLICY.withThresholds(Map.of(lowerCase, 5L, upperCase, 5L, "rig.7", 5L))
                        .thresholdProblems(Network.BITCOIN_REGTEST))
                .extracting(ConfigProblem::toString)
                .satisfiesExactly(
                        same -> assertThat(same)
                                .isEqualTo("payments.thresholds: " + lowerCase + " is the same address as " + upperCase
                                        + ". List each address once"),
                        none -> assertThat(none).contains("address rig.7 is not valid", "bitcoin-regtest"));
    }

    @Test
    void dustIsNeverPaidWhateverTheThreshold() {
        PaymentPolicy policy = POLICY.withThresholds(Map.of(ALICE, 1L, BOB, 1L));
        assertThat(plan(policy, owed(1, 999), owed(2, 1_000)).skipped())
                .containsExactly(new Skipped(ALICE, 999, Reason.DUST));

        PaymentPolicy payeesPayFee = policy.withFee(FeeRate.fixed(1_000), FeePayer.OUTPUTS, 5_000);
        assertThat(plan(payeesPayFee, owed(1, 1_999), owed(2, 2_000)).skipped())
                .containsExactly(new Skipped(ALICE, 1_999, Reason.DUST));
    }

    @Test
    void accountsThatAreNotAddressesOfNetworkAreSkipped() {
        String foreign = "bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4";
        PayoutPlan plan = plan(POLICY, new Owed(4, "rig.7", 50_000), new Owed(5, foreign, 60_000));

        assertThat(plan.isEmpty()).isTrue();
        assertThat(plan.skipped())
                .containsExactly(
                        new Skipped("rig.7", 50_000, Reason.NOT_AN_ADDRESS),
                        new Skipped(foreign, 60_000, Reason.NOT_AN_ADDRESS));
    }

    /** A transaction with such an output is rejected entirely, with {@code pegin-count-mismatch}. */
    @Test
    void mwebPegInAddressDoesNotBlockOtherPayees() {
        String pegIn = "rltc1fzyg3zyg3zyg3zyg3zyg3zyg3zyg3zyg3zyg3zyg3zyg3zyg3zygsxdhr8t";
        String honest = "rltc1qw508d6qejxtdg4y5r3zarvary0c5xw7k693xs3";
        PayoutPlan plan = new PaymentPlanner(POLICY, Network.LITECOIN_REGTEST)
                .plan(List.of(new Owed(4, pegIn, 50_000), new Owed(5, honest, 60_000)));

        assertThat(plan.total()).isEqualTo(60_000);
        assertThat(plan.skipped()).containsExactly(new Skipped(pegIn, 50_000, Reason.NOT_AN_ADDRESS));
    }

    private static List<Integer> sizes(PaymentPolicy policy, int accounts) {
        Owed[] owed = IntStream.rangeClosed(1, accounts)
                .mapToObj(i -> owed(i, 10_000L + i))
                .toArray(Owed[]::new);
        PayoutPlan plan = plan(policy, owed);
        assertThat(plan.payees()).isEqualTo(accounts);
        return plan.batches().stream().map(Batch::payees).map(List::size).toList();
    }

    @Test
    void batchSizeIsLimitedByMaxOutputs() {
        PaymentPolicy policy = POLICY.withMaxOutputs(3);
        assertThat(sizes(policy, 3)).containsExactly(3);
        assertThat(sizes(policy, 4)).containsExactly(3, 1);
        assertThat(sizes(policy, 7)).containsExactly(3, 3, 1);
        assertThat(sizes(POLICY, 2_001)).containsExactly(2_000, 1);
    }

    @Test
    void batchWeightStaysWithinRelayLimit() {
        String taproot = "bcrt1p0xlxvlhemja6c4dqv22uapctqupfhlxm9h8z3k2e72q4k9hcz7vqc8gma6";
        Owed[] owed = IntStream.range(0, 2_000)
                .mapToObj(i -> new Owed(4 + i, taproot, 10_000))
                .toArray(Owed[]::new);
        PayoutPlan plan = plan(POLICY, owed);

        int maxPayees = (PaymentPlanner.MAX_WEIGHT - PaymentPlanner.RESERVED_WEIGHT) / (4 * 43);
        assertThat(plan.batches().stream().map(b -> b.payees().size())).containsExactly(maxPayees, 2_000 - maxPayees);
    }

    @Test
    void reportsEveryInvalidPolicySetting() {
        assertThat(PaymentPolicy.defaults().problems()).isEmpty();
        PaymentPolicy invalid = PaymentPolicy.defaults()
                .withThreshold(0)
                .withThresholds(Map.of(ALICE, -1L))
                .withSchedule(Duration.ofNanos(5), Duration.ZERO)
                .withFee(FeeRate.fixed(1_000), FeePayer.WALLET, 0)
                .withConfirmations(0)
                .withDust(-1)
                .withMaxOutputs(2_001);
        assertThat(invalid.problems())
                .extracting(ConfigProblem::key)
                .containsExactly(
                        "payments.threshold",
                        "payments.thresholds",
                        "payments.interval",
                        "payments.checkInterval",
                        "payments.maxFee",
                        "payments.confirmations",
                        "payments.dust",
                        "payments.maxOutputs");
    }
}
