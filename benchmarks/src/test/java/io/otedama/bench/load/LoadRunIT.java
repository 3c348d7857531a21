package io.otedama.bench.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.otedama.chain.Difficulty;
import io.otedama.stratum.client.SubmitReply;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs the load generator against a real server over loopback sockets. */
@Timeout(300)
@Tag(Tags.BENCHMARK)
class LoadRunIT {
    /** One hash in sixteen is a share. */
    private static final Difficulty SOME_HASHES = Difficulty.of("0.0000000037252902984619140625");

    @Test
    void everyShareOfASaturatingRunIsAcceptedAndCounted() {
        try (TestPool pool = new TestPool(Difficulty.MIN);
                LoadRun run = new LoadRun(pool.plan(20, 4, "good=1", 0))) {
            assertThat(run.connect().connections()).isEqualTo(20);
            Measurement measured = AdaptiveMeasurement.measure(run, Pace.MAX, m -> m.accepted() > 100);
            assertThat(run.drain()).isZero();

            assertThat(measured.accepted()).isGreaterThan(100);
            assertThat(measured.tally().lost + measured.tally().disconnects).isZero();
            assertThat(measured.latency().getTotalCount()).isGreaterThanOrEqualTo(measured.accepted());
            assertThat(measured.serverCpuNs()).isPositive();
            assertThat(pool.pool.snapshot().creditedShares()).isGreaterThanOrEqualTo(measured.accepted());
        }
    }

    @Test
    void latencyOfOverloadedServerCountsFromDueTime() {
        try (TestPool pool = new TestPool(Difficulty.MIN);
                LoadRun run = new LoadRun(pool.plan(20, 2, "good=1", 0))) {
            run.connect();
            // Forty shares are in flight at a time. Their service time is small relative to the phase only if many more
            // are accepted.
            Measurement measured =
                    AdaptiveMeasurement.measure(run, new Pace(LoadPlan.MAX_RATE), m -> m.accepted() > 2_000);
            assertThat(run.drain()).isZero();

            assertThat(measured.accepted()).isGreaterThan(100);
            assertThat(measured.submitted()).isLessThan(LoadPlan.MAX_RATE / 4);
            Histogram fromDue = measured.latency();
            Histogram fromSent = measured.tally().serviceTime;
            assertThat(fromDue.getMean()).isGreaterThan(10 * fromSent.getMean());
            assertThat(fromDue.getMaxValue()).isGreaterThan(200_000_000);
        }
    }

    @Test
    void premineRejectsProductionDifficulty() {
        try (TestPool pool = new TestPool(Difficulty.of("1"));
                LoadRun run = new LoadRun(pool.plan(1, 1, "good=1", 1))) {
            run.connect();
            assertThatThrownBy(run::premine)
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("hashes on average");
        }
    }

    @Test
    void lowDifficultySharesNeedNoEasyTarget() {
        try (TestPool pool = new TestPool(Difficulty.of("1"));
                LoadRun run = new LoadRun(pool.plan(2, 1, "low=1", 0))) {
            run.connect();
            Predicate<Measurement> hasResponse = m -> m.tally().responsesByCode[SubmitReply.LOW_DIFFICULTY] > 0;
            Tally tally =
                    AdaptiveMeasurement.measure(run, new Pace(200), hasResponse).tally();
            assertThat(run.drain()).isZero();
            assertThat(tally.responsesByCode[SubmitReply.LOW_DIFFICULTY]).isPositive();
            assertThat(tally.unexpected).isZero();
        }
    }

    @Test
    void everyKindOfShareGetsExpectedVerdict() {
        String mix = "good=6,low=1,duplicate=1,stale=1";
        try (TestPool pool = new TestPool(SOME_HASHES);
                LoadRun run = new LoadRun(pool.plan(10, 2, mix, 50))) {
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

    @Test
    void disconnectOfMinerSendingGarbageIsCounted() {
        try (TestPool pool = new TestPool(Difficulty.MIN);
                LoadRun run = new LoadRun(pool.plan(3, 1, "malformed=1", 0))) {
            run.connect();
            Tally tally = new Tally();
            for (int second = 0; second < 60 && tally.disconnects < 3; second++) {
                tally.add(run.measure(Pace.MAX, 1).tally());
            }
            assertThat(tally.disconnects).isEqualTo(3);
            assertThat(tally.accepted()).isZero();
        }
    }

    @Test
    void aNewBlockIsTimedFromTheFirstConnectionToTheLast() {
        try (TestPool pool = new TestPool(Difficulty.MIN);
                LoadRun run = new LoadRun(pool.plan(30, 1, "good=1", 0))) {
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
    void connectionStormRunsWhileEstablishedMinersKeepSubmitting() {
        try (TestPool pool = new TestPool(Difficulty.MIN);
                LoadRun run = new LoadRun(pool.plan(5, 1, "good=1", 0))) {
            run.connect();
            run.measure(Pace.MAX, 0.2);
            for (int round = 0; round < 2; round++) {
                LoadRun.Storm storm = run.storm(Pace.MAX, 200);
                assertThat(storm.crowd().connections()).isEqualTo(200);
                assertThat(storm.crowd().connectLatency().getTotalCount()).isEqualTo(200);
                assertThat(storm.established().accepted()).isPositive();
            }
            Measurement after = AdaptiveMeasurement.measure(run, Pace.MAX, m -> m.accepted() > 0);
            assertThat(after.accepted()).isPositive();
        }
    }

    /** The connect timeout is an hour, and the server closes every connection that it accepts. */
    @Test
    @SuppressWarnings("try") // The server is closed early to stop the other thread.
    void connectFailsFastWhenConnectionClosesWithoutJob() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            CompletableFuture<Void> closing = CompletableFuture.runAsync(() -> closeAll(server));
            LoadPlan plan = LoadPlan.parse(
                    "--server=127.0.0.1:" + server.getLocalPort() + " --connections=2 --connect-seconds=3600");
            try (LoadRun run = new LoadRun(plan)) {
                assertThatThrownBy(run::connect)
                        .hasMessageContaining("only 0 of 2 connections had a job when one ended");
            }
            server.close();
            closing.get(60, TimeUnit.SECONDS);
        }
    }

    private static void closeAll(ServerSocket server) {
        try {
            while (true) {
                server.accept().close();
            }
        } catch (IOException e) {
            // The test is over.
        }
    }

    @Test
    void reportsUnreachableServer() {
        LoadPlan plan;
        try (TestPool pool = new TestPool(Difficulty.MIN)) {
            plan = pool.plan(2, 1, "good=1", 0, "--connect-seconds=1");
        }
        try (LoadRun run = new LoadRun(plan)) {
            assertThatThrownBy(run::connect).hasMessageContaining("accepts no connections after 1 s");
        }
    }
}
