package io.otedama.bench.run;

import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the CPU time and memory of a server's processes and their descendants from Linux's {@code /proc}. CPU time has
 * a resolution of 10 ms, so measure for several seconds.
 */
public record ServerProcess(List<Long> pids) {
    static final long NS_PER_TICK = 10_000_000;

    /**
     * The range of {@code stat} fields after the name that hold user and system time, of the process and of its exited
     * children.
     */
    private static final int FIRST_TIME_FIELD = 11;

    private static final int LAST_TIME_FIELD = 14;

    private static final Pattern SLEEPS = Pattern.compile("(?m)^voluntary_ctxt_switches:\\s*(\\d+)");

    /** Returns whether the process's CPU time can be read. */
    public static boolean exists(long pid) {
        return Files.isReadable(Path.of("/proc", Long.toString(pid), "stat"));
    }

    /**
     * Checks that a process exists.
     *
     * @param onError receives the error message if it cannot be read
     */
    public static void check(long pid, Consumer<String> onError) {
        if (!exists(pid)) {
            onError.accept("--pid: there is no process " + pid + ", or this is not Linux");
        }
    }

    /** Returns whether any process ID was given. */
    public boolean isKnown() {
        return !pids.isEmpty();
    }

    /**
     * Returns the user and system CPU time that the processes have used.
     *
     * @throws IllegalStateException if one of the given processes has exited
     */
    public long cpuNs() {
        long ticks = 0;
        for (long pid : processTree()) {
            String stat = stat(pid);
            String[] fields = stat.substring(stat.lastIndexOf(')') + 1).strip().split(" ", -1);
            for (int i = FIRST_TIME_FIELD; i <= LAST_TIME_FIELD && i < fields.length; i++) {
                ticks += Long.parseLong(fields[i]);
            }
        }
        return ticks * NS_PER_TICK;
    }

    /** Returns the resident memory of the processes, in bytes. */
    public long residentBytes() {
        return processTree().stream().mapToLong(Machine::residentBytes).sum();
    }

    /** Returns the sum of each process's peak resident memory, in bytes. */
    public long peakResidentBytes() {
        return processTree().stream().mapToLong(Machine::peakResidentBytes).sum();
    }

    /** Returns how often each thread of the processes has gone to sleep, by its directory in {@code /proc}. */
    public Map<Path, Long> sleepsByThread() {
        Map<Path, Long> sleeps = new HashMap<>();
        for (long pid : processTree()) {
            File[] threads = new File("/proc/" + pid + "/task").listFiles();
            for (File thread : threads == null ? new File[0] : threads) {
                try {
                    Matcher count =
                            SLEEPS.matcher(Files.readString(thread.toPath().resolve("status")));
                    sleeps.put(thread.toPath(), count.find() ? Long.parseLong(count.group(1)) : 0);
                } catch (IOException ignored) {
                    // The thread has just ended.
                }
            }
        }
        return sleeps;
    }

    /**
     * Checks that the server's port can belong to these processes.
     *
     * @throws IllegalStateException if it certainly belongs to another process, on this host or another
     */
    public void requirePort(InetSocketAddress server) {
        if (!isKnown()) {
            return;
        }
        String pidList = pids.stream().map(String::valueOf).collect(Collectors.joining(","));
        Set<Long> processTree = processTree();
        long self = ProcessHandle.current().pid();
        if (processTree.contains(self) && !pids.contains(self)) {
            throw new IllegalStateException("--pid: " + pidList
                    + " is an ancestor of this load generator. Give the ID of the server's own process on this host");
        }
        if (PortOwner.isOnOtherHost(server.getAddress(), processTree)) {
            throw new IllegalStateException("--pid: " + server.getAddress().getHostAddress()
                    + " is not this host, where process " + pidList + " runs. Omit --pid");
        }
        if (server.getAddress().isLoopbackAddress() && PortOwner.isOwnedByOtherProcess(server.getPort(), processTree)) {
            throw new IllegalStateException(
                    "--pid: port " + server.getPort() + " does not belong to process " + pidList);
        }
    }

