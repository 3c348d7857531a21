package io.otedama.pool.check;

import io.otedama.internal.HostPorts;
import io.otedama.pool.input.ListenAddress;
import io.otedama.pool.input.Problems;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.settings.PoolSettings;
import io.otedama.storage.journal.FileJournal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks that the pool can bind its ports, and warns about a host name that resolves only to loopback. */
final class ListenCheck {
    /** Columns of {@code /proc/net/tcp}. */
    private static final int ADDRESS_COLUMN = 1;

    private static final int STATE_COLUMN = 3;
    private static final int INODE_COLUMN = 9;
    private static final String LISTEN_STATE = "0A";

    private final PoolSettings settings;

    ListenCheck(PoolSettings settings) {
        this.settings = settings;
    }

    /**
     * Binds each port briefly.
     *
     * @param portsInUse receives the ports that are in use by a program other than the pool on the same data directory
     */
    void tryPorts(Problems problems, Problems portsInUse) {
        Map<String, InetSocketAddress> listenAddresses = settings.listenAddresses();
        Path data = settings.data();
        if (data == null || !FilesCheck.isInUse(data)) {
            Optional.ofNullable(settings.replica())
                    .map(cluster -> cluster.asFounder().roster().get(0))
                    .ifPresent(self ->
                            listenAddresses.put("replica.members", new InetSocketAddress(self.host(), self.port())));
            listenAddresses.forEach((key, address) -> tryPort(key, address, Set.of(), problems, portsInUse));
        } else if (settings.replica() == null) {
            // A cluster node is skipped: it binds its ports, and perhaps gets its address, only when it becomes the
            // leader.
            FileJournal.user(DataDirectory.JOURNAL.in(data))
                    .flatMap(ListenCheck::listeningPorts)
                    .ifPresent(ownPorts -> listenAddresses.forEach(
                            (key, address) -> tryPort(key, address, ownPorts, problems, portsInUse)));
        }
    }

    private static void tryPort(
            String key, InetSocketAddress address, Set<Integer> ownPorts, Problems problems, Problems portsInUse) {
        String bindError = bindError(address);
        if (bindError == null) {
            return;
        }
        String problem = ListenAddress.format(address) + " cannot be bound: " + bindError;
        if (!bindError.equals(addressInUseMessage(address.getAddress()))) {
            problems.add(key, problem, "Use an address of this host and a port above 1023");
        } else if (!ownPorts.contains(address.getPort())) {
            portsInUse.add(
                    key,
                    problem,
                    "Stop the program that is using it or choose another port; otherwise the pool cannot " + "start");
        }
    }

    /** Returns the operating system's error message, or null if the port can be bound. */
    private static @Nullable String bindError(SocketAddress address) {
        try {
            HostPorts.requireFree(address);
            return null;
        } catch (IOException e) {
            return String.valueOf(e.getMessage());
        }
    }

    /**
     * Returns the system's message for "address already in use", by binding a free port twice. Java throws the same
     * exception for every cause, with a localised message.
     */
    private static @Nullable String addressInUseMessage(InetAddress host) {
        try (ServerSocket first = new ServerSocket(0, 1, host)) {
            return bindError(first.getLocalSocketAddress());
        } catch (IOException e) {
            return null; // The address does not belong to this host.
        }
    }

    /**
     * Warns about host names that resolve to loopback. Many systems map the host's own name to an address that other
     * hosts cannot reach.
     */
    void checkLoopbackNames(Problems hints) {
        settings.listenAddresses().forEach((key, address) -> checkLoopbackName(key, address, hints));
    }

    static void checkLoopbackName(String key, InetSocketAddress address, Problems hints) {
        InetAddress ip = address.getAddress();
        String host = address.getHostString();
        boolean isIntended = host.equals(ip.getHostAddress())
                || host.toLowerCase(Locale.ROOT).contains("localhost");
        if (ip.isLoopbackAddress() && !isIntended) {
            hints.add(
                    key,
                    host + " is " + ip.getHostAddress() + " here (/etc/hosts), so only local clients can connect",
                    "Write 0.0.0.0:" + address.getPort() + " to accept remote connections");
        }
    }

    /**
     * Returns the TCP ports on which a process listens, from Linux's {@code /proc}; empty if this user cannot read
     * them.
     */
    private static Optional<Set<Integer>> listeningPorts(ProcessHandle process) {
        Path proc = Path.of("/proc", Long.toString(process.pid()));
        try (Stream<Path> descriptors = Files.list(proc.resolve("fd"))) {
            Set<String> files = descriptors.map(ListenCheck::linkTarget).collect(Collectors.toSet());
            Set<Integer> ports = new HashSet<>();
            for (Path table : List.of(proc.resolve("net/tcp"), proc.resolve("net/tcp6"))) {
                try (Stream<String> rows = Files.exists(table) ? Files.lines(table) : Stream.empty()) {
                    rows.map(row -> row.strip().split(" +"))
                            .filter(row -> row[STATE_COLUMN].equals(LISTEN_STATE)
                                    && files.contains("socket:[" + row[INODE_COLUMN] + "]"))
                            .forEach(row ->
                                    ports.add(Integer.parseInt(row[ADDRESS_COLUMN].replaceFirst(".*:", ""), 16)));
                }
            }
            return ports.isEmpty() ? Optional.empty() : Optional.of(ports);
        } catch (IOException | UncheckedIOException e) {
            return Optional.empty();
        }
    }

    private static String linkTarget(Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).toString();
        } catch (IOException e) {
            return ""; // The descriptor was closed in the meantime.
        }
    }
}
