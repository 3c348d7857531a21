package io.otedama.examples.check;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The TCP ports on which a process listens, as Linux tells them in {@code /proc}. */
final class ProcessPorts {
    /** Columns of {@code /proc/net/tcp}. */
    private static final int ADDRESS = 1;

    private static final int STATE = 3;
    private static final int INODE = 9;
    private static final String LISTENS = "0A";

    private ProcessPorts() {}

    /** Empty when the system does not tell this user. */
    static Optional<Set<Integer>> of(ProcessHandle process) {
        Path proc = Path.of("/proc", Long.toString(process.pid()));
        try (Stream<Path> open = Files.list(proc.resolve("fd"))) {
            Set<String> files = open.map(ProcessPorts::target).collect(Collectors.toSet());
            Set<Integer> ports = new HashSet<>();
            for (Path table : List.of(proc.resolve("net/tcp"), proc.resolve("net/tcp6"))) {
                try (Stream<String> rows = Files.exists(table) ? Files.lines(table) : Stream.empty()) {
                    rows.map(row -> row.strip().split(" +"))
                            .filter(row -> row[STATE].equals(LISTENS) && files.contains("socket:[" + row[INODE] + "]"))
                            .forEach(row -> ports.add(Integer.parseInt(row[ADDRESS].replaceFirst(".*:", ""), 16)));
                }
            }
            return ports.isEmpty() ? Optional.empty() : Optional.of(ports);
        } catch (IOException | UncheckedIOException e) {
            return Optional.empty();
        }
    }

    private static String target(Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).toString();
        } catch (IOException e) {
            return ""; // closed meanwhile
        }
    }
}
