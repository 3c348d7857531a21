package io.otedama;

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
import io.otedama.host.HostAuthenticator;
import io.otedama.host.LoggedErrors;
import io.otedama.host.OwnAccounts;
import io.otedama.internal.ConfigChecks;
import io.otedama.internal.SafeClose;
import io.otedama.job.ExtranonceLayout;
import io.otedama.job.FollowerConfig;
import io.otedama.metrics.InMemoryMetrics;
import io.otedama.payment.PaymentPolicy;
import io.otedama.payout.PayoutScheme;
import io.otedama.payout.PayoutSchemes;
import io.otedama.pow.ProofOfWork;
import io.otedama.pow.ProofOfWorks;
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
import io.otedama.spi.ChainView;
import io.otedama.spi.CoinNode;
import io.otedama.spi.CoinbaseSplitSource;
import io.otedama.spi.CoinbaseSplitSource.CoinbaseSplit;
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
import io.otedama.upstream.NoNode;
import io.otedama.upstream.WorkSources;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The components and settings collected by {@link PoolBuilder}. Each pool gets a private copy. */
class PoolSetup implements Cloneable {
    private static final VardiffPolicy DEFAULT_VARDIFF = new PoissonVardiff(VardiffConfig.defaults());

    PoolConfig config = PoolConfig.defaults();

    @Nullable
    CoinNode node;

    @Nullable
    Network network;

    @Nullable
    Path dataDirectory;

    @Nullable
    QueryStore store;

    @Nullable
    SessionStore sessionStore;

    @Nullable
    GuardStore guardStore;

    @Nullable
    LedgerStore ledgerStore;

    SnapshotPolicy snapshots = SnapshotPolicy.DEFAULT;

    @Nullable
    Wallet wallet;

    /** Opens {@link #wallet} for the node's chain. */
    @Nullable
    Function<Network, Wallet> walletOpener;

    @Nullable
    BlockRelay relay;

    @Nullable
    Path firmware;

    PaymentPolicy payments = PaymentPolicy.defaults();

    /** Gives {@link #payments} for the node's chain. */
    @Nullable
    Function<Network, PaymentPolicy> paymentsOn;

    List<FrontEnd> frontEnds = new ArrayList<>();
    List<PoolListener> listeners = new ArrayList<>();
    List<PayoutScheme> schemes = new ArrayList<>();

    /** Keeps {@link #schemes} available by name from {@code build()} until the pool has ended. */
    PayoutSchemes.@Nullable Registration registration;

    List<MergedCoin> merged = new ArrayList<>();

    VardiffPolicy vardiff = DEFAULT_VARDIFF;

    @Nullable
    Difficulty minDifficulty;

    Difficulty maxDifficulty = Difficulty.MAX;

    ExtranonceLayout extranonce = ExtranonceLayout.DEFAULT;

    FollowerConfig follower = FollowerConfig.DEFAULT;
    WorkSources upstreams = WorkSources.NONE;
    ShareJournal journal = new InMemoryJournal();
    MetricsSink metrics = new InMemoryMetrics();

    @Nullable
    MinerAuthenticator authenticator;

    /** Gives {@link #authenticator} for the node's chain. */
    @Nullable
    Function<Network, MinerAuthenticator> authenticatorOn;

    @Nullable
    MinerPassword minerPassword;

    CoinbaseSplitSource splits = (value, clientClass, budget) -> CoinbaseSplit.POOL_ONLY;
    DetectionConfig detection = DetectionConfig.DEFAULT;
    PoolClock clock = PoolClock.system();
    ErrorHandler errorHandler = new LoggedErrors();

