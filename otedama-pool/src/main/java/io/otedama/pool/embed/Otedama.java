package io.otedama.pool.embed;

import io.otedama.Accounts;
import io.otedama.LedgerFeed;
import io.otedama.OfflineLedger;
import io.otedama.Pool;
import io.otedama.PoolCoin;
import io.otedama.PoolHealth;
import io.otedama.PoolLauncher;
import io.otedama.PoolSnapshot;
import io.otedama.PoolState;
import io.otedama.ShareFeed;
import io.otedama.account.Contacts;
import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import io.otedama.error.PoolException;
import io.otedama.internal.BoundedFile;
import io.otedama.internal.Log;
import io.otedama.internal.OptionalLibrary;
import io.otedama.internal.SafeClose;
import io.otedama.internal.ThreadLabel;
import io.otedama.internal.Threads;
import io.otedama.internal.Timeouts;
import io.otedama.ledger.LedgerPosition;
import io.otedama.payment.PayoutRun;
import io.otedama.payout.PayoutSchemes;
import io.otedama.pool.PoolLife;
import io.otedama.pool.console.CommandOutput;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.console.StopSignal;
import io.otedama.pool.demo.SimulatedNode;
import io.otedama.pool.run.HostStatus;
import io.otedama.pool.run.PoolRun;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.settings.PoolOptions;
import io.otedama.pool.settings.PoolSettings;
import io.otedama.region.SigningKey;
import io.otedama.spi.PoolQuery;
import io.otedama.spi.ShareJournal;
import io.otedama.storage.snapshot.FileLedgerStore;
import io.otedama.watch.status.StatusMetrics;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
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

/**
 * A complete mining pool inside your application: Stratum server, journal, ledger, payouts, dashboard and
 * notifications. It is the pool that {@code otedama-pool.jar run} starts, with the same defaults and validation. It
 * logs through SLF4J, prints nothing and never exits the JVM. Thread-safe.
 *
 * <pre>{@code
 * try (Otedama otedama = Otedama.builder()
 *         .node("http://user:password@127.0.0.1:8332")
 *         .address("bc1q…")
 *         .stratum(3333)
 *         .data(Path.of("pool"))
 *         .payout("pplns:fee=1%,underfull=scale")
 *         .wallet("http://user:password@127.0.0.1:8332/wallet/pool")
 *         .dashboard(8080)
 *         .on(PoolEvent.BlockFound.class, block -> log.info("Found {}", block.hash()))
 *         .start()) {
 *     otedama.awaitTermination();
 * }
 * }</pre>
 *
 * <p>On a node of a high-availability cluster, the addresses, queries and controls exist only while that node is the
 * leader. At other times their methods throw {@link IllegalStateException}. After {@link #close}, so do the calls
 * that need the live ledger, a store or a wallet.
 *
 * <h2>Calls that block</h2>
 *
 * <ul>
 *   <li>{@link OtedamaBuilder#build()} waits for the data directory and your journal, and {@link
 *       OtedamaBuilder#restore()} also for the whole download.
 *   <li>{@link #start()} waits for the journal's replay, the first template and the ports. It binds the
 *       dashboard's port, but the HTTP server is loaded when the first client connects, so that request takes
 *       longer.
 *   <li>{@link #snapshot()}, {@link #balance} and {@link PayoutRun#plan()} wait for the ledger's thread, for at
 *       most 10 seconds.
 *   <li>A query waits for the store's disk. Right after a change to the ledger, it also waits for the journal and
 *       for the store's update, for at most 10 seconds each.
 *   <li>Polling a feed waits for a change that is just being written, for at most 10 seconds.
 *   <li>A call that writes to the ledger, such as putting payouts on hold, waits for the journal, and then for a
 *       continuous backup for at most 10 seconds. An entry without a reference also waits that long before it is
 *       written.
 *   <li>{@link #close()} waits for the shares, blocks and records in flight, and then for the listeners. That
 *       takes seconds if a disk or node hangs, and longer if one of your stores hangs in its final write. A
 *       store's {@code close} may run on a thread {@code otedama-close-…}, which is abandoned after 10 seconds.
 * </ul>
 *
 * <h2>Several pools in one JVM</h2>
 *
 * <p>Each needs its own directories and ports. The names of the second pool's threads end in {@code @2}, and so
 * on. Threads that all pools share have no number, nor do those that a library names itself.
 */
