package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.storage.growth.SteadyPool;
import io.otedama.storage.jdbc.SqliteStore;
import io.otedama.storage.journal.BackedUpMark;
import io.otedama.storage.journal.JournalReader;
import io.otedama.storage.journal.NioDisk;
import io.otedama.testkit.Tags;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Measures a pool of 1,000 miners after a day, a month and a year: disk space, startup time and the time of each
 * command, each in its own process. Prints the rows of a table. Not part of the build: {@code ./mvnw -B -Pgrowth-test
 * verify -pl examples -am}; {@code -Dgrowth.days=1,30} for other ages, {@code -Dgrowth.directory=DIR} for the disk,
 * which needs 50 GB for a year.
 */
@Tag(Tags.MANUAL)
@Tag(Tags.GROWTH)
class GrowthMeasurement {
    private static final int MINERS = Integer.getInteger("growth.machines", 1_000);
    private static final int[] DAYS = Arrays.stream(
                    System.getProperty("growth.days", "1,30,365").split(","))
            .mapToInt(Integer::parseInt)
            .toArray();

    /** {@code ledger verify} reads the whole journal, so it is skipped for more days than this. */
    private static final int MAX_VERIFIED_DAYS = Integer.getInteger("growth.verified", 30);

    private static final String BACKUP_KEY = "ab".repeat(32);
    private static final long POLL_MS = 10;
    private static final double MIB = 1 << 20;

    private final Path directory = Path.of(System.getProperty("growth.directory", "target"), "growth");
    private final Path pool = directory.resolve("pool");
    private final Path data = directory.resolve("data");
    private final Path backups = directory.resolve("backups");

    @Test
    void measuresGrowthAfterADayAMonthAndAYear() throws Exception {
        delete(directory);
        try {
            Files.createDirectories(pool);
            Instant startTime =
                    Instant.now().truncatedTo(ChronoUnit.DAYS).minus(Duration.ofDays(DAYS[DAYS.length - 1]));
            SteadyPool written = new SteadyPool(pool, MINERS, startTime.toEpochMilli());
            report("== a new pool, days", 0);
            measure(0);
            for (int days : DAYS) {
                report("== days", days);
                long since = System.nanoTime();
                written.growTo(days);
                written.shutDown();
                report("written, s", (System.nanoTime() - since) / 1e9);
                link(pool, data);
                link(pool, backups.resolve("backup-1"));
                measure(days);
            }
        } finally {
            delete(directory);
        }
    }

    private void measure(int days) throws Exception {
        report("journal, MiB", size(DataDirectory.JOURNAL.in(data)) / MIB);
        report("store, MiB", size(DataDirectory.STORE.in(data)) / MIB);
        start();
        command("ledger", "show");
        if (days > 0) {
            command("ledger", "explain", Integer.toString(SteadyPool.blockHeightOf(days - 1)));
        }
        command("journal", "tail");
        command("backup", backups.toString());
        if (days <= MAX_VERIFIED_DAYS) {
            command("ledger", "verify");
        }
        delete(backups);
        backUpContinuouslyAndRestore();
        delete(data);
    }

    private Run runPool(RegtestServer node, String settings) throws IOException {
        Path config = Files.writeString(
                directory.resolve("pool.yaml"), """
                nodes: %s
                address: bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080
                payout: %s
                listen: 127.0.0.1:0
                http: 127.0.0.1:0
                data: %s
                """.formatted(node.url(), SteadyPool.TERMS, data) + settings);
        return new Run("run", "--config", config.toString());
    }

    private void backUpContinuouslyAndRestore() throws Exception {
        Path target = Files.createDirectory(directory.resolve("target"));
        try (RegtestServer node = RegtestServer.start(RegtestChain.builder().build())) {
            Run run = runPool(node, "backup: {to: '%s', key: %s}".formatted(target, BACKUP_KEY));
            NioDisk journal = new NioDisk(DataDirectory.JOURNAL.in(data));
            run.await(
                    "start until continuously backed up",
                    () -> BackedUpMark.read(journal).position().sequence() > 0);
            run.process.toHandle().destroy();
            run.finish("first continuous backup");
        }
        report("continuous backup, MiB", size(target) / MIB);

        delete(data);
        Run restore =
                new Run("restore", "--config", directory.resolve("pool.yaml").toString());
        restore.await("restore", () -> !restore.process.isAlive());
        restore.finish("restore");
        delete(target);
    }

