package io.otedama.simulation;

import static io.otedama.simulation.FakeChain.MATURITY;
import static io.otedama.simulation.FakeChain.REWARD;
import static io.otedama.simulation.FakeChain.WORK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.otedama.simulation.oracle.Oracle;
import io.otedama.simulation.oracle.Terms;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The oracle's rule for the {@code prop} round of a block that leaves the chain around its maturity. */
class LostRoundTest {
    private final FakeChain chain = new FakeChain();
    private final Oracle oracle = new Oracle(chain);

    @ParameterizedTest
    @CsvSource({"10, true, 500000", "11, true, 0", "11, false, 500000"})
    void aRoundCountsTowardsTheNextBlockUnlessThePoolSawItsBlockMature(
            int confirmations, boolean isReachable, long expected) {
        oracle.setTerms(new Terms(Terms.Scheme.PROP, 1, 0, false, 100));
        mine("alice", "first");
        confirm("first", confirmations, isReachable);
        confirm("first", 0, isReachable);

        mine("bob", "second");
        confirm("second", MATURITY, true);

        assertThat(oracle.earned(chain, "alice").least()).isCloseTo(expected, within(100L));
        assertThat(oracle.earned(chain, "bob").most()).isCloseTo(REWARD - expected, within(100L));
    }

    private void mine(String miner, String block) {
        oracle.share(miner, WORK, FakeChain.JOB);
        oracle.found(chain, block);
    }

    private void confirm(String block, int confirmations, boolean isReachable) {
        chain.setConfirmations(block, confirmations);
        oracle.newTip(any -> isReachable);
    }
}
