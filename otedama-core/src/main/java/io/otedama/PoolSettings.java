package io.otedama;

import io.otedama.chain.Address;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Network;
import io.otedama.error.AddressException;
import io.otedama.error.ConfigurationException;
import io.otedama.error.ErrorHandler;
import io.otedama.event.PoolListener;
import io.otedama.host.HostAuthenticator;
import io.otedama.host.LoggedErrors;
import io.otedama.host.OwnAccounts;
import io.otedama.internal.SafeClose;
import io.otedama.job.ExtranonceLayout;
import io.otedama.job.FollowerConfig;
import io.otedama.metrics.InMemoryMetrics;
import io.otedama.payment.PaymentPolicy;
import io.otedama.payout.PayoutTerms;
import io.otedama.pipeline.PipelineConfig;
import io.otedama.pow.ProofOfWork;
import io.otedama.pow.ProofOfWorks;
import io.otedama.security.AddressAuthenticator;
import io.otedama.security.GuardConfig;
import io.otedama.security.detect.DetectionConfig;
import io.otedama.session.FrontEnd;
import io.otedama.session.PoissonVardiff;
import io.otedama.session.SessionTerms;
import io.otedama.session.VardiffConfig;
import io.otedama.session.VardiffPolicy;
import io.otedama.snapshot.SnapshotPolicy;
import io.otedama.spi.BlockRelay;
import io.otedama.spi.CoinNode;
import io.otedama.spi.CoinbaseSplitSource;
import io.otedama.spi.CoinbaseSplitSource.CoinbaseSplit;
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
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** What a pool was told; {@link PoolBuilder} is how. A pool has a copy, which nobody changes. */
class PoolSettings implements Cloneable {
    @Nullable
    CoinNode node;

    @Nullable
    Network network;

    @Nullable
    ProofOfWork algorithm;

    @Nullable
    String payoutAddress;

    @Nullable
    Path dataDirectory;

    @Nullable
    PayoutTerms payout;

    @Nullable
    QueryStore store;

    @Nullable
    SessionStore sessionStore;

    @Nullable
    GuardStore guardStore;

    GuardConfig guard = GuardConfig.defaults();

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

    String name = "otedama";

    List<FrontEnd> frontEnds = new ArrayList<>();
    List<PoolListener> listeners = new ArrayList<>();
    List<MergedCoin> merged = new ArrayList<>();
    String coinbaseTag = "/Otedama/";
    VardiffPolicy vardiff = new PoissonVardiff(VardiffConfig.defaults());

    @Nullable
    Difficulty minDifficulty;

    Difficulty maxDifficulty = Difficulty.MAX;
    int versionMask = SessionTerms.BIP320_MASK;
    ExtranonceLayout extranonce = ExtranonceLayout.DEFAULT;
    PipelineConfig pipeline = PipelineConfig.forCores(Runtime.getRuntime().availableProcessors());
    FollowerConfig follower = FollowerConfig.DEFAULT;
    ShareJournal journal = new InMemoryJournal();
    MetricsSink metrics = new InMemoryMetrics();

    @Nullable
    MinerAuthenticator authenticator;

    CoinbaseSplitSource splits = (value, clientClass, budget) -> CoinbaseSplit.POOL_ONLY;
    DetectionConfig detection = DetectionConfig.DEFAULT;
    PoolClock clock = PoolClock.system();
    ErrorHandler errorHandler = new LoggedErrors();
    Duration startTimeout = Duration.ofSeconds(60);
    Duration workTimeout = Duration.ofMinutes(5);
    int maxWorkers = PoolBuilder.DEFAULT_MAX_WORKERS;

    @Nullable
    Integer maturity;

    /** True when somebody pays miners. */
    final boolean isPaying() {
        return wallet != null || walletOpener != null;
    }

    final void openWallet(Network chain) {
        if (wallet == null && walletOpener != null) {
            wallet = walletOpener.apply(chain);
        }
        if (paymentsOn != null) {
            payments = paymentsOn.apply(chain);
        }
    }

    /** What is mined on that chain. */
    ProofOfWork algorithm(Network chain) {
        return algorithm == null ? ProofOfWorks.of(chain) : ProofOfWorks.on(chain, algorithm);
    }

    /** The least share difficulty in force. */
    Difficulty floor() {
        return minDifficulty == null ? vardiff.floorDifficulty() : minDifficulty;
    }

    /** Confirmations from which a coinbase can be spent, as wallets count: one more than the chain's rule asks for. */
    final int maturity(Network chain) {
        return maturity == null ? chain.rules().coinbaseMaturity() + 1 : maturity;
    }

    /** Who may mine on this chain. */
    final MinerAuthenticator authenticator(Network chain, ErrorHandler errors) {
        MinerAuthenticator own = authenticator;
        if (own == null) {
            own = payout == null ? MinerAuthenticator.everybody() : new AddressAuthenticator(chain);
        }
        MinerAuthenticator all = MergedRules.authenticator(own, merged, authenticator != null);
        return new HostAuthenticator(payout == null ? all : new OwnAccounts(all), errors);
    }

    /** What the coinbase pays to the pool itself. */
    final byte[] payoutScript(Network chain) {
        String address = Objects.requireNonNull(payoutAddress);
        try {
            return Address.parse(address, chain).script();
        } catch (AddressException e) {
            throw new ConfigurationException(
                    "payoutAddress", String.valueOf(e.getMessage()), "Give an address of " + chain.name());
        }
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
     * Closes everything that the pool was given and owns, in an order in which no part misses one that went before. Whoever
     * runs the pool may have closed some of it already: closing again is harmless by the contract of each.
     */
    final void closeParts() {
        frontEnds.forEach(SafeClose::close);
        SafeClose.closeInTime(sessionStore);
        SafeClose.closeInTime(guardStore);
        SafeClose.close(relay);
        SafeClose.close(node);
        merged.forEach(MergedCoin::close);
        SafeClose.closeInTime(store);
        SafeClose.close(wallet instanceof AutoCloseable closeable ? closeable : null);
        SafeClose.closeInTime(ledgerStore);
        SafeClose.close(journal);
    }

    /** These settings as they are now, out of reach of later changes. */
    final PoolSettings copy() {
        try {
            PoolSettings copy = (PoolSettings) clone();
            copy.frontEnds = List.copyOf(frontEnds);
            copy.listeners = List.copyOf(listeners);
            copy.merged = List.copyOf(merged);
            return copy;
        } catch (CloneNotSupportedException e) {
            throw new AssertionError(e);
        }
    }
}
