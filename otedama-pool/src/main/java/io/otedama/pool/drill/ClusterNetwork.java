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

    private record Link(String from, String to, ClusterLink proxy) {}

    /**
     * @param home the directory for each node's hosts file
     * @throws PoolException if this host has only one loopback address
     */
    ClusterNetwork(Path home, List<DemoClusterNode> nodes) throws IOException {
        this.home = home;
        for (int i = 0; i < nodes.size(); i++) {
            String localAddress = "127.0.0." + (FIRST_ADDRESS + i);
            String from = nodes.get(i).name();
            StringBuilder hosts = new StringBuilder("127.0.0.1 localhost " + host(from) + "\n");
            for (DemoClusterNode to : nodes) {
                if (!to.name().equals(from)) {
                    hosts.append(localAddress + " " + host(to.name()) + "\n");
                    links.add(new Link(from, to.name(), openProxy(localAddress, to.port())));
                }
            }
            Files.writeString(hostsFile(from), hosts);
        }
    }

    private ClusterLink openProxy(String localAddress, int port) throws IOException {
        try {
            return new ClusterLink(InetAddress.getByName(localAddress), port);
        } catch (IOException e) {
            close();
            throw new PoolException(
                    "The faults cut and block need the loopback address " + localAddress
                            + " on this host. Leave them out of --faults: " + e.getMessage(),
                    e);
        }
    }

    private Path hostsFile(String node) {
        return home.resolve(node + ".hosts");
    }

    /** Returns the host name by which the other nodes reach a node. */
    static String host(String node) {
        return node + DOMAIN;
    }

    /** Returns the JVM option that makes a node use its hosts file. */
    String jvmOption(String node) {
        return "-Djdk.net.hosts.file=" + hostsFile(node);
    }

    /**
     * Partitions a node from the others, or reconnects it.
     *
     * @param cut false to heal the partition
     */
    void cut(String node, boolean cut) {
        links.stream()
                .filter(link -> link.from.equals(node) || link.to.equals(node))
                .forEach(link -> link.proxy.cut(cut));
    }

    @Override
    public void close() throws IOException {
        for (Link link : links) {
            link.proxy.close();
        }
    }
}
