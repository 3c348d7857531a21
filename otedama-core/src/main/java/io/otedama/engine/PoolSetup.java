package io.otedama.engine;

import io.otedama.MergedCoin;
import io.otedama.PoolConfig;
import io.otedama.account.AccountDirectory;
import io.otedama.account.Logins;
import io.otedama.activity.ActivityLog;
import io.otedama.chain.Address;
import io.otedama.chain.Chains;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Network;
import io.otedama.coin.MinedCoin;
import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import io.otedama.error.ErrorHandler;
import io.otedama.event.PoolListener;
import io.otedama.family.CoinFamilies;
import io.otedama.family.CoinFamily;
import io.otedama.host.AddressOnlyLogins;
import io.otedama.host.HostAuthenticator;
import io.otedama.host.HostLedgerStore;
import io.otedama.host.LoggedErrors;
import io.otedama.host.NameAuthenticator;
import io.otedama.host.OwnAccounts;
import io.otedama.host.RegisteredOwners;
import io.otedama.internal.ConfigChecks;
import io.otedama.internal.MinimumVersion;
import io.otedama.internal.SafeClose;
import io.otedama.job.ExtranonceLayout;
import io.otedama.job.FollowerConfig;
import io.otedama.memory.MemoryBudget;
import io.otedama.metrics.InMemoryMetrics;
import io.otedama.payment.PaymentPolicy;
import io.otedama.payout.PayoutScheme;
import io.otedama.payout.PayoutSchemes;
import io.otedama.pow.ProofOfWork;
import io.otedama.pow.ProofOfWorks;
import io.otedama.region.MainConfig;
import io.otedama.region.MainPoolLink;
import io.otedama.region.SharedSettings;
import io.otedama.security.AddressAuthenticator;
import io.otedama.security.MergedAuthenticator;
import io.otedama.security.MinerPassword;
import io.otedama.security.detect.DetectionConfig;
import io.otedama.session.FrontEnd;
import io.otedama.session.PoissonVardiff;
import io.otedama.session.VardiffConfig;
import io.otedama.session.VardiffPolicy;
import io.otedama.snapshot.SnapshotPolicy;
import io.otedama.spi.BlockRelay;
import io.otedama.spi.BootRecord;
import io.otedama.spi.ChainView;
import io.otedama.spi.CoinNode;
import io.otedama.spi.CoinbaseSplitSource;
import io.otedama.spi.CoinbaseSplitSource.CoinbaseSplit;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.FirmwareTable;
import io.otedama.spi.GuardStore;
import io.otedama.spi.InMemoryJournal;
import io.otedama.spi.LedgerStore;
import io.otedama.spi.MetricsSink;
import io.otedama.spi.MinerAuthenticator;
import io.otedama.spi.PoolClock;
import io.otedama.spi.QueryStore;
import io.otedama.spi.SessionStore;
import io.otedama.spi.ShareJournal;
import io.otedama.spi.Wallet;
import io.otedama.traits.FamilyTraits;
import io.otedama.upstream.NoNode;
import io.otedama.upstream.WorkSources;
import io.otedama.watch.SyncWait;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The settings and adapters of a pool. {@link io.otedama.PoolBuilder} sets the fields and documents them. Each pool gets
 * a private copy.
 */
public final class PoolSetup implements Cloneable {
    static final CoinbaseSplitSource NO_SPLITS = (value, clientClass, budget) -> CoinbaseSplit.POOL_ONLY;

    private static final VardiffPolicy DEFAULT_VARDIFF = new PoissonVardiff(VardiffConfig.defaults());

    public PoolConfig config = PoolConfig.defaults();

    public @Nullable CoinNode node;

    public @Nullable Network network;

    public @Nullable Path dataDirectory;

    /** Set in a pool's own copy. */
    public ActivityLog activity = ActivityLog.NONE;

    public @Nullable QueryStore store;

    public @Nullable SessionStore sessionStore;

    public @Nullable GuardStore guardStore;

    public @Nullable LedgerStore ledgerStore;

    /** Serialises the calls to {@link #ledgerStore}. Set in a pool's own copy. */
    public @Nullable LedgerStore sharedLedgerStore;

    public SnapshotPolicy snapshots = SnapshotPolicy.DEFAULT;

    public @Nullable Wallet wallet;

    /** Opens {@link #wallet} for the node's chain. */
    public @Nullable Function<Network, Wallet> walletOpener;

    public @Nullable BlockRelay relay;

    /** Set in a regional server. */
    public @Nullable MainPoolLink mainPool;

