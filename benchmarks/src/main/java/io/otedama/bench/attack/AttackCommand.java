package io.otedama.bench.attack;

import io.otedama.bench.run.BenchResult;
import io.otedama.bench.run.ExamplePool;
import io.otedama.bench.run.LoopbackAddress;
import io.otedama.bench.run.Machine;
import io.otedama.bench.run.PoolProcess;
import io.otedama.bench.run.ResultOutput;
import io.otedama.bench.run.ServerProcess;
import java.io.IOException;
import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code attack} command: runs simulated attacks on a local pool and reports their effect on honest miners. */
@Command(
        name = "attack",
        description = "Runs simulated attacks on a local pool while honest miners mine, and reports the effect on"
                + " them. Loopback only; limited in connections, messages, bytes and time.",
        footer = {"", "Exit code 3: the pool did not withstand one of the attacks."})
public final class AttackCommand implements Callable<Integer> {
    /** The exit code if the pool did not withstand an attack. */
    static final int EXIT_NOT_WITHSTOOD = 3;

    private static final int TRANSACTIONS = 500;
    private static final double MIN_SECONDS = 0.1;
    private static final int MAX_WARMUP_SECONDS = 300;

    @Option(
            names = "--only",
            paramLabel = "NAME",
            split = ",",
            description = "These attacks only; repeatable. Default: all.")
    private @Nullable List<String> only;

    @Option(names = "--seconds", paramLabel = "S", description = "Duration of each attack, in seconds.")
    private double seconds = 10;

    @Option(names = "--quiet", paramLabel = "S", description = "Seconds of baseline measurement before each attack.")
    private double quiet = 10;

    @Option(names = "--warmup", paramLabel = "S", description = "Seconds of warm-up before the first attack.")
    private double warmup = 10;

    @Option(names = "--honest", paramLabel = "N", description = "Honest miners with Stratum V1.")
    private int honest = 40;

    @Option(names = "--honest-sv2", paramLabel = "N", description = "Honest miners with Stratum V2.")
    private int honestSv2 = 10;

    @Option(names = "--rate", paramLabel = "R", description = "Total honest shares per second.")
    private int rate = 200;

    @Option(
            names = "--attackers",
            paramLabel = "N",
            description = "Concurrent connections of an attack, each from its own address.")
    private int attackers = 64;

    @Option(names = "--connects", paramLabel = "N", description = "New connections per second of an attack.")
    private int connects = 2000;

    @Option(names = "--messages", paramLabel = "N", description = "Messages per second of an attack.")
    private int messages = 10_000;

    @Option(names = "--bytes", paramLabel = "N", description = "Bytes per second of an attack.")
    private int bytes = 10_000_000;

    @Option(names = "--seed", paramLabel = "N", description = "Random seed.")
    private long seed = 1;

    @Mixin
    private final ExamplePool.Jar pool = new ExamplePool.Jar();

    @Option(
            names = "--settings",
            paramLabel = "FILE",
            description = "YAML file that is appended to the started pool's settings.")
    private @Nullable Path settings;

    @Option(
            names = "--server",
            paramLabel = "HOST:PORT",
            converter = LoopbackAddress.class,
            description =
                    "Stratum V1 address of a running pool to attack instead; its share difficulty must be very low.")
    private @Nullable InetSocketAddress server;

    @Option(
            names = "--sv2",
            paramLabel = "HOST:PORT",
            converter = LoopbackAddress.class,
            description = "Stratum V2 address of that pool. Default: none.")
    private @Nullable InetSocketAddress sv2;

    @Option(
            names = "--http",
            paramLabel = "HOST:PORT",
            converter = LoopbackAddress.class,
            description = "HTTP address of that pool. Default: the address that the started pool prints; without one,"
                    + " HTTP attacks are skipped.")
    private @Nullable InetSocketAddress http;

    @Option(names = "--pid", paramLabel = "PID", description = "Process ID of that pool's JVM, for measuring its heap.")
    private @Nullable Long pid;

    @Mixin
    private final ResultOutput output = new ResultOutput();

