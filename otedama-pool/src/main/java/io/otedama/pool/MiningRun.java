package io.otedama.pool;

import io.otedama.chain.Difficulty;
import io.otedama.error.PoolException;
import io.otedama.pool.console.CommandOutput;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.console.LiveLine;
import io.otedama.pool.console.StopSignal;
import io.otedama.pool.demo.DemoWaiting;
import io.otedama.security.RepeatLog;
import io.otedama.stratum.client.ClientListener;
import io.otedama.stratum.client.ClientSession;
import io.otedama.stratum.client.CpuMiner;
import io.otedama.stratum.client.DisconnectReason;
import io.otedama.stratum.client.MinerCounts;
import io.otedama.stratum.client.ProtocolException;
import io.otedama.stratum.client.SubmitReply;
import io.otedama.stratum.client.sv2.Sv2Channel;
import io.otedama.stratum.client.sv2.Sv2Listener;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One run of a CPU miner at a pool, over either protocol, and what it tells a person meanwhile. */
final class MiningRun implements ClientListener, Sv2Listener {
    private static final Logger LOG = LoggerFactory.getLogger(MineCommand.class);
    private static final Pattern TLS = Pattern.compile("(?i)(ssl|tls)://");
    private static final Duration LOOK = Duration.ofMillis(100);
    private static final Duration REPORT = Duration.ofSeconds(10);
    private static final Duration ANSWERS = Duration.ofSeconds(10);

    /** So many shares in a row that are too easy are no accident. */
    private static final int WRONG_ALGORITHM = 3;

    private static final Map<Integer, String> REASONS = Map.of(
            SubmitReply.JOB_NOT_FOUND, "stale",
            SubmitReply.DUPLICATE_SHARE, "duplicate",
            SubmitReply.LOW_DIFFICULTY, "low difficulty",
            SubmitReply.UNAUTHORIZED_WORKER, "unauthorized");

    private final String pool;
    private final long shares;
    private final CommandOutput output;
    private final StopSignal stop;
    private final RepeatLog log = new RepeatLog(LOG);
    private final CompletableFuture<String> refused = new CompletableFuture<>();
    private volatile boolean welcome;

    /**
     * @param shares accepted ones after which it ends; 0: never
     */
    MiningRun(String pool, long shares, CommandOutput output, StopSignal stop) {
        this.pool = pool;
        this.shares = shares;
        this.output = output;
        this.stop = stop;
    }

    /**
     * Mines until it is stopped.
     *
     * @return the exit code
     * @throws PoolException when the pool does not take this miner
     */
    int mine(Supplier<CompletableFuture<?>> connect, CpuMiner miner) {
        try (miner) {
            connect.get().exceptionally(e -> null);
            miner.start();
            long last = System.nanoTime();
            long hashes = 0;
            while (!isOver(miner.counts())) {
                if (System.nanoTime() - last >= REPORT.toNanos()) {
                    MinerCounts counts = miner.counts();
                    double seconds = (System.nanoTime() - last) / 1e9;
                    LOG.info("{}, {}", LiveLine.hashrate((counts.hashes() - hashes) / seconds), words(counts));
                    last = System.nanoTime();
                    hashes = counts.hashes();
                }
            }
        }
        if (refused.isDone()) {
            throw new PoolException(refused.join());
        }
        DemoWaiting.await(ANSWERS, () -> miner.counts().outstanding() == 0);
        MinerCounts counts = miner.counts();
        output.contract("mine: accepted=" + counts.accepted() + " refused=" + counts.rejectedTotal() + " hashes="
                + counts.hashes());
        return ExitCode.OK;
    }

    /** Looks now, and after a moment again. */
    private boolean isOver(MinerCounts counts) {
        if (counts.accepted() == 0
                && counts.rejected().getOrDefault(SubmitReply.LOW_DIFFICULTY, 0L) >= WRONG_ALGORITHM) {
            log.warn("algorithm", "every share is too easy: name the algorithm of the pool with --algorithm");
        }
        try {
            return refused.isDone() || (shares > 0 && counts.accepted() >= shares) || stop.isRequestedWithin(LOOK);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    private static String words(MinerCounts counts) {
        String reasons = new TreeMap<>(counts.rejected())
                .entrySet().stream()
                        .map(refusal -> refusal.getValue() + " "
                                + REASONS.getOrDefault(refusal.getKey(), "with error " + refusal.getKey()))
                        .collect(Collectors.joining(", "));
        return counts.accepted() + " shares accepted, " + counts.rejectedTotal() + " refused"
                + (reasons.isEmpty() ? "" : " (" + reasons + ")");
    }

    // ---- what the client reports, on its event loop

    @Override
    public void onConnected(ClientSession session) {
        greet();
    }

    @Override
    public void onOpened(Sv2Channel channel) {
        greet();
    }

    private void greet() {
        welcome = true;
        LOG.info("mines at {}", pool);
    }

    @Override
    public void onDifficulty(Difficulty difficulty) {
        LOG.info("share difficulty {}", difficulty);
    }

    @Override
    public void onMessage(String text) {
        LOG.info("the pool says: {}", RepeatLog.clean(text));
    }

    @Override
    public void onError(ProtocolException error) {
        LOG.debug("not understood", error);
    }

    /** A pool that has taken this miner before may be starting: only the first word of a pool is final. */
    @Override
    public void onDisconnected(DisconnectReason reason, String detail) {
        boolean no = reason == DisconnectReason.REFUSED || reason == DisconnectReason.UNTRUSTED;
        if (reason == DisconnectReason.UNTRUSTED
                && !welcome
                && TLS.matcher(pool).find()) {
            refused.complete(pool + ": " + RepeatLog.clean(detail) + ". Use a host name that the certificate has. A"
                    + " self-signed one needs keytool -importcert, then java -Djavax.net.ssl.trustStore=FILE"
                    + " -Djavax.net.ssl.trustStorePassword=PASSWORD");
        } else if (no && !welcome) {
            refused.complete(pool + " does not take this miner: " + RepeatLog.clean(detail));
        } else if (reason != DisconnectReason.CLOSED_BY_CALLER) {
            log.warn("pool", "no connection to " + pool + ", tries again: " + RepeatLog.clean(detail));
        }
    }

    @Override
    public void onStopped() {
        LOG.debug("disconnected");
    }
}