    /** Returns the given processes and all their descendants. */
    Set<Long> processTree() {
        Set<Long> all = new LinkedHashSet<>(pids);
        for (long pid : pids) {
            ProcessHandle.of(pid).ifPresent(process -> process.descendants().forEach(child -> all.add(child.pid())));
        }
        return all;
    }

    /** Reads a process's {@code stat} file. Returns an empty string for a descendant that has exited. */
    private String stat(long pid) {
        try {
            return Files.readString(Path.of("/proc", Long.toString(pid), "stat"));
        } catch (IOException e) {
            if (pids.contains(pid)) {
                String problem = exists(pid) ? "cannot be read: " + e.getMessage() : "has exited";
                throw new IllegalStateException("process " + pid + " of the server " + problem, e);
            }
            return "";
        }
    }

    /** Finds the process that owns a listening port, from Linux's {@code /proc}. */
    private static final class PortOwner {
        private static final Path PROC = Path.of("/proc");
        private static final String LISTENING = "0A";
        private static final int LOCAL_ADDRESS = 1;
        private static final int STATE = 3;
        private static final int INODE = 9;

        private PortOwner() {}

        /**
         * Returns true if a process listens on the port and it is certainly none of these; false whenever something
         * cannot be read.
         */
        static boolean isOwnedByOtherProcess(int port, Collection<Long> pids) {
            try {
                Set<String> sockets = listeningSockets(port);
                for (long pid : pids) {
                    if (!sharesOurNetwork(pid) || holdsOneOf(sockets, pid)) {
                        return false;
                    }
                }
                return !sockets.isEmpty();
            } catch (IOException e) {
                return false;
            }
        }

        /**
         * Returns true if the address does not belong to this host, on which these processes run; false whenever
         * something cannot be read.
         */
        static boolean isOnOtherHost(InetAddress address, Collection<Long> pids) {
            try {
                if (address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null) {
                    return false;
                }
                for (long pid : pids) {
                    if (!sharesOurNetwork(pid)) {
                        return false; // A container has its own addresses.
                    }
                }
                return true;
            } catch (IOException e) {
                return false;
            }
        }

        /** Returns the sockets that listen on a port, in the form of the links in {@code /proc/PID/fd}. */
        private static Set<String> listeningSockets(int port) throws IOException {
            String suffix = String.format(":%04X", port);
            Set<String> sockets = new HashSet<>();
            for (String table : List.of("tcp", "tcp6")) {
                for (String line : Files.readAllLines(PROC.resolve("net").resolve(table))) {
                    String[] fields = line.strip().split("\\s+", -1);
                    if (fields.length > INODE
                            && fields[LOCAL_ADDRESS].endsWith(suffix)
                            && fields[STATE].equals(LISTENING)) {
                        sockets.add("socket:[" + fields[INODE] + "]");
                    }
                }
            }
            return sockets;
        }

        /**
         * Returns whether a process is in this network namespace. If it is not, its container's port is held by another
         * process on this side.
         */
        private static boolean sharesOurNetwork(long pid) throws IOException {
            return Files.readSymbolicLink(PROC.resolve(pid + "/ns/net"))
                    .equals(Files.readSymbolicLink(PROC.resolve("self/ns/net")));
        }

        private static boolean holdsOneOf(Set<String> sockets, long pid) throws IOException {
            try (Stream<Path> files = Files.list(PROC.resolve(pid + "/fd"))) {
                return files.anyMatch(file -> sockets.contains(linkTarget(file)));
            }
        }

        private static String linkTarget(Path file) {
            try {
                return Files.readSymbolicLink(file).toString();
            } catch (IOException closedMeanwhile) {
                return "";
            }
        }
    }
}
