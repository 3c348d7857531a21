package io.otedama.simulation;

import static io.otedama.simulation.FakeChain.MATURITY;
import static io.otedama.simulation.FakeChain.REWARD;
import static io.otedama.simulation.FakeChain.WORK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.otedama.simulation.oracle.Oracle;
import io.otedama.simulation.oracle.RegionalShares;
import io.otedama.simulation.oracle.Sheet;
import io.otedama.simulation.oracle.Terms;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the oracle lets the pool lose, and a miner keep, after a sheet was approved. */
class ApprovedSheetsTest {
    private final FakeChain chain = new FakeChain();
    private final Oracle oracle = new Oracle(chain);
    private Runnable restore;

    @BeforeEach
    void findBlockAfterBackup() {
        oracle.setTerms(new Terms(Terms.Scheme.SOLO, 1, 0, true, 100));
        restore = oracle.backup();
        mine("alice", "lost");
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 300_000, REWARD})
    void lateBlockCostsOnlyWhatTheSecondSheetDoesNotTakeBack(long takenBack) {
        restoreAndApprove(Map.of("lost", REWARD), REWARD);
        assertThat(oracle.costOfWithdrawnRewards(chain)).isZero();

        mine("bob", "lost");
        assertThat(oracle.costOfWithdrawnRewards(chain)).isEqualTo(REWARD);

        approve(false, Map.of(), -takenBack);
        assertThat(oracle.costOfWithdrawnRewards(chain)).isEqualTo(REWARD - takenBack);
    }

    @Test
    void reorganisedRewardOfALostSheetCostsOnlyWhatWasPaidOfIt() {
        restoreAndApprove(Map.of("lost", REWARD), REWARD);
        chain.setConfirmations("lost", 0);
        assertThat(oracle.costOfWithdrawnRewards(chain)).isEqualTo(REWARD);

        restoreAndApprove(Map.of(), 200_000);
        assertThat(oracle.costOfWithdrawnRewards(chain)).isEqualTo(200_000);
    }

    @ParameterizedTest
    @CsvSource({"alice, 1000000", "bob, 300000"})
    void lostCreditsCountOnlyAsFarAsALostCoinbaseHasPaidThem(String finder, long output) {
        mine("alice", "also lost");
        chain.payInCoinbase("later", "alice", output);
        mine(finder, "later");

        restoreAndApprove(Map.of(), 0);

        assertThat(oracle.earned(chain, "alice").most()).isCloseTo(output, within(100L));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void partOfAnEarlierRestoreMayBeTakenBackOnlyOnceItsWorkHasArrived(boolean isFirst) {
        RegionalShares late = oracle.addRegion();
        RegionalShares punctual = oracle.addRegion();
        late.share("alice", WORK, FakeChain.JOB);
        restoreAndApprove(Map.of("lost", REWARD), REWARD);
        punctual.share("alice", WORK, FakeChain.JOB);
        oracle.backup().run();
        if (!isFirst) {
            approve(true, Map.of(), 0);
        }

        punctual.book(any -> true);
        assertThat(mayTakeBack(isFirst, 1)).isFalse();

        late.book(any -> true);
        assertThat(mayTakeBack(isFirst, REWARD)).isTrue();
        assertThat(mayTakeBack(isFirst, REWARD + 1)).isFalse();
    }

    private boolean mayTakeBack(boolean isFirst, long amount) {
        return oracle.findBreach(chain, sheet(isFirst, Map.of(), -amount), Set.of("alice"), 0)
                .isEmpty();
    }

    private void mine(String miner, String block) {
        oracle.share(miner, WORK, FakeChain.JOB);
        oracle.found(chain, block);
        chain.setConfirmations(block, MATURITY);
        oracle.newTip(any -> true);
    }

    private void restoreAndApprove(Map<String, Long> rewards, long part) {
        restore.run();
        approve(true, rewards, part);
    }

    private void approve(boolean isFirst, Map<String, Long> rewards, long part) {
        oracle.onApproved(chain, sheet(isFirst, rewards, part));
    }

    private static Sheet sheet(boolean isFirst, Map<String, Long> rewards, long part) {
        return new Sheet(isFirst, rewards, Map.of(), Map.of("alice", new Sheet.Row(0, part, part)));
    }
}
