package io.otedama.pool.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.error.PoolException;
import io.otedama.pool.run.CheckResults.Check;
import io.otedama.testkit.VirtualClock;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class CheckResultsTest {
    private static final Duration GRACE = Duration.ofMinutes(2);

    private final VirtualClock clock = new VirtualClock(1_800_000_000L);
    private final CheckResults results = new CheckResults(GRACE, clock);

    private void pass(Check... checks) {
        for (Check check : checks) {
            assertThat(results.run(check, () -> {})).isTrue();
        }
    }

    private void fail(Check check) {
        assertThat(results.run(check, () -> {
                    throw new PoolException("down");
                }))
                .isFalse();
    }

    @Test
    void aRestartEndsReadinessAtOnceButOnlyALastingFailureIsAnIssue() {
        for (int restart = 0; restart < 3; restart++) {
            pass(Check.values());
            fail(Check.DAEMON);
            assertThat(results.readiness().canMine()).isFalse();
            clock.advance(GRACE.minusSeconds(1));
            fail(Check.DAEMON);
            assertThat(results.lastingFailures()).isEmpty();
        }
        clock.advance(Duration.ofSeconds(1));
        fail(Check.DAEMON);
        assertThat(results.lastingFailures()).isEqualTo("down");
        pass(Check.DAEMON);
        assertThat(results.lastingFailures()).isEmpty();
    }

    @Test
    void aDaemonThatKeepsCrashingIsAnIssueUntilItStaysUp() {
        for (int crash = 1; crash <= 6; crash++) {
            fail(Check.DAEMON);
            assertThat(results.lastingFailures()).isEqualTo(crash < 5 ? "" : "down");
            pass(Check.DAEMON);
            clock.advance(GRACE);
        }
        clock.advance(GRACE);
        fail(Check.DAEMON);
        assertThat(results.lastingFailures()).isEmpty();
    }

    @Test
    void miningNeedsACurrentProofButNoWallet() {
        pass(Check.DAEMON, Check.LEDGER);
        assertThat(results.readiness().canMine()).isFalse();
        pass(Check.START);
        assertThat(results.readiness().canMine()).isFalse();
        pass(Check.HOST);
        fail(Check.WALLETS);
        clock.advance(CheckResults.MAX_DAEMON_AGE);
        assertThat(results.readiness().canMine()).isTrue();
        clock.advance(Duration.ofSeconds(1));
        assertThat(results.readiness().canMine()).isFalse();
    }
}
