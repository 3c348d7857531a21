package io.otedama.storage.replica;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * An isolated network of Linux network namespaces, in which each cluster node has its own address. Requires root on
 * Linux.
 */
final class PrivateNetwork implements AutoCloseable {
    private static final String ADDRESS_PREFIX = "10.99.0.";

    private final List<Process> namespaces = new ArrayList<>();

    /** @param nodeCount the number of cluster nodes */
    PrivateNetwork(int nodeCount) throws Exception {
        for (int i = 0; i <= nodeCount; i++) { // The first namespace holds the switch.
            namespaces.add(new ProcessBuilder("unshare", "-n", "sh", "-c", "echo; exec sleep 3600").start());
            // Once it prints, the process is in its own namespace.
            int unused = namespaces.get(i).getInputStream().read();
        }
        run(0, "ip link add switch type bridge");
        run(0, "ip link set switch up");
        for (int i = 1; i <= nodeCount; i++) {
            run(
                    0,
                    "ip link add m" + i + " type veth peer name eth0 netns "
                            + namespaces.get(i).pid());
            run(0, "ip link set m" + i + " master switch up");
            run(i, "ip addr add " + ADDRESS_PREFIX + i + "/24 dev eth0");
            run(i, "ip link set eth0 up");
            run(i, "ip link set lo up");
        }
    }

    /** @param node the node number, starting at 1 */
    String address(int node) {
        return ADDRESS_PREFIX + node;
    }

    /** Returns the command prefix that runs a command in a node's namespace. */
    String[] commandPrefix(int node) {
        return new String[] {"nsenter", "-t", Long.toString(namespaces.get(node).pid()), "-n"};
    }

    void disconnect(int node) throws Exception {
        run(0, "ip link set m" + node + " down");
    }

    void reconnect(int node) throws Exception {
        run(0, "ip link set m" + node + " up");
    }

    private void run(int namespace, String command) throws Exception {
        List<String> commandLine = new ArrayList<>(List.of(commandPrefix(namespace)));
        commandLine.addAll(List.of(command.split(" ")));
        Process process =
                new ProcessBuilder(commandLine).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new IOException(command + ": " + output);
        }
    }

    @Override
    public void close() {
        namespaces.forEach(Process::destroyForcibly);
    }
}
