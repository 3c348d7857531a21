package io.otedama.signer.policy;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SignerPolicyTest {
    private static final long LIMIT = 100;
    private static final Reward BLOCK = new Reward("block", 1_000, "hash", true, false);

    private final SignerPolicy policy =
            new SignerPolicy(new Event.Created("id", "chain", "change", 5_000, "start", List.of("old")));

    private FeeReserve reserve = new FeeReserve(LIMIT, 0);

    @BeforeEach
    void setLimit() {
        policy.apply(new Event.LimitSet(LIMIT));
    }

    @Test
    void openingBalanceCountsAtOnceAndARewardWhenItMatures() {
        divide(Reward.OPENING, Map.of("alice", 5_000L));
        divide("block", Map.of("alice", 400L, "bob", 600L));
        assertThat(policy.allowances()).containsOnly(entry("alice", 5_000L));
        assertThat(policy.maturing()).hasSize(1);
        assertThat(policy.dividedBeforeOpening()).isEmpty();

        policy.apply(new Event.Matured("block"));

        assertThat(policy.allowances()).containsOnly(entry("alice", 5_400L), entry("bob", 600L));
        assertThat(policy.maturing()).isEmpty();
        assertThat(policy.decisions()).isEqualTo(2);
    }

    @Test
    void dividedRewardsAreRememberedWhileTheOpeningBalanceWaits() {
        divide("block", Map.of("bob", 600L));
        policy.apply(new Event.Matured("block"));
        assertThat(policy.dividedBeforeOpening()).containsExactly(BLOCK);

        divide(Reward.OPENING, Map.of());

        assertThat(policy.dividedBeforeOpening()).isEmpty();
    }

    @Test
    void firstDivisionIsFinalEvenIfEmpty() {
        divide("block", Map.of());
        policy.apply(new Event.Received(BLOCK));

        assertThat(policy.divide("block", Map.of(), List.of())).isEmpty();
        assertThat(catchThrowableOfType(RejectedRequestException.class, () -> divide("block", Map.of("eve", 1L)))
                        .code())
                .isEqualTo(RejectedRequestException.DIVIDED_DIFFERENTLY);
        assertThat(policy.undivided(List.of(BLOCK))).extracting(Reward::id).containsExactly(Reward.OPENING);
    }

    @Test
    void repeatedDivisionMayListItsAddressesInAnotherOrder() {
        TreeMap<String, Long> amounts = new TreeMap<>(Map.of("alice", 1L, "bob", 2L));
        divide("block", amounts);

        assertThat(policy.divide("block", amounts.descendingMap(), List.of())).isEmpty();
    }

    @Test
    void invalidDivisionsLeaveTheRewardUndivided() {
        policy.apply(new Event.Received(BLOCK));

        assertThatThrownBy(() -> divide("block", Map.of("a", 1_000L, "b", 1L))).hasMessageContaining("total 1001");
        assertThatThrownBy(() -> divide("block", Map.of("a", 2_000L, "b", -1_500L)))
                .hasMessageContaining("negative");
        assertThatThrownBy(() -> divide("block", Map.of("a", Long.MAX_VALUE, "b", 1L)))
                .hasMessageContaining("overflow");
        assertThatThrownBy(() -> divide("deposit", Map.of())).hasMessageContaining("not a reward");
        assertThat(policy.undivided(List.of())).contains(BLOCK);
    }

    @Test
    void feesAndExcessShareTheBudgetToTheUnit() {
        divide(Reward.OPENING, Map.of("alice", 1_000L, "bob", 50L));

        assertThat(refusal(spend("a", 10, Map.of("alice", 1_081L))).payees()).containsOnly(entry("alice", 81L));
        sign(spend("a", 10, Map.of("alice", 1_080L, "bob", 50L)));
        sign(spend("a", 20, Map.of("alice", 1_080L, "bob", 50L)));

        assertThat(policy.exposure()).isEqualTo(LIMIT);
        assertThat(policy.excess()).containsOnly(entry("alice", 80L));
    }

    @Test
    void versionsOfOneAnchorCountOnceAtTheirLargest() {
        sign(spend("a", 10, Map.of("eve", 30L)));
        sign(spend("a b", 5, Map.of("eve", 20L, "mallory", 40L)));

        assertThat(policy.exposure()).isEqualTo(10 + 30 + 40);
        assertThat(decide(spend("a", 10, Map.of("eve", 30L)))).isEmpty();
    }

    @Test
    void anchorsAddUpEvenIfAThirdTransactionConnectsThem() {
        divide(Reward.OPENING, Map.of("alice", 1_000L));
        sign(spend("a", 1, Map.of("alice", 1_000L)));
        sign(spend("a b", 1, Map.of("alice", 1_000L)));

        assertThat(refusal(spend("b", 1, Map.of("alice", 1_000L))).payees()).containsOnly(entry("alice", 1_000L));
    }

    @Test
    void keptSignatureHoldsTheBudgetHoweverMuchTimePasses() {
        sign(spend("a", 50, Map.of("eve", 50L)));
        policy.apply(new Event.Refilled(Long.MAX_VALUE));

        OverBudgetException refusal = refusal(spend("b", 1, Map.of("eve", 1L, "mallory", 1L)));

        assertThat(refusal.isForFees()).isTrue();
        assertThat(refusal.payees()).containsOnlyKeys("eve", "mallory");
        assertThat(refusal).hasMessageContaining("budget of 100").hasMessageContaining("the fee");
    }

    @Test
    void refusalNamesTheLargestAdditionsUntilTheRestFits() {
        sign(spend("a", 0, Map.of("early", 60L)));

        OverBudgetException refusal =
                refusal(spend("a", 10, Map.of("early", 65L, "large", 500L, "medium", 40L, "small", 15L)));

        assertThat(refusal.payees()).containsExactly(entry("large", 500L), entry("medium", 40L));
        assertThat(refusal.isForFees()).isFalse();
        assertThat(refusal).hasMessageContaining("2 addresses");
    }

    @Test
    void finalVersionIsChargedAndClosesEverySignatureThatSharesAnInput() {
        divide(Reward.OPENING, Map.of("alice", 1_000L, "bob", 500L));
        Spend first = spend("a b", 5, Map.of("alice", 1_020L, "bob", 100L));
        sign(first);
        sign(spend("a b", 15, first.payees()));
        sign(spend("c b", 1, Map.of("eve", 1L)));
        sign(spend("c", 1, Map.of("eve", 2L)));
        sign(spend("d b", 1, Map.of("eve", 4L)));

        assertThat(policy.largestSignedFee(first.inputs())).isEqualTo(15);
        assertThat(policy.largestSignedFee(List.of("c"))).isEqualTo(1);

        policy.apply(new Event.Settled("altered", first));

        assertThat(policy.budget()).isEqualTo(LIMIT - 25);
        assertThat(policy.allowances()).containsOnly(entry("bob", 400L));
        assertThat(policy.openAnchors()).containsExactly("c");
        assertThat(policy.exposure()).isEqualTo(3);
        assertThat(policy.recognises(first)).isTrue();
        assertThat(policy.hasApplied("altered")).isTrue();
    }

    @Test
    void manualSendLowersAllowancesButNotTheBudget() {
        divide(Reward.OPENING, Map.of("alice", 1_000L));
        Spend manual = spend("z", 50, Map.of("alice", 1_000L, "operator", 3_000L));

        policy.apply(new Event.Settled("manual", manual));

        assertThat(policy.allowances()).isEmpty();
        assertThat(policy.budget()).isEqualTo(LIMIT);
        assertThat(policy.recognises(manual)).isFalse();
    }

    @Test
    void changedLimitKeepsWhatWasSpent() {
        Spend spend = spend("a", 0, Map.of("eve", 85L));
        sign(spend);
        policy.apply(new Event.Settled("tx", spend));
        policy.apply(new Event.Refilled(5));

        policy.apply(new Event.LimitSet(150));
        assertThat(policy.budget()).isEqualTo(70);
        policy.apply(new Event.LimitSet(90));
        assertThat(policy.budget()).isEqualTo(70);
        policy.apply(new Event.LimitSet(10));
        assertThat(policy.budget()).isEqualTo(10);
    }

    @Test
    void openAnchorsAreLimitedButCanStillBeBumped() {
        divide(Reward.OPENING, Map.of("alice", 5_000L));
        for (int i = 0; i < SignerPolicy.MAX_OPEN_ANCHORS; i++) {
            sign(spend("utxo" + i, 0, Map.of("alice", 1L)));
        }

        assertThatThrownBy(() -> sign(spend("more", 0, Map.of("alice", 1L)))).hasMessageContaining("the limit");
        assertThat(decide(spend("utxo0", 1, Map.of("alice", 1L)))).isPresent();
    }

    @Test
    void sizeOfTheOpenSignaturesIsLimited() {
        sign(new Spend(Collections.nCopies(SignerPolicy.MAX_OPEN_ENTRIES - 3, "a"), Map.of("eve", 1L), 0));

        assertThat(decide(spend("b", 0, Map.of("eve", 1L)))).isPresent();
        assertThatThrownBy(() -> sign(spend("b c", 0, Map.of("eve", 1L)))).hasMessageContaining("inputs and payees");
    }

    @Test
    void allowIsSafeToRepeatAndMovesOnlyWhatIsUnused() {
        Event.Allowed refund = new Event.Allowed("refund", Map.of("old", 1_000L), null);
        policy.apply(policy.allow(refund).orElseThrow());
        sign(spend("a", 1, Map.of("old", 300L)));

        assertThat(policy.allow(refund)).isEmpty();
        assertThatThrownBy(() -> policy.allow(new Event.Allowed("refund", Map.of("old", 1L), null)))
                .hasMessageContaining("different change");
        assertThatThrownBy(() -> policy.allow(new Event.Allowed("move", Map.of("new", 701L), "old")))
                .hasMessageContaining("unused allowance of 700");
        policy.apply(policy.allow(new Event.Allowed("move", Map.of("new", 700L), "old"))
                .orElseThrow());
        assertThat(policy.allowances()).containsOnly(entry("old", 300L), entry("new", 700L));
    }

    @Test
    void paymentsBeyondAllowancesLeaveTheFeesOfCoveredPayees() {
        divide(Reward.OPENING, Map.of("alice", 1_000L));
        assertThat(refusal(spend("a", 1, Map.of("eve", 99L))).payees()).containsOnlyKeys("eve");
        sign(spend("a", 1, Map.of("eve", 89L)));

        OverBudgetException refusal = refusal(spend("b", 3, Map.of("alice", 1_000L, "mallory", 4L)));
        assertThat(refusal.payees()).containsOnlyKeys("mallory");
        assertThat(refusal.isForFees()).isFalse();
        assertThat(decide(spend("b", 3, Map.of("alice", 1_003L))))
                .as("rounding")
                .isPresent();
        sign(spend("b", 10, Map.of("alice", 1_000L)));
        assertThat(refusal(spend("c", 1, Map.of())).isForFees()).isTrue();
    }

    @Test
    void reserveGrowsWithTheAddressesThatHaveAnAllowance() {
        reserve = new FeeReserve(2, 5);
        assertThat(decide(spend("a", 0, Map.of("eve", 98L)))).isPresent();
        divide(Reward.OPENING, Map.of("alice", 1_000L, "bob", 1_000L));
        divide("block", Map.of("bob", 400L, "carol", 600L));

        assertThat(refusal(spend("a", 0, Map.of("eve", 84L))).payees()).containsOnlyKeys("eve");
        assertThat(decide(spend("a", 0, Map.of("eve", 83L)))).isPresent();
    }

    @Test
    void reserveIsLimitedByTheDailyLimit() {
        FeeReserve bitcoin = FeeReserve.forMaxFee(10_000_000);

        assertThat(bitcoin.amount(2_000_000, 100, 1_410)).isEqualTo(50_000 + 14_100 + 430_000);
        assertThat(bitcoin.amount(2_000_000, 0, Long.MAX_VALUE)).isEqualTo(200_000);
        assertThat(bitcoin.amount(2_000_000, Long.MAX_VALUE / 2_000, 0)).isEqualTo(1_000_000);
    }

    @Test
    void tellsWhatIsSignedAndWhatTheBudgetHasPaid() {
        divide(Reward.OPENING, Map.of("alice", 100L, "bob", 50L));
        Spend paid = spend("a", 1, Map.of("alice", 130L));
        sign(paid);
        sign(spend("a", 2, Map.of("bob", 50L)));

        assertThat(policy.hasSigned(spend("a", 2, paid.payees()))).isTrue();
        assertThat(policy.hasSigned(spend("a b", 1, paid.payees()))).isFalse();
        assertThat(policy.signedBeyond(List.of(paid))).containsOnly(entry("bob", 50L));
        policy.apply(new Event.Settled("tx", paid));
        assertThat(policy.paidFromBudget("alice")).isEqualTo(30);
        assertThat(policy.hasEverSigned(spend("a", 0, Map.of("bob", 50L)))).isTrue();
        assertThat(policy.hasEverSigned(spend("a", 2, Map.of("bob", 51L)))).isFalse();
        assertThat(policy.hasEverSigned(spend("a b", 1, paid.payees()))).isFalse();
    }

    @Test
    void transferIsKeptButIsNoDecision() {
        Event.Transferred transfer = new Event.Transferred("tx", 5, 2, 1, 0);
        policy.apply(transfer);

        assertThat(policy.transfers()).containsExactly(transfer);
        assertThat(policy.decisions()).isZero();
    }

    @Test
    void moveTakesWhatIsUnusedAndMaturingOnce() {
        divide(Reward.OPENING, Map.of("old", 500L));
        divide("block", Map.of("old", 400L, "bob", 600L));
        sign(spend("a", 1, Map.of("old", 300L)));

        assertThatThrownBy(() -> move(part("old", 601), part("new", 1))).hasMessageContaining("lack 1 of");
        assertThatThrownBy(() -> move(part("old", 500), part("new", 501))).hasMessageContaining("lack 1 of");
        assertThatThrownBy(() -> policy.move(new Move("twice", List.of(part("old", 600), part("old", 600)), List.of())))
                .hasMessageContaining("twice");
        assertThatThrownBy(() -> policy.move(
                        new Move("split", List.of(part("old", 600)), List.of(part("a", 300), part("b", 301)))))
                .hasMessageContaining("lack 1 of");
        Event.Moved moved = move(part("old", 600), part("new", 590));

        assertThat(policy.move(moved.request())).isEmpty();
        assertThatThrownBy(() -> move(part("bob", 1), part("new", 1))).hasMessageContaining("different change");
        assertThat(policy.moves()).containsExactly(moved.request());
        assertThat(policy.allowances()).containsOnly(entry("old", 300L), entry("new", 200L));
        assertThat(policy.divide("block", Map.of("old", 400L, "bob", 600L), List.of()))
                .isEmpty();
        policy.apply(new Event.Matured("block"));
        assertThat(policy.allowances()).containsOnly(entry("old", 300L), entry("new", 590L), entry("bob", 600L));
    }

    @Test
    void namedPartComesFromItsRewardWhileThatIsMaturing() {
        divide(Reward.OPENING, Map.of("shared", 500L));
        divide("block", Map.of("shared", 400L));
        Move.Part source = new Move.Part("shared", 100, Map.of("blo", 100L));

        assertThatThrownBy(() -> move(new Move.Part("shared", 99, source.maturing()), part("new", 1)))
                .hasMessageContaining("exceed");
        assertThat(move(source, part("new", 100)).changes())
                .containsOnly(entry("block", Map.of("shared", -100L, "new", 100L)));

        policy.apply(new Event.Matured("block"));
        policy.apply(policy.move(new Move("later", List.of(source), List.of())).orElseThrow());
        assertThat(policy.allowances()).containsOnly(entry("shared", 700L), entry("new", 100L));
    }

    @Test
    void orphanIsNeitherMaturingNorMovedUntilItReturns() {
        divide(Reward.OPENING, Map.of("old", 500L));
        divide("block", Map.of("old", 400L));
        policy.apply(new Event.Orphaned("block"));

        assertThat(policy.maturing()).isEmpty();
        assertThat(policy.orphans()).containsExactly(BLOCK);
        assertThatThrownBy(() -> move(part("old", 900), part("new", 900))).hasMessageContaining("lack 400");
        assertThatThrownBy(() -> move(new Move.Part("old", 400, Map.of("blo", 400L)), part("new", 400)))
                .hasMessageContaining("orphaned");
        move(new Move.Part("old", 400, Map.of("matured", 400L)), part("new", 400));

        policy.apply(new Event.Returned("block"));
        assertThat(policy.maturing()).hasSize(1);
        assertThat(policy.orphans()).isEmpty();
    }

    private static Move.Part part(String address, long amount) {
        return new Move.Part(address, amount, Map.of());
    }

    private Event.Moved move(Move.Part from, Move.Part to) {
        Event moved = policy.move(new Move("move", List.of(from), List.of(to))).orElseThrow();
        policy.apply(moved);
        return (Event.Moved) moved;
    }

    @Test
    void remembersHowFarTheChainWasApplied() {
        assertThat(policy.hasApplied("old")).isTrue();
        assertThat(policy.hasApplied("block")).isFalse();

        policy.apply(new Event.Received(BLOCK));
        policy.apply(new Event.Followed("next"));

        assertThat(policy.hasApplied("block")).isTrue();
        assertThat(policy.followedBlock()).isEqualTo("next");
        assertThatThrownBy(() -> policy.apply(policy.origin())).hasMessageContaining("first event");
    }

    @Test
    void amountsRejectNegativeValuesAndOverflow() {
        assertThat(Amounts.add(Long.MAX_VALUE - 1, 1)).isEqualTo(Long.MAX_VALUE);
        assertThatThrownBy(() -> Amounts.add(-1, 1)).hasMessageContaining("negative");
    }

    private void divide(String reward, Map<String, Long> amounts) {
        policy.apply(policy.divide(reward, amounts, List.of(BLOCK)).orElseThrow());
    }

    private Optional<Event> decide(Spend spend) {
        return policy.sign(spend, reserve);
    }

    private void sign(Spend spend) {
        policy.apply(decide(spend).orElseThrow());
    }

    private OverBudgetException refusal(Spend spend) {
        return catchThrowableOfType(OverBudgetException.class, () -> decide(spend));
    }

    private static Spend spend(String inputs, long fee, Map<String, Long> payees) {
        return new Spend(List.of(inputs.split(" ")), payees, fee);
    }
}
