package io.otedama;

import io.otedama.chain.Difficulty;
import io.otedama.chain.Network;
import io.otedama.error.ConfigurationException;
import io.otedama.error.ErrorHandler;
import io.otedama.event.PoolListener;
import io.otedama.job.ExtranonceLayout;
import io.otedama.job.FollowerConfig;
import io.otedama.payment.PaymentPolicy;
import io.otedama.payout.PayoutTerms;
import io.otedama.pipeline.PipelineConfig;
import io.otedama.pow.ProofOfWork;
import io.otedama.security.GuardConfig;
import io.otedama.security.MinerPassword;
import io.otedama.security.detect.DetectionConfig;
import io.otedama.session.FrontEnd;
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
import io.otedama.spi.PoolClock;
import io.otedama.spi.QueryStore;
import io.otedama.spi.SessionStore;
import io.otedama.spi.ShareJournal;
import io.otedama.spi.Wallet;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Settings of a pool. Needed: a node, a payout address, a front end. {@link #build()} checks everything that can be checked
 * without the network and lists all mistakes at once; the pool owns what it is given and closes it. A builder makes one pool.
 * A setter that has no use for null refuses it at once, by its own name.
 */
public final class PoolBuilder extends PoolSetup {
    /** Workers known at one time unless said otherwise. */
    public static final int DEFAULT_MAX_WORKERS = 1 << 20;

    private boolean built;

    PoolBuilder() {}

    /** All plain values at once, in place of those that were set before. */
    public PoolBuilder config(PoolConfig values) {
        config = Objects.requireNonNull(values, "config");
        return this;
    }

    private PoolBuilder set(Consumer<PoolConfig.Draft> change) {
        return config(config.with(change));
    }

    /** Where work comes from and blocks go to. Required. */
    public PoolBuilder node(CoinNode coinNode) {
        node = coinNode;
        return this;
    }

    /** The address of the pool's own coinbase output. Required. */
    public PoolBuilder payoutAddress(String address) {
        return set(draft -> draft.payoutAddress = address);
    }

    /** A protocol server for miners; several are possible, at least one is required. */
    public PoolBuilder frontEnd(FrontEnd server) {
        frontEnds.add(Objects.requireNonNull(server, "frontEnd"));
        return this;
    }

    /** Default: recognised at the node. */
    public PoolBuilder network(Network n) {
        network = n;
        return this;
    }

    /** Default: the network's. */
    public PoolBuilder algorithm(ProofOfWork proofOfWork) {
        return set(draft -> draft.algorithm = proofOfWork);
    }

    /** Directory for raw blocks; default: none are kept. */
    public PoolBuilder dataDirectory(Path directory) {
        dataDirectory = directory;
        return this;
    }

    /** ASCII text in every coinbase; default {@code /Otedama/}. */
    public PoolBuilder coinbaseTag(String tag) {
        return set(draft -> draft.coinbaseTag = tag);
    }

    /** How difficulty follows a miner; default: the Poisson policy at one share in 5 s. */
    public PoolBuilder vardiff(VardiffPolicy policy) {
        vardiff = Objects.requireNonNull(policy, "vardiff");
        return this;
    }

    /** One that no shares change. Miners may still ask for another; with {@code difficultyBounds(d, d)} it is the same for all. */
    public PoolBuilder fixedDifficulty(Difficulty difficulty) {
        return vardiff(new StaticVardiff(Objects.requireNonNull(difficulty, "fixedDifficulty")));
    }

    /** Bounds of share difficulty, below the network's in any case. Default: from a 1,024th of the policy's start upwards. */
    public PoolBuilder difficultyBounds(Difficulty min, Difficulty max) {
        minDifficulty = min;
        maxDifficulty = Objects.requireNonNull(max, "difficultyBounds");
        return this;
    }

    /** Version bits that miners may roll; default {@code 1fffe000} (BIP 320). */
    public PoolBuilder versionMask(int mask) {
        return set(draft -> draft.versionMask = mask);
    }

    /** File of rows that go before the built-in ones of {@link io.otedama.spi.FirmwareTable}; default: none. */
    public PoolBuilder firmware(Path rows) {
        firmware = rows;
        return this;
    }

    public PoolBuilder extranonce(ExtranonceLayout layout) {
        extranonce = Objects.requireNonNull(layout, "extranonce");
        return this;
    }

    /** Default: by the number of cores. */
    public PoolBuilder pipeline(PipelineConfig config) {
        return set(draft -> draft.pipeline = config);
    }

    public PoolBuilder follower(FollowerConfig config) {
        follower = Objects.requireNonNull(config, "follower");
        return this;
    }

    /** Default: in memory. */
    public PoolBuilder journal(ShareJournal shareJournal) {
        journal = Objects.requireNonNull(shareJournal, "journal");
        return this;
    }

    /** A copy of the journal for queries, kept up by a {@link StoreProjector}; an empty one needs the journal's first record. Default: none. */
    public PoolBuilder store(QueryStore queryStore) {
        store = queryStore;
        return this;
    }

    /** Gives workers their difficulty and counts back after a restart; default: only what the journal tells. */
    public PoolBuilder sessionStore(SessionStore store) {
        sessionStore = store;
        return this;
    }

    /**
     * Keeps verified snapshots of the books, so that a start reads only what came after; the journal may then drop what no start needs,
     * if its own policy says so and there is no {@link #store}. Default: every start reads all of it. The pool owns the ledger store.
     */
    public PoolBuilder ledgerStore(LedgerStore store) {
        ledgerStore = store;
        return this;
    }

    /** Limits, points and lists of the guard; default: {@link GuardConfig#defaults}. */
    public PoolBuilder guard(GuardConfig config) {
        return set(draft -> draft.guard = config);
    }

    /** Keeps bans and what led to them over a restart. The pool owns it. Default: a restart forgets them. */
    public PoolBuilder guardStore(GuardStore store) {
        guardStore = store;
        return this;
    }

    /** When snapshots are taken; default: every million records, at least hourly, and at a clean close. */
    public PoolBuilder snapshots(SnapshotPolicy policy) {
        snapshots = Objects.requireNonNull(policy, "snapshots");
        return this;
    }

    /** Hears of every number too; {@link Pool#snapshot()} shows them with or without it. Default: nobody else does. */
    public PoolBuilder metrics(MetricsSink sink) {
        metrics = Objects.requireNonNull(sink, "metrics");
        return this;
    }

    /** How rewards are shared out; user names are then addresses, unless an {@link #authenticator} says otherwise. Default: not. */
    public PoolBuilder payout(PayoutTerms terms) {
        return set(draft -> draft.payout = terms);
    }

    /** Pays accounts whose names are addresses what they are owed, from this wallet. Default: nobody does. The pool owns the wallet. */
    public PoolBuilder payments(Wallet payer, PaymentPolicy policy) {
        wallet = payer;
        walletOpener = null;
        payments = payer == null ? payments : Objects.requireNonNull(policy, "payments");
        paymentsOn = null;
        return this;
    }

    /** As {@link #payments}, of a wallet that is opened once the node has said on which chain it is. */
    public PoolBuilder paymentsFrom(Function<Network, Wallet> payer, PaymentPolicy policy) {
        wallet = null;
        walletOpener = payer;
        payments = payer == null ? payments : Objects.requireNonNull(policy, "paymentsFrom");
        paymentsOn = null;
        return this;
    }

    /** As {@link #paymentsFrom}, by a policy that depends on the chain, such as {@code PaymentPolicy::defaults}. */
    public PoolBuilder paymentsByChain(Function<Network, Wallet> payer, Function<Network, PaymentPolicy> policy) {
        paymentsFrom(payer, PaymentPolicy.defaults());
        paymentsOn = Objects.requireNonNull(policy, "paymentsByChain");
        return this;
    }

    /** A coin to be mined along with the node's; several are possible. The pool owns its node and wallet. Default: none. */
    public PoolBuilder merge(MergedCoin coin) {
        merged.add(Objects.requireNonNull(coin, "merge"));
        return this;
    }

    /** Other pools that hear of found blocks and bring theirs. The pool owns it. Default: none. */
    public PoolBuilder relay(BlockRelay others) {
        relay = others;
        return this;
    }

    /** Name by which the journal knows its pool; a journal of another name is refused. Default {@code otedama}. */
    public PoolBuilder name(String poolName) {
        return set(draft -> draft.name = poolName);
    }

    /** Default: everybody may mine; with {@link #payout} terms, who names an address. */
    public PoolBuilder authenticator(MinerAuthenticator minerAuthenticator) {
        authenticator = minerAuthenticator;
        authenticatorOn = null;
        return this;
    }

    /** As {@link #authenticator}, of one that is made once the node has said on which chain it is. */
    public PoolBuilder authenticatorByChain(Function<Network, MinerAuthenticator> maker) {
        authenticatorOn = Objects.requireNonNull(maker, "authenticatorByChain");
        return this;
    }

    /** Makes the pool private: a login must carry this password before the {@link #authenticator} sees it. Default: no password. */
    public PoolBuilder minerPassword(MinerPassword password) {
        minerPassword = Objects.requireNonNull(password, "minerPassword");
        return this;
    }

    /** Whom the coinbase pays beside the pool; default: nobody. */
    public PoolBuilder coinbaseSplits(CoinbaseSplitSource source) {
        splits = Objects.requireNonNull(source, "coinbaseSplits");
        return this;
    }

    public PoolBuilder listener(PoolListener listener) {
        listeners.add(Objects.requireNonNull(listener, "listener"));
        return this;
    }

    /** Default: logs. */
    public PoolBuilder errorHandler(ErrorHandler handler) {
        errorHandler = Objects.requireNonNull(handler, "errorHandler");
        return this;
    }

    public PoolBuilder clock(PoolClock poolClock) {
        clock = Objects.requireNonNull(poolClock, "clock");
        return this;
    }

    /** How long {@link Pool#start()} waits for the first template once a node does not say that it is starting; default 60 s. */
    public PoolBuilder startTimeout(Duration timeout) {
        return set(draft -> draft.startTimeout = timeout);
    }

    /** Without valid work for so long the front ends are closed until there is some; default 5 minutes, {@link Duration#ZERO}: never. */
    public PoolBuilder workTimeout(Duration timeout) {
        return set(draft -> draft.workTimeout = timeout);
    }

    /** Worker names known at one time; default {@value #DEFAULT_MAX_WORKERS}. */
    public PoolBuilder maxWorkers(int workers) {
        return set(draft -> draft.maxWorkers = workers);
    }

    /** What attack detection looks for; default: everything. Alarms are events; they ban nobody. */
    public PoolBuilder detection(DetectionConfig config) {
        detection = Objects.requireNonNull(config, "detection");
        return this;
    }

    /** Confirmations from which a found block counts as mature; default: one more than the chain asks for, on Bitcoin 101. */
    public PoolBuilder maturity(int confirmations) {
        return set(draft -> draft.maturity = confirmations);
    }

    /**
     * Checks the settings and gives the pool a copy of them. After an exception they may be mended and built again.
     *
     * @throws ConfigurationException with every mistake
     * @throws IllegalStateException when this builder has built its pool: node, journal and front ends belong to that one
     */
    public Pool build() {
        if (built) {
            throw new IllegalStateException("this builder has built its pool: begin another one with Pool.builder()");
        }
        PoolSetup settings = copy();
        settings.requireGood(network);
        built = true;
        return new Pool(settings);
    }
}
