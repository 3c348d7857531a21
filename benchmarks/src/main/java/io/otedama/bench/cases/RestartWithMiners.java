package io.otedama.bench.cases;

import io.otedama.bench.cases.ReturningMiners.Answers;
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
    private static final int PATIENCE_SECONDS = 300;
    private static final int MINING_SECONDS = 5;
    private static final int BARE_STARTS = 5;

    private final List<String> flags;
    private final int count;
    private final BenchResult result;

    /**
     * Creates the measurement.
     *
     * @param flags JVM options of the pool
     * @param count number of miners
     */
    RestartWithMiners(List<String> flags, int count, BenchResult result) {
        this.flags = flags;
        this.count = count;
        this.result = result;
    }

    private static final int[] PERCENT = {50, 90, 99, 100};

    void measure(Path jar, @Nullable Path disk) throws IOException, InterruptedException {
        try (ExamplePool pool = new ExamplePool(jar, disk, TRANSACTIONS, yaml())) {
            Answers answers = restart(pool);
            result.number("sharesRefused", answers.refused()).number("sharesNeverAnswered", answers.unanswered());
            compare(pool.data().resolve("journal"), answers.accepted(), result);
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

    private Answers restart(ExamplePool example) throws IOException, InterruptedException {
        PoolProcess pool = example.start(flags);
        try (ReturningMiners miners = new ReturningMiners(pool.require("stratum", PATIENCE_SECONDS), count)) {
            awaitAll(miners);
            Waits.millis(TimeUnit.SECONDS.toMillis(MINING_SECONDS));
            bareStart();
            long begin = System.nanoTime();
            try (PoolProcess next = example.start(flags, "--replace")) {
                awaitSignal(next);
                long signal = System.nanoTime();
                result.number("readyMillis", millis(signal - begin));
                miners.countAnew();
                if (!pool.awaitEnd()) {
                    throw new IllegalStateException("the pool did not stop: " + pool.log());
                }
                result.number("stopMillis", millis(System.nanoTime() - signal));
                watchReturn(next, miners, signal);
                return miners.rest(PATIENCE_SECONDS);
            }
        }
    }

    private void awaitSignal(PoolProcess next) {
        Waits.await(() -> !next.isAlive() || next.log().contains(SIGNAL), PATIENCE_SECONDS);
        if (!next.log().contains(SIGNAL)) {
            throw new IllegalStateException("the next process did not get ready: " + next.log());
        }
        result.number("cpuUntilReadyMillis", cpuMillis(next));
    }

    private static long cpuMillis(PoolProcess pool) {
        return millis(new ServerProcess(List.of(pool.pid())).cpuNs());
    }

    private void awaitAll(ReturningMiners miners) {
        if (!Waits.await(() -> miners.returned() == count, PATIENCE_SECONDS)) {
            throw new IllegalStateException("only " + miners.back().size() + " of " + count
                    + " miners are mining after " + PATIENCE_SECONDS + " s");
        }
    }

    /**
     * Measures the lower bound for any pool: the start of a JVM that does nothing, while the same miners are running.
     */
    private void bareStart() throws IOException {
        long begin = System.nanoTime();
        for (int i = 0; i < BARE_STARTS; i++) {
            Programs.output(List.of(Programs.ofJdk("java"), "-version"));
        }
        result.number("bareJvmStartMillis", millis(System.nanoTime() - begin) / BARE_STARTS);
    }

    private void watchReturn(PoolProcess pool, ReturningMiners miners, long signal) {
        Waits.await(() -> !pool.isAlive() || miners.returned() > 0, PATIENCE_SECONDS);
        if (!pool.isAlive()) {
            throw new IllegalStateException("the next process did not start: " + pool.log());
        }
        long cpu = cpuMillis(pool);
        result.number("signalToFirstShareMillis", millis(miners.back().get(0) - signal));
        result.number("cpuUntilFirstShareMillis", cpu);
        awaitAll(miners);
        List<Long> back = miners.back();
        for (int percent : PERCENT) {
            long last = back.get(Math.max(1, (int) ((long) count * percent / 100)) - 1);
            result.number("signalTo" + percent + "PercentBackMillis", millis(last - signal));
        }
    }

    private static long millis(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(nanos);
    }

    /** Checks that every accepted share is in the journal, and that every share in the journal got a response. */
    static void compare(Path journal, Map<String, Long> answered, BenchResult result) {
        Map<Integer, String> names = new HashMap<>();
        Map<String, Long> kept = new HashMap<>();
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
                        kept.merge(String.valueOf(names.get(share.workerId())), 1L, Long::sum);
                    }
                    default -> {}
                }
            }
        }
        long missing = 0;
        long silent = 0;
        for (Map.Entry<String, Long> one : answered.entrySet()) {
            long difference = one.getValue() - kept.getOrDefault(one.getKey(), 0L);
            missing += Math.max(0, difference);
            silent += Math.max(0, -difference);
        }
        result.number(
                "sharesAccepted", answered.values().stream().mapToLong(n -> n).sum());
        result.number("acceptedButNotInJournal", missing);
        result.number("inJournalButNotAnswered", silent);
    }
}
