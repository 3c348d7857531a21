package io.otedama.bench.load;

import io.otedama.bench.miner.MinerSettings;
import io.otedama.bench.run.BenchResult;
import io.otedama.bench.run.LoopbackAddress;
import io.otedama.bench.run.Machine;
import io.otedama.bench.run.ResultOutput;
import io.otedama.bench.run.ServerProcess;
import io.otedama.chain.Difficulty;
import io.otedama.error.ConfigurationException;
import io.otedama.pow.ProofOfWorks;
import io.otedama.stratum.v2.noise.AuthorityKey;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/**
 * The options shared by all load-generating commands: the target server and the kind of load. Read them only after
 * {@link #check}.
 */
public final class LoadPlan {
    /** The maximum number of connections in one run. */
    public static final int MAX_CONNECTIONS = 200_000;

    /** The maximum duration of a measurement, in seconds. */
    public static final int MAX_SECONDS = 3_600;

    /** The maximum rate of a paced run, in shares per second. */
    public static final int MAX_RATE = 10_000_000;

    private static final int MAX_DEPTH = 1_024;

    @Option(
            names = "--server",
            paramLabel = "HOST:PORT",
            required = true,
            description = "The Stratum server. It must be on this host, unless --i-own-this-server is given.")
    private String server = "";

    @Option(
            names = "--i-own-this-server",
            description = "Confirms that you may load-test the server, which can then be on another host.")
    private boolean owned;

    @Option(names = "--connections", paramLabel = "N", defaultValue = "50")
    int connections;

    @Option(
            names = "--source-addresses",
            paramLabel = "N",
            defaultValue = "100",
            description = "Number of loopback source addresses; 0 lets the system choose.")
    private int sourceAddresses;

    @Option(
            names = "--ramp",
            paramLabel = "N",
            defaultValue = "2000",
            description = "New connections per second; 0: all at once.")
    int ramp;

    @Option(names = "--depth", paramLabel = "N", defaultValue = "1", description = "Submits in flight per connection.")
    private int depth;

    @Option(
            names = "--mix",
            paramLabel = "KIND=W,...",
            description = "Weights of good, low, duplicate, stale and malformed submits. Default: good=1.")
    private @Nullable String mix;

    @Option(
            names = "--premine",
            paramLabel = "N",
            defaultValue = "0",
            description = "Shares per connection to mine in advance; further ones are mined during the measurement."
                    + " Unnecessary at a very low difficulty.")
    int premine;

    @Option(
            names = "--roll",
            paramLabel = "FIELD",
            defaultValue = "extranonce2",
            description = "Header field that varies between shares: extranonce2 or nonce. A standard channel "
                    + "always uses nonce.")
    private String roll = "";

    @Option(names = "--threads", paramLabel = "N", defaultValue = "1", description = "Event loops of the generator.")
    int threads;

    @Option(
            names = "--slow-readers",
            paramLabel = "N",
            defaultValue = "0",
            description = "Number of connections that stop reading once they have a job.")
    int slowReaders;

    @Option(
            names = "--pid",
            paramLabel = "PID",
            split = ",",
            description = "Process IDs of the server on this host, for measuring CPU time and memory.")
    private @Nullable List<Long> pids;

    @Option(
            names = "--user",
            paramLabel = "NAME",
            defaultValue = "load.{n}",
            description = "User name; {n} is the connection's number.")
    private String user = "";

    @Option(names = "--password", paramLabel = "TEXT", description = "Stratum V1 password. Default: x.")
    private @Nullable String password;

    @Option(
            names = "--difficulty",
            paramLabel = "DECIMAL",
            description = "Difficulty to request with mining.suggest_difficulty (Stratum V1). Default: no request.")
    private @Nullable String difficulty;

    @Option(names = "--algorithm", paramLabel = "NAME", defaultValue = "sha256d", description = "sha256d or scrypt.")
    private String algorithm = "";

    @Option(
            names = "--connect-seconds",
            paramLabel = "S",
            defaultValue = "60",
            description = "Seconds within which every connection must receive a job.")
    int connectSeconds;

    @Option(names = "--sv2", description = "The server speaks Stratum V2: encrypted, one channel per connection.")
    private boolean sv2;

    @Option(names = "--channel", paramLabel = "KIND", description = "standard (the default) or extended.")
    private @Nullable String channel;

    @Option(
            names = "--authority",
            paramLabel = "KEY",
            description = "Authority key that must have signed the server's certificate. Default: not verified.")
    private @Nullable String authority;

    @Option(names = "--sv2-plain", description = "Disables encryption; servers allow that only for local connections.")
    private boolean plain;

    /**
     * Parses a plan from command-line options.
     *
     * @throws IllegalArgumentException listing every error, one per line
     */
    public static LoadPlan parse(String options) {
        return CommandLine.populateCommand(new LoadPlan(), options.strip().split(" +", -1))
                .check();
    }