public final class Otedama implements AutoCloseable, PoolLauncher.Instance {
    private static final Log LOG = Log.of(Otedama.class);

    /** Bounded, because the pool's thread ends with the application's callbacks on {@link #termination()}. */
    private static final long THREAD_EXIT_WAIT_MS = 1_000;

    private final StopSignal stop = new StopSignal();
    private final CompletableFuture<Void> started = new CompletableFuture<>();
    private final CompletableFuture<PoolState> termination = new CompletableFuture<>();
    private final AtomicBoolean isStartedOrClosed = new AtomicBoolean();
    private final ThreadLabel label = ThreadLabel.next();
    private final Thread thread = new Thread(this::runPool, label.appendTo("otedama-pool"));
    private final PoolSettings settings;
    private final PoolLife lifecycle;
    private final PayoutSchemes.Registration schemes;
    private final @Nullable SimulatedNode simulation;
    private volatile @Nullable StatusMetrics failureMetrics;

    Otedama(PoolOptions options, PayoutSchemes.Registration schemes, @Nullable SimulatedNode simulation) {
        this.schemes = schemes;
        this.simulation = simulation;
        settings = label.call(options::loadAndRequireLibraries);
        lifecycle = label.call(() -> new PoolLife(settings, options, CommandOutput.NONE, stop));
        thread.setDaemon(false);
    }

    /** Returns a builder with the default settings. It reads no file and no environment variables. */
    public static OtedamaBuilder builder() {
        return new OtedamaBuilder(null, Map.of(), Map.of());
    }

    /**
     * Returns a builder that starts from a YAML file, or from a properties file if the name ends in {@code
     * .properties}. {@code OTEDAMA_} environment variables override the file, and the builder's methods override both.
     *
     * @throws ConfigurationException if a properties file cannot be read or is larger than 1 MiB
     */
    public static OtedamaBuilder builder(Path file) {
        if (!file.toString().toLowerCase(Locale.ROOT).endsWith(".properties")) {
            return new OtedamaBuilder(file, Map.of(), System.getenv());
        }
        Properties settings = new Properties();
        try {
            settings.load(new ByteArrayInputStream(BoundedFile.readConfig(file)));
        } catch (IOException | IllegalArgumentException e) {
            throw new ConfigurationException(
                    file.toString(),
                    "cannot be read: " + e,
                    "Use a properties file of key=value lines, with each \\ written twice");
        }
        return builder(settings);
    }

    /**
     * Returns a builder that starts from properties such as {@code payments.maxFee=100000}, with the key syntax of
     * {@link #builder(Map)}. An empty value counts as absent.
     */
    public static OtedamaBuilder builder(Properties settings) {
        Map<Object, Object> all = new HashMap<>(settings);
        settings.stringPropertyNames().forEach(key -> all.putIfAbsent(key, settings.getProperty(key)));
        all.values().removeIf(""::equals);
        return new OtedamaBuilder(null, all, System.getenv());
    }

    /**
     * Returns a builder that starts from settings under the keys of {@code pool.yaml}, in any letter case and with or
     * without hyphens. Write a section as a nested map or with dotted keys ({@code payments.max-fee}). Write a list as
     * a collection, as a comma-separated string or with indexed keys ({@code nodes[0].url}). Environment variables
     * apply as for a file.
     */
    public static OtedamaBuilder builder(Map<String, ?> settings) {
        return new OtedamaBuilder(null, new LinkedHashMap<>(settings), System.getenv());
    }

    /**
     * Returns the public key of a regional server or main pool, as {@code regions key} prints it.
     *
     * @param keyFile usually {@code region.key} in the data directory; created if it does not exist
     * @throws PoolException if the file cannot be created, is damaged or is accessible to other users
     */
    public static String regionKey(Path keyFile) {
        return SigningKey.loadOrCreate(keyFile).publicKey().hex();
    }

