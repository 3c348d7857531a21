package io.otedama.pool.settings;

import io.otedama.chain.Difficulty;
import io.otedama.pool.input.Section;
import io.otedama.pool.settings.PoolSettings.ShareDifficulty;
import io.otedama.security.TlsFiles;
import io.otedama.session.PoissonVardiff;
import io.otedama.session.PortDifficulty;
import io.otedama.session.VardiffPolicy;
import io.otedama.stratum.StratumPort;
import io.otedama.stratum.TlsUse;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reads {@code tls}, {@code proxies}, {@code ports} and {@code firmware}.
 *
 * @param pools what the pool says of difficulty: bounds for every port
 */
record PortsReader(Section root, ShareDifficulty pools) {
    PortSettings read() {
        TlsFiles tls = tls(root);
        List<StratumPort> ports =
                root.sections("ports", "listen", "Write listen: HOST:PORT and its terms below it").stream()
                        .map(this::port)
                        .filter(Objects::nonNull)
                        .toList();
        var unused = root.networks("proxies");
        return new PortSettings(ports, tls, root.texts("proxies"), root.path("firmware"));
    }

    /** Certificate and key of the whole pool, if it has them. */
    static @Nullable TlsFiles tls(Section root) {
        Section section = root.section("tls");
        if (!root.isSection("tls")) {
            return null;
        }
        section.require("certificate", "Name a PEM file");
        section.require("key", "Name a PEM file");
        Path certificate = section.path("certificate");
        Path key = section.path("key");
        section.end();
        return certificate == null || key == null ? null : new TlsFiles(certificate, key);
    }

    /** An element of {@code ports} as it is written. */
    private record Port(
            @Nullable InetSocketAddress listen,
            TlsUse tls,
            @Nullable Difficulty difficulty,
            @Nullable Difficulty start,
            @Nullable Difficulty min) {
        static final Port UNSET = new Port(null, TlsUse.ALLOWED, null, null, null);
    }

    private @Nullable StratumPort port(Section section) {
        Port port = section.record(Port.UNSET);
        section.require("listen", "Write HOST:PORT");
        if (port.tls() == TlsUse.REQUIRED && !root.has("tls")) {
            section.wrong("tls", "has no certificate", "Name certificate and key below tls");
        }
        PortDifficulty difficulty = difficulty(section, port);
        return port.listen() == null
                ? null
                : StratumPort.of(port.listen()).withTls(port.tls()).withDifficulty(difficulty);
    }

    private PortDifficulty difficulty(Section section, Port port) {
        for (String name : new String[] {"difficulty", "start", "min"}) {
            if (section.has(name) && pools.fixed() != null) {
                section.wrong(name, "cannot hold", "The pool's difficulty is the same for everybody");
            }
            if (!name.equals("difficulty") && section.has(name) && section.has("difficulty")) {
                section.wrong(name, "stands beside " + section.key("difficulty"), "Remove one of the two");
            }
        }
        requireWithin(section, "difficulty", port.difficulty());
        requireWithin(section, "start", port.start());
        if (port.difficulty() != null) {
            return PortDifficulty.fixed(port.difficulty());
        }
        VardiffPolicy policy =
                port.start() == null ? null : new PoissonVardiff(pools.vardiff().withStartDifficulty(port.start()));
        return new PortDifficulty(policy, null, port.min());
    }

    private void requireWithin(Section section, String name, @Nullable Difficulty difficulty) {
        boolean outside = difficulty != null
                && pools.fixed() == null
                && (difficulty.compareTo(pools.min()) < 0 || difficulty.compareTo(pools.max()) > 0);
        if (outside) {
            section.wrong(
                    name,
                    difficulty + " is outside the pool's " + pools.min() + " to " + pools.max(),
                    "Change it, or difficulty.min and difficulty.max");
        }
    }
}
