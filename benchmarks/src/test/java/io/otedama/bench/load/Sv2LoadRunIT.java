package io.otedama.bench.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.otedama.chain.Difficulty;
import io.otedama.stratum.client.SubmitReply;
import io.otedama.stratum.v2.noise.AuthorityKeyPair;
import io.otedama.testkit.Tags;
import java.security.SecureRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the load generator over Stratum V2 against a real server on loopback sockets. */
@Timeout(300)
@Tag(Tags.BENCHMARK)
class Sv2LoadRunIT {
    /** One hash in sixteen is a share. */
    private static final Difficulty SOME_HASHES = Difficulty.of("0.0000000037252902984619140625");

    private static String sv2(boolean extended) {
        return "--sv2 --channel=" + (extended ? "extended" : "standard");
    }

    @ParameterizedTest
    @CsvSource({"false, false", "true, false", "false, true", "true, true"})
    void everyShareOfASaturatingRunIsAcceptedAndCounted(boolean extended, boolean plain) {
        try (TestPool pool = new TestPool(Difficulty.MIN)) {
            String options = sv2(extended) + (plain ? " --sv2-plain" : " --authority=" + pool.authority());
            try (LoadRun run = new LoadRun(pool.plan(20, 4, "good=1", 0, options))) {
                assertThat(run.connect().connections()).isEqualTo(20);
                Measurement measured = AdaptiveMeasurement.measure(run, Pace.MAX, m -> m.accepted() > 100);
                assertThat(run.drain()).isZero();

                assertThat(measured.accepted()).isGreaterThan(100);
                assertThat(measured.tally().lost + measured.tally().disconnects).isZero();
                assertThat(measured.latency().getTotalCount()).isGreaterThanOrEqualTo(measured.accepted());
                assertThat(pool.pool.snapshot().creditedShares()).isGreaterThanOrEqualTo(measured.accepted());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void everyKindOfShareGetsExpectedVerdict(boolean extended) {
        String mix = "good=6,low=1,duplicate=1,stale=1,malformed=1";
        try (TestPool pool = new TestPool(SOME_HASHES);
                LoadRun run = new LoadRun(pool.plan(10, 2, mix, 50, sv2(extended)))) {
            run.connect();
            run.premine();
            Tally tally = run.measure(new Pace(2_000), 1).tally();
            assertThat(run.drain()).isZero();

            assertThat(tally.example).isEmpty();
            assertThat(tally.unexpected).isZero();
            assertThat(tally.accepted()).isPositive();
            assertThat(tally.responsesByCode[SubmitReply.LOW_DIFFICULTY]).isPositive();
            assertThat(tally.responsesByCode[SubmitReply.DUPLICATE_SHARE]).isPositive();
            assertThat(tally.responsesByCode[SubmitReply.JOB_NOT_FOUND]).isPositive();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNewBlockIsTimedFromTheFirstConnectionToTheLast(boolean extended) {
        try (TestPool pool = new TestPool(Difficulty.MIN);
                LoadRun run = new LoadRun(pool.plan(30, 1, "good=1", 0, sv2(extended)))) {
            run.connect();
            run.measure(Pace.NONE, 0.05);
            assertThat(run.fanouts()).isEmpty();
            pool.node.pushBlock(2, 1);
            run.measure(Pace.MAX, 0.5);
            await().until(() -> !run.fanouts().isEmpty());
            assertThat(run.fanouts().values())
                    .extracting(FanoutLog.Broadcast::spreadNs)
                    .singleElement()
                    .satisfies(ns -> assertThat(ns).isPositive());
        }
    }

    @Test
    void rejectsServerWithDifferentAuthorityKey() {
        String options = "--sv2 --authority="
                + AuthorityKeyPair.generate(new SecureRandom()).publicKey();
        try (TestPool pool = new TestPool(Difficulty.MIN)) {
            LoadPlan plan = pool.plan(2, 1, "good=1", 0, options);
            try (LoadRun run = new LoadRun(plan)) {
                assertThatThrownBy(run::connect).hasMessageContaining("handshake: ");
            }
        }
    }
}
