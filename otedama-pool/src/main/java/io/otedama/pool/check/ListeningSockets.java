package io.otedama.pool.check;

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

/** The TCP ports on which one process listens, and those on which others do, from Linux's {@code /proc}. Immutable. */
public final class ListeningSockets {
    /** The tables of this process's network namespace, since only sockets in it compete for its ports. */
    private static final List<Path> TABLES = List.of(Path.of("/proc/self/net/tcp"), Path.of("/proc/self/net/tcp6"));

    /** Columns of those tables. */
    private static final int ADDRESS_COLUMN = 1;

    private static final int STATE_COLUMN = 3;
    private static final int INODE_COLUMN = 9;
    private static final String LISTEN_STATE = "0A";

    private final Set<Integer> ownPorts = new HashSet<>();
    private final Set<Integer> otherPorts = new HashSet<>();

    private ListeningSockets() {}

    /** Returns empty if the process listens on no port, or if this user cannot find out. */
    public static Optional<ListeningSockets> of(ProcessHandle process) {
        return read(process).filter(sockets -> !sockets.ownPorts.isEmpty());
    }

    /** Returns empty if this user cannot find out. */
    static Optional<ListeningSockets> read(ProcessHandle process) {
        ListeningSockets sockets = new ListeningSockets();
        try (Stream<Path> descriptors = Files.list(Path.of("/proc", Long.toString(process.pid()), "fd"))) {
            Set<String> files = descriptors.map(ListeningSockets::linkTarget).collect(Collectors.toSet());
            for (Path table : TABLES) {
                sockets.add(table, files);
            }
            return Optional.of(sockets);
        } catch (IOException | UncheckedIOException e) {
            return Optional.empty();
        }
    }

    private void add(Path table, Set<String> ownFiles) throws IOException {
        try (Stream<String> rows = Files.exists(table) ? Files.lines(table) : Stream.empty()) {
            rows.filter(row -> row.contains(" " + LISTEN_STATE + " ")) // Most rows are miners' connections.
                    .map(row -> row.strip().split(" +"))
                    .filter(row -> row[STATE_COLUMN].equals(LISTEN_STATE))
                    .forEach(row -> {
                        boolean isOwn = ownFiles.contains("socket:[" + row[INODE_COLUMN] + "]");
                        (isOwn ? ownPorts : otherPorts)
                                .add(Integer.parseInt(row[ADDRESS_COLUMN].replaceFirst(".*:", ""), 16));
                    });
        }
    }

    private static String linkTarget(Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).toString();
        } catch (IOException e) {
            return ""; // The descriptor was closed in the meantime.
        }
    }

    /** Returns the ports on which the process listens. */
    Set<Integer> ports() {
        return Set.copyOf(ownPorts);
    }

    /** Returns whether the process listens on this port, and no other does on any address. */
    public boolean isOnlyListenerOn(int port) {
        return ownPorts.contains(port) && !otherPorts.contains(port);
    }
}
