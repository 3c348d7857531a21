package io.otedama.pool.embed;

import io.otedama.Pool;
import io.otedama.PoolHealth;
import io.otedama.PoolState;
import io.otedama.error.ConfigurationException;
import io.otedama.error.PoolException;
import io.otedama.event.PoolListener;
import io.otedama.internal.BoundedFile;
import io.otedama.pool.PoolLife;
import io.otedama.pool.console.CommandOutput;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.console.StopSignal;
import io.otedama.pool.run.PoolMember;
import io.otedama.pool.run.PoolRun;
import io.otedama.pool.settings.PluginSettings;
import io.otedama.pool.settings.PoolOptions;
import io.otedama.spi.MetricsSink;
import io.otedama.spi.MinerAuthenticator;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A complete pool inside your application, configured like {@code otedama-pool.jar run}: with journal, stores,
 * dashboard, notifications and plug-ins, either standalone or as a node of a high-availability cluster. It logs
 * through SLF4J, prints nothing and never exits the JVM. Thread-safe.
 *
 * <pre>{@code
 * try (ConfiguredPool pool = ConfiguredPool.from(Path.of("pool.yaml"))
 *         .listener(event -> log.info("{}", event))
 *         .build()) {
 *     pool.start();
 *     pool.termination().join();
 * }
 * }</pre>
 */
