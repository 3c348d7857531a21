package io.otedama.pool.run;

import io.otedama.PoolHealth;
import io.otedama.error.PoolException;
import io.otedama.internal.Log;
import io.otedama.pool.console.CommandOutput;
import io.otedama.pool.console.StopSignal;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.settings.PoolSettings;
import io.otedama.pool.settings.RegionSettings;
import io.otedama.region.MainPoolLink;
import io.otedama.region.SigningKey;
import io.otedama.region.VerifyingKey;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.PoolClock;
import io.otedama.storage.journal.FileJournal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A regional server between its runs. It gets the main pool's settings and assembles a pool with them, which the caller
 * must close when they are outdated. Not thread-safe, except for {@link #health}.
 */
public final class RegionalServer {
    private static final Log LOG = Log.of(RegionalServer.class);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
    private static final Duration LOG_INTERVAL = Duration.ofMinutes(1);

    /** Once the broker is connected, a running main pool replies sooner, so a normal first start neither warns nor opens HTTP twice. */
    private static final Duration QUIET_WAIT = Duration.ofSeconds(5);

    private static final Duration REFRESH_WAIT = Duration.ofSeconds(20);

    private final RegionSettings region;
    private final Path data;
    private final CommandOutput output;
    private final StopSignal stop;
    private PoolSettings settings;
    private volatile @Nullable WaitingStatus status;

    public RegionalServer(PoolSettings settings, CommandOutput output, StopSignal stop) {
        this.settings = settings;
        this.region = Objects.requireNonNull(settings.region());
        this.data = Objects.requireNonNull(settings.data());
        this.output = output;
        this.stop = stop;
    }

    /**
     * Waits until there is a copy of the main pool's settings.
     *
     * @return a pool that has not been started; null if a stop signal arrived first
     * @throws PoolException if an embedded server has no copy after {@code startTimeout}
     */
    public @Nullable PoolAssembly awaitAssembly() throws InterruptedException {
        DataDirectory.requireNoFileInTheWay(data);
        DataDirectory.requireStandalone(data);
        try (OpenedComponents opened = new OpenedComponents()) {
            // The journal holds the lock on the data directory, so it is opened before the link writes there.
            FileJournal journal = opened.add(PoolAssembly.openJournal(settings, data, settings.durability()));
            SigningKey key = SigningKey.loadOrCreate(region.keyFile());
            MainPoolLink link = opened.add(openLink(key));
            if (awaitNewerLogin(link)) {
                link.close();
                link = opened.add(openLink(key));
            }
            awaitFirstCopy(link, key.publicKey());
            if (stop.isRequested()) {
                return null;
            }
            PoolSettings complete = settings.withShared(link.settings());
            settings.merged().stream()
                    .filter(own -> complete.merged().stream()
                            .noneMatch(mined -> mined.key().equals(own.key())))
                    .forEach(own -> LOG.warn(
                            "Not merge-mining {} until the main pool lists it in merged",
                            own.chain().name()));
            opened.transferOwnership();
            return PoolAssembly.of(complete, journal, link, () -> true);
        }
    }

    private MainPoolLink openLink(SigningKey key) {
        MainPoolLink link = MainPoolLink.open(
                region.config(settings, key, DataDirectory.MAIN_POOL_COPY.in(data)), PoolClock.system());
        status = new WaitingStatus(link);
        return link;
    }

    /**
     * Returns whether a saved copy that contradicts this server's login has been replaced. If both sides got a login
     * plug-in while this one was stopped, every start would otherwise fail before the reply arrives.
     */
    private boolean awaitNewerLogin(MainPoolLink link) throws InterruptedException {
        boolean differs = link.awaitSettings(Duration.ZERO)
                .filter(saved -> saved.login().isCustom() != settings.plugins().hasCustomLogin())
                .isPresent();
        return differs && await(link.outdated()::isDone, REFRESH_WAIT);
    }

    private void awaitFirstCopy(MainPoolLink link, VerifyingKey ownKey) throws InterruptedException {
        BooleanSupplier hasCopy = () -> link.awaitSettings(Duration.ZERO).isPresent();
        if (hasCopy.getAsBoolean()) {
            return;
        }
        LOG.info("Regional server {} with key {} is waiting for the main pool's settings", region.name(), ownKey);
        // An application's thread is blocked in start(), whereas the run command has nothing else to do.
        boolean isEmbedded = output.equals(CommandOutput.NONE);
        Duration timeout = settings.engine().startTimeout();
        long startNs = System.nanoTime();
        UnaryOperator<Duration> limited = wait ->
                isEmbedded ? Collections.min(List.of(wait, timeout.minusNanos(System.nanoTime() - startNs))) : wait;
        if (await(hasCopy, Collections.min(List.of(QUIET_WAIT, timeout)))) {
            return;
        }
        try (GatewayRun http = new GatewayRun(settings, settings.memory().open())) {
            http.open(Objects.requireNonNull(status), output);
            http.announce(output);
            // A first TLS or SASL handshake can take longer than the quiet wait.
            var unused = await(() -> !isConnecting(link), limited.apply(LOG_INTERVAL));
            if (await(hasCopy, limited.apply(QUIET_WAIT))) {
                return;
            }
            do {
                LOG.warn("Miners cannot connect without the main pool's settings. {}", diagnose(link, ownKey));
                if (await(hasCopy, isEmbedded ? limited.apply(timeout) : LOG_INTERVAL)) {
                    return;
                }
            } while (!isEmbedded);
        }
        throw new PoolException("the main pool's settings did not arrive within startTimeout, " + timeout.toSeconds()
                + " s. " + diagnose(link, ownKey));
    }

    /** Returns whether the transport has neither connected nor failed yet. */
    private static boolean isConnecting(MainPoolLink link) {
        ComponentHealth transport = link.transportHealth();
        return transport.status() == ComponentHealth.Status.UP
                && "false".equals(transport.facts().get("connected"));
    }

    /** Returns the most likely reason why a link has no settings, with its remedy. */
    public static String diagnose(MainPoolLink link, VerifyingKey ownKey) {
        if (isConnecting(link)) {
            return "This host is still connecting to the broker. Check the network, or allow more time with startTimeout";
        }
        ComponentHealth transport = link.transportHealth();
        ComponentHealth issue = transport.status() == ComponentHealth.Status.UP ? link.health() : transport;
        // A link that is merely waiting is down; one that has seen a cause is degraded.
        return issue.equals(transport) || issue.status() == ComponentHealth.Status.DEGRADED
                ? "Cause: " + issue.detail() + ". " + issue.remedy().replaceFirst("\\.$", "")
                : "Check that the main pool is running with the same brokers and topicPrefix, and that its regions.servers has {name: "
                        + link.name() + ", key: " + ownKey + "}";
    }

    /** Returns true once the condition holds or a stop is requested, and false after the timeout. */
    private boolean await(BooleanSupplier condition, Duration timeout) throws InterruptedException {
        long startNs = System.nanoTime();
        while (!condition.getAsBoolean() && !stop.isRequestedWithin(POLL_INTERVAL)) {
            if (System.nanoTime() - startNs >= timeout.toNanos()) {
                return false;
            }
        }
        return true;
    }

    /** Makes later runs listen on the ports that this started run has picked, so that its miners can reconnect. */
    public void keepPortsOf(PoolRun run) {
        settings = BoundPorts.pin(settings, run);
    }

    /**
     * Call after closing an outdated run.
     *
     * @throws PoolException if that run has closed a part that only the application can create
     */
    public void prepareRestart() {
        if (!settings.custom().canBeReopened()) {
            throw new PoolException(
                    "the main pool's settings have changed, and this regional server cannot reopen the node, store or front end that was passed as an object. Build and start a new one on the same data directory");
        }
        LOG.info("Restarting with the main pool's new settings");
    }

    /** Returns the health while no pool runs; null before the start and after a stop signal. Thread-safe. */
    public @Nullable PoolHealth health() {
        WaitingStatus current = status;
        return current == null || stop.isRequested() ? null : current.health();
    }
}