    /**
     * Starts the pool and returns once miners can connect, or once this cluster node is a follower. From then on the
     * pool keeps the JVM alive until it is closed or fails. A failed start leaves nothing open. A new regional server
     * first waits up to {@code startTimeout} for its main pool's settings.
     *
     * @return this pool
     * @throws ConfigurationException when a setting does not fit the daemon's chain
     * @throws PoolException if no node returned a template in time, a port is in use, or startup was interrupted
     * @throws IllegalStateException when it was started or closed before
     */
    public Otedama start() {
        if (isStartedOrClosed.getAndSet(true)) {
            throw new IllegalStateException("This pool was already started or closed. Build a new one");
        }
        thread.start();
        try {
            started.get();
            return this;
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException runtimeException
                    ? runtimeException
                    : new PoolException("The pool failed to start: " + e.getCause(), e);
        } catch (InterruptedException e) {
            close();
            Thread.currentThread().interrupt();
            throw new PoolException("the start of the pool was interrupted", e);
        }
    }

    /** Only a plug-in's scheme can lose unpaid work, so other applications are spared the replay. */
    void warnOfPayoutChange() {
        PoolRun run = lifecycle.current();
        try {
            if (run != null
                    && !PayoutSchemes.builtIn().containsAll(PayoutSchemes.all().keySet())) {
                run.pool()
                        .checkPayoutChange(change -> LOG.warn(
                                "{} {}. This takes effect at start(). {}",
                                change.key(),
                                change.problem(),
                                change.remedy()));
            }
        } catch (RuntimeException
                | LinkageError e) { // The start reads the same ledger, and decides whether this is fatal.
            LOG.warn("Cannot check whether start() would discard unpaid work: {}", e.toString());
        }
    }

    private void runPool() {
        PoolState finalState = PoolState.FAILED;
        Throwable reason = new PoolException("the pool was closed while it started");
        try {
            finalState = lifecycle.run(this::onStarted) == ExitCode.OK ? PoolState.STOPPED : PoolState.FAILED;
        } catch (InterruptedException | RuntimeException | Error e) {
            reason = e;
            if (started.isDone()) {
                LOG.error("The pool stopped because of an error", e);
            }
        }
        if (finalState == PoolState.FAILED && started.isDone()) {
            HostStatus.of(settings, () -> healthWithoutEngine(PoolState.FAILED)).ifPresent(this::exportFailure);
        }
        terminate(finalState);
        if (finalState == PoolState.STOPPED && hasEngineStarted()) {
            started.complete(null); // A listener has closed it as soon as it was running.
        } else {
            started.completeExceptionally(reason);
        }
    }

    private boolean hasEngineStarted() {
        PoolRun run = lifecycle.current();
        return run != null && !run.pool().coins().isEmpty();
    }

    private void onStarted() {
        if (simulation != null) {
            simulation.startMiners(stratumAddress(), accounts());
        }
        started.complete(null);
    }

    /** The application outlives a failed pool, and no alert fires on a series that has vanished. */
    private void exportFailure(StatusMetrics metrics) {
        failureMetrics = metrics;
        metrics.refresh();
    }

    /**
     * Completes the termination future. The names of the payout scheme objects are released first, so that a caller
     * waiting for termination can reuse them immediately.
     */
    private void terminate(PoolState finalState) {
        SafeClose.close(simulation);
        Timeouts.finish(label);
        schemes.close();
        termination.complete(finalState);
    }

    /**
     * Returns the address of the Stratum port, with the port number that was actually bound.
     *
     * @throws IllegalStateException before the pool has started
     */
    @Override
    public InetSocketAddress stratumAddress() {
        return currentRun().server().localAddress();
    }

    /** Returns {@link #stratumAddress()}, followed by the additional ports in the order in which they were added. */
    public List<InetSocketAddress> stratumAddresses() {
        return currentRun().server().localAddresses();
    }

    /** Returns the address of the Stratum V2 port; empty if Stratum V2 is not enabled. */
    public Optional<InetSocketAddress> sv2Address() {
        return Optional.ofNullable(settings.sv2())
                .map(enabled -> currentRun().server().sv2Address());
    }

