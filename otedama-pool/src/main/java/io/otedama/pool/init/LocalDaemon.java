package io.otedama.pool.init;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Describes a coin daemon installed on this host, for one network (such as mainnet or regtest), from its configuration
 * and data files: whether it seems to be running, its RPC address, and the credentials to try. Reads files but opens
 * no connection. Immutable.
 */
final class LocalDaemon {
    private static final String LOOPBACK = "127.0.0.1";
    private static final Set<String> EVERY_IPV4_ADDRESS = Set.of("0.0.0.0", "*", "");
    private static final Pattern HOST_AND_PORT = Pattern.compile("(\\[.*]|[^:]*)(?::(\\d{1,5}))?");

    private final Installation installation;
    private final DaemonConfig config;
    private final DaemonKind.Net net;
    private final Path directory;

    private LocalDaemon(Installation installation, DaemonConfig config, DaemonKind.Net net) {
        this.installation = installation;
        this.config = config;
        this.net = net;
        this.directory = config.path(net.section(), "datadir", installation.directory())
                .orElse(installation.directory())
                .resolve(net.subdirectory());
    }

    /**
     * Returns the networks on which the daemon seems to be running, since its command line may have chosen any. If
     * there is none, returns the one that its configuration selects.
     */
    static List<LocalDaemon> of(Installation installation) {
        DaemonConfig config = DaemonConfig.read(installation);
        List<LocalDaemon> all = installation.kind().networks().stream()
                .map(net -> on(installation, config, net))
                .toList();
        boolean anyRunning = all.stream().anyMatch(LocalDaemon::seemsRunning);
        List<LocalDaemon> likely = all.stream()
                .filter(daemon -> daemon.seemsRunning()
                        || (daemon.net.section().equals(config.network())
                                && (!anyRunning || daemon.option("rpcpassword").isPresent())))
                .toList();
        return likely.isEmpty() ? List.of(all.get(0)) : likely;
    }

    private static LocalDaemon on(Installation installation, DaemonConfig config, DaemonKind.Net net) {
        LocalDaemon usual = new LocalDaemon(installation, config, net);
        if (!net.section().equals(DaemonKind.SIGNET) || usual.seemsRunning()) {
            return usual;
        }
        LocalDaemon ownFolder = new LocalDaemon(
                installation,
                config,
                new DaemonKind.Net(net.section(), DaemonKind.OP_TRUE_SIGNET_FOLDER, net.rpcPort()));
        return ownFolder.seemsRunning() ? ownFolder : usual;
    }

    /** Returns the network's data directory. */
    Path directory() {
        return directory;
    }

    Path configFile() {
        return installation.configFile();
    }

    List<String> warnings() {
        return config.warnings();
    }

    /** Returns whether the daemon's cookie or PID file exists; it removes both when it stops. */
    boolean seemsRunning() {
        Path pid = config.path(net.section(), "pid", directory)
                .orElse(directory.resolve(installation.kind().pidFile()));
        // Some daemons still use the name of Bitcoin's PID file.
        return Files.exists(cookie())
                || Files.exists(pid)
                || Files.exists(directory.resolve(DaemonKind.BITCOIN.pidFile()));
    }

    /** Returns the RPC URL; empty if neither the configuration nor {@link DaemonKind} gives a port. */
    Optional<String> url() {
        // The daemon ignores rpcbind without rpcallowip.
        List<String> binds = options("rpcallowip").isEmpty() ? List.of() : options("rpcbind");
        String port = option("rpcport").orElse(String.valueOf(net.rpcPort()));
        String address = binds.stream()
                .map(bind -> reachableAddress(bind, port, LOOPBACK))
                .min(Comparator.comparing(bind -> !bind.startsWith(LOOPBACK + ":")))
                .orElse(LOOPBACK + ":" + port);
        return address.endsWith(":" + DaemonKind.UNKNOWN_PORT) ? Optional.empty() : Optional.of("http://" + address);
    }

    /**
     * Returns the {@code HOST:PORT} at which a client reaches a server that binds this address.
     *
     * @param anyHost replaces a wildcard address
     */
    static String reachableAddress(String bind, String defaultPort, String anyHost) {
        Matcher parts = HOST_AND_PORT.matcher(bind);
        boolean bareIpv6 = !parts.matches();
        String host = bareIpv6 ? "[" + bind + "]" : String.valueOf(parts.group(1));
        String port = bareIpv6 || parts.group(2) == null ? defaultPort : parts.group(2);
        if (host.equals("[::]")) {
            return (anyHost.equals(LOOPBACK) ? "[::1]" : anyHost) + ":" + port;
        }
        return (EVERY_IPV4_ADDRESS.contains(host) ? anyHost : host) + ":" + port;
    }

    Path cookie() {
        return config.path(net.section(), "rpccookiefile", directory).orElse(directory.resolve(".cookie"));
    }

    boolean isCookieDisabled() {
        return config.isNegated(net.section(), "rpccookiefile");
    }

    /** Returns the logins that the daemon's own files provide, the likelier one first. */
    List<RpcLogin> logins(String url) {
        List<RpcLogin> logins = new ArrayList<>();
        option("rpcpassword")
                .ifPresent(password ->
                        logins.add(RpcLogin.of(url, option("rpcuser").orElse(""), password)));
        if (Files.isReadable(cookie())) {
            logins.add(RpcLogin.of(url, cookie()));
        }
        return logins;
    }

    /** Returns whether {@code rpcauth} defines a user, whose password the files do not contain. */
    boolean hasHashedPasswords() {
        return hashedPasswords().findAny().isPresent();
    }

    /** Returns the user who has this password according to {@code rpcpassword} or {@code rpcauth}. */
    Optional<String> userWithPassword(String password) {
        if (option("rpcpassword").filter(password::equals).isPresent()) {
            return option("rpcuser");
        }
        return hashedPasswords()
                .filter(entry -> entry.accepts(password))
                .map(RpcAuth::user)
                .findFirst();
    }

    /** Returns the configured block notifications of a daemon that is too old to list them over RPC. */
    List<String> unlistedZmq() {
        return installation.kind().hasSections() ? List.of() : options("zmqpubhashblock");
    }

    /** Returns a line for the top of the configuration file that takes effect on this network. */
    String configLine(String line) {
        boolean needsPrefix =
                installation.kind().hasSections() && !net.section().equals(DaemonKind.MAIN);
        return needsPrefix ? net.section() + "." + line : line;
    }

    private Optional<String> option(String name) {
        return config.value(net.section(), name);
    }

    private List<String> options(String name) {
        return config.values(net.section(), name);
    }

    private Stream<RpcAuth> hashedPasswords() {
        return options("rpcauth").stream().flatMap(entry -> RpcAuth.parse(entry).stream());
    }
}
