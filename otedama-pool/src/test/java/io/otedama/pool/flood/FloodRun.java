package io.otedama.pool.flood;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.chain.Hash256;
import io.otedama.pool.flood.FloodedPool.Setup;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Floods a pool beside twenty miners and a liveness probe, and asserts the pool's promise: it stays inside its memory, the miners keep
 * mining, and its data opens again in the same heap.
 */
final class FloodRun {
    private static final int MINERS = 20;
    private static final int SHARE_INTERVAL_MS = 200;
    private static final int PROBE_INTERVAL_MS = 250;

    /** The time from each block of the network until the last miner had its job. */
    final Queue<Long> newWorkNs = new ConcurrentLinkedQueue<>();

    final Queue<Long> probeNs = new ConcurrentLinkedQueue<>();

    private final Queue<String> failedProbes = new ConcurrentLinkedQueue<>();
    private final FloodedPool pool;

    private FloodRun(FloodedPool pool) {
        this.pool = pool;
    }

    /** @param waves each asks for twice the pool's budget, while the chain gains a block */
    static FloodRun of(Setup setup, int waves, Random random, Path directory) throws Exception {
        try (FloodedPool pool = new FloodedPool(setup, directory)) {
            FloodRun run = new FloodRun(pool);
            run.flood(waves, random);
            run.assertLogIsClean();
            pool.killAndRestart();
            run.assertMinersAreCredited(0);
            run.assertLogIsClean();
            return run;
        }
    }

    private void flood(int waves, Random random) throws Exception {
        ScheduledExecutorService timers = Executors.newScheduledThreadPool(2);
        try (HonestMiners miners = new HonestMiners(pool, 0, MINERS);
                Flood flood = new Flood(pool, random)) {
            List<Future<?>> tasks = List.of(
                    timers.scheduleWithFixedDelay(
                            miners::mineOneShareEach, 0, SHARE_INTERVAL_MS, TimeUnit.MILLISECONDS),
                    timers.scheduleWithFixedDelay(this::probe, 0, PROBE_INTERVAL_MS, TimeUnit.MILLISECONDS));
            for (int i = 0; i < waves; i++) {
                Flood.Wave wave = flood.start(2);
                if (i == waves / 2) {
                    miners.mineBlock();
                }
                Hash256 tip = pool.chain().mineBlock().hash();
                long startNs = System.nanoTime();
                miners.awaitWorkOn(tip);
                newWorkNs.add(System.nanoTime() - startNs);
                wave.awaitEnd();
            }
            assertThat(tasks).noneMatch(Future::isDone);
            timers.shutdown();
            await().until(timers::isTerminated);
            miners.awaitResponses();

            assertThat(miners.rejections).hasSizeLessThanOrEqualTo((int) (miners.accepted.get() / 1_000));
            assertThat(failedProbes).isEmpty();
            assertThat(pool.log()).contains("The memory budget of");
            assertMinersAreCredited(MINERS);
        } finally {
            timers.shutdownNow();
        }
    }

    private void probe() {
        long startNs = System.nanoTime();
        try (Socket socket = new Socket(pool.http.getAddress(), pool.http.getPort())) {
            socket.getOutputStream().write("GET /health/live HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n".getBytes(US_ASCII));
            String status = new String(socket.getInputStream().readNBytes(12), US_ASCII);
            if (!status.equals("HTTP/1.1 200")) {
                failedProbes.add(status);
            }
        } catch (IOException e) {
            failedProbes.add(e.toString());
        }
        probeNs.add(System.nanoTime() - startNs);
    }

    private void assertMinersAreCredited(int firstAccount) {
        try (HonestMiners miners = new HonestMiners(pool, firstAccount, 3)) {
            assertThat(miners.accepted)
                    .as("accepted beside %s", miners.rejections)
                    .hasValue(3);
        }
    }

    private void assertLogIsClean() {
        assertThat(pool.log().lines()).noneMatch(line -> line.contains("OutOfMemory") || line.contains(" ERROR "));
    }
}