    /**
     * Returns the authority public key with which Stratum V2 miners authenticate this pool, in the form that goes into
     * their pool URL; empty if Stratum V2 is not enabled.
     */
    public Optional<String> sv2PublicKey() {
        return Optional.ofNullable(settings.sv2())
                .map(enabled -> currentRun().server().authorityKey().toString());
    }

    /** Returns the URL of the dashboard and REST API; empty if HTTP is off and while no pool runs here. */
    public Optional<URI> dashboardUrl() {
        return Optional.ofNullable(lifecycle.current())
                .flatMap(PoolRun::httpUrl)
                .map(URI::create);
    }

    /**
     * Returns the current hashrates, workers, blocks and counters.
     *
     * @throws IllegalStateException before the pool has started
     */
    public PoolSnapshot snapshot() {
        return pool().snapshot();
    }

    /**
     * Returns a miner's current balance in the primary coin, in base units; empty if the ledger has no such account. A
     * customer's balance includes what is paid through its payout addresses. It
     * needs no query store. Each call briefly occupies the ledger's thread, so serve busy pages from {@link #query()}. A
     * merge-mined coin has {@link PoolCoin#balance}.
     *
     * @param account the miner's address or the name of a customer account, without a worker name
     * @throws IllegalStateException before the pool has started, and on a regional server, which keeps no balances
     * @throws PoolException if the ledger does not respond
     */
    public Optional<OfflineLedger.Balance> balance(String account) {
        Objects.requireNonNull(account, "account");
        if (settings.region() != null) {
            throw new IllegalStateException("A regional server keeps no balances. Ask the main pool");
        }
        return primaryCoin().balance(account);
    }

