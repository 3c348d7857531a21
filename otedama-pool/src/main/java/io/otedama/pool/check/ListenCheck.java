package io.otedama.pool.check;

import io.otedama.pool.input.ListenAddress;
import io.otedama.pool.input.Problems;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.settings.FederationSettings;
import io.otedama.pool.settings.HttpPort;
import io.otedama.pool.settings.PoolSettings;
import io.otedama.storage.journal.FileJournal;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks that the pool can bind its ports, and warns about a host name that resolves only to loopback. */
final class ListenCheck {
    private final PoolSettings settings;

    ListenCheck(PoolSettings settings) {
        this.settings = settings;
    }

    /**
     * Binds each port briefly.
     *
     * @param portsInUse receives the ports that are in use by a program other than the pool on the same data directory
     * @param isInPool whether that pool is in this process, in which case it need not have the directory
     */
    void tryPorts(Problems problems, Problems portsInUse, boolean isInPool) {
        Map<String, InetSocketAddress> listenAddresses = settings.listenAddresses();
        Path data = settings.data();
        if (!isInPool && (data == null || !FilesCheck.isInUse(data))) {
            replicaAddress().ifPresent(address -> listenAddresses.put("replica.members", address));
            listenAddresses.forEach((key, address) -> tryPort(key, address, Set.of(), problems, portsInUse));
        } else if (settings.replica() == null) {
            // A cluster node is skipped: it binds its ports, and perhaps gets its address, only when it becomes the
            // leader.
            runningPool(isInPool)
                    .flatMap(ListeningSockets::of)
                    .map(ListeningSockets::ports)
                    .ifPresent(ownPorts -> listenAddresses.forEach(
                            (key, address) -> tryPort(key, address, ownPorts, problems, portsInUse)));
        }
    }

    /** Binds each port that a follower leaves closed, except on an address that this host may get only as the leader. */
    void tryLeadersPorts(IntPredicate selected, Problems problems) {
        Map<String, InetSocketAddress> addresses = settings.listenAddresses();
        addresses.remove("http");
        addresses.values().removeIf(address -> bindError(new InetSocketAddress(address.getAddress(), 0)) != null);
        synchronized (ListenCheck.class) { // A takeover's probe must not meet the follower's.
            // The selection may resolve a lost node's name, which must not delay a failover to free ports.
            addresses.values().removeIf(address -> bindError(address) == null || !selected.test(address.getPort()));
            addresses.forEach((key, address) -> tryPort(key, address, Set.of(), problems, problems));
        }
    }

    /**
     * Returns whether the running pool is known to accept no miners. A port that these settings do not explain may be its
     * Stratum port.
     */
    boolean isPoolClosedToMiners(boolean isInPool) {
        Set<Integer> otherPorts = Stream.of(
                        Optional.ofNullable(settings.http()).map(HttpPort::listen),
                        Optional.ofNullable(settings.federation()).map(FederationSettings::listen),
                        replicaAddress())
                .flatMap(Optional::stream)
                .map(InetSocketAddress::getPort)
                .collect(Collectors.toSet());
        return runningPool(isInPool)
                .flatMap(ListeningSockets::read)
                .filter(sockets -> otherPorts.containsAll(sockets.ports()))
                .isPresent();
    }

    private Optional<ProcessHandle> runningPool(boolean isInPool) {
        Path data = settings.data();
        if (isInPool || data == null) {
            return Optional.of(ProcessHandle.current());
        }
        return FilesCheck.isInUse(data) ? FileJournal.user(DataDirectory.JOURNAL.in(data)) : Optional.empty();
    }

    private Optional<InetSocketAddress> replicaAddress() {
        return Optional.ofNullable(settings.replica())
                .map(cluster -> cluster.asFounder().roster().get(0))
                .map(self -> new InetSocketAddress(self.host(), self.port()));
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
        // On Linux, a socket that does not listen is no obstacle to a pool that binds the port at the same moment.
        try (Socket probe = new Socket(Proxy.NO_PROXY)) {
            probe.setReuseAddress(true);
            probe.bind(address);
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
}