    /**
     * @param chain that is mined, null while it is not known
     * @throws ConfigurationException with every mistake
     */
    final void requireGood(@Nullable Network chain) {
        ConfigChecks checks = new ConfigChecks("");
        if (upstreams.usesOwnNodes()) {
            checks.require(node != null, "node", "is missing", "Pass a CoinNode to node(...)");
        } else {
            checks.require(
                    node != null || network != null,
                    "network",
                    "is missing, and there is no node to detect it",
                    "Pass the upstreams' chain to network(...)");
        }
        checks.require(!frontEnds.isEmpty(), "frontEnd", "is missing", "Add a StratumServer or another front end");
        boolean paying = wallet != null || walletOpener != null;
        List<ConfigProblem> ofConfig = config.problems(
                chain, paying, merged.stream().map(MergedCoin::config).toList());
        checks.addAll(upstreams.applicable(ofConfig, config.payoutAddress()));
        checks.addAll(upstreams.problems(chain, config.payout() != null));
        boolean hasNode = node != null && !(node instanceof NoNode);
        checks.addAll(upstreams.earningsProblems(config.payout(), config.payoutAddress(), hasNode, paying));
        if (paying) {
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
     * @throws ConfigurationException with every mistake
     */
    final void beginOn(Network chain) {
        CoinFamilies.of(chain).ifPresent(this::adaptTo);
        payments = (paymentsOn == null ? payments : paymentsOn.apply(chain)).forChain(chain);
        requireGood(chain);
        SetupWarnings.log(this, chain);
        if (!upstreams.isEmpty()) {
            extranonce = upstreams.layout();
        }
        if (authenticatorOn != null) {
            authenticator = authenticatorOn.apply(chain);
        }
        if (wallet == null && walletOpener != null) {
            wallet = walletOpener.apply(chain);
        }
    }

    /** What is mined on that chain. */
    ProofOfWork algorithm(Network chain) {
        ProofOfWork algorithm = config.algorithm();
        return algorithm == null ? ProofOfWorks.of(chain) : ProofOfWorks.on(chain, algorithm);
    }

    /** The least share difficulty in force. */
    Difficulty floor() {
        return minDifficulty == null ? vardiff.floorDifficulty() : minDifficulty;
    }

    /**
     * Describes the primary coin. Wallets derived from Bitcoin Core spend a reward one confirmation later than consensus
     * allows; a coin family states the number that its wallets use.
     */
    final MinedCoin ownCoin(Network chain) {
        int walletDelay = chain.rules().family() == null ? 1 : 0;
        int maturity =
                Objects.requireNonNullElse(config.maturity(), chain.rules().coinbaseMaturity() + walletDelay);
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
                config.manualPayments());
    }

    /** Who may mine on this chain. */
    final MinerAuthenticator authenticator(Network chain, ErrorHandler errors) {
        MinerAuthenticator own = authenticator;
        if (own == null) {
            own = config.payout() == null ? MinerAuthenticator.everybody() : new AddressAuthenticator(chain);
        }
        Map<String, Network> chains = new LinkedHashMap<>();
        merged.forEach(coin -> chains.put(coin.ticker(), coin.chain()));
        boolean ofHost = authenticator != null; // which may read passwords itself
        MinerAuthenticator all = ofHost && chains.isEmpty() ? own : new MergedAuthenticator(own, chains, !ofHost);
        MinerAuthenticator checked = new HostAuthenticator(
                config.payout() == null ? all : new OwnAccounts(all, upstreams.earningsAccounts()), errors);
        return minerPassword == null ? checked : minerPassword.protect(checked);
    }

    /** What the coinbase pays to the pool itself. */
    final byte[] payoutScript(Network chain) {
        return Address.parse(Objects.requireNonNull(config.payoutAddress()), chain)
                .script();
    }

    /** Where found blocks are kept, if anywhere. */
    final @Nullable Path blockDirectory() {
        return dataDirectory == null ? null : dataDirectory.resolve("blocks");
    }

    /** Where proofs for merged chains are kept while they are on their way, if anywhere. */
    final @Nullable Path mergedDirectory() {
        return dataDirectory == null ? null : dataDirectory.resolve("merged");
    }

    /**
     * Closes every component that the pool owns, dependants first. Some may be closed already; closing is idempotent.
     */
    final void closeParts() {
        frontEnds.forEach(SafeClose::close);
        SafeClose.closeInTime(sessionStore);
        SafeClose.closeInTime(guardStore);
        SafeClose.close(relay);
        SafeClose.close(node);
        upstreams.sources().forEach(source -> SafeClose.close(source.pool()));
        merged.forEach(MergedCoin::close);
        SafeClose.closeInTime(store);
        SafeClose.close(wallet instanceof AutoCloseable closeable ? closeable : null);
        SafeClose.closeInTime(ledgerStore);
        SafeClose.close(journal);
        SafeClose.close(registration);
    }

    /** Returns a copy that later changes to the builder do not affect. */
    final PoolSetup copy() {
        try {
            PoolSetup copy = (PoolSetup) clone();
            copy.frontEnds = List.copyOf(frontEnds);
            copy.listeners = List.copyOf(listeners);
            copy.merged = List.copyOf(merged);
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
