package io.otedama.pool.drill;

import io.otedama.error.PoolException;
import io.otedama.pool.demo.DemoClusterNode;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A simulated network between the cluster nodes of a drill, in which any node can be partitioned. Each node has its
 * own hosts file, which resolves the other nodes' names to proxies:
 *
 * <pre>
 *   a --b.drill = 127.0.0.2--&gt; line from a to b --127.0.0.1--&gt; b
 *   c --b.drill = 127.0.0.4--&gt; line from c to b --127.0.0.1--&gt; b, for which b.drill is 127.0.0.1
 * </pre>
 */
final class ClusterNetwork implements AutoCloseable {
    private static final String DOMAIN = ".drill";
    private static final int FIRST_ADDRESS = 2;

    private final Path home;
    private final List<Link> links = new ArrayList<>();

    private record Link(String from, String to, ClusterLink line) {}

    /**
     * @param home the directory for each node's hosts file
     * @throws PoolException if this host has only one loopback address
     */
    ClusterNetwork(Path home, List<DemoClusterNode> members) throws IOException {
        this.home = home;
        for (int i = 0; i < members.size(); i++) {
            String near = "127.0.0." + (FIRST_ADDRESS + i);
            String from = members.get(i).name();
            StringBuilder hosts = new StringBuilder("127.0.0.1 localhost " + host(from) + "\n");
            for (DemoClusterNode to : members) {
                if (!to.name().equals(from)) {
                    hosts.append(near + " " + host(to.name()) + "\n");
                    links.add(new Link(from, to.name(), line(near, to.port())));
                }
            }
            Files.writeString(hosts(from), hosts);
        }
    }

    private ClusterLink line(String near, int port) throws IOException {
        try {
            return new ClusterLink(InetAddress.getByName(near), port);
        } catch (IOException e) {
            close();
            throw new PoolException(
                    "The faults cut and block need the loopback address " + near
                            + " on this host. Leave them out of --faults: " + e.getMessage(),
                    e);
        }
    }

    private Path hosts(String member) {
        return home.resolve(member + ".hosts");
    }

    /** Returns the host name by which the other nodes reach a node. */
    static String host(String member) {
        return member + DOMAIN;
    }

    /** Returns the JVM option that makes a node use its hosts file. */
    String option(String member) {
        return "-Djdk.net.hosts.file=" + hosts(member);
    }

    /**
     * Partitions a node from the others, or reconnects it.
     *
     * @param cut false to heal the partition
     */
    void cut(String member, boolean cut) {
        links.stream()
                .filter(link -> link.from.equals(member) || link.to.equals(member))
                .forEach(link -> link.line.cut(cut));
    }

    @Override
    public void close() throws IOException {
        for (Link link : links) {
            link.line.close();
        }
    }
}
