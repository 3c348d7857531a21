package io.otedama.bench.cases;

import io.otedama.bench.run.BenchResult;
import io.otedama.bench.run.ExamplePool;
import io.otedama.bench.run.Machine;
import io.otedama.bench.run.Programs;
import io.otedama.bench.run.ScratchDirectory;
import io.otedama.storage.journal.Durability;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalConfig;
import io.otedama.storage.snapshot.RestartJournal;
import io.otedama.storage.snapshot.RestartProcess;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Measures the time from the start of {@code main} to the first accepted share for a pool with a full share window.
 * Each start has its own process: without snapshots, with a ledger store that takes a snapshot on close, and from that
 * snapshot.
 */
@Command(name = "restart", description = "Time until a pool with a full share window accepts shares again.")
public final class RestartCase extends CaseCommand {
    private static final int MAX_SHARES = 100_000_000;
    private static final int MAX_MINERS = 50_000;
    private static final Pattern OUTPUT_PATTERN =
            Pattern.compile("(?s)a share accepted after (\\d+) ms, (\\d+) shares credited"
                    + ".*collection (\\d+) MiB.*VmHWM: (\\d+) kB.*closed after (\\d+) ms");
    private static final Pattern AGENT = Pattern.compile("-javaagent|-agentlib|-agentpath|-Xrunjdwp");

    @Option(
            names = "--shares",
            description =
                    "shares in the journal, of which the window holds 10.7 million; 0 skips the measurements that use this journal")
    private int shares = 11_000_000;

    @Option(
            names = "--heap",
            paramLabel = "SIZE",
            description = "heap size of the pool's process, such as 2g (default: the JVM's choice)")
    private String heap = "";

    @Option(
            names = "--directory",
            description = "directory for the journal, on the disk to measure (default: temporary)")
    private @Nullable Path directory;

    @Option(
            names = "--miners",
            description = "miners that are connected while the runnable pool is restarted like a service; 0, the"
                    + " default, skips this")
    private int miners = 0;

    @Mixin
    private final ExamplePool.Jar pool = new ExamplePool.Jar();

    @Override
    BenchResult run() throws IOException, InterruptedException {
        output.require("--shares", shares, 0, MAX_SHARES);
        output.require("--miners", miners, 0, MAX_MINERS);
        if (shares + miners == 0) {
            throw output.usageError("--shares: 0 without --miners leaves nothing to measure");
        }
        Machine.checkOpenFiles("--miners", miners, output.usageErrorHandler());
        Path jar = miners > 0 ? pool.require(output) : null;
        BenchResult result = new BenchResult("restart")
                .parameter("shares", shares)
                .parameter("heap", heap)
                .parameter("miners", miners);
        if (shares > 0) {
            measureStarts(result);
        }
        if (jar != null) {
            new RestartWithMiners(flags(), miners, result).measure(jar, directory);
        }
        return result;
    }

    private void measureStarts(BenchResult result) throws IOException {
        try (ScratchDirectory data = new ScratchDirectory(directory)) {
            Path journal = data.path().resolve("journal");
            Path snapshots = data.path().resolve("snapshots");
            JournalConfig withoutFsync = JournalConfig.defaults().withDurability(Durability.OPERATING_SYSTEM);
            try (FileJournal file = FileJournal.open(journal, withoutFsync)) {
                new RestartJournal(file).write(shares);
            }
            report(result, "withoutSnapshots", start(journal.toString()));
            report(result, "firstWithSnapshots", start(journal.toString(), snapshots.toString()));
            report(result, "fromSnapshot", start(journal.toString(), snapshots.toString()));
        }
    }

    private static void report(BenchResult result, String name, String output) {
        Matcher matcher = OUTPUT_PATTERN.matcher(output);
        if (!matcher.find()) {
            throw new IllegalStateException("the pool's output does not match '" + OUTPUT_PATTERN + "': " + output);
        }
        result.number(name + "FirstShareMillis", Long.parseLong(matcher.group(1)));
        result.number(name + "CreditedShares", Long.parseLong(matcher.group(2)));
        result.number(name + "HeapMiB", Long.parseLong(matcher.group(3)));
        result.number(name + "PeakResidentMiB", Long.parseLong(matcher.group(4)) / 1024);
        result.number(name + "CloseMillis", Long.parseLong(matcher.group(5)));
    }

    /**
     * Returns the JVM flags for the pool's process: those of this process, since in the other cases they apply to the
     * pool too. Agents are left out, because they must run only once.
     */
    private List<String> flags() {
        return flags(ManagementFactory.getRuntimeMXBean().getInputArguments());
    }

    List<String> flags(List<String> ownFlags) {
        List<String> flags = new ArrayList<>(ownFlags);
        flags.removeIf(flag -> AGENT.matcher(flag).lookingAt());
        if (!heap.isEmpty()) {
            flags.add("-Xmx" + heap);
        }
        return flags;
    }

    private String start(String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(Programs.ofJdk("java")));
        command.addAll(flags());
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), RestartProcess.class.getName()));
        command.addAll(List.of(arguments));
        return Programs.output(command);
    }
}
