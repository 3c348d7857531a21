package io.otedama.storage.replica;

import static org.awaitility.Awaitility.await;

import io.otedama.spi.JournalCursor;
import io.otedama.spi.RecordType;
import io.otedama.spi.RecordView;
import io.otedama.spi.WorkerRecord;
import io.otedama.storage.journal.JournalReader;
import io.otedama.storage.replica.ReplicaConfig.Kind;
import io.otedama.storage.replica.ReplicaConfig.Member;
import io.otedama.testkit.FreePort;
import io.otedama.testkit.QuickJvm;
import io.otedama.testkit.TestCertificate;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** A cluster whose nodes each run as a {@link ReplicaProcess}, with access to their output and journals. */
final class ProcessGroup implements AutoCloseable {
    private static final Pattern SEGMENT = Pattern.compile("log_(?:inprogress_)?([0-9]+)(?:-[0-9]+)?");
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final Path directory;
    private final List<Member> members = new ArrayList<>();
    private final Map<String, Process> processes = new LinkedHashMap<>();
    private final Map<String, List<Path>> outputs = new LinkedHashMap<>();
    private boolean hasPrivateDisks;

    /**
     * @param names the names of the full nodes
     * @param witness the name of an additional witness, or empty for none
     */
    ProcessGroup(Path directory, List<String> names, String witness) throws Exception {
        this(directory, names, witness, name -> "127.0.0.1");
    }

    /** @param hosts maps a node's name to its host */
    ProcessGroup(Path directory, List<String> names, String witness, UnaryOperator<String> hosts) throws Exception {
        this.directory = directory;
        TestCertificate authority = TestCertificate.of("EC", "group", Duration.ofDays(1));
        Files.writeString(directory.resolve(ReplicaProcess.AUTHORITY), authority.chainPem());
        List<String> all = new ArrayList<>(names);
        if (!witness.isEmpty()) {
            all.add(witness);
        }
        for (String name : all) {
            members.add(new Member(
                    name, hosts.apply(name), FreePort.find(), name.equals(witness) ? Kind.WITNESS : Kind.MACHINE));
            var unused = authority
                    .issue("EC", hosts.apply(name), Duration.ofDays(1))
                    .write(Files.createDirectory(directoryOf(name)));
            outputs.put(name, new ArrayList<>());
        }
    }

    /** Bootstraps a cluster and waits until every node has received part of the journal. */
    static ProcessGroup bootstrap(Path directory, List<String> nodeNames, String witness) throws Exception {
        ProcessGroup group = new ProcessGroup(directory, nodeNames, witness);
        for (String name : nodeNames) {
            group.start(name, "found");
        }
        if (!witness.isEmpty()) {
            group.start(witness, "found");
        }
        group.awaitBatch("");
        group.awaitFullReplication(); // A node with an empty log cannot help to elect a leader.
        return group;
    }

    Path directoryOf(String name) {
        return directory.resolve(name);
    }

    ReplicaConfig config(String name) {
        return ReplicaProcess.config(directoryOf(name), name, members);
    }

    /** @param commandPrefix a prefix for the node's command line; usually empty */
    void start(String name, String startMode, String... commandPrefix) throws IOException {
        List<String> command = new ArrayList<>(List.of(commandPrefix));
        command.addAll(QuickJvm.onTestClassPath(
                "-Xmx512m",
                "-Dotedama.log=" + System.getProperty("otedama.log", "ERROR"),
                ReplicaProcess.class.getName(),
                directoryOf(name).toString(),
                name,
                startMode));
        members.forEach(one ->
                command.add(one.name() + ":" + one.host() + ":" + one.port() + (one.isWitness() ? ":witness" : "")));
        List<Path> outputFiles = outputs.get(name);
        Path output = directory.resolve(name + "-" + outputFiles.size() + ".out");
        outputFiles.add(output);
        processes.put(
                name,
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .start());
    }

