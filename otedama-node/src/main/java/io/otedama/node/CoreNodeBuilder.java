package io.otedama.node;

import io.otedama.chain.Chains;
import io.otedama.chain.Network;
import io.otedama.chain.SavedText;
import io.otedama.error.ConfigurationException;
import io.otedama.error.ErrorHandler;
import io.otedama.error.PoolException;
import io.otedama.internal.Backoff;
import io.otedama.internal.ConfigChecks;
import io.otedama.internal.HostPorts;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Settings of a {@link CoreNode}. Every setter may be called once or not at all, {@code endpoint} and {@code zmqBlocks}
 * as often as there are nodes; {@link #build} names every mistake at once.
 */
public final class CoreNodeBuilder {
    /** More nodes than this are certainly a mistake. */
    public static final int MAX_NODES = 16;

    private static final Logger LOG = LoggerFactory.getLogger(CoreNode.class);
    private static final Pattern ZMQ_ADDRESS = Pattern.compile("tcp://[^\\s@*]+:([0-9]{1,5})");
    private static final int JITTER_PERCENT = 50;

    /** What stands before it in a URL may be a password. */
    private static final Pattern LOGIN = Pattern.compile(".*@");

    private static final Duration SHORTEST = Duration.ofMillis(10);

    private final List<NodeEndpoint> endpoints = new ArrayList<>();
    private final List<String> zmqAddresses = new ArrayList<>();
    private @Nullable Network network;
    private @Nullable String algorithm;
    private PoolClock clock = PoolClock.system();
    private ErrorHandler errors = logged();
    private NodeTiming timing = NodeTiming.DEFAULT;
    private @Nullable Long seed;
    private boolean emptyBlocks = true;

    CoreNodeBuilder() {}

    /**
     * Adds a node, {@code http://user:password@host:port}. The first one is preferred, the others take over in this
     * order.
     *
     * @throws ConfigurationException when the URL is wrong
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

    /** A file that describes the nodes' chain where it is not built in; {@link Chains} says how. The whole process knows it then. */
    public CoreNodeBuilder chains(Path file) {
        try {
            Chains.add(file.toString(), SavedText.decode(Files.readAllBytes(file)));
        } catch (IOException e) {
            throw new ConfigurationException(
                    file.toString(),
                    Files.exists(file) ? "cannot be read: " + e : "does not exist",
                    "Name a file that describes chains");
        }
        return this;
    }

    /** The work that is wanted on a chain that is mined with several algorithms, DigiByte for example; on others it means nothing. */
    public CoreNodeBuilder algorithm(String name) {
        algorithm = Objects.requireNonNull(name, "name");
        return this;
    }

    /** The chain that the nodes must be of; else any that is known. */
    public CoreNodeBuilder network(Network required) {
        network = Objects.requireNonNull(required, "required");
        return this;
    }

    /** How often the node in use is asked for its best block when nothing notified us; one second by default. */
    public CoreNodeBuilder pollInterval(Duration interval) {
        timing = timing.with(interval, timing.stuckAfter(), timing.returnAfter());
        return this;
    }

    /** How long a node may stand still while another is higher; 60 s by default. */
    public CoreNodeBuilder stuckAfter(Duration duration) {
        timing = timing.with(timing.poll(), duration, timing.returnAfter());
        return this;
    }

    /** How long a preferred node must have been good before work comes from it again; 30 s by default. */
    public CoreNodeBuilder returnAfter(Duration duration) {
        timing = timing.with(timing.poll(), timing.stuckAfter(), duration);
        return this;
    }

    /**
     * Whether miners begin on a new block at once, without transactions, until a node has built a template; true by default. Only
     * where the chain's rules tell all that such a block needs.
     */
    public CoreNodeBuilder emptyBlocks(boolean allowed) {
        emptyBlocks = allowed;
        return this;
    }

    public CoreNodeBuilder clock(PoolClock time) {
        clock = Objects.requireNonNull(time, "time");
        return this;
    }

    /** Told when a listener throws or the last node stops giving work; logs by default. */
    public CoreNodeBuilder errorHandler(ErrorHandler handler) {
        errors = Objects.requireNonNull(handler, "handler");
        return this;
    }

    /** Makes the random part of the backoff repeatable. */
    public CoreNodeBuilder randomSeed(long value) {
        seed = value;
        return this;
    }

    private static ErrorHandler logged() {
        RepeatLog log = new RepeatLog(LOG);
        return (where, error, fatal) -> log.warn(
                where, where + ": " + (error instanceof PoolException ? error.getMessage() : error.toString()));
    }

    /** Replaces every interval at once, for tests. */
    CoreNodeBuilder timing(NodeTiming all) {
        timing = all;
        return this;
    }

    /**
     * @throws ConfigurationException listing every mistake
     */
    public CoreNode build() {
        SplittableRandom random = new SplittableRandom(seed != null ? seed : new SecureRandom().nextLong());
        return new CoreNode(daemons(random), zmqAddresses, errors, backoff(random), emptyBlocks);
    }

    /**
     * The same daemons as those of a chain that is mined along; notifications by ZMQ are not used.
     *
     * @throws ConfigurationException listing every mistake
     */
    public CoreMergedNode buildMerged() {
        return new CoreMergedNode(daemons(new SplittableRandom()));
    }

    private DaemonGroup daemons(SplittableRandom random) {
        check();
        ChainGuard guard = new ChainGuard(network, algorithm);
        List<CoinDaemon> daemons = endpoints.stream()
                .map(endpoint -> new CoinDaemon(endpoint, timing, guard, backoff(random), clock))
                .toList();
        return DaemonGroup.of(daemons, guard, timing, clock);
    }

    private Backoff backoff(SplittableRandom random) {
        return new Backoff(timing.backoffFirst(), timing.backoffMax(), JITTER_PERCENT, random.split());
    }

    private void check() {
        ConfigChecks checks = new ConfigChecks("");
        boolean isCount = !endpoints.isEmpty() && endpoints.size() <= MAX_NODES;
        checks.require(
                isCount, "node", endpoints.size() + " nodes are configured", "Name 1 to " + MAX_NODES + " nodes");
        Set<String> names = new HashSet<>();
        for (NodeEndpoint endpoint : endpoints) {
            String name = endpoint.name();
            checks.require(names.add(name), "node", name + " is listed twice", "Remove one of them");
        }
        for (String address : zmqAddresses) {
            String problem =
                    "not an address to connect to: " + LOGIN.matcher(address).replaceFirst("…@");
            checks.require(isZmqAddress(address), "zmq", problem, "Write it as tcp://127.0.0.1:28332");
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
        String remedy = "At least " + SHORTEST.toMillis() + " ms";
        checks.require(value.compareTo(SHORTEST) >= 0, key, value + " is too short", remedy);
    }
}
