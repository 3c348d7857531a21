package io.otedama.node;

import io.otedama.annotation.Internal;
import io.otedama.chain.Chains;
import io.otedama.chain.Network;
import io.otedama.chain.SavedText;
import io.otedama.error.ConfigurationException;
import io.otedama.error.ErrorHandler;
import io.otedama.error.PoolException;
import io.otedama.internal.Backoff;
import io.otedama.internal.BoundedFile;
import io.otedama.internal.ConfigChecks;
import io.otedama.internal.GuardedErrors;
import io.otedama.internal.HostPorts;
import io.otedama.internal.Log;
import io.otedama.internal.MinimumVersion;
import io.otedama.internal.OptionalLibrary;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.security.RepeatLog;
import io.otedama.spi.PoolClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Builds a {@link CoreNode}. Call {@code endpoint} and {@code zmqBlocks} once per daemon, and
 * every other setter at most once. {@link #build} reports all configuration errors together.
 */
public final class CoreNodeBuilder {
    /** The maximum number of endpoints. */
    public static final int MAX_NODES = 16;

    private static final Log LOG = Log.of(CoreNode.class);
    private static final Pattern ZMQ_ADDRESS = Pattern.compile("tcp://[^\\s@*]+:([0-9]{1,5})");
    private static final int JITTER_PERCENT = 50;

    /** Matches the user info of a URL, which may contain a password. */
    private static final Pattern USER_INFO = Pattern.compile(".*@");

    private static final Duration MIN_DURATION = Duration.ofMillis(10);

    private final List<NodeEndpoint> endpoints = new ArrayList<>();
    private final List<String> zmqAddresses = new ArrayList<>();
    private @Nullable Network network;
    private @Nullable String algorithm;
    private PoolClock clock = PoolClock.system();
    private ErrorHandler errors = loggingErrorHandler();
    private NodeTiming timing = NodeTiming.DEFAULT;
    private @Nullable Long seed;
    private boolean optional;
    private boolean emptyBlocks = true;

    CoreNodeBuilder() {}

    /**
     * Adds a daemon as {@code http://user:password@host:port}. The first one is preferred; the others are failover
     * targets in the order added.
     *
     * @throws ConfigurationException if the URL is invalid
     */
    public CoreNodeBuilder endpoint(String url) {
        return endpoint(NodeEndpoint.parse(url));
    }

    /** Adds a node; see {@link NodeEndpoint#cookie} for one with a cookie file. */
    public CoreNodeBuilder endpoint(NodeEndpoint endpoint) {
        endpoints.add(Objects.requireNonNull(endpoint, "endpoint"));
        return this;
    }

    /** Adds a {@code zmqpubhashblock} publisher, {@code tcp://host:port}. Optional: long poll and polling always work. */
    public CoreNodeBuilder zmqBlocks(String address) {
        zmqAddresses.add(Objects.requireNonNull(address, "address"));
        return this;
    }

    /**
     * Loads a chain definition file, for a chain that is not built in; the chain reference describes the format. The
     * definitions are registered for the whole process.
     */
    public CoreNodeBuilder chains(Path file) {
        try {
            Chains.add(file.toString(), SavedText.decode(BoundedFile.readConfig(file)));
        } catch (IOException e) {
            throw new ConfigurationException(
                    file.toString(),
                    Files.exists(file) ? "cannot be read: " + e : "does not exist",
                    "Give the path of a chain definition file");
        }
        return this;
    }

    /** Selects the proof-of-work algorithm on a multi-algorithm chain such as DigiByte. Ignored on other chains. */
    public CoreNodeBuilder algorithm(String name) {
        algorithm = Objects.requireNonNull(name, "name");
        return this;
    }

    /**
     * Lets {@link CoreNode#start()} succeed although no daemon is reachable yet, for a pool that has other sources of
     * work. The node then reports that it is down, and keeps trying. By default the start fails.
     */
    public CoreNodeBuilder optional(boolean mayBeDownAtStart) {
        optional = mayBeDownAtStart;
        return this;
    }

    /** Requires the daemons to be on this chain. By default any known chain is accepted. */
    public CoreNodeBuilder network(Network required) {
        network = Objects.requireNonNull(required, "required");
        return this;
    }

    /**
     * Sets how often the active daemon is polled for its tip in the absence of notifications; one second by default.
     * It is not polled while a long poll confirms its tip.
     */
    public CoreNodeBuilder pollInterval(Duration interval) {
        timing = timing.with(interval, timing.stuckAfter(), timing.returnAfter());
        return this;
    }

    /**
     * Sets how long a daemon's tip may stay unchanged while another daemon is ahead, before failover; 60 s by default.
     * A daemon that is behind its own headers for this long is reported too.
     */
    public CoreNodeBuilder stuckAfter(Duration duration) {
        timing = timing.with(timing.poll(), duration, timing.returnAfter());
        return this;
    }

    /** Sets how long a preferred daemon must be healthy before the pool fails back to it; 30 s by default. */
    public CoreNodeBuilder returnAfter(Duration duration) {
        timing = timing.with(timing.poll(), timing.stuckAfter(), duration);
        return this;
    }

    /**
     * Sets whether miners get a coinbase-only job on a new tip until a daemon returns a template; true by default. It
     * applies only to chains whose rules determine everything that such a block needs.
     */
    public CoreNodeBuilder emptyBlocks(boolean allowed) {
        emptyBlocks = allowed;
        return this;
    }

    /** Sets the time source, for tests. The default is the system clock. */
    public CoreNodeBuilder clock(PoolClock clock) {
        this.clock = Objects.requireNonNull(clock, "time");
        return this;
    }

    /**
     * Sets the handler that is called when a listener throws or the last daemon stops providing templates. The default
     * logs the error.
     */
    public CoreNodeBuilder errorHandler(ErrorHandler handler) {
        errors = new GuardedErrors(Objects.requireNonNull(handler, "handler"));
        return this;
    }

    /** Seeds the backoff jitter, to make it reproducible. */
    public CoreNodeBuilder randomSeed(long value) {
        seed = value;
        return this;
    }

    private static ErrorHandler loggingErrorHandler() {
        RepeatLog log = new RepeatLog(LOG);
        return (where, error, fatal) -> log.warn(
                where, where + ": " + (error instanceof PoolException ? error.getMessage() : error.toString()));
    }

    /** Replaces every interval at once, for tests. */
    CoreNodeBuilder timing(NodeTiming timing) {
        this.timing = timing;
        return this;
    }

    /**
     * Builds the node.
     *
     * @throws ConfigurationException listing every error
     */
    public CoreNode build() {
        SplittableRandom random = new SplittableRandom(seed != null ? seed : new SecureRandom().nextLong());
        return new CoreNode(daemons(random), zmqAddresses, errors, backoff(random), emptyBlocks, optional);
    }

    /**
     * Builds a node for a merge-mined chain from the configured daemons. ZMQ notifications are not used.
     *
     * @throws ConfigurationException listing every error
     */
    @Internal
    public CoreMergedNode buildMerged() {
        return new CoreMergedNode(daemons(new SplittableRandom()));
    }

    private DaemonGroup daemons(SplittableRandom random) {
        validate();
        ChainGuard guard = new ChainGuard(network, algorithm);
        List<CoinDaemon> daemons = endpoints.stream()
                .map(endpoint -> new CoinDaemon(endpoint, timing, guard, backoff(random), clock))
                .toList();
        return DaemonGroup.of(daemons, guard, timing, clock);
    }

    private Backoff backoff(SplittableRandom random) {
        return new Backoff(timing.backoffFirst(), timing.backoffMax(), JITTER_PERCENT, random.split());
    }

    private void validate() {
        ConfigChecks checks = new ConfigChecks("");
        checks.addAll(MinimumVersion.problems(CoreNodeBuilder.class, MinimumVersion.JSON));
        checks.addAll(MinimumVersion.problems(CoreNodeBuilder.class, MinimumVersion.RPC));
        boolean isValidCount = !endpoints.isEmpty() && endpoints.size() <= MAX_NODES;
        checks.require(
                isValidCount, "node", endpoints.size() + " nodes are configured", "Name 1 to " + MAX_NODES + " nodes");
        Set<String> names = new HashSet<>();
        for (NodeEndpoint endpoint : endpoints) {
            String name = endpoint.name();
            checks.require(names.add(name), "node", name + " is listed twice", "Remove one of them");
        }
        for (String address : zmqAddresses) {
            String problem =
                    "not a valid ZMQ address: " + USER_INFO.matcher(address).replaceFirst("…@");
            checks.require(isZmqAddress(address), "zmq", problem, "Write it as tcp://127.0.0.1:28332");
        }
        if (!zmqAddresses.isEmpty()) {
            checks.addAll(OptionalLibrary.ZMQ.problem(CoreNodeBuilder.class, "zmq").stream()
                    .toList());
        }
        checkDuration(checks, "pollInterval", timing.poll());
        checkDuration(checks, "stuckAfter", timing.stuckAfter());
        checkDuration(checks, "returnAfter", timing.returnAfter());
        checks.throwIfAny();
    }

    private static boolean isZmqAddress(String text) {
        Matcher address = ZMQ_ADDRESS.matcher(text);
        boolean openBracket = text.indexOf('[') > text.indexOf(']');
        return address.matches() && !openBracket && Integer.parseInt(address.group(1)) <= HostPorts.MAX_PORT;
    }

    private static void checkDuration(ConfigChecks checks, String key, Duration value) {
        String remedy = "At least " + MIN_DURATION.toMillis() + " ms";
        checks.require(value.compareTo(MIN_DURATION) >= 0, key, value + " is too short", remedy);
    }
}
