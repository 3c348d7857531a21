package io.otedama.pool.settings;

import static io.otedama.operation.Operation.FEDERATION_KEY;

import io.otedama.error.ConfigurationException;
import io.otedama.internal.HostPorts;
import io.otedama.memory.MemoryBudget;
import io.otedama.p2p.Federation;
import io.otedama.p2p.FederationBuilder;
import io.otedama.pool.input.Section;
import io.otedama.stratum.StratumServer;
import io.otedama.stratum.TlsUse;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The {@code federation} section: the peer pools with which this pool exchanges blocks and chain tips.
 *
 * @param keyFile this pool's identity; created if it does not exist
 * @param listen null if this pool only makes outgoing connections
 * @param name this pool's name; empty for none
 * @param members the peer pools, each as {@code KEY@HOST:PORT} or {@code KEY}
 * @param publicHost the host name offered to the peers' miners as a backup pool; null for none
 * @param relay whether blocks are relayed between the pools
 * @param watch whether to raise an alarm when a peer is on a different chain
 * @param lookUp whether to discover peers' addresses through pools outside the federation
 */
public record FederationSettings(
        Path keyFile,
        @Nullable InetSocketAddress listen,
        String name,
        List<String> members,
        @Nullable String publicHost,
        boolean relay,
        boolean watch,
        boolean lookUp) {
    private static final String NAME = "federation";
    private static final Pattern PUBLIC_HOST = Pattern.compile("[A-Za-z0-9.-]+|[0-9A-Fa-f:.]{2,45}");

    /** The maximum host name length that fits in the URL advertised to peer pools, {@code stratum+tcp://HOST:PORT}. */
    private static final int MAX_HOST_LENGTH = 120;

    /** The maximum host name length when the URL also contains the Stratum V2 authority key. */
    private static final int MAX_SV2_HOST_LENGTH = 64;

    public FederationSettings {
        members = List.copyOf(members);
    }

    /**
     * Creates settings with every feature enabled, except that the pool is not advertised as a backup to the peers'
     * miners.
     */
    public FederationSettings(Path keyFile, @Nullable InetSocketAddress listen, String name, List<String> members) {
        this(keyFile, listen, name, members, null, true, true, true);
    }

    /**
     * Returns the key in a file, which is created if it does not exist.
     *
     * @throws ConfigurationException if the file cannot be used
     */
    public static String key(Path file) {
        try {
            return Federation.keyOf(file);
        } catch (IOException e) {
            throw new ConfigurationException(
                    "--data",
                    file + " cannot be used: " + e.getMessage(),
                    "Make the file readable only by this user and its directory writable, or use another "
                            + "directory");
        }
    }

    /**
     * Creates the federation.
     *
     * @param pool the settings of this pool
     * @param server this pool's Stratum server
     * @throws io.otedama.error.ConfigurationException listing every error
     */
    public Federation open(PoolSettings pool, StratumServer server, MemoryBudget memory) {
        FederationBuilder builder = builder().memoryBudget(memory);
        if (publicHost != null) {
            builder.miners(() -> publicUrls(pool, server), pool.limits().maxConnections());
        }
        return builder.build();
    }

    FederationBuilder builder() {
        FederationBuilder builder = Federation.builder()
                .keyFile(keyFile)
                .name(name)
                .relay(relay)
                .watch(watch)
                .lookUp(lookUp);
        if (listen != null) {
            builder.listen(listen);
        }
        members.forEach(builder::member);
        return builder;
    }

    /**
     * Reads the {@code federation} section.
     *
     * @param data the data directory, which holds the pool's key
     * @return null if there is no such section, or no data directory
     */
    static @Nullable FederationSettings read(Section root, @Nullable Path data) {
        Section section = root.section(NAME);
        if (!root.isSection(NAME)) {
            return null;
        }
        Path keyFile = data == null ? Path.of("") : DataDirectory.FEDERATION_KEY.in(data);
        FederationSettings read =
                section.record(new FederationSettings(keyFile, null, "", List.of()), Map.of("keyFile", ""));
        if (data == null) {
            root.addProblem(NAME, "needs a data directory for the pool's key", "Set data");
        }
        if (section.elements("members").isEmpty()) {
            section.addProblem(
                    "members",
                    "lists no peer pool",
                    "List each peer as KEY@HOST:PORT; " + FEDERATION_KEY.command() + " prints a pool's key");
        }
        read.builder().problems().forEach(p -> root.addProblem(p.key(), p.problem(), p.remedy()));
        if (read.publicHost() != null) {
            checkPublicHost(root, section, read.publicHost());
        }
        return data == null ? null : read;
    }

    private static void checkPublicHost(Section root, Section section, String host) {
        int maxLength = root.has("sv2") ? MAX_SV2_HOST_LENGTH : MAX_HOST_LENGTH;
        if (!PUBLIC_HOST.matcher(host).matches()) {
            section.addProblem(
                    "publicHost",
                    "'" + host + "' is not a host name",
                    "Write the name alone, such as pool.example: the ports are those of listen, ports and sv2");
        } else if (host.length() > maxLength) {
            section.addProblem(
                    "publicHost",
                    "has " + host.length() + " characters",
                    "Use a name of at most " + maxLength + ", such as an alias (CNAME) of this one");
        } else if (!root.has("payout") || PayoutText.isNone(root)) {
            section.addProblem(
                    "publicHost", "advertises a pool that does not pay miners", "Set payout, or remove publicHost");
        }
    }

    /**
     * Returns the URLs at which miners of peer pools can connect: the configured public host with the bound ports.
     * Empty while no port is open. Thread-safe.
     */
    private List<String> publicUrls(PoolSettings pool, StratumServer server) {
        if (!server.isAccepting()) {
            return List.of();
        }
        try {
            List<String> urls = new ArrayList<>();
            for (OpenPort port : OpenPort.of(pool, server)) {
                if (!port.isTls()) {
                    urls.add(url("stratum+tcp", port.bound()));
                }
                if (port.configured().tls() != TlsUse.OFF && pool.ports().tls() != null) {
                    urls.add(url("stratum+ssl", port.bound()));
                }
            }
            if (pool.sv2() != null) {
                urls.add(url("stratum2+tcp", server.sv2Address()) + "/" + server.authorityKey());
            }
            return urls;
        } catch (IllegalStateException e) {
            return List.of(); // The server has just been closed.
        }
    }

    private String url(String protocol, InetSocketAddress bound) {
        return protocol + "://" + HostPorts.text(Objects.requireNonNull(publicHost), bound.getPort());
    }
}
