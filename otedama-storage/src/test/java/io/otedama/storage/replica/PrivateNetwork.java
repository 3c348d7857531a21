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
    private static final String ADDRESS = "10.99.0.";

    private final List<Process> places = new ArrayList<>();

    /** @param members the number of cluster nodes */
    PrivateNetwork(int members) throws Exception {
        for (int i = 0; i <= members; i++) { // The first namespace holds the switch.
            places.add(new ProcessBuilder("unshare", "-n", "sh", "-c", "echo; exec sleep 3600").start());
            int unused = places.get(i).getInputStream().read(); // Once it prints, the process is in its own namespace.
        }
        run(0, "ip link add switch type bridge");
        run(0, "ip link set switch up");
        for (int i = 1; i <= members; i++) {
            run(
                    0,
                    "ip link add m" + i + " type veth peer name eth0 netns "
                            + places.get(i).pid());
            run(0, "ip link set m" + i + " master switch up");
            run(i, "ip addr add " + ADDRESS + i + "/24 dev eth0");
            run(i, "ip link set eth0 up");
            run(i, "ip link set lo up");
        }
    }

    /** @param member the node number, starting at 1 */
    String address(int member) {
        return ADDRESS + member;
    }

    /** Returns the command prefix that runs a command in a node's namespace. */
    String[] at(int member) {
        return new String[] {"nsenter", "-t", Long.toString(places.get(member).pid()), "-n"};
    }

    void cut(int member) throws Exception {
        run(0, "ip link set m" + member + " down");
    }

    void heal(int member) throws Exception {
        run(0, "ip link set m" + member + " up");
    }

    private void run(int place, String command) throws Exception {
        List<String> whole = new ArrayList<>(List.of(at(place)));
        whole.addAll(List.of(command.split(" ")));
        Process process = new ProcessBuilder(whole).redirectErrorStream(true).start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new IOException(command + ": " + said);
        }
    }

    @Override
    public void close() {
        places.forEach(Process::destroyForcibly);
    }
}