    void awaitRunning(String name) {
        await().atMost(TIMEOUT).until(() -> countLines(name, ReplicaProcess.RUNNING_LINE) > 0);
    }

    void kill(String name) {
        var unused = processes.get(name).destroyForcibly().onExit().join();
    }

    /**
     * @param signal such as {@code STOP}
     */
    void signal(String name, String signal) throws Exception {
        var unused = new ProcessBuilder(
                        "kill", "-" + signal, Long.toString(processes.get(name).pid()))
                .start()
                .waitFor();
    }

    /** Waits until a node other than the former leader acknowledges a new batch, and returns its name. */
    String awaitBatch(String formerLeader) {
        Map<String, Long> before = new LinkedHashMap<>();
        processes.keySet().forEach(name -> before.put(name, batches(name)));
        return await().atMost(TIMEOUT)
                .until(
                        () -> processes.keySet().stream()
                                .filter(name -> !name.equals(formerLeader))
                                .filter(name -> batches(name) > before.get(name))
                                .findFirst()
                                .orElse(""),
                        name -> !name.isEmpty());
    }

    /** Returns the number of batches that a node has acknowledged since its last start. */
    long batches(String name) {
        return countLines(name, ReplicaProcess.ACKNOWLEDGED);
    }

    /**
     * Counts the output lines with the given prefix. Reads only new output, because a process may have written
     * megabytes.
     */
    private long countLines(String name, String prefix) {
        List<Path> outputFiles = outputs.get(name);
        ReadProgress progress = progressByFile.computeIfAbsent(
                outputFiles.get(outputFiles.size() - 1) + prefix, file -> new ReadProgress());
        try (RandomAccessFile file =
                new RandomAccessFile(outputFiles.get(outputFiles.size() - 1).toFile(), "r")) {
            file.seek(progress.bytes);
            byte[] newBytes = new byte[(int) (file.length() - progress.bytes)];
            file.readFully(newBytes);
            String text = new String(newBytes, StandardCharsets.UTF_8);
            String completeLines = text.substring(0, text.lastIndexOf('\n') + 1);
            progress.bytes += completeLines.getBytes(StandardCharsets.UTF_8).length;
            progress.lines += completeLines
                    .lines()
                    .filter(line -> line.startsWith(prefix))
                    .count();
            return progress.lines;
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private final Map<String, ReadProgress> progressByFile = new LinkedHashMap<>();

    private static final class ReadProgress {
        private long bytes;
        private long lines;
    }

    /** Returns the names acknowledged by all nodes across all restarts. Ignores an incomplete last line. */
    Set<String> acknowledged() throws IOException {
        Set<String> names = new HashSet<>();
        for (List<Path> outputFiles : outputs.values()) {
            for (Path outputFile : outputFiles) {
                String text = Files.readString(outputFile);
                text.substring(0, text.lastIndexOf('\n') + 1)
                        .lines()
                        .filter(line -> line.startsWith(ReplicaProcess.ACKNOWLEDGED))
                        .forEach(line -> names.addAll(List.of(line.substring(ReplicaProcess.ACKNOWLEDGED.length())
                                .split(" "))));
            }
        }
        return names;
    }

    /**
     * Returns the directory where a node's journal can be read. A journal on a private disk is copied while its process
     * is alive, because the disk disappears with the process.
     */
    private Path journalOf(String name) {
        Path journal = ReplicaProcess.journal(directoryOf(name));
        if (!hasPrivateDisks) {
            return journal;
        }
        Path copy = directory.resolve(name + "-journal");
        if (processes.get(name).isAlive()) {
            try (Stream<Path> files = Files.list(seenBy(name, journal))) {
                Files.createDirectories(copy);
                for (Path file :
                        files.filter(one -> one.toString().endsWith(".seg")).toList()) {
                    Files.copy(file, copy.resolve(file.getFileName().toString()), StandardCopyOption.REPLACE_EXISTING);
                }
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        }
        return copy;
    }

    /** Returns the worker names in a node's journal, in order. */
    List<String> journal(String name) {
        return read(name, RecordType.WORKER, record -> ((WorkerRecord) new WorkerRecord().wrap(record)).workerName());
    }

    /** Returns the records of one type in a node's journal. */
    <T> List<T> read(String name, RecordType type, Function<RecordView, T> reader) {
        List<T> read = new ArrayList<>();
        try (JournalReader journal = JournalReader.open(journalOf(name));
                JournalCursor cursor = journal.readFrom(1)) {
            while (cursor.next()) {
                if (cursor.record().type() == type) {
                    read.add(reader.apply(cursor.record()));
                }
            }
        }
        return read;
    }

    /** Returns the index of the first entry that remains in a node's Raft log. */
    long firstLogIndex(String name) {
        return segments(name).min().orElse(0);
    }

    /** Returns the index of an entry near the end of a node's Raft log. */
    long recentLogIndex(String name) {
        return segments(name).max().orElse(0);
    }

    private LongStream segments(String name) {
        try (Stream<Path> files = Files.walk(ReplicaProcess.raftLog(directoryOf(name)))) {
            return LongStream.of(
                    files.map(file -> SEGMENT.matcher(file.getFileName().toString()))
                            .filter(Matcher::matches)
                            .mapToLong(segment -> Long.parseLong(segment.group(1)))
                            .toArray());
        } catch (IOException | UncheckedIOException e) {
            return LongStream.empty(); // A segment was renamed during the walk.
        }
    }

    /** Waits until a node exits by itself, and returns its output. */
    String awaitExit(String name) throws IOException {
        var unused = processes.get(name).onExit().join();
        List<Path> outputFiles = outputs.get(name);
        return Files.readString(outputFiles.get(outputFiles.size() - 1));
    }

    /** Bootstraps a node whose journal and Raft log are each on a small private disk. Requires root on Linux. */
    void bootstrapOnSmallDisks(String name) throws IOException {
        hasPrivateDisks = true;
        Path log = Files.createDirectory(ReplicaProcess.raftLog(directoryOf(name)));
        Path journal = Files.createDirectory(ReplicaProcess.journal(directoryOf(name)));
        String mount = "mount -t tmpfs -o size=80m t " + log + " && mount -t tmpfs -o size=80m t " + journal
                + " && exec \"$@\"";
        start(name, "found", "unshare", "-m", "sh", "-c", mount, "sh");
    }

    /** Returns a path as the node sees it, including its private disks. */
    Path seenBy(String name, Path path) {
        return Path.of("/proc/" + processes.get(name).pid() + "/root" + path);
    }

    /** Waits until every full node has all records acknowledged so far. */
    void awaitFullReplication() throws IOException {
        Set<String> acknowledged = acknowledged();
        members.stream()
                .filter(member -> !member.isWitness())
                .forEach(member -> await().atMost(TIMEOUT)
                        .until(() -> new HashSet<>(journal(member.name())).containsAll(acknowledged)));
    }

    /**
     * Stops all nodes, then asserts that each journal is a prefix of the longest one, which contains every acknowledged
     * record exactly once.
     */
    void assertJournalsConsistent() throws Exception {
        close();
        List<List<String>> journals = members.stream()
                .filter(member -> !member.isWitness())
                .map(member -> journal(member.name()))
                .toList();
        List<String> longest = journals.stream()
                .max((one, other) -> Integer.compare(one.size(), other.size()))
                .orElseThrow();
        // AssertJ takes minutes to compare lists with thousands of elements.
        Set<String> written = new HashSet<>(longest);
        check(written.size() == longest.size(), "written twice");
        check(written.containsAll(acknowledged()), "acknowledged and lost");
        for (List<String> journal : journals) {
            check(journal.equals(longest.subList(0, journal.size())), "the journals differ");
        }
    }

    private static void check(boolean condition, String message) {
        if (!condition) {
            throw new AssertionError(message);
        }
    }

    @Override
    public void close() {
        for (String name : processes.keySet()) {
            kill(name);
        }
    }
}
