package io.otedama.bench.cases;

import io.otedama.bench.cases.ReturningMiners.Responses;
import io.otedama.bench.run.BenchResult;
import io.otedama.bench.run.ExamplePool;
import io.otedama.bench.run.PoolProcess;
import io.otedama.bench.run.Programs;
import io.otedama.bench.run.ServerProcess;
import io.otedama.bench.run.Waits;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.ShareRecord;
import io.otedama.spi.WorkerRecord;
import io.otedama.storage.journal.JournalReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Measures a restart of the runnable pool while miners are connected, as in a service reload: the new process gets
 * ready while the old one still serves.
 *
 * <p>Once the new process is ready, the old one receives SIGTERM. The times from that signal to the first accepted
 * share, and until all miners have reconnected, are measured. Finally, the shares in the journal are compared with
 * the responses that the miners received.
 */
final class RestartWithMiners {
    /** The log message with which a process signals the one that it replaces. */
    private static final String SIGNAL = "stopping process";

    private static final int TRANSACTIONS = 2_000;
    private static final int TIMEOUT_SECONDS = 300;
    private static final int MINING_SECONDS = 5;
    private static final int BARE_STARTS = 5;

    private final List<String> flags;
    private final int minerCount;
    private final BenchResult result;

    /**
     * Creates the measurement.
     *
     * @param flags JVM options of the pool
     * @param minerCount number of miners
     */
    RestartWithMiners(List<String> flags, int minerCount, BenchResult result) {
        this.flags = flags;
        this.minerCount = minerCount;
        this.result = result;
    }

    private static final int[] PERCENTILES = {50, 90, 99, 100};

    void measure(Path jar, @Nullable Path directory) throws IOException, InterruptedException {
        try (ExamplePool pool = new ExamplePool(jar, directory, TRANSACTIONS, yaml())) {
            Responses responses = restart(pool);
            result.number("sharesRefused", responses.refused()).number("sharesNeverAnswered", responses.unanswered());
            compare(pool.data().resolve("journal"), responses.accepted(), result);
        }
    }

    private static String yaml() throws IOException {
        int port;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        return """
                payout: pplns
                listen: 127.0.0.1:%d
                http: 127.0.0.1:0
                difficulty: %s
                """.formatted(port, MeasuredPool.EVERY_HASH);
    }

    private Responses restart(ExamplePool example) throws IOException, InterruptedException {
        PoolProcess pool = example.start(flags);
        try (ReturningMiners miners = new ReturningMiners(pool.require("stratum", TIMEOUT_SECONDS), minerCount)) {
            awaitAll(miners);
            Waits.millis(TimeUnit.SECONDS.toMillis(MINING_SECONDS));
            measureBareJvmStart();
            long startNs = System.nanoTime();
            try (PoolProcess next = example.start(flags, "--replace")) {
                awaitSignal(next);
                long signalNs = System.nanoTime();
                result.number("readyMillis", millis(signalNs - startNs));
                miners.resetCount();
                if (!pool.awaitExit()) {
                    throw new IllegalStateException("the pool did not stop: " + pool.log());
                }
                result.number("stopMillis", millis(System.nanoTime() - signalNs));
                measureReconnects(next, miners, signalNs);
                result.number("connectionsRefused", miners.failedConnects());
                return miners.stopAndDrain(TIMEOUT_SECONDS);
            }
        }
    }

    private void awaitSignal(PoolProcess next) {
        Waits.await(() -> !next.isAlive() || next.log().contains(SIGNAL), TIMEOUT_SECONDS);
        if (!next.log().contains(SIGNAL)) {
            throw new IllegalStateException("the next process did not get ready: " + next.log());
        }
        result.number("cpuUntilReadyMillis", cpuMillis(next));
    }

    private static long cpuMillis(PoolProcess pool) {
        return millis(new ServerProcess(List.of(pool.pid())).cpuNs());
    }

    private void awaitAll(ReturningMiners miners) {
        if (!Waits.await(() -> miners.reconnectedCount() == minerCount, TIMEOUT_SECONDS)) {
            throw new IllegalStateException("only " + miners.reconnectTimesNs().size() + " of " + minerCount
                    + " miners are mining after " + TIMEOUT_SECONDS + " s");
        }
    }

    /**
     * Measures the lower bound for any pool: the start of a JVM that does nothing, while the same miners are running.
     */
    private void measureBareJvmStart() throws IOException {
        long startNs = System.nanoTime();
        for (int i = 0; i < BARE_STARTS; i++) {
            Programs.output(List.of(Programs.ofJdk("java"), "-version"));
        }
        result.number("bareJvmStartMillis", millis(System.nanoTime() - startNs) / BARE_STARTS);
    }

    private void measureReconnects(PoolProcess pool, ReturningMiners miners, long signalNs) {
        Waits.await(() -> !pool.isAlive() || miners.reconnectedCount() > 0, TIMEOUT_SECONDS);
        if (!pool.isAlive()) {
            throw new IllegalStateException("the next process did not start: " + pool.log());
        }
        long cpu = cpuMillis(pool);
        result.number(
                "signalToFirstShareMillis", millis(miners.reconnectTimesNs().get(0) - signalNs));
        result.number("cpuUntilFirstShareMillis", cpu);
        awaitAll(miners);
        List<Long> reconnectTimes = miners.reconnectTimesNs();
        for (int percent : PERCENTILES) {
            long last = reconnectTimes.get(Math.max(1, (int) ((long) minerCount * percent / 100)) - 1);
            result.number("signalTo" + percent + "PercentBackMillis", millis(last - signalNs));
        }
    }

    private static long millis(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(nanos);
    }

    /** Checks that every accepted share is in the journal, and that every share in the journal got a response. */
    static void compare(Path journal, Map<String, Long> accepted, BenchResult result) {
        Map<Integer, String> names = new HashMap<>();
        Map<String, Long> journaled = new HashMap<>();
        WorkerRecord worker = new WorkerRecord();
        ShareRecord share = new ShareRecord();
        try (JournalReader reader = JournalReader.open(journal);
                JournalCursor cursor = reader.readFrom(reader.firstSequence())) {
            while (cursor.next()) {
                switch (cursor.record().type()) {
                    case WORKER -> {
                        worker.wrap(cursor.record());
                        names.put(worker.workerId(), worker.workerName());
                    }
                    case SHARE -> {
                        share.wrap(cursor.record());
                        journaled.merge(String.valueOf(names.get(share.workerId())), 1L, Long::sum);
                    }
                    default -> {}
                }
            }
        }
        long missing = 0;
        long unanswered = 0;
        for (Map.Entry<String, Long> entry : accepted.entrySet()) {
            long difference = entry.getValue() - journaled.getOrDefault(entry.getKey(), 0L);
            missing += Math.max(0, difference);
            unanswered += Math.max(0, -difference);
        }
        result.number(
                "sharesAccepted", accepted.values().stream().mapToLong(n -> n).sum());
        result.number("acceptedButNotInJournal", missing);
        result.number("inJournalButNotAnswered", unanswered);
    }
}
