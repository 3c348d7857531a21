package io.otedama.pool.settings;

import io.otedama.chain.Difficulty;
import io.otedama.pool.input.NamedEntries;
import io.otedama.pool.input.Section;
import io.otedama.security.TlsFiles;
import io.otedama.session.PoissonVardiff;
import io.otedama.session.PortDifficulty;
import io.otedama.session.VardiffPolicy;
import io.otedama.stratum.StratumPort;
import io.otedama.stratum.TlsUse;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The settings for the network side of Stratum: additional ports, TLS, load balancers and firmware quirks. Immutable.
 *
 * @param additional the ports in addition to {@code listen}, each with its own difficulty and TLS policy
 * @param tls the TLS certificate and key; null if TLS is not available on any port
 * @param proxies networks of load balancers that must send a PROXY header
 * @param firmware a file that extends the built-in table of miner firmware limits; null for none
 */
public record PortSettings(
        List<StratumPort> additional,
        @Nullable TlsFiles tls,
        List<String> proxies,
        @Nullable Path firmware) {
    /** A single port without TLS or proxies. */
    public static final PortSettings PLAIN = new PortSettings(List.of(), null, List.of(), null);

    /** The {@code ports} list. A port has either a fixed difficulty or vardiff settings. */
    public static final NamedEntries ENTRIES = new NamedEntries(
            "ports",
            "listen",
            Map.of("difficulty", Set.of("start", "min"), "start", Set.of("difficulty"), "min", Set.of("difficulty")));

    public PortSettings {
        additional = List.copyOf(additional);
        proxies = List.copyOf(proxies);
    }

    /**
     * Reads {@code tls}, {@code proxies}, {@code ports} and {@code firmware}.
     *
     * @param poolDifficulty the pool-wide difficulty settings, which bound every port
     */
    static PortSettings read(Section root, ShareDifficulty poolDifficulty) {
        TlsFiles tls = readTls(root);
        List<StratumPort> ports = root
                .sections(
                        "ports", "listen", "Give each entry a listen: HOST:PORT, with its other keys indented below it")
                .stream()
                .map(section -> port(section, root, poolDifficulty))
                .filter(Objects::nonNull)
                .toList();
        var unused = root.networks("proxies");
        return new PortSettings(ports, tls, root.texts("proxies"), root.inputFile("firmware"));
    }

    /** Reads the pool's TLS certificate and key; returns null if they are not set. */
    static @Nullable TlsFiles readTls(Section root) {
        Section section = root.section("tls");
        if (!root.isSection("tls")) {
            return null;
        }
        section.require("certificate", "Name a PEM file");
        section.require("key", "Name a PEM file");
        Path certificate = section.inputFile("certificate");
        Path key = section.inputFile("key");
        section.end();
        return certificate == null || key == null ? null : new TlsFiles(certificate, key);
    }

    /** One entry of {@code ports}, as it appears in the settings. */
    private record Port(
            @Nullable InetSocketAddress listen,
            TlsUse tls,
            @Nullable Difficulty difficulty,
            @Nullable Difficulty start,
            @Nullable Difficulty min) {
        static final Port UNSET = new Port(null, TlsUse.ALLOWED, null, null, null);
    }

    private static @Nullable StratumPort port(Section section, Section root, ShareDifficulty poolDifficulty) {
        Port port = section.record(Port.UNSET);
        section.require("listen", "Write HOST:PORT");
        if (port.tls() == TlsUse.REQUIRED && !root.has("tls")) {
            section.addProblem("tls", "has no certificate", "Set tls.certificate and tls.key");
        }
        PortDifficulty difficulty = difficulty(section, port, poolDifficulty);
        return port.listen() == null
                ? null
                : StratumPort.of(port.listen()).withTls(port.tls()).withDifficulty(difficulty);
    }

    private static PortDifficulty difficulty(Section section, Port port, ShareDifficulty poolDifficulty) {
        for (String name : new String[] {"difficulty", "start", "min"}) {
            if (section.has(name) && poolDifficulty.fixed() != null) {
                section.addProblem(
                        name,
                        "has no effect, because the pool's difficulty is fixed",
                        "Remove it, or replace the pool's fixed difficulty with vardiff");
            }
            if (!name.equals("difficulty") && section.has(name) && section.has("difficulty")) {
                section.addProblem(
                        name, "cannot be combined with " + section.key("difficulty"), "Remove one of the two");
            }
        }
        requireWithin(section, "difficulty", port.difficulty(), poolDifficulty);
        requireWithin(section, "start", port.start(), poolDifficulty);
        if (port.difficulty() != null) {
            return PortDifficulty.fixed(port.difficulty());
        }
        VardiffPolicy policy = port.start() == null
                ? null
                : new PoissonVardiff(poolDifficulty.vardiff().withStartDifficulty(port.start()));
        return new PortDifficulty(policy, null, port.min());
    }

    private static void requireWithin(
            Section section, String name, @Nullable Difficulty difficulty, ShareDifficulty poolDifficulty) {
        boolean outside = difficulty != null
                && poolDifficulty.fixed() == null
                && (difficulty.compareTo(poolDifficulty.min()) < 0 || difficulty.compareTo(poolDifficulty.max()) > 0);
        if (outside) {
            section.addProblem(
                    name,
                    difficulty + " is outside the pool's range of " + poolDifficulty.min() + " to "
                            + poolDifficulty.max(),
                    "Change it, or difficulty.min and difficulty.max");
        }
    }
}