    public SyncWait syncWait = () -> true;

    /** Set in a main pool. */
    public @Nullable MainConfig regions;

    public @Nullable Path firmware;

    public PaymentPolicy payments = PaymentPolicy.defaults();

    /** Returns {@link #payments} for the node's chain. */
    public @Nullable Function<Network, PaymentPolicy> paymentsByChain;

    public List<FrontEnd> frontEnds = new ArrayList<>();
    public List<PoolListener> listeners = new ArrayList<>();
    public List<PayoutScheme> schemes = new ArrayList<>();

    /** Keeps {@link #schemes} available by name from {@code build()} until the pool has ended. */
    private PayoutSchemes.@Nullable Registration registration;

    public List<MergedCoin> merged = new ArrayList<>();

    public VardiffPolicy vardiff = DEFAULT_VARDIFF;

    public @Nullable Difficulty minDifficulty;

    public Difficulty maxDifficulty = Difficulty.MAX;

    public ExtranonceLayout extranonce = ExtranonceLayout.DEFAULT;

    public FollowerConfig follower = FollowerConfig.DEFAULT;
    public WorkSources upstreams = WorkSources.NONE;
    public Map<String, String> formerPaysTo = Map.of();
    public ShareJournal journal = new InMemoryJournal();
    public boolean isJournalChosen;
    public MetricsSink metrics = new InMemoryMetrics();

    /** Whether {@link #metrics} also gets the pool's status, which takes a periodic health check. */
    public boolean exportsStatus;

    public @Nullable MinerAuthenticator authenticator;

    /** Returns {@link #authenticator} for the node's chain. */
    public @Nullable Function<Network, MinerAuthenticator> authenticatorByChain;

    public Function<Network, List<ConfigProblem>> problemsByChain = chain -> List.of();

    public @Nullable MinerPassword minerPassword;

    public CoinbaseSplitSource splits = NO_SPLITS;
    public DetectionConfig detection = DetectionConfig.DEFAULT;
    public PoolClock clock = PoolClock.system();
    public long memoryBytes = MemoryBudget.defaultBytes(Runtime.getRuntime().maxMemory());

    /** A pool's own copy has one of {@link #memoryBytes}, unless it was given one. */
    public @Nullable MemoryBudget memory;

    public ErrorHandler errorHandler = new LoggedErrors();

    /**
     * Returns a validated copy for one pool, which later changes to this object do not affect. The copy owns the
     * adapters.
     *
     * @throws ConfigurationException listing every invalid setting
     */
    PoolSetup validatedCopy() {
        PoolSetup copy = copy();
        PayoutSchemes.Registration registered = PayoutSchemes.register(schemes);
        copy.registration = registered;
        return SafeClose.onFailure(registered, () -> {
            copy.shared().ifPresent(copy::adopt);
            copy.validate(network);
            if (copy.memory == null) {
                copy.memory = new MemoryBudget(memoryBytes, clock);
            }
            if (copy.node == null) {
                copy.node = new NoNode(Objects.requireNonNull(network));
            }
            return copy;
        });
    }

    /**
     * Checks the settings that need no network access.
     *
     * @param chain the chain to mine, or null while it is unknown
     * @throws ConfigurationException listing every invalid setting
     */
    private void validate(@Nullable Network chain) {
        ConfigChecks checks = new ConfigChecks("");
        checks.addAll(MinimumVersion.problems(PoolSetup.class, MinimumVersion.ENGINE));
        if (upstreams.usesOwnNodes()) {
            checks.require(node != null, "node", "is missing", "Pass a CoinNode to node(...)");
        } else {
            checks.require(
                    node != null || network != null,
                    "network",
                    "is missing, and there is no node to detect it",
                    "Pass the upstreams' chain to network(...)");
        }
        checks.range(
                "memoryBudget",
                memoryBytes,
                MemoryBudget.MIN_BYTES,
                Runtime.getRuntime().maxMemory());
        checks.require(!frontEnds.isEmpty(), "frontEnd", "is missing", "Add a StratumServer or another front end");
        boolean hasWallet = wallet != null || walletOpener != null;
        List<ConfigProblem> configProblems = config.problems(
                chain, hasWallet, merged.stream().map(MergedCoins::config).toList());
        // The main pool has decided whether a regional server needs an address.
        checks.addAll(upstreams.applicable(configProblems, config.payoutAddress()).stream()
                .filter(problem -> mainPool == null || !problem.key().equals("payoutAddress"))
                .toList());
        if (chain != null) {
            checks.addAll(problemsByChain.apply(chain));
        }
        checks.require(
                config.payout() == null || splits.equals(NO_SPLITS),
                "coinbaseSplits",
                "cannot be combined with payout, which divides the whole reward itself",
                "Remove one of the two");
        checkRegions(checks, chain);
        checks.addAll(upstreams.problems(chain, config.payout() != null));
        boolean hasNode = node != null && !(node instanceof NoNode);
        checks.addAll(upstreams.earningsProblems(config.payout(), config.payoutAddress(), hasNode, hasWallet));
        if (hasWallet) {
            checks.addAll(payments.problems());
        }
        merged.forEach(coin -> checks.addAll(coin.payments().problems()));
        if (floor().compareTo(maxDifficulty) > 0) {
            checks.add("difficultyBounds", "minimum " + floor() + " is above maximum " + maxDifficulty, "Swap them");
        }
        if (firmware != null) {
            FirmwareTable.problems(firmware)
                    .forEach(p -> checks.add("firmware", p.key() + ": " + p.problem(), p.remedy()));
        }
        checks.throwIfAny();
    }

