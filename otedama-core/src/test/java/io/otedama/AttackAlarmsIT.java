package io.otedama;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.chain.Difficulty;
import io.otedama.chain.ShareTarget;
import io.otedama.event.PoolEvent;
import io.otedama.security.detect.DetectionConfig;
import io.otedama.session.ShareSubmission;
import io.otedama.share.ShareVerdict;
import io.otedama.spi.Admission;
import io.otedama.spi.PoolControl.Alarm;
import io.otedama.testkit.FakeFrontEnd;
import io.otedama.testkit.FakeMiner;
import io.otedama.testkit.FakeNode;
import io.otedama.testkit.PlainPool;
import io.otedama.testkit.Tags;
import io.otedama.testkit.VirtualClock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that a running pool turns suspicious activity into alarms. */
class AttackAlarmsIT {
    private static final Difficulty EASY = Difficulty.of("0.000001");
    private static final DetectionConfig FAST_SAMPLING = DetectionConfig.DEFAULT.withSampleMs(5);

    private final FakeFrontEnd frontEnd = new FakeFrontEnd();
    private final List<PoolEvent.Alarm> events = new CopyOnWriteArrayList<>();
    private Pool pool = builder().detection(FAST_SAMPLING).build();

    private PoolBuilder builder() {
        return PlainPool.builder(new FakeNode(FakeNode.HARD_BITS), frontEnd)
                .listener(event -> {
                    if (event instanceof PoolEvent.Alarm alarm) {
                        events.add(alarm);
                    }
                })
                .fixedDifficulty(EASY);
    }

    @AfterEach
    void close() {
        pool.close();
    }

    private List<Alarm> alarms() {
        return pool.control().orElseThrow().alarms();
    }

    @Test
    @Tag(Tags.SLOW)
    void duplicateStormRaisesAlarmEventAndCounterWithoutBan() throws Exception {
        pool.start();
        FakeMiner miner = new FakeMiner(frontEnd, "again", "x");
        miner.session.assign(frontEnd.ingress().currentJob());
        ShareSubmission share = miner.solve(
                frontEnd.ingress().currentJob(), 7, ShareTarget.of(EASY, 1).target(), null);
        assertThat(miner.submit(share)).isEqualTo(ShareVerdict.ACCEPTED);
        await().pollDelay(Duration.ZERO).until(() -> {
            miner.submit(share);
            return !alarms().isEmpty();
        });
        assertThat(alarms()).singleElement().satisfies(alarm -> {
            assertThat(alarm.kind()).isEqualTo("DUPLICATE_STORM");
            assertThat(alarm.subject()).isEqualTo("again");
        });
        await().until(() -> !events.isEmpty());
        assertThat(events.get(0).kind()).isEqualTo("DUPLICATE_STORM");
        assertThat(pool.snapshot().counters()).containsEntry("security.alarms.duplicate_storm", 1L);
        assertThat(miner.submit(share)).as("not banned").isEqualTo(ShareVerdict.DUPLICATE);
    }

    @Test
    void failedLoginsToManyAccountsFromOneAddressRaiseAlarm() {
        pool = builder()
                .detection(FAST_SAMPLING)
                .authenticator((user, password) -> new Admission.Refused("no such account"))
                .build();
        pool.start();
        for (int i = 0; i < 31; i++) {
            new FakeMiner(frontEnd, "victim" + i, "x");
        }
        await().until(() -> !alarms().isEmpty());
        assertThat(alarms().get(0).kind()).isEqualTo("LOGIN_ENUMERATION");
        assertThat(alarms().get(0).subject()).isEqualTo("192.0.2.1");
    }

    @Test
    void idleBackupConnectionsAreNotCountedButProbesAre() {
        VirtualClock clock = new VirtualClock(1_700_000_100);
        pool = builder().detection(FAST_SAMPLING).clock(clock).build();
        pool.start();
        for (int i = 0; i < 40; i++) {
            new FakeMiner(frontEnd, "standby" + i, "x");
        }
        FakeMiner prober = new FakeMiner(frontEnd, "first", "x");
        for (int i = 0; i < 15; i++) {
            assertThat(prober.session.authorize("further" + i, "x")).isNotNull();
            frontEnd.lane().disconnect(new FakeMiner(frontEnd, "brief" + i, "x").session);
        }
        clock.advance(Duration.ofMinutes(6));
        await().until(() -> !alarms().isEmpty());
        assertThat(alarms().get(0).detail()).startsWith("31 accounts");
    }

    @Test
    void disabledDetectionRaisesNoAlarms() {
        pool = builder()
                .detection(DetectionConfig.off().withSampleMs(5))
                .authenticator((user, password) -> new Admission.Refused("no such account"))
                .build();
        pool.start();
        for (int i = 0; i < 31; i++) {
            new FakeMiner(frontEnd, "victim" + i, "x");
        }
        await().during(Duration.ofMillis(100)).until(() -> alarms().isEmpty());
    }
}
