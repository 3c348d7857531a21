package io.otedama.security;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class BehaviourScoreTest {
    private static final long HALF_LIFE = 600_000;
    private final GuardConfig config = GuardConfig.defaults();
    private final BehaviourScore score = new BehaviourScore(config, 0);

    @Test
    void pointsHalveEveryHalfLife() {
        for (int i = 0; i < 8; i++) {
            score.penalize(Misbehaviour.FAILED_HANDSHAKE, 0);
        }
        assertThat(score.excess(0)).isEqualTo(80);
        assertThat(score.excess(HALF_LIFE)).isEqualTo(40);
        assertThat(score.excess(3 * HALF_LIFE)).isEqualTo(10);
        assertThat(score.excess(100 * HALF_LIFE)).isZero();
    }

    @Test
    void frequentReadsDoNotSlowDecay() {
        for (int i = 0; i < 8; i++) {
            score.penalize(Misbehaviour.FAILED_HANDSHAKE, 0);
        }
        for (long now = 0; now <= HALF_LIFE; now += 100) {
            score.excess(now);
        }
        assertThat(score.excess(HALF_LIFE)).isBetween(39L, 40L);
    }

    @Test
    void clockMovingBackwardsLeavesPointsUnchanged() {
        score.penalize(Misbehaviour.OVERSIZED, HALF_LIFE);
        assertThat(score.excess(0)).isEqualTo(20);
    }

    @Test
    void stepIsTriggeredOnceAndAgainAfterDecay() {
        assertThat(score.penalize(Misbehaviour.OVERSIZED, 0)).isEqualTo(GuardStep.WARN);
        assertThat(score.penalize(Misbehaviour.STALE_SHARE, 0)).isEqualTo(GuardStep.NONE);
        assertThat(score.step(0)).isEqualTo(GuardStep.WARN);
        assertThat(score.step(HALF_LIFE)).isEqualTo(GuardStep.NONE);
        score.penalize(Misbehaviour.STALE_SHARE, 4 * HALF_LIFE);
        assertThat(score.penalize(Misbehaviour.OVERSIZED, 4 * HALF_LIFE)).isEqualTo(GuardStep.WARN);
    }

    @Test
    void warningIsTriggeredExactlyAtThreshold() {
        for (int i = 0; i < 19; i++) {
            assertThat(score.penalize(Misbehaviour.STALE_SHARE, 0)).isEqualTo(GuardStep.NONE);
        }
        assertThat(score.penalize(Misbehaviour.STALE_SHARE, 0)).isEqualTo(GuardStep.WARN);
    }

    @Test
    void twoAcceptedSharesOffsetOneStaleShare() {
        score.creditShares(1_000, 0);
        for (int i = 0; i < 519; i++) {
            assertThat(score.penalize(Misbehaviour.STALE_SHARE, 0)).isEqualTo(GuardStep.NONE);
        }
        assertThat(score.penalize(Misbehaviour.STALE_SHARE, 0)).isEqualTo(GuardStep.WARN);
    }

    @Test
    void goodAndBadPointsAreCapped() {
        score.creditShares(Integer.MAX_VALUE, 0);
        assertThat(score.toRecord("", List.of(), 0).goodMilli()).isEqualTo(config.maxGoodPoints() * 1_000L);
        GuardConfig harsh = GuardConfig.builder()
                .points(Misbehaviour.MALFORMED, GuardLadder.MAX_POINTS)
                .build();
        BehaviourScore worst = new BehaviourScore(harsh, 0);
        for (int i = 0; i < 10; i++) {
            worst.penalize(Misbehaviour.MALFORMED, 0);
        }
        assertThat(worst.excess(0)).isEqualTo(HalfLife.MAX_AMOUNT / 1_000);
        assertThat(worst.excess(HALF_LIFE)).isEqualTo(HalfLife.MAX_AMOUNT / 2_000);
    }

    @Test
    void eventsAreListedNewestFirst() {
        score.penalize(Misbehaviour.STALE_SHARE, 10);
        score.penalize(Misbehaviour.DUPLICATE_SHARE, 20);
        score.penalize(Misbehaviour.DUPLICATE_SHARE, 30);
        score.creditShares(5, 25);
        assertThat(score.events())
                .extracting(
                        event -> event.kind() + " " + event.times() + " " + event.points() + " @" + event.epochMillis())
                .containsExactly("DUPLICATE_SHARE 2 -4 @30", "ACCEPTED_SHARE 5 5 @25", "STALE_SHARE 1 -1 @10");
    }
}
