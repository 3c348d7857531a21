package io.otedama.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Difficulty;
import io.otedama.chain.ShareTarget;
import io.otedama.job.JobTable;
import io.otedama.session.SessionDifficulty.TargetHistory;
import org.junit.jupiter.api.Test;

/** A miner can make a session store or compute only a bounded amount. */
class SessionMemoryTest {
    @Test
    void onlyPrefixOfLongPasswordIsParsed() {
        String padding = "x,".repeat(510);
        assertThat(PasswordOptions.parse("", padding + "d=75").fixed()).isEqualTo(Difficulty.of(75));
        assertThat(PasswordOptions.parse("", padding + "d=750").fixed()).isNull();
    }

    @Test
    void rule06_targetsOfEvictedJobsAreDiscarded() {
        TargetHistory history = new TargetHistory();
        long job = 1;
        for (int i = 1; i <= 100; i++) {
            job += JobTable.MAX_JOBS / 2;
            history.add(job, target(i));
        }
        assertThat(history.size()).isEqualTo(3);
        assertThat(history.forJob(job)).isEqualTo(target(100));
        assertThat(history.forJob(job - 1)).isEqualTo(target(99));
        assertThat(history.forJob(job - JobTable.MAX_JOBS)).isEqualTo(target(98));
    }

    private static ShareTarget target(int difficulty) {
        return ShareTarget.of(Difficulty.of(difficulty), 1);
    }
}