public final class ConfiguredPool implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ConfiguredPool.class);

    private final StopSignal stop = new StopSignal();
    private final CompletableFuture<Void> begun = new CompletableFuture<>();
    private final CompletableFuture<PoolState> termination = new CompletableFuture<>();
    private final AtomicBoolean isUsed = new AtomicBoolean();
    private final Thread thread = new Thread(this::live, "otedama-pool");
    private final PoolLife life;

    private ConfiguredPool(PoolOptions options) {
        life = new PoolLife(options.load(), options, CommandOutput.NONE, stop);
        thread.setDaemon(false);
    }

    /**
     * Returns a builder for the settings in a YAML file, or in a properties file if the name ends in {@code
     * .properties}.
     *
     * @throws ConfigurationException if a properties file cannot be read or is larger than 1 MiB
     */
    public static Builder from(Path file) {
        if (!file.toString().toLowerCase(Locale.ROOT).endsWith(".properties")) {
            return new Builder(file, Map.of());
        }
        Properties settings = new Properties();
        try {
            settings.load(new ByteArrayInputStream(BoundedFile.readConfig(file)));
        } catch (IOException | IllegalArgumentException e) {
            throw new ConfigurationException(
                    file.toString(),
                    "cannot be read: " + e,
                    "Name a file of key=value lines, with each \\ written twice");
        }
        return from(settings);
    }

    /**
     * Returns a builder for properties such as {@code payments.maxFee=100000}, with the key syntax of {@link
     * #from(Map)}. An empty value counts as absent.
     */
    public static Builder from(Properties settings) {
        Map<Object, Object> all = new HashMap<>(settings);
        settings.stringPropertyNames().forEach(key -> all.putIfAbsent(key, settings.getProperty(key)));
        all.values().removeIf(""::equals);
        return new Builder(null, all);
    }

    /**
     * Returns a builder for settings under the keys of {@code pool.yaml}, in any letter case and with or without
     * hyphens. Write a section as a nested map or with dotted keys ({@code payments.max-fee}). Write a list as a
     * collection, as a comma-separated string or with indexed keys ({@code nodes[0].url}).
     */
    public static Builder from(Map<String, ?> settings) {
        return new Builder(null, new LinkedHashMap<>(settings));
    }

    /**
     * Adds the application's own objects to the settings. The application keeps ownership of them: the pool closes
     * none. Not thread-safe.
     */
    public static final class Builder {
        private final @Nullable Path file;
        private final Map<?, ?> settings;
        private final List<PoolListener> listeners = new ArrayList<>();
        private final List<MetricsSink> metrics = new ArrayList<>();
        private @Nullable MinerAuthenticator login;
        private Map<String, String> variables = System.getenv();

        private Builder(@Nullable Path file, Map<?, ?> settings) {
            this.file = file;
            this.settings = settings;
        }

        /** Adds an event listener, in addition to those that the settings name. May be called repeatedly. */
        public Builder listener(PoolListener listener) {
            listeners.add(Objects.requireNonNull(listener, "listener"));
            return this;
        }

        /** Sets the authenticator that decides who may mine. It cannot be combined with the {@code login} setting. */
        public Builder authenticator(MinerAuthenticator authenticator) {
            login = Objects.requireNonNull(authenticator, "authenticator");
            return this;
        }

        /** Adds a sink that receives every metric, in addition to {@code /metrics}. May be called repeatedly. */
        public Builder metrics(MetricsSink sink) {
            metrics.add(Objects.requireNonNull(sink, "metrics"));
            return this;
        }

        /**
         * Sets the environment for <code>${NAME}</code> references and for overrides such as {@code OTEDAMA_LISTEN}.
         * The default is the environment of the process.
         */
        public Builder environment(Map<String, String> environment) {
            variables = Map.copyOf(environment);
            return this;
        }

        /**
         * Validates the settings and opens the data directory and the plug-ins. A cluster node opens them later, once
         * it is started.
         *
         * @throws io.otedama.error.ConfigurationException listing every invalid setting by its key
         * @throws PoolException when the data directory is in use or damaged, or a plug-in cannot be opened
         */
        public ConfiguredPool build() {
            PluginSettings.OfHost host = new PluginSettings.OfHost(login, List.copyOf(listeners), List.copyOf(metrics));
            return new ConfiguredPool(PoolOptions.ofHost(file, settings, variables, host));
        }
    }

    /**
     * Starts the pool and returns once miners can connect, or once this cluster node is a follower. From then on the
     * pool keeps the JVM alive until it is closed or fails. A failed start leaves nothing open.
     *
     * @throws io.otedama.error.ConfigurationException when a setting does not fit the daemon's chain
     * @throws PoolException if no node returned a template in time, a port is in use, or startup was interrupted
     * @throws IllegalStateException when it was started or closed before
     */
    public void start() {
        if (isUsed.getAndSet(true)) {
            throw new IllegalStateException("This pool was already started or closed. Build a new one");
        }
        thread.start();
        try {
            begun.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException known
                    ? known
                    : new PoolException("The pool failed to start: " + e.getCause(), e);
        } catch (InterruptedException e) {
            close();
            Thread.currentThread().interrupt();
            throw new PoolException("the start of the pool was interrupted", e);
        }
    }

    private void live() {
        PoolState end = PoolState.FAILED;
        Throwable reason = new PoolException("the pool was closed while it started");
        try {
            end = life.run(() -> begun.complete(null)) == ExitCode.OK ? PoolState.STOPPED : PoolState.FAILED;
        } catch (InterruptedException | RuntimeException | Error e) {
            reason = e;
            if (begun.isDone()) {
                LOG.error("The pool stopped because of an error", e);
            }
        }
        termination.complete(end);
        begun.completeExceptionally(reason);
    }

    /**
     * Returns the engine, for queries and control. A cluster node has a new one each time it becomes the leader.
     *
     * @throws IllegalStateException while this cluster node is not the leader
     */
    public Pool pool() {
        return run().pool();
    }

    /**
     * Returns the address that miners connect to, with the port that was actually bound.
     *
     * @throws IllegalStateException while no pool runs here
     */
    public InetSocketAddress stratumAddress() {
        return run().server().localAddress();
    }

    /** Returns the dashboard's URL; empty with {@code http: off} and while no pool runs here. */
    public Optional<String> httpUrl() {
        return Optional.ofNullable(life.current()).flatMap(PoolRun::httpUrl);
    }

    private PoolRun run() {
        PoolRun run = life.current();
        if (run == null) {
            throw new IllegalStateException("This cluster node is not the leader: " + health().reasons());
        }
        return run;
    }

    /** Returns the current health, in any state. A follower in a cluster is live but not ready. */
    public PoolHealth health() {
        PoolRun run = life.current();
        PoolMember member = life.member();
        PoolState end = termination.getNow(null);
        PoolHealth health = run == null ? null : run.pool().health();
        if (end == null && member != null && (health == null || !health.live())) {
            return member.health(); // it lives on when its pool has ended with its lead
        }
        if (health != null && (end == null || end == health.state())) {
            return health;
        }
        PoolState state = end == null ? PoolState.NEW : end;
        return new PoolHealth(state, false, end == null, false, List.of("the pool is " + state), List.of());
    }

    /** Returns a future that completes after shutdown, with {@link PoolState#STOPPED} or {@link PoolState#FAILED}. */
    public CompletableFuture<PoolState> termination() {
        return termination.copy();
    }

    /**
     * Shuts the pool down gracefully and closes everything that it opened. Idempotent, and safe before or during
     * {@link #start}.
     */
    @Override
    public void close() {
        stop.request();
        if (!isUsed.getAndSet(true)) {
            Optional.ofNullable(life.current()).ifPresent(PoolRun::close);
            termination.complete(PoolState.STOPPED);
        }
        termination.join();
    }
}