    /**
     * Validates the options.
     *
     * @throws IllegalArgumentException listing every error, one per line
     */
    LoadPlan check() {
        List<String> errors = new ArrayList<>();
        InetSocketAddress address = parseTarget(server, owned, errors);
        ResultOutput.checkRange("--connections", connections, 1, MAX_CONNECTIONS, errors::add);
        ResultOutput.checkRange("--source-addresses", sourceAddresses, 0, SourceAddresses.MAX, errors::add);
        ResultOutput.checkRange("--ramp", ramp, 0, MAX_CONNECTIONS, errors::add);
        ResultOutput.checkRange("--depth", depth, 1, MAX_DEPTH, errors::add);
        ResultOutput.checkRange("--premine", premine, 0, 1 << 20, errors::add);
        ResultOutput.checkRange("--threads", threads, 1, 64, errors::add);
        ResultOutput.checkRange("--slow-readers", slowReaders, 0, Math.max(0, connections - 1), errors::add);
        ResultOutput.checkRange("--connect-seconds", connectSeconds, 1, MAX_SECONDS, errors::add);
        Machine.checkOpenFiles("--connections", connections, errors::add);
        pids().forEach(pid -> ServerProcess.check(pid, errors::add));
        if (!roll.equals("extranonce2") && !roll.equals("nonce")) {
            errors.add("--roll: '" + roll + "' is neither extranonce2 nor nonce");
        }
        checkText("--mix", mix, ShareMix::parse, errors);
        checkText("--algorithm", algorithm, ProofOfWorks::byName, errors);
        checkText("--difficulty", difficulty, Difficulty::of, errors);
        checkText("--authority", authority, AuthorityKey::parse, errors);
        checkProtocol(address, errors);
        if (!errors.isEmpty()) {
            throw new IllegalArgumentException(String.join("\n", errors));
        }
        return this;
    }

    private static void checkText(String option, @Nullable String text, Consumer<String> reader, List<String> errors) {
        try {
            Optional.ofNullable(text).ifPresent(reader);
        } catch (IllegalArgumentException | ConfigurationException e) {
            errors.add(option + ": " + e.getMessage());
        }
    }

    private void checkProtocol(InetSocketAddress address, List<String> errors) {
        if (!sv2 && (channel != null || authority != null || plain)) {
            errors.add("--channel, --authority and --sv2-plain have no effect without --sv2");
        }
        if (sv2 && (password != null || difficulty != null)) {
            errors.add("--password and --difficulty have no effect with --sv2");
        }
        if (!channel().equals("standard") && !channel().equals("extended")) {
            errors.add("--channel: '" + channel + "' is neither standard nor extended");
        }
        if (plain && !address.getAddress().isLoopbackAddress()) {
            errors.add("--sv2-plain: " + address.getAddress().getHostAddress() + " is not this host");
        }
        if (plain && authority != null) {
            errors.add("--authority: has no effect with --sv2-plain, which uses no certificate");
        }
    }

    InetSocketAddress server() {
        return LoopbackAddress.parse(server);
    }

    /** Returns the number of loopback addresses that the connections are spread over; 0 lets the system choose. */
    int sourceAddresses() {
        return server().getAddress().isLoopbackAddress() ? sourceAddresses : 0;
    }

    List<Long> pids() {
        return pids == null ? List.of() : pids;
    }

    public ShareMix mix() {
        return ShareMix.parse(mix == null ? "good=1" : mix);
    }

    private String channel() {
        return channel == null ? "standard" : channel;
    }

    MinerSettings miners() {
        AuthorityKey key = authority == null ? null : AuthorityKey.parse(authority);
        return new MinerSettings(
                user,
                password == null ? "x" : password,
                ProofOfWorks.byName(algorithm),
                difficulty == null ? null : Difficulty.of(difficulty),
                sv2 ? new MinerSettings.Sv2(channel().equals("extended"), plain, key) : null,
                depth,
                roll.equals("nonce"));
    }

    /** Adds these options to a result as its parameters. */
    void describe(BenchResult result) {
        result.parameter("server", server().getHostString() + ":" + server().getPort())
                .parameter("protocol", sv2 ? "v2 " + channel() + (plain ? " plain" : "") : "v1")
                .parameter("connections", connections)
                .parameter("sourceAddresses", sourceAddresses())
                .parameter("rampPerSecond", ramp)
                .parameter("depth", depth)
                .parameter("mix", mix().toString())
                .parameter("premine", premine)
                .parameter("roll", roll)
                .parameter("threads", threads)
                .parameter("slowReaders", slowReaders)
                .parameter("algorithm", miners().algorithm().name());
        if (difficulty != null) {
            result.parameter("difficulty", Difficulty.of(difficulty).toString());
        }
    }

    /**
     * Parses the HOST:PORT of the server to load, and adds every problem to {@code errors}.
     *
     * @param owned whether the user has confirmed owning a server on another host
     */
    static InetSocketAddress parseTarget(String text, boolean owned, List<String> errors) {
        InetSocketAddress address;
        try {
            address = LoopbackAddress.parse(text);
        } catch (TypeConversionException e) {
            errors.add("--server: " + e.getMessage());
            return LoopbackAddress.ANY_PORT;
        }
        if (address.getPort() == 0) {
            errors.add("--server: '" + text + "' is not HOST:PORT");
        }
        if (!address.getAddress().isLoopbackAddress() && !owned) {
            errors.add("--server: " + address.getAddress().getHostAddress()
                    + " is not this host. A load generator can take a server down; add --i-own-this-server if the"
                    + " server is yours");
        }
        return address;
    }
}