    /**
     * Validates the settings against the node's chain and opens the wallet. Called before anything is written.
     *
     * @throws ConfigurationException listing every invalid setting
     */
    void resolveFor(Network chain) {
        CoinFamilies.of(chain).ifPresent(this::adaptTo);
        payments = (paymentsByChain == null ? payments : paymentsByChain.apply(chain)).forChain(chain);
        validate(chain);
        SetupWarnings.log(config, upstreams, merged, chain);
        if (!upstreams.isEmpty()) {
            extranonce = upstreams.layout();
        }
        if (authenticatorByChain != null) {
            authenticator = authenticatorByChain.apply(chain);
        }
        if (wallet == null && walletOpener != null) {
            wallet = walletOpener.apply(chain);
        }
    }

    /** Returns the main pool's settings if this is a regional server. */
    Optional<SharedSettings> shared() {
        return Optional.ofNullable(mainPool).map(MainPoolLink::settings);
    }

    private void adopt(SharedSettings shared) {
        config = shared.applyTo(config);
        minerPassword = shared.login().password();
        List<MergedCoin> mined = new ArrayList<>();
        for (MergedCoin coin : merged) {
            String address = shared.mergedAddresses().get(coin.chain().name());
            if (address == null) {
                MergedCoins.close(coin);
            } else {
                mined.add(MergedCoin.of(coin.chain(), coin.node(), address));
            }
        }
        merged = List.copyOf(mined);
    }

    private void checkRegions(ConfigChecks checks, @Nullable Network chain) {
        if (regions != null) {
            checks.addAll(MainConfig.problemsOf(config, upstreams.usesOwnNodes()));
            checks.require(mainPool == null, "regions", "is set in a regional server", "Set it on the main pool only");
            checks.require(
                    journal.bootFormat() >= BootRecord.FORMAT_REGIONS,
                    "regions",
                    "is not supported by every cluster node yet",
                    "Upgrade and start every node before you add it");
        }
        if (mainPool != null) {
            checks.require(
                    upstreams.isEmpty(),
                    "upstreams",
                    "is set in a regional server, which mines on its own nodes only",
                    "Remove it");
            if (chain != null) {
                checks.addAll(mainPool.settings()
                        .problemsOf(
                                chain, algorithm(chain).name(), authenticator != null || authenticatorByChain != null));
            }
        }
    }

    /** Returns whether shares earn something for their miners, here or in the main pool. */
    private boolean hasScheme() {
        return shared().map(main -> main.payout().hasScheme()).orElse(config.payout() != null);
    }

    /** Returns the configured proof of work or, by default, the chain's. */
    ProofOfWork algorithm(Network chain) {
        ProofOfWork algorithm = config.algorithm();
        return algorithm == null ? ProofOfWorks.of(chain) : ProofOfWorks.on(chain, algorithm);
    }

    /** Returns the minimum share difficulty. */
    Difficulty floor() {
        return minDifficulty == null ? vardiff.floorDifficulty() : minDifficulty;
    }

    /** Describes the primary coin. */
    MinedCoin primaryCoin(Network chain) {
        int maturity = Objects.requireNonNullElse(
                config.maturity(), FamilyTraits.of(chain).walletMaturity());
        ChainView view = Objects.requireNonNull(node).chain();
        return new MinedCoin(
                chain,
                MinedCoin.Label.NONE,
                view,
                maturity,
                config.payout(),
                authenticator == null,
                wallet,
                payments,
                config.keepsRewards(),
                config.manualPayments(),
                config.payoutAddress());
    }

