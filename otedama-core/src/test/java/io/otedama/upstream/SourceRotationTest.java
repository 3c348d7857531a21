package io.otedama.upstream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.otedama.job.Job;
import io.otedama.spi.MiningJob.Purpose;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests how healthy sources share the miners by weight. */
class SourceRotationTest extends SourceFixture {

    @Test
    void weightsSplitTheTurnsWithoutCleanJobsOrRepeatedWork() {
        start(weighted(70, 30));
        int turnsOfFirst = 0;
        for (int turn = 0; turn < 200; turn++) {
            turnsOfFirst += activeSource().equals("a") ? 1 : 0;
            advanceSeconds(30);
        }

        assertThat(turnsOfFirst).isEqualTo(140);
        assertThat(firstSourceStatus().hashrateShare()).isCloseTo(0.7, within(0.02));
        assertThat(jobs.subList(1, jobs.size())).extracting(Job::purpose).containsOnly(Purpose.REFRESH);
        assertThat(jobs).extracting(SourceFixture::prefix).doesNotHaveDuplicates();
    }

    @Test
    void lateShareReachesItsOwnUpstreamUntilJobExpires() {
        start(weighted(1, 1));
        Job firstSourceJob = newestJob();
        advanceSeconds(30);
        assertThat(activeSource()).isEqualTo("b");
        forward(firstSourceJob, 1);
        assertThat(a.submitted).hasSize(1);
        assertThat(b.submitted).isEmpty();

        a.sendNewWork(false);
        advanceSeconds(59);
        assertThat(table.isCurrent(firstSourceJob)).isTrue();
        advanceSeconds(1);
        assertThat(table.isCurrent(firstSourceJob)).isFalse();
    }

    @Test
    void aTurnWaitsUpToFiveSecondsForItsSourceToReachTheCurrentBlock() {
        start(weighted(1, 1));
        advanceSeconds(20);
        a.height++;
        a.sendNewWork(true);
        advanceSeconds(14);
        assertThat(activeSource()).isEqualTo("a");
        advanceSeconds(1);
        assertThat(activeSource()).isEqualTo("b");
    }

    @Test
    void ownNodesTakeTurnsAndTheirJobsExpireOneMinuteAfterFailure() {
        nodeAt(100);
        start(WorkSources.of(WorkSource.of("a", a), WorkSource.of("b", b).withPriority(2), WorkSource.own()));
        advanceSeconds(30);
        Job own = newestJob();
        assertThat(own.upstream()).isNull();
        assertThat(own.purpose()).isEqualTo(Purpose.REFRESH);

        template = null;
        advanceSeconds(1);
        assertThat(activeSource()).isEqualTo("a");
        assertThat(ownPaused).isTrue();
        assertThat(newestJob().purpose()).isEqualTo(Purpose.REFRESH);
        advanceSeconds(59);
        assertThat(table.isCurrent(own)).isTrue();
        advanceSeconds(1);
        assertThat(table.isCurrent(own)).isFalse();
    }

    @Test
    void sourceIsNotCompensatedForMissedTurns() {
        start(weighted(1, 1));
        b.listener.onDisconnected("idle");
        advanceSeconds(600);
        b.sendNewWork(true);
        List<String> turns = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            advanceSeconds(30);
            turns.add(activeSource());
        }
        assertThat(turns).containsExactlyInAnyOrder("a", "b", "a", "b");
    }
}
