package io.otedama.pool.embed;

import io.otedama.PoolLauncher;
import io.otedama.account.AccountPolicy;
import io.otedama.chain.Difficulty;
import io.otedama.error.ConfigurationException;
import io.otedama.error.ErrorHandler;
import io.otedama.error.PoolException;
import io.otedama.event.PoolEvent;
import io.otedama.event.PoolListener;
import io.otedama.gateway.http.PublicAccess;
import io.otedama.gateway.notify.NotifyTarget;
import io.otedama.internal.SafeClose;
import io.otedama.payment.PaymentPolicy;
import io.otedama.payout.PayoutScheme;
import io.otedama.payout.PayoutSchemes;
import io.otedama.payout.PayoutTerms;
import io.otedama.pipeline.PipelineConfig;
import io.otedama.pool.backup.EmbeddedRestore;
import io.otedama.pool.input.CodeSettings;
import io.otedama.pool.input.NamedEntries;
import io.otedama.pool.settings.CustomParts;
import io.otedama.pool.settings.CustomStores;
import io.otedama.pool.settings.MergedSettings;
import io.otedama.pool.settings.PluginSettings;
import io.otedama.pool.settings.PoolOptions;
import io.otedama.pool.settings.PortSettings;
import io.otedama.security.GuardConfig;
import io.otedama.session.FrontEnd;
import io.otedama.spi.BackupTarget;
import io.otedama.spi.CoinNode;
import io.otedama.spi.GuardStore;
import io.otedama.spi.LedgerStore;
import io.otedama.spi.MetricsSink;
import io.otedama.spi.MinerAuthenticator;
import io.otedama.spi.QueryStore;
import io.otedama.spi.RegionTransport;
import io.otedama.spi.SessionStore;
import io.otedama.spi.ShareJournal;
import io.otedama.spi.Wallet;
import io.otedama.storage.journal.Durability;
import io.otedama.stratum.transport.StratumLimits;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Configures and creates an {@link Otedama} pool. Only {@link #node(String)} is required, and {@link #address}
 * except for solo without a fee; {@link #simulate} stands in for both. Not thread-safe.
 *
 * <p>Each method sets the key of {@code pool.yaml} with the same name, unless its description names another, and
 * overrides the file and the environment. A method that adds to a list replaces the file's list. Strings are taken
 * literally, without expanding environment variables. {@link #build()} validates all settings together and reports
 * each error under its key; only a null argument fails at once, with a {@link NullPointerException}.
 *
 * <p>A settings object, such as a {@link PaymentPolicy}, overrides only the values that you set in it, even where they
 * equal its defaults. An entry for {@link #merged}, {@link #upstream} or {@link #port} keeps the other keys of the file's
 * entry with the same name.
 *
 * <p>The pool closes a node, wallet, journal, store or front end that you pass as an object. Listeners, metrics sinks,
 * authenticators, backup targets and error handlers remain yours.
 *
 * <h2>How objects combine with a file</h2>
 *
 * <ul>
 *   <li>A {@link PaymentPolicy}, {@link GuardConfig}, {@link StratumLimits} or {@link PipelineConfig} is merged
 *       value by value. The values that you did not set come from the environment, then the file, then the chain.
 *       A list of networks, and the thresholds, each count as one value.
 *   <li>With {@code PayoutTerms.of} or a {@link PayoutScheme}, the file's parameters, donation and fee apply
 *       unless you set them, provided that it names the same scheme. Otherwise your terms replace the file's, with
 *       a warning if that drops a donation or a fee.
 *   <li>An object from a record's constructor, and payout terms from a string, set every value of their key.
 *   <li>Replacing the file's recipients of notifications causes a warning, and so does dropping one of its merged
 *       coins, upstreams or ports.
 *   <li>The fee cap and dust limit of {@link PaymentPolicy#defaults()} are Bitcoin's. Passed to {@code withFee},
 *       {@code withDust} or the constructor, they count as not set, so the file's or the chain's apply. {@code
 *       withMaxFee} always sets the cap.
 * </ul>
 *
 * <h2>A regional server</h2>
 *
 * <p>Only its first start waits for the main pool's settings; later starts use a saved copy. When those settings
 * change, the server restarts its engine on the same ports and reopens its plug-ins. This builder's listeners stay
 * registered, but {@link Otedama#pool()} returns a new engine, and you must reopen a share feed. A node, store or
 * front end that you passed as an object cannot be reopened. Such a server terminates as {@code FAILED} instead;
 * build a new one on the same data directory.
 */
public final class OtedamaBuilder implements PoolLauncher {
    private static final String ALL_INTERFACES = "0.0.0.0:";
    private static final String LOOPBACK = "127.0.0.1:";
    private static final NamedEntries UPSTREAMS = new NamedEntries("upstreams", "name", Map.of());

    private final @Nullable Path file;
    private final Map<?, ?> baseSettings;
    private final CodeSettings settings = new CodeSettings();
    private final List<PoolListener> listeners = new ArrayList<>();
    private final List<MetricsSink> metrics = new ArrayList<>();
    private final List<FrontEnd> frontEnds = new ArrayList<>();
    private final List<PayoutScheme> schemes = new ArrayList<>();
    private final EngineOptions engine = new EngineOptions();
    private Map<String, String> environment;
    private @Nullable CoinNode node;
    private @Nullable Wallet wallet;
    private @Nullable QueryStore store;
    private @Nullable ShareJournal journal;
    private @Nullable LedgerStore ledgerStore;
    private @Nullable SessionStore sessionStore;
    private @Nullable GuardStore guardStore;
    private @Nullable MinerAuthenticator authenticator;
    private @Nullable ErrorHandler errorHandler;
    private @Nullable RegionTransport regionTransport;
    private @Nullable List<String> simulatedMiners;
    private boolean closeOnShutdown;

    OtedamaBuilder(@Nullable Path file, Map<?, ?> baseSettings, Map<String, String> environment) {
        this.file = file;
        this.baseSettings = baseSettings;
        this.environment = environment;
    }

    // ---- Nodes and chain

    /**
     * Adds a node by its JSON-RPC URL, such as {@code http://user:password@127.0.0.1:8332}. One is required; add more
     * for failover, in order of preference. Key: {@code nodes}.
     */
    public OtedamaBuilder node(String url) {
        node = null;
        return add("nodes", url);
    }

    /** Adds a node with separate credentials, which need no URL escaping. Key: {@code nodes}. */
    public OtedamaBuilder node(String url, String user, String password) {
        node = null;
        return add("nodes", Map.of("url", url, "user", user, "password", password));
    }

    /** Adds a node that authenticates with its {@code .cookie} file. Key: {@code nodes}. */
    public OtedamaBuilder node(String url, Path cookie) {
        node = null;
        return add("nodes", Map.of("url", url, "cookie", cookie));
    }

    /** Uses your own source of block templates in place of {@code nodes}. The pool closes it. */
    public OtedamaBuilder node(CoinNode custom) {
        node = Objects.requireNonNull(custom, "node");
        settings.remove("nodes");
        return this;
    }

    /**
     * Runs a private Bitcoin chain, a wallet and CPU miners in this JVM, in place of {@link #node(String)}, {@link
     * #wallet(String)} and {@link #address}. A block is found about every two seconds, matures after one more, and is paid
     * at once. The simulation fixes the share difficulty and the payment schedule, and ends with the pool. It has no key.
     *
     * <p>Each miner logs in with an address of its own and its name as the worker's. If the pool {@linkplain #accounts accepts
     * names}, it logs in as the account of that name, which is created with such an address unless it exists.
     *
     * <p>The pool keeps its files in {@code simulation} under the {@link #data} directory, so a real pool can start there later
     * with an empty ledger. {@link #build()} rejects a data directory that a real pool has used, and every setting through which
     * simulated coins could reach something real: a node, wallet, address, upstream, peer, backup, journal or store.
     *
     * @param miners a name for each miner; with none, only miners that you connect find blocks
     */
    public OtedamaBuilder simulate(String... miners) {
        simulatedMiners = List.of(miners);
        return this;
    }

    /**
     * Adds a node's {@code zmqpubhashblock} endpoint, such as {@code tcp://127.0.0.1:28332}, to learn of new blocks
     * with the least delay.
     */
    public OtedamaBuilder zmq(String endpoint) {
        return add("zmq", endpoint);
    }

    /** Takes block templates from a Stratum V2 Template Provider, given as {@code HOST:PORT/KEY}. */
    public OtedamaBuilder templateProvider(String address) {
        return set("templateProvider", address);
    }

    /** Loads a file of chain definitions, to mine a coin that is not built in. */
    public OtedamaBuilder chains(Path file) {
        return set("chains", file);
    }

    /** Selects a coin family that is not derived from Bitcoin, such as {@code monero} or {@code monero:mode=fast}. */
    public OtedamaBuilder family(String nameAndParameters) {
        return set("family", nameAndParameters);
    }

    /** Sets the proof-of-work algorithm by name. By default it is detected from the node's chain. */
    public OtedamaBuilder algorithm(String name) {
        return set("algorithm", name);
    }

    /** Sets the pool's address, which receives the block rewards. Required, except for solo without a fee. */
    public OtedamaBuilder address(String address) {
        return set("address", address);
    }

    /** Sets the text in every coinbase, at most 40 ASCII characters. The default is {@code /Otedama/}. */
    public OtedamaBuilder coinbaseTag(String tag) {
        return set("coinbaseTag", tag);
    }

    /**
     * Sets whether miners get a coinbase-only job on a new tip until the node returns a template. The default is true.
     */
    public OtedamaBuilder emptyBlocks(boolean enabled) {
        return set("emptyBlocks", enabled);
    }

    /** Sets how long the start waits for the first block template. The default is 60 seconds. */
    public OtedamaBuilder startTimeout(Duration timeout) {
        return set("startTimeout", timeout);
    }

    /**
     * Sets how long the pool may lack a valid job before it closes its Stratum ports, so that miners fail over. The
     * default is 5 minutes; zero never closes them.
     */
    public OtedamaBuilder workTimeout(Duration timeout) {
        return set("workTimeout", timeout);
    }

    /**
     * Sets the time between two trial blocks, in which the nodes validate a block that the pool has assembled from a
     * share. It is at most a day; the default is 10 minutes, and zero turns them off.
     */
    public OtedamaBuilder trialBlocks(Duration interval) {
        return set("trialBlocks", interval);
    }

    /** Adds a merge-mined chain by name or ticker, such as {@code dogecoin}. */
    public OtedamaBuilder merged(String chain, Consumer<MergedOptions> options) {
        return addEntry(MergedSettings.ENTRIES, chain, new MergedOptions(), options);
    }

    // ---- Upstream pools

    /**
     * Adds a source of work, as in {@code upstream("big", u -> u.url("stratum+tcp://pool.example:3333").user("farm"))}.
     * The name {@code own} stands for the pool's own nodes; without it, no node and no address are required. Key:
     * {@code upstreams}.
     */
    public OtedamaBuilder upstream(String name, Consumer<UpstreamOptions> options) {
        return addEntry(UPSTREAMS, name, new UpstreamOptions(), options);
    }

    /** Sets the smallest extranonce2 that the upstreams grant, 4 to 7 bytes. The default is 7. */
    public OtedamaBuilder upstreamExtranonce(int bytes) {
        return set("upstreamExtranonce", bytes);
    }

    /** Names the chain that the upstreams mine. The default is that of the nodes, or Bitcoin if there are none. */
    public OtedamaBuilder upstreamChain(String name) {
        return set("upstreamChain", name);
    }

    // ---- Miners

    /**
     * Serves Stratum V1 on this port of every IPv4 interface; 0 picks a free port. Without this call or {@link
     * #listen}, the pool accepts local connections only, on port 3333.
     */
    public OtedamaBuilder stratum(int port) {
        return listen(ALL_INTERFACES + port);
    }

    /** Serves Stratum V1 on this {@code HOST:PORT}. The default is {@code 127.0.0.1:3333}. */
    public OtedamaBuilder listen(String hostAndPort) {
        return set("listen", hostAndPort);
    }

    /**
     * Serves Stratum V2 on this port of every IPv4 interface. The port of {@link #stratum} serves both protocols.
     * Miners need {@link Otedama#sv2PublicKey()}.
     */
    public OtedamaBuilder sv2(int port) {
        return sv2(ALL_INTERFACES + port);
    }

    /** Serves Stratum V2 on this {@code HOST:PORT}. By default only Stratum V1 is served. */
    public OtedamaBuilder sv2(String hostAndPort) {
        return set("sv2", hostAndPort);
    }

    /**
     * Sets the file of the Stratum V2 authority key, which is created if it does not exist. By default it is in the
     * data directory.
     */
    public OtedamaBuilder authorityKey(Path file) {
        return set("authorityKey", file);
    }

    /**
     * Sets whether Stratum V2 miners may declare their own jobs, as they may by default. A declared block pays its whole
     * reward to the pool's address, even under a scheme that pays in the coinbase.
     */
    public OtedamaBuilder jobDeclaration(boolean allowed) {
        return set("jobDeclaration", allowed);
    }

    /** Adds a Stratum port on {@code HOST:PORT} with its own difficulty or TLS policy. Key: {@code ports}. */
    public OtedamaBuilder port(String hostAndPort, Consumer<PortOptions> options) {
        return addEntry(PortSettings.ENTRIES, hostAndPort, new PortOptions(), options);
    }

    /** Enables TLS for miners, with a PEM certificate chain and its PKCS#8 private key. */
    public OtedamaBuilder tls(Path certificate, Path key) {
        return set("tls", Map.of("certificate", certificate, "key", key));
    }

    /** Sets the networks of your TCP load balancers, in CIDR notation. They must send a PROXY protocol header. */
    public OtedamaBuilder proxies(String... networks) {
        return set("proxies", List.of(networks));
    }

    /** Loads firmware rules that take precedence over the built-in ones. */
    public OtedamaBuilder firmware(Path file) {
        return set("firmware", file);
    }

    /** Fixes the share difficulty for all miners. By default it is adjusted per miner (vardiff). */
    public OtedamaBuilder difficulty(Difficulty fixed) {
        return set("difficulty", fixed);
    }

    /**
     * Configures variable difficulty, as in {@code vardiff(v -> v.start(Difficulty.of(4096)))}. Key: {@code
     * difficulty}.
     */
    public OtedamaBuilder vardiff(Consumer<VardiffOptions> options) {
        return merge("difficulty", new VardiffOptions(), options);
    }

    /**
     * Sets how customer accounts are treated, such as {@code AccountPolicy.defaults().withLogins(Logins.NAMES)}. By
     * default miners log in with addresses. Create the accounts through {@link Otedama#accounts()}.
     */
    public OtedamaBuilder accounts(AccountPolicy policy) {
        return set("accounts", CodeSettings.overlay("accounts", policy));
    }

    /** Makes the pool private: miners must send this password. */
    public OtedamaBuilder minerPassword(String password) {
        return set("minerPassword", password);
    }

    /** Selects the plug-in that authenticates miners, as {@code NAME:key=value,…}. */
    public OtedamaBuilder login(String plugin) {
        return set("login", plugin);
    }

    /**
     * Sets the authenticator that decides who may mine; it cannot be combined with {@link #login}. By default any name
     * is accepted, or any address if there is a payout scheme.
     */
    public OtedamaBuilder authenticator(MinerAuthenticator custom) {
        authenticator = Objects.requireNonNull(custom, "authenticator");
        return this;
    }

    /** Adds your own protocol server beside the Stratum server. The pool starts and closes it. */
    public OtedamaBuilder frontEnd(FrontEnd server) {
        frontEnds.add(Objects.requireNonNull(server, "frontEnd"));
        return this;
    }

    /** Sets the limits of a connection. Start from {@link StratumLimits#builder()}. */
    public OtedamaBuilder limits(StratumLimits limits) {
        return set("limits", CodeSettings.overlay("limits", limits));
    }

    /** Sets the rate limits, bans and exempt networks. Start from {@link GuardConfig#builder()}. */
    public OtedamaBuilder guard(GuardConfig guard) {
        return set("guard", CodeSettings.overlay("guard", guard));
    }

    // ---- Payouts

    /**
     * Sets the payout scheme and its parameters, such as {@code pplns:window=2,fee=1%}. Miners then log in with their
     * address. By default every reward goes to {@link #address}.
     */
    public OtedamaBuilder payout(String terms) {
        return set("payout", terms);
    }

    /**
     * Declares that you pay the miners' balances yourself for every coin that has no wallet. By default such balances
     * degrade the pool's health once they are mature.
     */
    public OtedamaBuilder manualPayments(boolean manual) {
        return set("manualPayments", manual);
    }

    /**
     * Sets the payout scheme, such as {@code PayoutTerms.pplns().withFeePercent(1)}. If the settings file names the same
     * scheme, its parameters, donation and fee apply unless you set them. Terms that were parsed from text set all of
     * them.
     */
    public OtedamaBuilder payout(PayoutTerms terms) {
        return set("payout", CodeSettings.overlay("payout", terms));
    }

    /**
     * Divides rewards with your own scheme, without a fee or parameters unless the settings file has some for it. To
     * set those, call {@link #payoutScheme} and then {@code payout("NAME:fee=1%")}.
     */
    public OtedamaBuilder payout(PayoutScheme scheme) {
        return payoutScheme(scheme).payout(PayoutTerms.of(scheme.name()));
    }

    /**
     * Makes your own scheme available under its name, for {@code payout} and for earlier shares in the journal. The
     * journal records only that name, so pass the scheme at every start. The command-line tools that replay the
     * journal, such as {@code ledger verify}, need it as a plug-in jar.
     */
    public OtedamaBuilder payoutScheme(PayoutScheme scheme) {
        schemes.add(Objects.requireNonNull(scheme, "payoutScheme"));
        return this;
    }

    /**
     * Pays miners from the node's wallet at this RPC URL, such as {@code
     * http://user:password@127.0.0.1:8332/wallet/pool}, or through the signer at {@code signer://HOST:PORT}. By default no payments are sent.
     */
    public OtedamaBuilder wallet(String url) {
        wallet = null;
        return set("wallet", url);
    }

    /** Pays miners from your own wallet. The pool closes it if it is {@link AutoCloseable}. */
    public OtedamaBuilder wallet(Wallet custom) {
        wallet = Objects.requireNonNull(custom, "wallet");
        settings.remove("wallet");
        return this;
    }

    /** Sets the passphrase of the node's wallet, if it is encrypted. */
    public OtedamaBuilder walletPassphrase(String passphrase) {
        return set("walletPassphrase", passphrase);
    }

    /** Names a copy of the signer's {@code wallet.key}. Required with a {@code signer://} wallet. */
    public OtedamaBuilder walletKey(Path file) {
        return set("walletKey", file);
    }

    /**
     * Sets when and how miners are paid, such as {@code PaymentPolicy.defaults().withThreshold(5_000_000)}. The values
     * that you do not set come from the settings file, or else from the chain.
     */
    @Override
    public OtedamaBuilder payments(PaymentPolicy policy) {
        return set("payments", CodeSettings.overlay("payments", policy));
    }

    // ---- Storage

    /**
     * Sets the data directory for the journal, ledger, found blocks and keys. Without it nothing is persisted, except
     * that a pool with a payout scheme uses {@code otedama-data} in the working directory.
     */
    public OtedamaBuilder data(Path directory) {
        return set("data", directory);
    }

    /** Sets when shares are fsynced. By default each batch is fsynced before its miners get their responses. */
    public OtedamaBuilder durability(Durability durability) {
        return set("durability", CodeSettings.typed("durability", durability));
    }

    /** Configures how much the journal keeps, as in {@code journal(j -> j.days(400))}. */
    public OtedamaBuilder journal(Consumer<JournalOptions> options) {
        return merge("journal", new JournalOptions(), options);
    }

    /**
     * Keeps the ledger in your own journal, which the pool closes. The {@link #data} directory still holds found blocks,
     * keys and the other stores; keep your journal's files outside it. The command-line tools cannot read such a journal.
     *
     * <p>{@link #build()} rejects a data directory that was used with another journal, and the settings {@code
     * durability}, {@code journal}, {@code replica} and {@code region}. With a backup, the journal must keep all records.
     */
    public OtedamaBuilder journal(ShareJournal custom) {
        journal = Objects.requireNonNull(custom, "journal");
        return this;
    }

    /**
     * Keeps the ledger snapshots, which shorten startup, in your own store. The pool closes it. It cannot be combined with
     * {@code journal.days}, {@code replica} or {@code region}.
     */
    public OtedamaBuilder ledgerStore(LedgerStore custom) {
        ledgerStore = Objects.requireNonNull(custom, "ledgerStore");
        return this;
    }

    /** Keeps bans and ban scores in your own store, which the pool closes. The {@code guard} commands cannot read it. */
    public OtedamaBuilder guardStore(GuardStore custom) {
        guardStore = Objects.requireNonNull(custom, "guardStore");
        return this;
    }

    /**
     * Copies the journal continuously to your own target, which remains yours to close. Payments wait for it. The backup
     * includes the pool's keys, so encrypt it with {@code backup(b -> b.key(hex))} unless the target is private. Key:
     * {@code backup.to}.
     *
     * @see #restore()
     */
    public OtedamaBuilder backup(BackupTarget custom) {
        return set("backup.to", CodeSettings.typed("backup", custom));
    }

    /** Copies the journal continuously, as in {@code backup(b -> b.to(Path.of("/mnt/backup")))}. Payments wait for it. */
    public OtedamaBuilder backup(Consumer<BackupOptions> options) {
        return merge("backup", new BackupOptions(), options);
    }

    /** Runs without a continuous backup, even if the journal has had one. Key: {@code backup: none}. */
    public OtedamaBuilder noBackup() {
        return set("backup", "none");
    }

    /** Dimensions the pool's buffers and threads: {@code standard}, the default, or {@code small} for a home pool. */
    public OtedamaBuilder size(String size) {
        return set("size", size);
    }

    /**
     * Sets the memory that clients may cause, on and off the heap: their connections, buffers and names. The default suits a pool
     * that has the JVM to itself. Lower it if your application needs much of the heap, or runs several pools.
     *
     * @param bytes at least 1 MiB, and at most the heap's limit
     */
    public OtedamaBuilder memoryBudget(long bytes) {
        return set("memoryBudget", bytes);
    }

    /** Sets where per-worker state survives a restart: {@code file}, the default, or {@code chronicle}. */
    public OtedamaBuilder sessionStore(String type) {
        sessionStore = null;
        return set("sessionStore", type);
    }

    /** Keeps each worker's difficulty and share counts in your own store. The pool closes it. */
    public OtedamaBuilder sessionStore(SessionStore custom) {
        sessionStore = Objects.requireNonNull(custom, "sessionStore");
        settings.remove("sessionStore");
        return this;
    }

    /** Keeps the query store in PostgreSQL, given by its JDBC URL. The default is SQLite in the data directory. */
    public OtedamaBuilder store(String jdbcUrl) {
        store = null;
        return set("store", jdbcUrl);
    }

    /** Uses your own query store. The pool fills it from the journal and closes it. */
    public OtedamaBuilder store(QueryStore custom) {
        store = Objects.requireNonNull(custom, "store");
        settings.remove("store");
        return this;
    }

    // ---- Dashboard and API

    /**
     * Serves the dashboard, REST API and metrics on this port, to this host only; 0 picks a free port. Use {@link
     * #http} to publish them.
     */
    public OtedamaBuilder dashboard(int port) {
        return http(LOOPBACK + port);
    }

    /**
     * Opens no HTTP port. By default the dashboard is on {@code 127.0.0.1:8080}, or on a free port if that is busy.
     */
    public OtedamaBuilder noDashboard() {
        return http("off");
    }

    /** Serves the dashboard, REST API and metrics on this {@code HOST:PORT}, such as {@code 0.0.0.0:8080}. */
    public OtedamaBuilder http(String hostAndPort) {
        return set("http", hostAndPort);
    }

    /** Sets what can be read without a credential. By default, pool and miner statistics are public. */
    public OtedamaBuilder httpAccess(PublicAccess access) {
        return set("httpAccess", access);
    }

    /** Sets whether the dashboard uses HTTPS, with the certificate of {@link #tls}. The default is false. */
    public OtedamaBuilder httpTls(boolean enabled) {
        return set("httpTls", enabled);
    }

    /** Sets the origins whose pages may call the API (CORS). */
    public OtedamaBuilder httpOrigins(String... origins) {
        return set("httpOrigins", List.of(origins));
    }

    /** Sets the networks of your HTTP reverse proxies, whose {@code X-Forwarded-For} header is trusted. */
    public OtedamaBuilder httpProxies(String... networks) {
        return set("httpProxies", List.of(networks));
    }

    /** Adds a link to the dashboard's header. Key: {@code httpLinks}. */
    public OtedamaBuilder httpLink(String name, String url) {
        return add("httpLinks", Map.of("name", name, "url", url));
    }

    /**
     * Sets one key of the {@code dashboard} section, such as {@code name}, {@code logo}, {@code contact}, {@code stratumHost} or
     * {@code leaderboard}.
     */
    public OtedamaBuilder dashboard(String key, Object value) {
        return set("dashboard." + key, value);
    }

    // ---- Events and monitoring

    /**
     * Calls the handler for every event of this type, as in {@code on(PoolEvent.BlockFound.class, block -> …)}.
     * Handlers run in order on the event thread.
     */
    public <E extends PoolEvent> OtedamaBuilder on(Class<E> type, Consumer<? super E> handler) {
        return listener(PoolListener.of(type, handler));
    }

    /** Adds a listener for all events. */
    @Override
    public OtedamaBuilder listener(PoolListener listener) {
        listeners.add(Objects.requireNonNull(listener, "listener"));
        return this;
    }

    /** Adds a listener plug-in, as {@code NAME:key=value,…}. Key: {@code listeners}. */
    public OtedamaBuilder listenerPlugin(String plugin) {
        return add("listeners", plugin);
    }

    /** Adds a sink that receives every metric, in addition to {@code /metrics}. */
    public OtedamaBuilder metrics(MetricsSink sink) {
        metrics.add(Objects.requireNonNull(sink, "metrics"));
        return this;
    }

    /** Adds a metrics plug-in, as {@code NAME:key=value,…}. Key: {@code metrics}. */
    public OtedamaBuilder metricsPlugin(String plugin) {
        return add("metrics", plugin);
    }

    /** Adds a recipient of notifications: a webhook, ntfy, Discord, Telegram or e-mail. Key: {@code notify}. */
    public OtedamaBuilder notifications(NotifyTarget target) {
        settings.addAndWarnOfReplaced("notify", CodeSettings.typed("notify", target));
        return this;
    }

    /** Sets the handler for errors on the pool's own threads. By default they are logged. */
    @Override
    public OtedamaBuilder errorHandler(ErrorHandler handler) {
        errorHandler = Objects.requireNonNull(handler, "errorHandler");
        return this;
    }

    // ---- Scaling

    /** Joins a federation of independent pools that relay each other's blocks. */
    public OtedamaBuilder federation(Consumer<FederationOptions> options) {
        return merge("federation", new FederationOptions(), options);
    }

    /**
     * Makes this pool the named node of a high-availability cluster. It needs the Ratis libraries, and cannot be
     * combined with a node, wallet, journal, store or front end that is passed as an object.
     */
    public OtedamaBuilder replica(String name, Consumer<ReplicaOptions> options) {
        return set("replica.name", name).merge("replica", new ReplicaOptions(), options);
    }

    /**
     * Makes this pool a regional server, which sends its shares to a main pool and takes the addresses, payout scheme
     * and login rules from it. When those change, it restarts its engine. If you passed a node, store or front end as
     * an object, which cannot be reopened, it terminates as failed instead, and you build a new one.
     */
    public OtedamaBuilder region(Consumer<RegionOptions> options) {
        return merge("region", new RegionOptions(), options);
    }

    /** Makes this pool the main pool of regional servers: it books their shares and blocks, and pays their miners. */
    public OtedamaBuilder regions(Consumer<RegionsOptions> options) {
        return merge("regions", new RegionsOptions(), options);
    }

    /** Uses your own transport for {@link #region} or {@link #regions} in place of Kafka. It remains yours. */
    public OtedamaBuilder regionTransport(RegionTransport transport) {
        regionTransport = Objects.requireNonNull(transport, "regionTransport");
        return this;
    }

    /** Sets the sizes and threads of the share pipeline. Start from {@link PipelineConfig#forCores}. */
    public OtedamaBuilder pipeline(PipelineConfig pipeline) {
        return set("pipeline", CodeSettings.overlay("pipeline", pipeline));
    }

    // ---- Everything else

    /** Sets what has no key in {@code pool.yaml}, as in {@code engine(e -> e.vardiff(policy))}. Few pools need it. */
    public OtedamaBuilder engine(Consumer<EngineOptions> options) {
        options.accept(engine);
        return this;
    }

    /**
     * Sets any key of {@code pool.yaml} by its dotted name, as in {@code set("guard.ladder.ban", 200)}. The value is a
     * string, number, boolean, path or duration, or a collection or map of these. {@link #build()} rejects an unknown
     * key. Rate limits, bans and exempt networks are under {@code guard}, and the share pipeline's sizes and threads under
     * {@code pipeline}.
     */
    @Override
    public OtedamaBuilder set(String key, Object value) {
        settings.put(Objects.requireNonNull(key, "key"), value);
        return this;
    }

    /**
     * Sets the environment for <code>${NAME}</code> references in a settings file and for overrides such as {@code
     * OTEDAMA_LISTEN}. The default is that of the process if the builder started from existing settings, and empty
     * otherwise.
     */
    public OtedamaBuilder environment(Map<String, String> variables) {
        environment = Map.copyOf(variables);
        return this;
    }

    /** Registers a JVM shutdown hook that closes the pool gracefully on Ctrl+C or SIGTERM. */
    public OtedamaBuilder closeOnShutdown() {
        closeOnShutdown = true;
        return this;
    }

    /**
     * Validates the settings, and opens the data directory and the plug-ins without starting the pool. A cluster node
     * or regional server opens them once it is started.
     *
     * <p>Logs a warning if the start would discard the unpaid work of a plug-in's payout scheme. Close the pool instead to keep it.
     *
     * <p>If this fails, the components that you passed as objects remain open and yours:
     * correct the settings and build again, or close them.
     *
     * @throws ConfigurationException listing every invalid setting by its key, or every setting whose library is missing with the Maven coordinates to add
     * @throws PoolException if the data directory is in use or damaged, or a plug-in cannot be opened
     */
    public Otedama build() {
        Otedama pool = assemble();
        pool.warnOfPayoutChange();
        return pool;
    }

    private Otedama assemble() {
        PayoutSchemes.Registration registration = PayoutSchemes.register(schemes);
        Otedama pool = SafeClose.onFailure(registration, () -> open(registration));
        if (closeOnShutdown) {
            ShutdownHook.register(pool);
        }
        return pool;
    }

    private Otedama open(PayoutSchemes.Registration registration) {
        if (simulatedMiners == null) {
            return new Otedama(options(), registration, null);
        }
        Simulation simulation = Simulation.open(simulatedMiners, options(), settings, parts());
        return SafeClose.onFailure(
                simulation.node(), () -> new Otedama(simulation.options(), registration, simulation.node()));
    }

    /**
     * Builds and starts the pool, and returns once miners can connect. A failed start leaves nothing open that the pool
     * opened. Your own components are closed too, unless it was {@link #build()} that failed.
     *
     * @throws ConfigurationException listing every invalid setting by its key
     * @throws PoolException if the data directory or a port is in use, or no node returned a template in time
     */
    @Override
    public Otedama start() {
        return assemble().start(); // The start logs a change of the payout scheme itself.
    }

    /**
     * Restores the pool from its continuous backup, and verifies the ledger. Configure this builder as for a start, with a
     * new or empty {@link #data} directory, and call {@link #start()} afterwards. That start takes the backup over, or
     * fails if the original pool is still uploading.
     *
     * <p>Your {@linkplain #journal(ShareJournal) own journal} gets the records that it lacks, and no pool may be using it.
     * Your other stores are not part of the backup. This call changes nothing in the backup, closes none of your
     * components, and can be repeated after a failure.
     *
     * <p>If the last record is more than an hour old at that start, the ledger counts as an old copy, and health reports {@code
     * RESTORE_OPEN}. Damaged files that no balance depends on are logged and skipped.
     *
     * @return the time of the last record in the backup
     * @throws ConfigurationException if there is no backup, the data directory is not empty, your journal has other
     *     records than the backup, or your ledger store has snapshots of records that the journal lacks
     * @throws PoolException if the backup is damaged, has another key, or cannot be read
     */
    public Instant restore() {
        PayoutSchemes.Registration registration = PayoutSchemes.register(schemes);
        try (registration) {
            return EmbeddedRestore.run(options().loadAndRequireLibraries());
        }
    }

    /** Returns the input from which {@code run} would load its settings. */
    PoolOptions options() {
        PluginSettings.HostObjects host =
                new PluginSettings.HostObjects(authenticator, List.copyOf(listeners), List.copyOf(metrics));
        return PoolOptions.ofHost(file, baseSettings, environment, host).with(settings, parts());
    }

    private CustomParts parts() {
        return new CustomParts(
                node,
                wallet,
                CustomParts.NONE.payments(),
                store,
                frontEnds,
                errorHandler,
                regionTransport,
                new CustomStores(journal, ledgerStore, sessionStore, guardStore),
                engine.toCustomEngine());
    }

    private OtedamaBuilder add(String key, Object element) {
        settings.add(key, element);
        return this;
    }

    /** Sets the keys that the caller chooses, and keeps the other keys of that section. */
    private <S extends SectionOptions> OtedamaBuilder merge(String key, S section, Consumer<S> options) {
        options.accept(section);
        section.values().forEach((name, value) -> set(key + "." + name, value));
        return this;
    }

    private <S extends SectionOptions> OtedamaBuilder addEntry(
            NamedEntries list, String name, S entry, Consumer<S> options) {
        entry.put(list.nameKey(), name);
        options.accept(entry);
        settings.add(list, entry.values());
        return this;
    }
}