    private PoolCoin primaryCoin() {
        return pool().coins().stream()
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("The pool has not started"));
    }

    /**
     * Returns the queries for balances, blocks, rounds and payments. They read the query store, once it has every
     * block, payment and account change so far.
     *
     * @throws IllegalStateException if the pool has neither a data directory nor a store, or lacks the libraries of SQLite
     */
    public PoolQuery query() {
        return pool().query()
                .orElseThrow(() -> new IllegalStateException("This pool has no query store. "
                        + OptionalLibrary.SQLITE
                                .problem(Otedama.class, "data")
                                .filter(problem -> settings.data() != null)
                                .map(ConfigProblem::remedy)
                                .orElse("Set data or store")));
    }

    /**
     * Returns the customer accounts. In a cluster the result belongs to one term as the leader, so call this for each
     * use.
     *
     * @throws IllegalStateException before the pool has started, and on a cluster node that is not the leader
     */
    public Accounts accounts() {
        return pool().accounts();
    }

    /**
     * Returns the contacts at which customers get alerts. Like {@link #accounts}, call this for each use.
     *
     * @throws IllegalStateException unless a recipient under {@code notify} has {@code customers: true}, and on a cluster node that is not the leader
     */
    public Contacts contacts() {
        return currentRun()
                .subscriptions()
                .orElseThrow(() ->
                        new IllegalStateException("This pool sends no alerts to customers. Set notify[].customers"));
    }

    /**
     * Returns the controls for payouts: plan, run now, approve, hold, bump a fee and cancel.
     *
     * @throws IllegalStateException if the pool has no wallet or has not started
     */
    public PayoutRun payouts() {
        return pool().payouts()
                .orElseThrow(() -> new IllegalStateException(
                        "This pool sends no payments. Set payout and wallet, and start the pool"));
    }

    /**
     * Opens a feed of every credited share. Close it before you close the pool.
     *
     * @param after the last {@link ShareFeed#position()} that you saved, or {@code ShareFeed.Position.behind(0)} to
     *     start at the first share
     * @throws IllegalStateException if the pool has no data directory
     */
    public ShareFeed shareFeed(ShareFeed.Position after) {
        Path data = settings.data();
        ShareJournal journal = currentRun().journal();
        if (data == null || journal == null) {
            throw new IllegalStateException("The share feed needs a journal on disk. Set data");
        }
        return settings.custom().stores().ledger() != null
                ? pool().shareFeed(after)
                : pool().shareFeed(FileLedgerStore.open(DataDirectory.SNAPSHOTS.in(data)), after);
    }

    /**
     * Opens a feed of every change to the primary coin's balances; a merge-mined coin has {@link
     * PoolCoin#ledgerFeed}. Close it before you close the pool.
     *
     * @param after the last position that you saved, or {@link LedgerPosition#START}
     * @throws io.otedama.error.FeedPositionException if the feed cannot resume there
     */
    public LedgerFeed ledgerFeed(LedgerPosition after) {
        return primaryCoin().ledgerFeed(after);
    }

    /**
     * Returns the engine, for what this class does not offer: bans, corrections, merge-mined coins and further
     * listeners. A cluster node has a new one each time it becomes the leader, and a regional server each time the main
     * pool's settings change. Close this object, not the engine.
     */
    @Override
    public Pool pool() {
        return currentRun().pool();
    }

    /**
     * Blocks until the pool has been closed or has failed. If the calling thread is interrupted, this returns early
     * with the interrupt flag set. Do not call it from a listener or another callback, for which the shutdown waits.
     *
     * @return {@link PoolState#STOPPED} or {@link PoolState#FAILED}; after an interrupt, the current state
     */
    public PoolState awaitTermination() {
        try {
            return termination.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return health().state();
        } catch (ExecutionException e) {
            throw new AssertionError("termination never completes exceptionally", e);
        }
    }

    private PoolRun currentRun() {
        PoolRun run = lifecycle.current();
        if (run == null) {
            throw new IllegalStateException((settings.region() == null
                            ? "This cluster node is not the leader: "
                            : "This regional server has not started: ")
                    + health().reasons());
        }
        return run;
    }

    /** Returns the current health, in any state. A follower in a cluster is live but not ready. */
    public PoolHealth health() {
        PoolRun run = lifecycle.current();

        PoolState finalState = termination.getNow(null);
        PoolHealth health = run == null ? null : run.pool().health();
        if (finalState == null && (health == null || !health.live())) {
            PoolHealth betweenRuns = lifecycle.healthBetweenRuns();
            if (betweenRuns != null) {
                return betweenRuns;
            }
        }
        if (health != null && (finalState == null || finalState == health.state())) {
            return health;
        }
        return healthWithoutEngine(finalState == null ? PoolState.NEW : finalState);
    }

    private static PoolHealth healthWithoutEngine(PoolState state) {
        return new PoolHealth(state, false, state == PoolState.NEW, false, List.of("the pool is " + state), List.of());
    }

    /** Returns a future that completes after shutdown, with {@link PoolState#STOPPED} or {@link PoolState#FAILED}. */
    public CompletableFuture<PoolState> termination() {
        return termination.copy();
    }

    /**
     * Shuts the pool down gracefully and closes everything that it opened. Idempotent, and safe before or during
     * {@link #start}.
     *
     * <p>Afterwards {@link #health()} and {@link #termination()} still work, and you can read the accounts and drain
     * the feeds of the built-in journal. The pool's threads have ended. If the dashboard has had a client, or the pool
     * has peers, Netty's shared {@code globalEventExecutor} follows a second later. Closing {@link #pool()} also stops
     * the whole pool, whereas closing {@link #payouts()} has no effect.
     *
     * <p>The pool's callbacks may call it too. In a listener it returns once the shares are finished and the journal
     * and stores are closed, and the remaining events follow. On the pool's other threads it only begins the shutdown.
     * In both cases {@link #awaitTermination()} on another thread returns when everything is closed.
     */
    @Override
    public void close() {
        if (simulation != null && started.isDone()) {
            simulation.stopMiners();
        }
        stop.request();
        if (!isStartedOrClosed.getAndSet(true)) {
            label.run(lifecycle::discard);
            terminate(PoolState.STOPPED);
        }
        if (label.includesCaller() || thread.equals(Thread.currentThread())) { // It would wait for itself.
            var unused = termination.thenRun(() -> SafeClose.close(failureMetrics));
            PoolRun run = lifecycle.current();
            if (run != null) {
                run.pool().awaitComponentsIfListener();
            }
        } else {
            termination.join();
            Threads.joinAll(List.of(thread), THREAD_EXIT_WAIT_MS);
            SafeClose.close(failureMetrics);
        }
    }
}
