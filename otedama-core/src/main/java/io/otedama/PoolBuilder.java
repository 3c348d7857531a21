package io.otedama;

import io.otedama.account.AccountPolicy;
import io.otedama.annotation.Internal;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Network;
import io.otedama.engine.PoolLifecycle;
import io.otedama.engine.PoolSetup;
import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import io.otedama.error.ErrorHandler;
import io.otedama.event.PoolEvent;
import io.otedama.event.PoolListener;
import io.otedama.internal.Providers;
import io.otedama.job.ExtranonceLayout;
import io.otedama.job.FollowerConfig;
import io.otedama.memory.MemoryBudget;
import io.otedama.payment.PaymentPolicy;
import io.otedama.payout.PayoutScheme;
import io.otedama.payout.PayoutTerms;
import io.otedama.pipeline.PipelineConfig;
import io.otedama.pow.ProofOfWork;
import io.otedama.region.MainConfig;
import io.otedama.region.MainPoolLink;
import io.otedama.security.GuardConfig;
import io.otedama.security.MinerPassword;
import io.otedama.security.detect.DetectionConfig;
import io.otedama.session.FrontEnd;
import io.otedama.session.FrontEndProvider;
import io.otedama.session.StaticVardiff;
import io.otedama.session.VardiffPolicy;
import io.otedama.snapshot.SnapshotPolicy;
import io.otedama.spi.BlockRelay;
import io.otedama.spi.CoinNode;
import io.otedama.spi.CoinbaseSplitSource;
import io.otedama.spi.GuardStore;
import io.otedama.spi.LedgerStore;
import io.otedama.spi.MetricsSink;
import io.otedama.spi.MinerAuthenticator;
import io.otedama.spi.NodeProvider;
import io.otedama.spi.PoolClock;
import io.otedama.spi.QueryStore;
import io.otedama.spi.SessionStore;
import io.otedama.spi.ShareJournal;
import io.otedama.spi.Wallet;
import io.otedama.upstream.WorkSources;
import io.otedama.watch.SyncWait;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Configures and creates a {@link Pool}, the bare engine. Most applications use {@code Otedama.builder()} instead.
 * A node, a payout address and at least one front end are required.
 *
 * <p>{@link #build()} validates everything that needs no network access and reports all errors at once. The pool takes
 * ownership of the components it is given and closes them. A builder creates one pool and is not thread-safe. Setters
 * that do not accept null throw {@link NullPointerException} immediately.
 */
public final class PoolBuilder {
    /** The default for {@link #maxWorkers}. */
    public static final int DEFAULT_MAX_WORKERS = 1 << 20;

    private final PoolSetup setup = new PoolSetup();
    private boolean built;

    PoolBuilder() {}

    /** Replaces all settings that {@link PoolConfig} holds, including those set earlier on this builder. */
    @Internal
    public PoolBuilder config(PoolConfig values) {
        setup.config = Objects.requireNonNull(values, "config");
        return this;
    }

    private PoolBuilder set(Consumer<PoolConfig.Draft> change) {
        return config(setup.config.with(change));
    }

    /** Sets the node that supplies block templates and receives found blocks. Required. */
    public PoolBuilder node(CoinNode coinNode) {
        setup.node = coinNode;
        return this;
    }

    /**
     * Sets the node by its JSON-RPC URL, such as {@code http://user:password@127.0.0.1:8332}. This is short for a
     * {@code CoreNode} with default settings.
     *
     * @throws ConfigurationException if the URL is invalid, or {@code otedama-node} is not on the class path
     */
    public PoolBuilder node(String url) {
        Objects.requireNonNull(url, "node");
        return node(adapter(NodeProvider.class, "node", "otedama-node").node(url));
    }

    /**
     * Serves Stratum V1 on this port of every interface. This is short for a {@code StratumServer} with default
     * settings. With port 0, ask the server in {@link Pool#frontEnds()} which port it took.
     *
     * @throws ConfigurationException if {@code otedama-stratum} is not on the class path
     */
    public PoolBuilder listen(int port) {
        return frontEnd(
                adapter(FrontEndProvider.class, "listen", "otedama-stratum").frontEnd(port));
    }

    private static <T> T adapter(Class<T> service, String setting, String artifact) {
        return Providers.load(service, service.getClassLoader(), setting).stream()
                .findFirst()
                .orElseThrow(() -> new ConfigurationException(
                        setting, "needs a module that is not on the class path", "Depend on io.otedama:" + artifact));
    }

    /** Sets the address that the pool's coinbase output pays. Required, except for solo without a fee. */
    public PoolBuilder payoutAddress(String address) {
        return set(draft -> draft.payoutAddress = address);
    }

    /**
     * Takes work from upstream pools, whose connections the pool closes. Unless the sources include {@link
     * io.otedama.upstream.WorkSource#own()}, neither a node nor a payout address is required; without a node, set the {@link #network}.
     * The sources' extranonce size replaces the {@link #extranonce} layout.
     */
    @Internal
    public PoolBuilder upstreams(WorkSources sources) {
        setup.upstreams = Objects.requireNonNull(sources, "upstreams");
        return this;
    }

    /** Sets, by upstream name, a former address whose unsettled work joins that upstream's earnings account. */
    @Internal
    public PoolBuilder formerPaysTo(Map<String, String> addresses) {
        setup.formerPaysTo = Map.copyOf(Objects.requireNonNull(addresses, "formerPaysTo"));
        return this;
    }

    /** Adds a protocol server for miners, such as a Stratum server. At least one is required. */
    public PoolBuilder frontEnd(FrontEnd server) {
        setup.frontEnds.add(Objects.requireNonNull(server, "frontEnd"));
        return this;
    }

    /**
     * Sets the chain to mine. By default it is detected from the node.
     *
     * <p>With it, {@link #build()} validates the payout address. Pass the same chain to the builder of the node.
     */
    public PoolBuilder network(Network chain) {
        setup.network = chain;
        return this;
    }

    /** Sets the proof-of-work algorithm. The default is the chain's. */
    public PoolBuilder algorithm(ProofOfWork proofOfWork) {
        return set(draft -> draft.algorithm = proofOfWork);
    }

    /**
     * Sets the directory in which found blocks are saved for resubmission. By default they are not saved. It does not keep
     * the ledger: that takes a {@link #journal}.
     */
    public PoolBuilder dataDirectory(Path directory) {
        setup.dataDirectory = directory;
        return this;
    }

    /** Sets the ASCII text included in every coinbase. The default is {@code /Otedama/}. */
    public PoolBuilder coinbaseTag(String tag) {
        return set(draft -> draft.coinbaseTag = tag);
    }

    /** Sets the vardiff policy. The default is the Poisson policy with a target of one share every 5 seconds. */
    public PoolBuilder vardiff(VardiffPolicy policy) {
        setup.vardiff = Objects.requireNonNull(policy, "vardiff");
        return this;
    }

    /**
     * Disables vardiff and uses the given share difficulty. Miners can still request another one, unless you also call
     * {@code difficultyBounds(d, d)}.
     */
    public PoolBuilder fixedDifficulty(Difficulty difficulty) {
        return vardiff(new StaticVardiff(Objects.requireNonNull(difficulty, "fixedDifficulty")));
    }

    /**
     * Sets the minimum and maximum share difficulty. The network difficulty always caps it. By default the minimum is
     * 1/1024 of the vardiff policy's initial difficulty, and there is no other maximum.
     */
    public PoolBuilder difficultyBounds(Difficulty min, Difficulty max) {
        setup.minDifficulty = min;
        setup.maxDifficulty = Objects.requireNonNull(max, "difficultyBounds");
        return this;
    }

    /** Sets the version bits that miners may roll (AsicBoost). The default is {@code 1fffe000}, from BIP 320. */
    public PoolBuilder versionMask(int mask) {
        return set(draft -> draft.versionMask = mask);
    }

    /**
     * Sets a file of firmware profiles that take precedence over the built-in ones.
     * There is none by default.
     */
    public PoolBuilder firmware(Path profiles) {
        setup.firmware = profiles;
        return this;
    }

    /**
     * Sets the sizes of extranonce1 and extranonce2, by default 4 and 8 bytes, and an instance number that keeps the
     * extranonces of several pools distinct.
     */
    @Internal
    public PoolBuilder extranonce(ExtranonceLayout layout) {
        setup.extranonce = Objects.requireNonNull(layout, "extranonce");
        return this;
    }

    /** Sets the share pipeline's sizes and threads. The default depends on the number of CPU cores. */
    public PoolBuilder pipeline(PipelineConfig config) {
        return set(draft -> draft.pipeline = config);
    }

    /** Sets how often a refreshed template on the same tip becomes a new job. The default is every 30 seconds. */
    @Internal
    public PoolBuilder follower(FollowerConfig config) {
        setup.follower = Objects.requireNonNull(config, "follower");
        return this;
    }

    /** Sets the journal that records shares, blocks and payments. The default is in memory and is lost on exit. */
    public PoolBuilder journal(ShareJournal shareJournal) {
        setup.journal = Objects.requireNonNull(shareJournal, "journal");
        setup.isJournalChosen = true;
        return this;
    }

    /**
     * Sets a database for queries, which the pool keeps up to date from the journal. Filling an empty
     * store requires the journal from its first record. There is none by default.
     */
    public PoolBuilder store(QueryStore queryStore) {
        setup.store = queryStore;
        return this;
    }

    /**
     * Sets the store that restores workers' difficulty and share counts after a restart. By default only what the
     * journal contains is restored.
     */
    public PoolBuilder sessionStore(SessionStore store) {
        setup.sessionStore = store;
        return this;
    }

    /**
     * Sets the store for verified ledger snapshots, so that a restart replays only the records after the newest one. If
     * its retention policy says so, the journal may then prune records that neither a restart nor the {@link #store}
     * needs. By default every start replays the whole journal. The pool closes the store.
     */
    public PoolBuilder ledgerStore(LedgerStore store) {
        setup.ledgerStore = store;
        return this;
    }

    /**
     * Sets the connection limits, ban scoring, and allow and deny lists. The default is {@link GuardConfig#defaults}.
     */
    public PoolBuilder guard(GuardConfig config) {
        return set(draft -> draft.guard = config);
    }

    /** Sets the store that persists bans and ban scores, which the pool closes. By default a restart clears them. */
    public PoolBuilder guardStore(GuardStore store) {
        setup.guardStore = store;
        return this;
    }

    /** Sets when ledger snapshots are taken. The default is every million records, at least hourly, and at shutdown. */
    @Internal
    public PoolBuilder snapshots(SnapshotPolicy policy) {
        setup.snapshots = Objects.requireNonNull(policy, "snapshots");
        return this;
    }

    /** Sets an additional destination for metrics, including health. {@link Pool#snapshot()} works with or without one. */
    public PoolBuilder metrics(MetricsSink sink) {
        return metrics(sink, true);
    }

    /** Like {@link #metrics(MetricsSink)}. A sink that reads the pool's health itself needs no status. */
    @Internal
    public PoolBuilder metrics(MetricsSink sink, boolean needsStatus) {
        setup.exportsStatus = needsStatus;
        setup.metrics = Objects.requireNonNull(sink, "metrics");
        return this;
    }

    /**
     * Sets the payout scheme. User names must then be addresses, unless you set an {@link #authenticator}. By default
     * the whole reward stays with the {@link #payoutAddress}.
     */
    public PoolBuilder payout(PayoutTerms terms) {
        return set(draft -> draft.payout = terms);
    }

    /**
     * Leaves every reward with the {@link #payoutAddress}, on purpose. A pool that merely omits {@link #payout} does the
     * same, but reports degraded health while a scheme in its journal has unpaid work.
     */
    public PoolBuilder noPayout() {
        return config(setup.config.withNoPayout());
    }

    /**
     * Declares that you pay the miners' balances yourself for every coin that has no wallet, and for every account
     * whose name is not an address. By default such balances can degrade the pool's health once they are mature.
     */
    public PoolBuilder manualPayments(boolean manual) {
        return set(draft -> draft.manualPayments = manual);
    }

    /**
     * Makes your own scheme available under its name, for {@code payout} and for earlier shares in the journal. The
     * journal records only that name, so pass the scheme at every start. The command-line tools that replay the
     * journal, such as {@code ledger verify}, need it as a plug-in jar.
     */
    public PoolBuilder payoutScheme(PayoutScheme scheme) {
        setup.schemes.add(Objects.requireNonNull(scheme, "payoutScheme"));
        return this;
    }

    /**
     * Enables automatic payouts from the given wallet to accounts whose names are addresses. The pool closes the
     * wallet. Values that the policy does not set are the chain's. By default no payments are sent.
     */
    public PoolBuilder payments(Wallet payer, PaymentPolicy policy) {
        setup.wallet = payer;
        setup.walletOpener = null;
        setup.payments = payer == null ? setup.payments : Objects.requireNonNull(policy, "payments");
        setup.paymentsByChain = null;
        return this;
    }

    /** Like {@link #payments}, but opens the wallet once the node's chain is known. */
    public PoolBuilder paymentsFrom(Function<Network, Wallet> payer, PaymentPolicy policy) {
        setup.wallet = null;
        setup.walletOpener = payer;
        setup.payments = payer == null ? setup.payments : Objects.requireNonNull(policy, "paymentsFrom");
        setup.paymentsByChain = null;
        return this;
    }

    /** Like {@link #paymentsFrom}, with a policy that depends on the chain, such as {@code PaymentPolicy::defaults}. */
    public PoolBuilder paymentsByChain(Function<Network, Wallet> payer, Function<Network, PaymentPolicy> policy) {
        paymentsFrom(payer, PaymentPolicy.defaults());
        setup.paymentsByChain = Objects.requireNonNull(policy, "paymentsByChain");
        return this;
    }

    /**
     * Adds a merge-mined coin. May be called several times. The pool closes the coin's node and wallet.
     *
     * <p>{@code CoreNode.builder().buildMerged()} creates such a node.
     */
    @Internal
    public PoolBuilder merge(MergedCoin coin) {
        setup.merged.add(Objects.requireNonNull(coin, "merge"));
        return this;
    }

    /** Sets the relay that exchanges found blocks with peer pools. The pool closes it. There is none by default. */
    @Internal
    public PoolBuilder relay(BlockRelay blockRelay) {
        setup.relay = blockRelay;
        return this;
    }

    /**
     * Sets the pool name stored in the journal; the pool rejects a journal with another name. The default is {@code
     * otedama}.
     */
    public PoolBuilder name(String poolName) {
        return set(draft -> draft.name = poolName);
    }

    /**
     * Sets whether miners log in with addresses or with the names of {@linkplain Pool#accounts() customer accounts}, and
     * the other settings for such accounts. The default is {@link AccountPolicy#defaults}.
     */
    public PoolBuilder accounts(AccountPolicy policy) {
        return config(setup.config.withAccounts(policy));
    }

    /** Sets who may mine. By default anyone may; with a {@link #payout} scheme, the user name must be an address. */
    public PoolBuilder authenticator(MinerAuthenticator minerAuthenticator) {
        setup.authenticator = minerAuthenticator;
        setup.authenticatorByChain = null;
        return this;
    }

    /** Like {@link #authenticator}, but creates the authenticator once the node's chain is known. */
    public PoolBuilder authenticatorByChain(Function<Network, MinerAuthenticator> factory) {
        setup.authenticatorByChain = Objects.requireNonNull(factory, "authenticatorByChain");
        return this;
    }

    /** Sets a further check of the settings, which runs once the chain is known and before the ledger is opened. */
    @Internal
    public PoolBuilder problemsByChain(Function<Network, List<ConfigProblem>> check) {
        setup.problemsByChain = Objects.requireNonNull(check, "problemsByChain");
        return this;
    }

    /** Makes the pool private: a login must carry this password before the {@link #authenticator} sees it. Default: no password. */
    @Internal
    public PoolBuilder minerPassword(MinerPassword password) {
        setup.minerPassword = Objects.requireNonNull(password, "minerPassword");
        return this;
    }

    /** Sets the source of additional coinbase outputs, for a pool without a payout scheme. By default the coinbase pays only the pool. */
    public PoolBuilder coinbaseSplits(CoinbaseSplitSource source) {
        setup.splits = Objects.requireNonNull(source, "coinbaseSplits");
        return this;
    }

    /** Calls the handler for every event of this type, as in {@code on(PoolEvent.BlockFound.class, block -> …)}. */
    public <E extends PoolEvent> PoolBuilder on(Class<E> type, Consumer<? super E> handler) {
        return listener(PoolListener.of(type, handler));
    }

    /** Adds a listener for all events. */
    public PoolBuilder listener(PoolListener listener) {
        setup.listeners.add(Objects.requireNonNull(listener, "listener"));
        return this;
    }

    /** Sets the handler for errors on the pool's threads. The default logs them. */
    public PoolBuilder errorHandler(ErrorHandler handler) {
        setup.errorHandler = Objects.requireNonNull(handler, "errorHandler");
        return this;
    }

    /** Sets the time source, for tests. The default is the system clock. */
    public PoolBuilder clock(PoolClock poolClock) {
        setup.clock = Objects.requireNonNull(poolClock, "clock");
        return this;
    }

    /**
     * Sets how long {@link Pool#start()} waits for the first template, not counting the time in which a node reports
     * that it is starting up. The default is 60 seconds.
     */
    public PoolBuilder startTimeout(Duration timeout) {
        return set(draft -> draft.startTimeout = timeout);
    }

    /**
     * Sets how long the pool may lack valid work before it closes its front ends, so that miners fail over. They reopen
     * when work is available. The default is 5 minutes; {@link Duration#ZERO} keeps them open.
     */
    public PoolBuilder workTimeout(Duration timeout) {
        return set(draft -> draft.workTimeout = timeout);
    }

    /**
     * Sets the time between two trial blocks, in which the nodes validate a block that the pool has assembled from a
     * share. It is at most a day; the default is 10 minutes, and zero turns them off.
     *
     * <p>They need a {@link io.otedama.spi.BlockSubmitter} that implements {@code propose}.
     */
    public PoolBuilder trialBlocks(Duration interval) {
        return set(draft -> draft.trialBlocks = interval);
    }

    /**
     * Makes this pool a regional server. The link must have the main pool's settings, which replace the addresses, the
     * payout scheme and the login rules. The pool closes it.
     */
    @Internal
    @SuppressWarnings("exports") // for Otedama's own modules, to which that package is exported
    public PoolBuilder region(MainPoolLink link) {
        setup.mainPool = Objects.requireNonNull(link, "region");
        return this;
    }

    /**
     * Sets whether the start waits beyond {@link #startTimeout} while a node downloads the chain, which is the default. Turn it
     * off if another host takes over when the start fails.
     */
    public PoolBuilder awaitNodeSync(boolean awaits) {
        return awaitNodeSync(() -> awaits);
    }

    /** Like {@link #awaitNodeSync(boolean)}, but decided during the wait. */
    @Internal
    @SuppressWarnings("exports") // as region()
    public PoolBuilder awaitNodeSync(SyncWait wait) {
        setup.syncWait = Objects.requireNonNull(wait, "awaitNodeSync");
        return this;
    }

    /**
     * Makes this pool book the shares and blocks of regional servers.
     *
     * @hidden because the javadoc of JDK 17 crashes on a type that is nested in an unexported record
     */
    @Internal
    @SuppressWarnings({"exports", "InvalidBlockTag"}) // as region(); Error Prone misplaces @hidden
    public PoolBuilder regions(MainConfig regions) {
        setup.regions = Objects.requireNonNull(regions, "regions");
        return this;
    }

    /** Sets the maximum number of workers with statistics; idle ones make way. The default is {@value #DEFAULT_MAX_WORKERS}. */
    public PoolBuilder maxWorkers(int workers) {
        return set(draft -> draft.maxWorkers = workers);
    }

    /**
     * Sets the memory that clients may cause, on and off the heap: their connections, buffers and names. The default suits a pool
     * that has the JVM to itself: three quarters of the heap above 256 MiB, and at least a quarter of the heap. Lower it if your
     * application needs much of that heap, or runs several pools.
     *
     * @param bytes at least 1 MiB, and at most the heap's limit
     */
    public PoolBuilder memoryBudget(long bytes) {
        setup.memoryBytes = bytes;
        return this;
    }

    /** Makes the pool use a budget that other components share, in place of {@link #memoryBudget(long)}. */
    @Internal
    @SuppressWarnings("exports") // as region()
    public PoolBuilder sharedMemoryBudget(MemoryBudget budget) {
        setup.memory = Objects.requireNonNull(budget, "sharedMemoryBudget");
        return this;
    }

    /**
     * Configures attack detection. By default all detectors run. Their alarms are published as events and ban nobody.
     */
    @Internal
    public PoolBuilder detection(DetectionConfig config) {
        setup.detection = Objects.requireNonNull(config, "detection");
        return this;
    }

    /**
     * Sets the confirmations at which a found block is mature. The default is the chain's coinbase maturity plus one
     * (101 on Bitcoin), or exactly that maturity for a coin family (60 on Monero).
     */
    public PoolBuilder maturity(int confirmations) {
        return set(draft -> draft.maturity = confirmations);
    }

    /**
     * Validates the settings and creates a pool from a copy of them. After a validation error you can correct the
     * settings and call this again.
     *
     * @throws ConfigurationException listing every invalid setting
     * @throws IllegalStateException if this builder has already built a pool, which now owns the node, journal and
     *     front ends
     */
    public Pool build() {
        if (built) {
            throw new IllegalStateException(
                    "this builder has already built a pool: create a new one with Pool.builder()");
        }
        Pool pool = new Pool(new PoolLifecycle(setup));
        built = true;
        return pool;
    }
}
