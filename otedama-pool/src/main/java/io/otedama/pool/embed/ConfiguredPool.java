package io.otedama.pool.embed;

import io.otedama.Pool;
import io.otedama.PoolHealth;
import io.otedama.PoolState;
import io.otedama.chain.SavedText;
import io.otedama.error.ConfigurationException;
import io.otedama.error.PoolException;
import io.otedama.event.PoolListener;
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
 * The pool that {@code otedama-pool.jar run} makes of its settings, inside your application: with journal, stores, dashboard, news and
 * plug-ins, alone or as one machine of a group. It logs through SLF4J, prints nothing and never ends the process. Any thread.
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
     * Settings in a {@code pool.yaml}, or in a file that ends in {@code .properties}.
     *
     * @throws ConfigurationException when the latter cannot be read
     */
    public static Builder from(Path file) {
        if (!file.toString().toLowerCase(Locale.ROOT).endsWith(".properties")) {
            return new Builder(file, Map.of());
        }
        Properties settings = new Properties();
        try {
            settings.load(new ByteArrayInputStream(SavedText.bytes(file)));
        } catch (IOException | IllegalArgumentException e) {
            throw new ConfigurationException(
                    file.toString(),
                    "cannot be read: " + e,
                    "Name a file of key=value lines, with each \\ written twice");
        }
        return from(settings);
    }

    /** Settings such as {@code payments.maxFee=100000}, as {@link #from(Map)} takes them. An empty one counts as left out. */
    public static Builder from(Properties settings) {
        Map<Object, Object> all = new HashMap<>(settings);
        settings.stringPropertyNames().forEach(key -> all.putIfAbsent(key, settings.getProperty(key)));
        all.values().removeIf(""::equals);
        return new Builder(null, all);
    }

    /**
     * Settings by the keys of {@code pool.yaml}, in any letter case, with or without hyphens. A section is a map, or keys with dots:
     * {@code payments.max-fee}. A list is a collection, a text with commas, or keys with numbers: {@code nodes[0].url}.
     */
    public static Builder from(Map<String, ?> settings) {
        return new Builder(null, new LinkedHashMap<>(settings));
    }

    /** What the application adds to the settings. All of it stays the application's: the pool closes none of it. One thread. */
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

        /** Hears events, beside the plug-ins of the settings; call it again for a second one. */
        public Builder listener(PoolListener listener) {
            listeners.add(Objects.requireNonNull(listener, "listener"));
            return this;
        }

        /** Decides who may mine, in place of a plug-in in {@code login}. */
        public Builder authenticator(MinerAuthenticator authenticator) {
            login = Objects.requireNonNull(authenticator, "authenticator");
            return this;
        }

        /** Gets every number, beside {@code /metrics}; call it again for a second one. */
        public Builder metrics(MetricsSink sink) {
            metrics.add(Objects.requireNonNull(sink, "metrics"));
            return this;
        }

        /** For <code>${NAME}</code>, and for variables such as {@code OTEDAMA_LISTEN}, which replace settings. Default: that of the process. */
        public Builder environment(Map<String, String> environment) {
            variables = Map.copyOf(environment);
            return this;
        }

        /**
         * Reads the settings, and opens the data directory and the plug-ins. A machine of a group opens them later.
         *
         * @throws io.otedama.error.ConfigurationException with every mistake, each under its key
         * @throws PoolException when the data directory is in use or damaged, or a plug-in cannot be opened
         */
        public ConfiguredPool build() {
            PluginSettings.OfHost host = new PluginSettings.OfHost(login, List.copyOf(listeners), List.copyOf(metrics));
            return new ConfiguredPool(PoolOptions.ofHost(file, settings, variables, host));
        }
    }

    /**
     * Returns when miners can connect, or when this machine follows its group. From then on the pool keeps the process alive, until it is closed
     * or fails. A start that fails leaves nothing open.
     *
     * @throws io.otedama.error.ConfigurationException when a setting does not fit the daemon's chain
     * @throws PoolException when no daemon gave work in time, a port is taken, or the start was interrupted or closed
     * @throws IllegalStateException when it was started or closed before
     */
    public void start() {
        if (isUsed.getAndSet(true)) {
            throw new IllegalStateException("a pool starts once: build another one");
        }
        thread.start();
        try {
            begun.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException known
                    ? known
                    : new PoolException("the pool has not started: " + e.getCause(), e);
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
                LOG.error("the pool has failed", e);
            }
        }
        termination.complete(end);
        begun.completeExceptionally(reason);
    }

    /**
     * The engine, for questions and control. A machine of a group has a new one each time it leads.
     *
     * @throws IllegalStateException while this machine of a group does not lead
     */
    public Pool pool() {
        return run().pool();
    }

    /**
     * Where miners connect, with the real port.
     *
     * @throws IllegalStateException while no pool runs here
     */
    public InetSocketAddress stratumAddress() {
        return run().server().localAddress();
    }

    /** The dashboard; empty with {@code http: off}, and while no pool runs here. */
    public Optional<String> httpUrl() {
        return Optional.ofNullable(life.current()).flatMap(PoolRun::httpUrl);
    }

    private PoolRun run() {
        PoolRun run = life.current();
        if (run == null) {
            throw new IllegalStateException("this machine does not lead its group: " + health().reasons());
        }
        return run;
    }

    /** At any time, also of a machine that follows: that one lives, and is not ready. */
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

    /** Completes when everything has ended, with {@link PoolState#STOPPED} or {@link PoolState#FAILED}. */
    public CompletableFuture<PoolState> termination() {
        return termination.copy();
    }

    /** Drains the pool, and closes all that it has opened. Harmless when called again, before the start or during it. */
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
