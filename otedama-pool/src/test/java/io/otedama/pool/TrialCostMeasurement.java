package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.otedama.Pool;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.node.CoreNode;
import io.otedama.pool.testkit.StepMiner;
import io.otedama.pow.ProofOfWorks;
import io.otedama.spi.SubmitResult;
import io.otedama.stratum.StratumConfig;
import io.otedama.stratum.StratumServer;
import io.otedama.stratum.client.ClientListener;
import io.otedama.stratum.client.StratumClient;
import io.otedama.stratum.client.StratumJob;
import io.otedama.testkit.Tags;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures what a full trial block costs the pool and a real daemon, and how long a new tip takes to reach a miner with
 * and without trials. Prints the rows of a table. Not part of the build; it runs when its name is given.
 */
@Tag(Tags.MANUAL)
@Tag(Tags.DAEMON)
class TrialCostMeasurement {

    private static final Network CHAIN = Network.BITCOIN_REGTEST;
    private static final int TRIALS = 15;
    private static final int ROUNDS = 4;
    private static final int TIPS_PER_ROUND = 10;
    private static final int COLLISIONS = 7;
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    @TempDir
    private Path directory;

    private RealDaemon daemon;
    private String address;

    @Test
    void measuresTrialsAndNewTips() throws Exception {
        Path executable =
                RealNode.find("bitcoin", System.getenv(), directory).orElseGet(() -> RealNode.skipWithout("bitcoin"));
        try (RealDaemon started = new RealDaemon(executable, directory, RealCoin.BITCOIN, "-blockmaxweight=4000000")) {
            daemon = started;
            daemon.start();
            address = daemon.newAddress();
            FullMempool.fillWithSmallTransactions(daemon, CHAIN);
            measureTrials();
            measureTips();
            measureCollisions();
        }
    }

    private void measureTrials() throws Exception {
        List<Long> proposals = new ArrayList<>();
        List<Long> cpuTimes = new ArrayList<>();
        List<Long> allocations = new ArrayList<>();
        try (Rig rig = new Rig(Duration.ofSeconds(1))) {
            BlockingQueue<long[]> readings = new LinkedBlockingQueue<>();
            rig.node.afterProposal = nanos -> readings.add(
                    new long[] {nanos, THREADS.getCurrentThreadCpuTime(), THREADS.getCurrentThreadAllocatedBytes()});
            long[] previous = null;
            while (proposals.size() < TRIALS) {
                rig.miner.mineShare();
                long[] reading = readings.poll(500, TimeUnit.MILLISECONDS);
                if (reading != null && previous != null) {
                    proposals.add(reading[0]);
                    cpuTimes.add(reading[1] - previous[1]);
                    allocations.add(reading[2] - previous[2]);
                }
                previous = reading == null ? previous : reading;
            }
            assertThat(rig.node.verdicts.values()).containsOnly(SubmitResult.ACCEPTED);
            System.out.println(daemon.version() + ", " + rig.pool.trialBlocks().lastAccepted());
        }
        print("a proposal, until the node's verdict, ms", proposals);
        print("the pool's CPU time per trial, ms", cpuTimes);
        print("allocated per trial, MB", allocations);
    }

    /** The pools alternate, so that a slow minute of the host affects both. */
    private void measureTips() throws Exception {
        Map<Duration, List<Long>> delays =
                Map.of(Duration.ZERO, new ArrayList<>(), Duration.ofSeconds(1), new ArrayList<>());
        for (int round = 0; round < 2 * ROUNDS; round++) {
            Duration interval = Duration.ofSeconds(round % 2);
            try (Rig rig = new Rig(interval)) {
                for (int tip = 0; tip <= TIPS_PER_ROUND; tip++) {
                    rig.miner.mineShare();
                    long delay = rig.timeNewTip();
                    if (tip > 0) {
                        delays.get(interval).add(delay);
                    }
                }
            }
        }
        print("a new tip without trials, ms", delays.get(Duration.ZERO));
        print("a new tip while shares are sampled, ms", delays.get(Duration.ofSeconds(1)));
    }

    private void measureCollisions() throws Exception {
        List<Long> delays = new ArrayList<>();
        try (Rig rig = new Rig(Duration.ofSeconds(1))) {
            Semaphore proposing = new Semaphore(0);
            rig.node.beforeProposal = proposing::release;
            while (delays.size() < COLLISIONS) {
                rig.miner.mineShare();
                if (proposing.tryAcquire(2, TimeUnit.SECONDS)) {
                    delays.add(rig.timeNewTip());
                }
            }
        }
        print("a new tip at the start of a proposal, ms", delays);
    }

    private static void print(String name, List<Long> values) {
        List<Long> sorted = values.stream().sorted().toList();
        System.out.printf(
                Locale.ROOT,
                "| %s | median %.1f | maximum %.1f | n=%d |%n",
                name,
                sorted.get(sorted.size() / 2) / 1e6,
                sorted.get(sorted.size() - 1) / 1e6,
                sorted.size());
    }

    private final class Rig implements AutoCloseable {

        private final TamperedNode node =
                new TamperedNode(CoreNode.builder().endpoint(daemon.url()).build());
        private final Map<String, CompletableFuture<Long>> arrivals = new ConcurrentHashMap<>();
        private final Pool pool;
        private final StepMiner miner;
        private final StratumClient observer;

        Rig(Duration interval) throws Exception {
            StratumServer stratum = new StratumServer(StratumConfig.builder()
                    .listen(new InetSocketAddress("127.0.0.1", 0))
                    .build());
            pool = Pool.builder()
                    .node(node)
                    .payoutAddress(address)
                    .frontEnd(stratum)
                    .fixedDifficulty(Difficulty.MIN)
                    .trialBlocks(interval)
                    .build();
            pool.start();
            int port = stratum.localAddress().getPort();
            miner = new StepMiner(port, ProofOfWorks.of(CHAIN));
            observer = StratumClient.builder()
                    .server("127.0.0.1", port)
                    .user("observer")
                    .listener(new ClientListener() {
                        @Override
                        public void onJob(StratumJob job) {
                            arrivalOf(job.previousBlock().toString()).complete(System.nanoTime());
                        }
                    })
                    .build();
            observer.start().get(1, TimeUnit.MINUTES);
        }

        private CompletableFuture<Long> arrivalOf(String tip) {
            return arrivals.computeIfAbsent(tip, absent -> new CompletableFuture<>());
        }

        /** Has the daemon mine an empty block, which leaves the mempool full, and returns the nanoseconds until its job arrives. */
        long timeNewTip() throws Exception {
            long startNs = System.nanoTime();
            String tip = daemon.call("generateblock", address, List.of())
                    .path("hash")
                    .asText();
            long delayNs = arrivalOf(tip).get(1, TimeUnit.MINUTES) - startNs;
            miner.awaitWorkOn(Hash256.ofDisplay(tip));
            return delayNs;
        }

        @Override
        public void close() {
            observer.close();
            miner.close();
            pool.close();
        }
    }
}