    private void start() throws Exception {
        try (RegtestServer node = RegtestServer.start(RegtestChain.builder().build())) {
            Run run = runPool(node, "");

            run.await("start until listening", () -> run.output().contains("stratum: listening on"));
            try (JournalReader journal = JournalReader.open(DataDirectory.JOURNAL.in(data))) {
                long last = journal.lastSequence();
                run.await("start until the store is current", () -> position() >= last);
            }
            run.process.toHandle().destroy();
            run.finish("start");
        }
    }

    private long position() {
        try (SqliteStore store = SqliteStore.openSnapshot(DataDirectory.STORE.in(data))) {
            return store.position().sequence();
        }
    }

    private void command(String... args) throws Exception {
        Run run = new Run(Stream.concat(Stream.of(args), Stream.of("--data", data.toString()))
                .toArray(String[]::new));
        String name = String.join(" ", Arrays.asList(args).subList(0, args[0].equals("backup") ? 1 : 2));
        run.await(name, () -> !run.process.isAlive());
        run.finish(name);
    }

    /** One run of the pool's command line in a separate process. */
    private static final class Run {
        private final long startTime = System.nanoTime();
        private final Path output = Files.createTempFile("growth", ".out");
        private final Process process;
        private long peakResidentKib;
        private Duration cpuTime = Duration.ZERO;

        Run(String... args) throws IOException {
            List<String> line = new ArrayList<>(List.of(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-cp",
                    Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                            // Omits the test logging configuration, so that the pool logs as it does for users.
                            .filter(part -> !part.endsWith("test-classes"))
                            .collect(Collectors.joining(File.pathSeparator)),
                    PoolMain.class.getName()));
            line.addAll(Arrays.asList(args));
            process = new ProcessBuilder(line)
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
        }

        String output() throws IOException {
            return Files.readString(output);
        }

        void await(String label, Callable<Boolean> isDone) throws Exception {
            while (!isDone.call()) {
                sampleUsage();
                assertThat(process.isAlive() || isDone.call()).as(output()).isTrue();
                process.waitFor(POLL_MS, TimeUnit.MILLISECONDS);
            }
            report(label + ", s", (System.nanoTime() - startTime) / 1e9);
            report(label + ", s of a processor", cpuTime.toMillis() / 1e3);
        }

        /** Samples CPU time and peak memory, where the operating system reports them. */
        private void sampleUsage() {
            cpuTime = process.info().totalCpuDuration().orElse(cpuTime);
            try {
                for (String line : Files.readAllLines(Path.of("/proc/" + process.pid() + "/status"))) {
                    if (line.startsWith("VmHWM:")) {
                        peakResidentKib = Long.parseLong(line.replaceAll("\\D", ""));
                    }
                }
            } catch (IOException e) {
                return; // The process has exited, or this system has no /proc.
            }
        }

        void finish(String label) throws Exception {
            sampleUsage();
            int code = process.waitFor();
            report(label + ", MiB resident", peakResidentKib / 1024.0);
            String outputText = output();
            Files.delete(output);
            assertThat(code).as(outputText).isZero();
        }
    }

    private static void report(String label, double value) {
        System.out.println(String.format(Locale.ROOT, "%-55s %10.1f", label, value));
    }

    private static long size(Path tree) throws IOException {
        if (!Files.exists(tree)) {
            return 0;
        }
        try (Stream<Path> files = Files.walk(tree)) {
            return files.filter(Files::isRegularFile)
                    .mapToLong(file -> file.toFile().length())
                    .sum();
        }
    }

    /** Copies a directory tree. Archives never change, so they are hard-linked. */
    private static void link(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Path copy = to.resolve(from.relativize(file).toString());
                if (file.toString().endsWith(".archive")) {
                    Files.createLink(copy, file);
                } else if (Files.isDirectory(file)) {
                    Files.createDirectories(copy);
                } else {
                    Files.copy(file, copy);
                }
            }
        }
    }

    private static void delete(Path tree) throws IOException {
        if (Files.exists(tree)) {
            try (Stream<Path> files = Files.walk(tree)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }
}
