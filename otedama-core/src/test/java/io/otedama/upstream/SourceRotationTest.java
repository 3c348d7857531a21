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
            turnsOfFirst += mining().equals("a") ? 1 : 0;
            pass(30);
        }

        assertThat(turnsOfFirst).isEqualTo(140);
        assertThat(first().hashrateShare()).isCloseTo(0.7, within(0.02));
        assertThat(jobs.subList(1, jobs.size())).extracting(Job::purpose).containsOnly(Purpose.REFRESH);
        assertThat(jobs).extracting(SourceFixture::prefix).doesNotHaveDuplicates();
    }

    @Test
    void aShareAfterItsTurnReachesItsOwnUpstreamUntilTheJobExpires() {
        start(weighted(1, 1));
        Job ofFirst = newest();
        pass(30);
        assertThat(mining()).isEqualTo("b");
        forward(ofFirst, 1);
        assertThat(a.submitted).hasSize(1);
        assertThat(b.submitted).isEmpty();

        a.sendNewWork(false);
        pass(59);
        assertThat(table.isCurrent(ofFirst)).isTrue();
        pass(1);
        assertThat(table.isCurrent(ofFirst)).isFalse();
    }

    @Test
    void aTurnWaitsUpToFiveSecondsForItsSourceToReachTheCurrentBlock() {
        start(weighted(1, 1));
        pass(20);
        a.height++;
        a.sendNewWork(true);
        pass(14);
        assertThat(mining()).isEqualTo("a");
        pass(1);
        assertThat(mining()).isEqualTo("b");
    }

    @Test
    void theOwnNodesTakeTurnsAndTheirJobsExpireAMinuteAfterTheyFail() {
        nodeAt(100);
        start(WorkSources.of(WorkSource.of("a", a), WorkSource.of("b", b).withPriority(2), WorkSource.own()));
        pass(30);
        Job own = newest();
        assertThat(own.upstream()).isNull();
        assertThat(own.purpose()).isEqualTo(Purpose.REFRESH);

        template = null;
        pass(1);
        assertThat(mining()).isEqualTo("a");
        assertThat(ownPaused).isTrue();
        assertThat(newest().purpose()).isEqualTo(Purpose.REFRESH);
        pass(59);
        assertThat(table.isCurrent(own)).isTrue();
        pass(1);
        assertThat(table.isCurrent(own)).isFalse();
    }

    @Test
    void missedTurnsAreNotMadeUp() {
        start(weighted(1, 1));
        b.listener.onDisconnected("idle");
        pass(600);
        b.sendNewWork(true);
        List<String> turns = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            pass(30);
            turns.add(mining());
        }
        assertThat(turns).containsExactlyInAnyOrder("a", "b", "a", "b");
    }
}
