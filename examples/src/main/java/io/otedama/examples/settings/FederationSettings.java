package io.otedama.examples.settings;

import io.otedama.error.ConfigurationException;
import io.otedama.p2p.Federation;
import io.otedama.p2p.FederationBuilder;
import io.otedama.stratum.StratumServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The pools that this one helps, and that help it.
 *
 * @param keyFile made when it does not exist
 * @param listen null: this pool only dials
 * @param name empty: none
 * @param members as {@code KEY@HOST:PORT} or {@code KEY}
 * @param publicHost by which miners of the other pools reach this one; null: it is not offered to them
 * @param relay whether blocks go from pool to pool
 * @param watch whether a member on another chain is reported
 * @param lookUp whether addresses are asked for among pools that are no members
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
    public FederationSettings {
        members = List.copyOf(members);
    }

    /** Of a pool that does everything but offer itself to others' miners. */
    public FederationSettings(Path keyFile, @Nullable InetSocketAddress listen, String name, List<String> members) {
        this(keyFile, listen, name, members, null, true, true, true);
    }

    /**
     * The key in a file, which is made when it does not exist.
     *
     * @throws ConfigurationException when the file cannot be used
     */
    public static String key(Path file) {
        try {
            return Federation.keyOf(file);
        } catch (IOException e) {
            throw new ConfigurationException(
                    "--data",
                    file + " cannot be used: " + e.getMessage(),
                    "Let this user alone read the file and write to its directory, or name another directory");
        }
    }

    /**
     * @param pool whose federation this is
     * @param server where its miners connect
     * @throws io.otedama.error.ConfigurationException with every mistake
     */
    public Federation open(PoolSettings pool, StratumServer server) {
        FederationBuilder builder = builder();
        if (publicHost != null) {
            builder.miners(
                    new PublicAddresses(publicHost, pool, server)::urls,
                    pool.limits().maxConnections());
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
}