    /** Describes a merge-mined coin. */
    MinedCoin mergedCoin(MergedCoin coin) {
        return MergedCoins.minedCoin(coin, config, authenticator == null);
    }

    /** Builds the chain of checks that decides who may log in, and adds their health check if they have one. */
    MinerAuthenticator authenticator(
            Network chain,
            AccountDirectory accounts,
            ErrorHandler errors,
            Consumer<Supplier<@Nullable ComponentHealth>> healthChecks) {
        MinerAuthenticator primary = primaryAuthenticator(chain, accounts, healthChecks);
        Map<String, Network> chains = new LinkedHashMap<>();
        merged.forEach(coin -> chains.put(coin.ticker(), coin.chain()));
        shared().ifPresent(main -> main.mergedChains()
                .forEach(coin -> chains.putIfAbsent(coin.rules().ticker(), coin)));
        boolean isCustom = authenticator != null; // an application's authenticator may parse the password itself
        MinerAuthenticator all =
                isCustom && chains.isEmpty() ? primary : new MergedAuthenticator(primary, chains, !isCustom, accounts);
        MinerAuthenticator checked =
                new HostAuthenticator(hasScheme() ? new OwnAccounts(all, upstreams.earningsAccounts()) : all, errors);
        return minerPassword == null ? checked : minerPassword.protect(checked);
    }

    /** Returns the check that finds a login's account on the primary chain. */
    private MinerAuthenticator primaryAuthenticator(
            Network chain, AccountDirectory accounts, Consumer<Supplier<@Nullable ComponentHealth>> healthChecks) {
        Logins logins = config.accounts().logins();
        if (authenticator != null) {
            return new RegisteredOwners(authenticator, accounts, logins);
        }
        if (logins.acceptsNames()) {
            return new NameAuthenticator(accounts, chain, logins);
        }
        if (!hasScheme()) {
            return new RegisteredOwners(MinerAuthenticator.everybody(), accounts, logins);
        }
        AddressOnlyLogins addresses = new AddressOnlyLogins(new AddressAuthenticator(chain), accounts, clock);
        healthChecks.accept(addresses::health);
        return addresses;
    }

    /** Returns the output script of the pool's own address. */
    byte[] payoutScript(Network chain) {
        return Address.parse(Objects.requireNonNull(config.payoutAddress()), chain)
                .script();
    }

    /** Returns the directory in which found blocks are saved; null if they are not. */
    @Nullable
    Path blockDirectory() {
        return dataDirectory == null ? null : dataDirectory.resolve("blocks");
    }

    /** Returns the directory in which AuxPoW proofs are saved until submitted; null if they are not. */
    @Nullable
    Path mergedDirectory() {
        return dataDirectory == null ? null : dataDirectory.resolve("merged");
    }

    /**
     * Closes every adapter that the pool owns, dependants first. Some may be closed already; closing is idempotent.
     */
    void closeAdapters() {
        frontEnds.forEach(SafeClose::close);
        SafeClose.closeWithTimeout(sessionStore);
        SafeClose.closeWithTimeout(guardStore);
        SafeClose.close(relay);
        SafeClose.close(mainPool);
        SafeClose.close(node);
        upstreams.sources().forEach(source -> SafeClose.close(source.pool()));
        merged.forEach(MergedCoins::close);
        SafeClose.closeWithTimeout(store);
        SafeClose.close(wallet instanceof AutoCloseable closeable ? closeable : null);
        SafeClose.closeWithTimeout(ledgerStore);
        SafeClose.close(journal);
        SafeClose.close(registration);
    }

    /** Returns the budget of a pool's own copy. */
    public MemoryBudget memory() {
        return Objects.requireNonNull(memory);
    }

    private PoolSetup copy() {
        try {
            PoolSetup copy = (PoolSetup) clone();
            copy.frontEnds = List.copyOf(frontEnds);
            copy.listeners = List.copyOf(listeners);
            copy.merged = List.copyOf(merged);
            copy.sharedLedgerStore = ledgerStore == null ? null : new HostLedgerStore(ledgerStore);
            return copy;
        } catch (CloneNotSupportedException e) {
            throw new AssertionError(e);
        }
    }

    private void adaptTo(CoinFamily family) {
        Chains.add(family.networks());
        if (vardiff.equals(DEFAULT_VARDIFF)) {
            vardiff = new PoissonVardiff(family.vardiff());
        }
    }
}
