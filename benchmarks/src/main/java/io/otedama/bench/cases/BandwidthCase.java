package io.otedama.bench.cases;

import io.otedama.bench.node.MockNode;
import io.otedama.bench.node.MockNodeConfig;
import io.otedama.bench.run.BenchResult;
import io.otedama.bench.run.Waits;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Network;
import io.otedama.stratum.StratumServer;
import io.otedama.stratum.Sv2Config;
import io.otedama.stratum.v2.noise.AuthorityKeyPair;
import java.math.BigDecimal;
import java.security.SecureRandom;
import java.util.Collection;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Bytes of miners' lines at a real pool, measured at a TCP relay between miner and pool.
 *
 * <pre>
 *   miner (V1 | V2 standard | V2 extended | V1 behind the edge proxy) -- CountingRelay -- pool -- MockNode
 *
 *   an idle and a mining connection of each kind, at the same time:
 *     bytes per job   = what came down the idle one / its jobs
 *     bytes per share = what went up the mining one, and what came down beyond its jobs, / its shares
 * </pre>
 */
@Command(
        name = "bandwidth",
        description = "Bytes per share, job and hour of a miner: Stratum V1, V2 standard, V2 extended, behind the edge"
                + " proxy.")
public final class BandwidthCase extends CaseCommand {
    private static final int MAX_SECONDS = 3_600;
    private static final double EVERY_HASH = 1.0 / (1L << 32);
    private static final int BLOCK_SECONDS = 10;

    /** For a machine that is too busy to be measured on; then the numbers are what they are. */
    private static final int PATIENCE_SECONDS = 60;

    /** Of a miner with a share each five seconds, work each 30 s and six blocks an hour. */
    private static final int SHARES_PER_HOUR = 720;

    private static final int JOBS_PER_HOUR = 126;

    @Option(names = "--seconds", description = "to measure")
    private int seconds = 300;

    @Option(names = "--seconds-per-share", description = "of each miner, on average")
    private int secondsPerShare = 5;

    @Option(names = "--transactions", description = "in each block")
    private int transactions = 2500;

    @Override
    BenchResult run() throws Exception {
        output.require("--seconds", seconds, 1, MAX_SECONDS);
        output.require("--seconds-per-share", secondsPerShare, 1, MAX_SECONDS);
        output.require("--transactions", transactions, 1, MockNodeConfig.MAX_TRANSACTIONS);
        Difficulty difficulty = Difficulty.of(BigDecimal.valueOf(EVERY_HASH * secondsPerShare));
        StratumServer server = new StratumServer(MeasuredPool.server()
                .sv2(Sv2Config.of(AuthorityKeyPair.generate(new SecureRandom())))
                .build());
        MockNodeConfig chain = MockNodeConfig.of(Network.BITCOIN_REGTEST, transactions);
        try (MeasuredPool pool = new MeasuredPool(chain, server, difficulty, settings -> settings)) {
            return measure(pool.node, server);
        }
    }

    private BenchResult measure(MockNode node, StratumServer server) throws Exception {
        Map<Line.Kind, Pair> pairs = new EnumMap<>(Line.Kind.class);
        try {
            for (Line.Kind kind : Line.Kind.values()) {
                pairs.put(kind, new Pair(new Line(kind, server, 1), new Line(kind, server, 1)));
            }
            settle(pairs.values()); // first jobs have come
            pairs.values().forEach(Pair::begin);
            for (int second = 0; second < seconds; second += BLOCK_SECONDS) {
                Waits.millis(1_000L * Math.min(BLOCK_SECONDS, seconds - second));
                node.chain().newBlock();
            }
            await(() -> pairs.values().stream().allMatch(pair -> pair.mining.shares() > 0));
            pairs.values().forEach(pair -> pair.mining.stop());
            settle(pairs.values()); // what is acknowledged late
            BenchResult result = new BenchResult("bandwidth")
                    .parameter("transactions", transactions)
                    .parameter("seconds", seconds)
                    .parameter("secondsPerShare", secondsPerShare);
            double v1 = 0;
            for (Map.Entry<Line.Kind, Pair> entry : pairs.entrySet()) {
                v1 = report(result, entry.getKey(), entry.getValue(), v1);
            }
            return result;
        } finally {
            for (Pair pair : pairs.values()) {
                pair.close();
            }
        }
    }

    /** Returns the bytes of an hour with Stratum V1, which is the first. */
    private static double report(BenchResult result, Line.Kind kind, Pair pair, double v1) {
        String name = kind.name().toLowerCase(java.util.Locale.ROOT);
        double job = pair.bytesPerJob();
        double share = pair.bytesPerShare();
        double hour = share * SHARES_PER_HOUR + job * JOBS_PER_HOUR;
        double reference = kind == Line.Kind.V1 ? hour : v1;
        result.number(name + ".shares", pair.mining.shares())
                .number(name + ".jobs", pair.idle.jobs())
                .number(name + ".bytesPerShare", Math.round(share))
                .number(name + ".bytesPerShareUp", Math.round(pair.upPerShare()))
                .number(name + ".bytesPerJob", Math.round(job))
                .number(name + ".bytesPerHour", Math.round(hour))
                .number(name + ".factor", Math.round(10 * reference / hour) / 10.0);
        return reference;
    }

    /** Waits until every line has work, every share its answer, and nothing has come or gone for a second. */
    private static void settle(Collection<Pair> pairs) {
        await(() -> pairs.stream().noneMatch(Pair::isWaiting));
        AtomicLong before = new AtomicLong(-1);
        await(() -> {
            long now = pairs.stream().mapToLong(Pair::traffic).sum();
            boolean quiet = before.getAndSet(now) == now;
            if (!quiet) {
                Waits.millis(1_000);
            }
            return quiet;
        });
    }

    private static void await(BooleanSupplier event) {
        var unused = Waits.await(event, PATIENCE_SECONDS);
    }

    /** An idle and a mining connection of one kind. */
    private static final class Pair {
        private final Line idle;
        private final Line mining;
        private long idleDown;
        private long idleJobs;
        private long miningUp;
        private long miningDown;
        private long miningJobs;

        private Pair(Line idle, Line mining) {
            this.idle = idle;
            this.mining = mining;
        }

        private boolean isWaiting() {
            return idle.isWaiting() || mining.isWaiting();
        }

        private long traffic() {
            return idle.traffic() + mining.traffic();
        }

        private void begin() {
            idleDown = idle.down();
            idleJobs = idle.jobs();
            miningUp = mining.up();
            miningDown = mining.down();
            miningJobs = mining.jobs();
            mining.mine();
        }

        private double bytesPerJob() {
            return (idle.down() - idleDown) / (double) Math.max(1, idle.jobs() - idleJobs);
        }

        private double upPerShare() {
            return (mining.up() - miningUp) / (double) Math.max(1, mining.shares());
        }

        private double bytesPerShare() {
            double jobs = bytesPerJob() * (mining.jobs() - miningJobs);
            return upPerShare() + (mining.down() - miningDown - jobs) / Math.max(1, mining.shares());
        }

        private void close() throws Exception {
            idle.close();
            mining.close();
        }
    }
}
