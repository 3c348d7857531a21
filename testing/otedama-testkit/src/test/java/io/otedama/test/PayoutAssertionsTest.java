package io.otedama.test;

import static io.otedama.test.PayoutAssertions.assertFair;
import static io.otedama.test.PayoutAssertions.assertHopProof;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.ledger.WorkSums;
import io.otedama.payout.BlockWeights;
import io.otedama.payout.CreditedShare;
import io.otedama.payout.PayoutBook;
import io.otedama.payout.PayoutScheme;
import io.otedama.payout.PerShareBook;
import io.otedama.payout.SchemeContext;
import io.otedama.payout.SchemeParameters;
import io.otedama.simulator.PayoutSimulation;
import io.otedama.testkit.Tags;
import java.math.BigInteger;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag(Tags.SIMULATION)
class PayoutAssertionsTest {
    @ParameterizedTest
    @ValueSource(strings = {"solo:fee=1%", "pplns:fee=2%,donation=1%,donation-to=charity"})
    void soundSchemesPass(String payout) {
        assertThatCode(() -> assertFair(payout)).doesNotThrowAnyException();
        assertThatCode(() -> assertHopProof(payout)).doesNotThrowAnyException();
    }

    @Test
    void proportionalSchemeIsNotHopProof() {
        assertThatThrownBy(() -> assertHopProof(PayoutAssertions.hoppingScenario()
                        .payout("prop")
                        .growth(0)
                        .days(30)
                        .runs(40)))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("prop is not hop-proof (seed 1)")
                .hasMessageContaining("EARLY_IN_ROUND with the threshold 0.435 gains");
    }

    @Test
    void windowThatFollowsTheDifficultyCanBeHoppedAtARetarget() {
        assertThatThrownBy(() -> assertHopProof("tides"))
                .hasMessageContaining("AFTER_RETARGET")
                .hasMessageNotContaining("IN_ROUND");
    }

    @Test
    void hiddenFeeIsUnfair() {
        PayoutScheme skimming = new Scheme(
                "skimming", context -> PerShareBook.bySubsidy(context, 0, subsidy -> subsidy - subsidy / 100));
        PayoutSimulation simulation = PayoutAssertions.fairnessScenario()
                .payoutScheme(skimming)
                .payout("skimming")
                .runs(20);

        assertThatThrownBy(() -> assertFair(simulation))
                .hasMessageContaining("skimming is not fair")
                .hasMessageContaining("large earns 99.0 %");
    }

    @Test
    void intendedMeanAppliesBeforeTheFee() {
        PayoutSimulation simulation = PayoutAssertions.fairnessScenario()
                .payoutScheme(new Scheme("half", context -> PerShareBook.bySubsidy(context, 0, subsidy -> subsidy / 2)))
                .payout("half:fee=10%")
                .runs(20);

        assertFair(simulation, 0.5);
        assertThatThrownBy(() -> assertFair(simulation, 0.6))
                .hasMessageContainingAll("earns 45.0 %", "instead of 54.0 %");
        assertThatThrownBy(() -> assertFair(simulation, Double.NaN)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void schemeThatFavoursSmallMinersIsUnfair() {
        assertThatThrownBy(() -> assertFair(new Scheme("square-root", context -> new SquareRootBook())))
                .hasMessageContainingAll("small earns", "large earns");
    }

    private record Scheme(String name, Function<SchemeContext, PayoutBook> book) implements PayoutScheme {
        @Override
        public PayoutBook open(SchemeParameters parameters, SchemeContext context) {
            parameters.finish();
            return book.apply(context);
        }
    }

    /** Divides a round by the square root of each miner's work. */
    private static final class SquareRootBook implements PayoutBook {
        private final WorkSums round = new WorkSums();

        @Override
        public void onShare(CreditedShare share) {
            round.add(share.account(), share.workHi(), share.workLo());
        }

        @Override
        public BlockWeights weigh(int finder) {
            Map<Integer, BigInteger> weights = BlockWeights.of(round).byAccount();
            weights.replaceAll((account, work) -> work.sqrt());
            round.clear();
            return BlockWeights.of(weights, BigInteger.ZERO);
        }

        @Override
        public boolean isRoundBased() {
            return true;
        }

        @Override
        public void write(StateWriter out) {
            round.write(out);
        }

        @Override
        public void read(StateReader in) {
            round.read(in);
        }
    }
}
