package io.otedama.region;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Hash256;
import io.otedama.testkit.VirtualClock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SecondPoolWatchTest {
    private static final long BOOT = 2;
    private static final String RELEASED_REPORT =
            "main pools: two main pools book this server's shares, and both may pay for them";

    private final VirtualClock clock = new VirtualClock(1_700_000_000);
    private final SecondPoolWatch watch = new SecondPoolWatch(BOOT, clock);
    private final ReplySources server = new ReplySources(clock);
    private long number;

    @Test
    void theLateRepliesOfADeposedLeaderProveNothing() {
        replyFor(10, 1);
        replyFor(10, BOOT);
        replyFor(2, 1, 1, 1, BOOT);
        assertThat(receive(clock.epochMillis(), "", server.duplicates())).isFalse();

        replyFor(2, 1, BOOT);
        assertThat(receive(clock.epochMillis(), "", server.duplicates())).isTrue();
    }

    @Test
    void aBacklogDelaysPayoutsButItsReportsAreAboutEarlierRuns() {
        for (int second = 0; second < 100; second++) {
            pass(1);
            assertThat(receive(second * 1_000L, RELEASED_REPORT, null)).isFalse();
            assertThat(receive(second * 1_000L, "", Map.of(0L, 0L, 1L, 0L))).isFalse();
        }
        assertThat(watch.isListening()).isTrue();

        pass(15);
        assertThat(watch.isListening()).isFalse();
    }

    @Test
    void aReleasedServersReportDelaysPayoutsAtOnceAndIsProofWhenItLasts() {
        pass(60);
        assertThat(receive(clock.epochMillis(), RELEASED_REPORT, null)).isFalse();
        assertThat(watch.isListening()).isTrue();
        pass(39);
        assertThat(receive(clock.epochMillis(), RELEASED_REPORT, null)).isFalse();
        pass(1);
        assertThat(receive(clock.epochMillis(), RELEASED_REPORT, null)).isTrue();
    }

    @Test
    void aBrokerThatIsDownDelaysPayoutsForFiveMinutes() {
        for (int second = 10; second < 400; second += 10) {
            pass(10);
            watch.onBrokerDown();
            assertThat(watch.isListening()).isEqualTo(second <= 300);
        }
    }

    private void replyFor(int seconds, long... boots) {
        for (int second = 0; second < seconds; second++) {
            pass(1);
            for (long boot : boots) {
                server.admit(
                        new MainReply(new ServerMessage.Stamp(7, ++number, 0), boot, null, false, null, null, 0), null);
            }
        }
    }

    private boolean receive(long sentMillis, String issue, Map<Long, Long> mainPools) {
        ServerReport report = new ServerReport(Hash256.ZERO, Hash256.ZERO, 0, 0, 0, 0, 0, issue);
        return watch.isProvenBy(
                "eu",
                new ServerMessage(
                        new ServerMessage.Stamp(7, ++number, sentMillis),
                        1,
                        List.of(),
                        new ServerMessage.Batch(report, null, new byte[0]),
                        0,
                        mainPools));
    }

    private void pass(int seconds) {
        clock.advance(Duration.ofSeconds(seconds));
    }
}
