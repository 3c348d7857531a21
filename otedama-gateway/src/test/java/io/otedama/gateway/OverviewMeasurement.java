package io.otedama.gateway;

import static io.otedama.gateway.AccountListMeasurement.ACCOUNTS;
import static io.otedama.gateway.AccountListMeasurement.cpuNanos;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.chain.Target;
import io.otedama.metrics.Fleet;
import io.otedama.session.ShareSubmission;
import io.otedama.share.ShareVerdict;
import io.otedama.spi.MiningJob;
import io.otedama.testkit.FakeMiner;
import io.otedama.testkit.Tags;
import io.otedama.testkit.VirtualClock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Measures each request of the operator's overview over HTTP, with the accounts of {@link AccountListMeasurement}. Each has one
 * worker, a third of them have stopped, and a further miner submits shares throughout. The gateway's caches have always expired.
 */
@Timeout(900)
@Tag(Tags.MANUAL)
class OverviewMeasurement {
    private static final int WARMUP_ROUNDS = 5;
    private static final int ROUNDS = 21;
    private static final long SHARE_INTERVAL_NS = 1_000_000;
    private static final List<String> PATHS =
            List.of("admin/fleet", "admin/alarms", "/health/live", "hashrate?range=day", "pool");

    private final VirtualClock gatewayClock = new VirtualClock(Instant.now().getEpochSecond());
    private final AtomicBoolean isDone = new AtomicBoolean();

    @Test
    void responseTimesWhileSharesAreAnswered() throws Exception {
        try (CustomersRig rig =
                new CustomersRig(AccountListMeasurement::register, Map.of(), gateway -> gateway.clock(gatewayClock))) {
            for (int number = 0; number < ACCOUNTS; number++) {
                FakeMiner miner = rig.pool.connect(AccountListMeasurement.name(number) + ".rig");
                miner.worker.markJournaled(true);
                miner.worker.statistics().accepted(System.currentTimeMillis(), 0, 1L << 50);
                if (number % 3 == 0) {
                    miner.session.close();
                }
            }
            Fleet fleet = rig.pool.pool.fleet().orElseThrow();
            awaitScan(fleet);
            FutureTask<List<Double>> shares = new FutureTask<>(() -> submitShares(rig.pool));
            new Thread(shares, "measured-miner").start();
            try {
                PATHS.forEach(path -> measure(rig, path));
            } finally {
                isDone.set(true);
            }
            print("share responses", shares.get());

            awaitScan(fleet);
            long before = cpuNanos("otedama-silence.*");
            awaitScan(fleet);
            System.out.printf("CPU time of one scan: %.0f ms%n", (cpuNanos("otedama-silence.*") - before) / 1e6);
            assertThat(fleet.latest().findings()).hasSizeGreaterThan(ACCOUNTS / 3);
        }
    }

    private static void awaitScan(Fleet fleet) {
        long now = System.currentTimeMillis();
        await().until(() -> fleet.latest().epochMillis() > now);
    }

    private void measure(CustomersRig rig, String path) {
        List<Double> times = new ArrayList<>();
        List<Double> cpuTimes = new ArrayList<>();
        for (int round = -WARMUP_ROUNDS; round < ROUNDS; round++) {
            gatewayClock.advance(Duration.ofSeconds(10));
            long cpuBefore = cpuNanos("otedama-gateway.*");
            long start = System.nanoTime();
            assertThat(rig.http
                            .admin("GET", path.startsWith("/") ? path : "/api/v1/" + path, null)
                            .statusCode())
                    .isEqualTo(200);
            if (round >= 0) {
                times.add((System.nanoTime() - start) / 1e6);
                cpuTimes.add((cpuNanos("otedama-gateway.*") - cpuBefore) / 1e6);
            }
        }
        print(path, times);
        print("  gateway CPU", cpuTimes);
    }

    private List<Double> submitShares(RigPool pool) throws InterruptedException {
        FakeMiner miner = pool.connect(RigPool.ALICE_RIG);
        List<Double> times = new ArrayList<>();
        while (!isDone.get()) {
            MiningJob job = pool.frontEnd.ingress().currentJob();
            miner.session.assign(job);
            ShareSubmission share = miner.solve(job, times.size(), Target.MAX, job.networkTarget());
            long start = System.nanoTime();
            assertThat(miner.submit(share)).isEqualTo(ShareVerdict.ACCEPTED);
            times.add((System.nanoTime() - start) / 1e6);
            LockSupport.parkNanos(SHARE_INTERVAL_NS);
        }
        return times;
    }

    private static void print(String label, List<Double> millis) {
        List<Double> sorted = millis.stream().sorted().toList();
        System.out.printf(
                "%-20s %6d times: median %.1f ms, p99 %.1f ms%n",
                label, sorted.size(), sorted.get(sorted.size() / 2), sorted.get(sorted.size() * 99 / 100));
    }
}