    @Override
    public Integer call() throws IOException {
        output.require("--seconds", seconds, MIN_SECONDS, AttackLimits.MAX_SECONDS);
        output.require("--quiet", quiet, MIN_SECONDS, AttackLimits.MAX_SECONDS);
        output.require("--warmup", warmup, MIN_SECONDS, MAX_WARMUP_SECONDS);
        List<Attack> attacks = output.checked("", () -> Attack.named(only == null ? List.of() : only));
        HonestPlan plan = output.checked("", () -> new HonestPlan(honest, honestSv2, rate));
        AttackLimits limits = output.checked("", () -> new AttackLimits(attackers, connects, messages, bytes));
        Machine.checkOpenFiles("--attackers", attackers, output.usageErrorHandler());
        if (server != null) {
            if (pid != null) {
                ServerProcess.check(pid, output.usageErrorHandler());
            }
            return attack(attacks, plan, limits, new Victim(server, sv2, http, pid), null);
        }
        String yaml = Victim.yaml(settings == null ? List.of() : Files.readAllLines(settings));
        try (ExamplePool examplePool = new ExamplePool(pool.require(output), null, TRANSACTIONS, yaml)) {
            PoolProcess process = examplePool.start(List.of("-Xmx512m"));
            return attack(attacks, plan, limits, Victim.of(process, http), process);
        }
    }

    private int attack(
            List<Attack> attacks, HonestPlan plan, AttackLimits limits, Victim victim, @Nullable PoolProcess process)
            throws IOException {
        PrintWriter out = output.out();
        BenchResult result = describe();
        AttackSession session = new AttackSession(victim, plan, limits, quiet, seed);
        session.warmUp(warmup);
        out.println(AttackTable.HEADER);
        List<AttackRow> rows = new ArrayList<>();
        for (Attack attack : attacks) {
            AttackRow row = session.run(attack, rows.size(), seconds, () -> {});
            rows.add(row);
            out.println(AttackTable.line(row));
        }
        List<String> errors = process == null ? List.of() : process.errors();
        boolean dead = process != null && !process.isAlive();
        if (!errors.isEmpty() || dead) {
            out.println("the pool " + (dead ? "has ended; it " : "") + "logged " + errors.size() + " errors, first: "
                    + errors.stream().findFirst().orElse("none"));
        }
        result.number("attacks", rows.stream().map(AttackRow::toJson).toList());
        result.number("errorsLogged", errors.size());
        output.write(result);
        return !dead && rows.stream().allMatch(AttackRow::passed) ? 0 : EXIT_NOT_WITHSTOOD;
    }

    private BenchResult describe() {
        return new BenchResult("attack")
                .parameter(
                        "loadAverageAtStart",
                        ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage())
                .parameter("seconds", seconds)
                .parameter("quietSeconds", quiet)
                .parameter("warmupSeconds", warmup)
                .parameter("honest", honest)
                .parameter("honestSv2", honestSv2)
                .parameter("honestSharesPerSecond", rate)
                .parameter("attackers", attackers)
                .parameter("connectsPerSecond", connects)
                .parameter("messagesPerSecond", messages)
                .parameter("bytesPerSecond", bytes)
                .parameter("seed", seed);
    }

    /** Formats attack results as a text table. */
    static final class AttackTable {
        static final String HEADER = "attack             accepted%  quiet p99     p99 ms   ratio   hiccup "
                + " attempts   refused    ended   open  messages   cpu us  heap MiB  verdict";

        private AttackTable() {}

        static String line(AttackRow row) {
            AttackRow.Outcome outcome = row.outcome();
            if (outcome == null) {
                return String.format(Locale.ROOT, "%-18s %s", row.attack(), "skipped: the pool has no such port");
            }
            AttackCount count = outcome.count();
            String flaws =
                    outcome.under().isFlawless() ? "" : " (" + outcome.under().flaws() + ")";
            return String.format(
                    Locale.ROOT,
                    "%-18s %9s %10s %10s %7s %8s %9s %9s %8s %6s %9s %8s %9s  %s",
                    row.attack(),
                    decimal(1, 100 * outcome.rateRatio()),
                    decimal(2, outcome.quiet().p99Millis()),
                    decimal(2, outcome.under().p99Millis()),
                    decimal(1, outcome.latencyRatio()),
                    decimal(1, outcome.under().hiccupMillis()),
                    count.attempts,
                    count.failed + count.refused,
                    count.ended,
                    count.open,
                    count.messages,
                    Double.isNaN(outcome.cpuMicrosPerMessage()) ? "-" : decimal(0, outcome.cpuMicrosPerMessage()),
                    outcome.heap().under() < 0
                            ? "?"
                            : decimal(1, AttackRow.mebibytes(outcome.heap().under())),
                    row.verdict() + flaws);
        }

        private static String decimal(int digits, double value) {
            return String.format(Locale.ROOT, "%." + digits + "f", value);
        }
    }
}
