package io.otedama.bench.run;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Whose a listening port is, from Linux's {@code /proc}. */
final class PortOwner {
    private static final Path PROC = Path.of("/proc");
    private static final String LISTENING = "0A";
    private static final int LOCAL_ADDRESS = 1;
    private static final int STATE = 3;
    private static final int INODE = 9;

    private PortOwner() {}

    /** True when somebody listens there and it is certainly none of these; false whenever something cannot be read. */
    static boolean isSomebodyElse(int port, Collection<Long> pids) {
        try {
            Set<String> sockets = listening(port);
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

    /** True when the address is none of this machine, where these processes are; false whenever something cannot be read. */
    static boolean isElsewhere(InetAddress address, Collection<Long> pids) {
        try {
            if (address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null) {
                return false;
            }
            for (long pid : pids) {
                if (!sharesOurNetwork(pid)) {
                    return false; // a container has addresses of its own
                }
            }
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** As links of open files name them. */
    private static Set<String> listening(int port) throws IOException {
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

    /** A container's port is held by another process on this side. */
    private static boolean sharesOurNetwork(long pid) throws IOException {
        return Files.readSymbolicLink(PROC.resolve(pid + "/ns/net"))
                .equals(Files.readSymbolicLink(PROC.resolve("self/ns/net")));
    }

    private static boolean holdsOneOf(Set<String> sockets, long pid) throws IOException {
        try (Stream<Path> files = Files.list(PROC.resolve(pid + "/fd"))) {
            return files.anyMatch(file -> sockets.contains(linked(file)));
        }
    }

    private static String linked(Path file) {
        try {
            return Files.readSymbolicLink(file).toString();
        } catch (IOException closedMeanwhile) {
            return "";
        }
    }
}
