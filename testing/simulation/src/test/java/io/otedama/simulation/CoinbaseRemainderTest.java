package io.otedama.simulation;

import static io.otedama.simulation.FakeChain.MATURITY;
import static io.otedama.simulation.FakeChain.REWARD;
import static io.otedama.simulation.FakeChain.WORK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.otedama.simulation.oracle.Oracle;
import io.otedama.simulation.oracle.Terms;
import org.junit.jupiter.api.Test;

/** The oracle's rule for the part of a block that its coinbase does not pay directly. */
class CoinbaseRemainderTest {
    private static final int WINDOW_BLOCKS = 10;

    private final FakeChain chain = new FakeChain();
    private final Oracle oracle = new Oracle(chain);

    @Test
    void theReserveOfAnEarlierSchemeTakesPartWithItsWeightWhenTheBlockWasFound() {
        chain.payInEveryCoinbase("direct");
        oracle.setTerms(new Terms(Terms.Scheme.PPLNS, WINDOW_BLOCKS, 0, false, 100));
        oracle.share("alice", 4 * WORK, FakeChain.JOB);
        oracle.setTerms(new Terms(Terms.Scheme.TIDES, WINDOW_BLOCKS, 0, true, 100));
        oracle.share("direct", WORK, FakeChain.JOB);
        oracle.newTip(any -> true);

        oracle.share("direct", 3 * WORK, FakeChain.JOB);
        oracle.found(chain, "block");
        chain.setConfirmations("block", MATURITY);
        oracle.newTip(any -> true);

        // The job pays a tenth directly. Alice's four blocks of work and the two that the window lacks divide the rest.
        assertThat(oracle.earned(chain, "alice").most()).isCloseTo(REWARD * 9 / 10 * 4 / 6, within(100L));
    }
}
