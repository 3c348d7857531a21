package io.otedama.engine;

import io.otedama.BlockForecast;
import io.otedama.BlockForecast.Portion;
import io.otedama.CoinOutlook;
import io.otedama.CoinOutlook.BlockValue;
import io.otedama.account.RegisteredAccount;
import io.otedama.accounting.Accounting;
import io.otedama.accounting.Customers;
import io.otedama.accounting.PendingWeights;
import io.otedama.accounting.RecentFees;
import io.otedama.accounting.RestoreHistory;
import io.otedama.accounting.UnsettledWork;
import io.otedama.activity.ActivityLog;
import io.otedama.coin.CoinAccounting;
import io.otedama.coin.CoinAccounting.NextBlock;
import io.otedama.coin.MinedCoin;
import io.otedama.coin.OfflineReplay;
import io.otedama.funds.SurplusSource;
import io.otedama.history.StoreFollower;
import io.otedama.internal.BackgroundPause;
import io.otedama.internal.SafeClose;
import io.otedama.ledger.HistoryGap;
import io.otedama.operator.AccountScope;
import io.otedama.operator.CoinLedger;
import io.otedama.operator.OperatorLedger;
import io.otedama.payment.PaymentPolicy;
import io.otedama.payment.PayoutRun;
import io.otedama.payout.PayoutTerms;
import io.otedama.payout.WindowLength;
import io.otedama.pipeline.SharePipeline;
import io.otedama.spi.PoolClock;
import io.otedama.spi.PoolQuery;
import io.otedama.spi.QueryStore;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongBinaryOperator;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** One coin of a running pool: its accounting, its query store, and the estimates that miners see. Thread-safe. */
public final class RunningCoin {
    private final CoinAccounting accounting;
    private final OperatorLedger operatorLedger;
    private final LedgerChanges changes;
    private final RestoreWatch restoreWatch;
    private final boolean bearsRisk;
    private final LongBinaryOperator paidFees;
    private final @Nullable WindowLength window;

    /** Null until the pool issues jobs, and for a merge-mined coin. */
    private volatile @Nullable RecentFees recentFees;

    /** Null until the pool has started, and for a coin without a query store. */
    private volatile @Nullable Projection projection;

    private record Projection(QueryStore store, StoreFollower follower) {}

    RunningCoin(
            CoinAccounting accounting,
            RestoreHistory restores,
            PoolClock clock,
            Supplier<AccountScope> accounts,
            ActivityLog activity,
            LedgerChanges changes) {
        this.changes = changes;
        this.accounting = accounting;
        PayoutTerms terms = accounting.coin().terms();
        this.bearsRisk = terms != null && terms.bearsRisk();
        this.paidFees = terms == null ? (subsidy, fees) -> fees : terms.paidFees();
        this.window = terms == null ? null : terms.windowLength();
        OfflineReplay replay = new OfflineReplay(
                accounting.history().journal(), accounting.history().snapshots());
        this.operatorLedger = new OperatorLedger(
                new CoinLedger(
                        accounting.coin().chain(),
                        accounting.gate(),
                        replay,
                        clock,
                        accounting.payouts(),
                        accounts,
                        accounting.schemeUpdates(),
                        accounting.fundsAudit(),
                        Objects.requireNonNullElse(accounting.fundsAudit(), SurplusSource.NO_WALLET),
                        accounting.coin().view(),
                        accounting.holds()),
                activity);
        Optional.ofNullable(accounting.payouts()).ifPresent(payouts -> payouts.recordTo(activity));
        this.restoreWatch = new RestoreWatch(accounting, restores, operatorLedger);
    }

    public CoinAccounting accounting() {
        return accounting;
    }

    public OperatorLedger operatorLedger() {
        return operatorLedger;
    }

    RestoreWatch restoreWatch() {
        return restoreWatch;
    }

    public List<HistoryGap> historyGaps() {
        return restoreWatch.gaps();
    }

    public Optional<PayoutRun> payouts() {
        return Optional.ofNullable(accounting.payouts());
    }

    public Optional<PoolQuery> query() {
        return Optional.ofNullable(projection).map(started -> started.store().query());
    }

    public LedgerChanges changes() {
        return changes;
    }

    /** Waits, for a limited time, until {@link #query} reflects every change to the ledger so far. */
    public void awaitStore() {
        long sequence = changes.awaitDurable();
        Optional.ofNullable(projection).ifPresent(started -> started.follower().await(sequence));
    }

    /** Adds the last day's transaction fees to the outlook. The ledger must be open. */
    void trackFees() {
        recentFees = accounting.gate().ask(Accounting::recentFees);
    }

    public CoinOutlook outlook(double upstreamFraction) {
        NextBlock next = accounting.nextBlock();
        BlockValue value = next == null ? null : valueOf(next);
        MinedCoin coin = accounting.coin();
        PayoutTerms terms = coin.terms();
        return new CoinOutlook(
                coin.chain().rules().ticker(),
                terms == null ? "" : terms.scheme(),
                terms != null && coin.hasAddresses(),
                coin.maturity(),
                next == null ? 0 : 0x1p256 / (next.target().toBigInteger().doubleValue() + 1),
                terms == null || value == null ? 0 : value.reward(terms.feeBasisPoints()),
                accounting.coinbasePays(),
                payouts().map(PayoutRun::next).orElse(null),
                coin.wallet() != null && coin.payments().approval() == PaymentPolicy.Approval.HELD,
                terms == null ? 0 : terms.feeBasisPoints(),
                upstreamFraction,
                value,
                window);
    }

    private BlockValue valueOf(NextBlock next) {
        PayoutTerms terms = accounting.coin().terms();
        RecentFees recent = recentFees;
        Long recentMillionths = recent == null ? null : recent.millionths();
        long subsidy = Math.min(next.subsidy(), next.value());
        long fees = next.value() - subsidy;
        return new BlockValue(
                subsidy,
                fees,
                paidFees.applyAsLong(subsidy, fees),
                bearsRisk,
                terms == null ? 0 : terms.donationBasisPoints(),
                recentMillionths == null ? null : (double) recentMillionths / RecentFees.WHOLE);
    }

    /** Returns, for each account, what all miners together would receive from a block if they paid its fee. */
    private ToLongFunction<String> rewards() {
        PayoutTerms terms = accounting.coin().terms();
        NextBlock next = accounting.nextBlock();
        if (terms == null || next == null) {
            return account -> 0;
        }
        BlockValue value = valueOf(next);
        long atPoolFee = value.reward(terms.feeBasisPoints());
        Customers customers = accounting.gate().ask(Accounting::customers);
        return account -> {
            RegisteredAccount registered = customers.find(account);
            // A coinbase pays an address at the pool's fee.
            Integer ownFee = registered == null || (registered.isAddress() && accounting.coinbasePays())
                    ? null
                    : registered.settings().feeBasisPoints();
            return ownFee == null ? atPoolFee : value.reward(ownFee);
        };
    }

    /** Estimates how a block found now would be shared. Blocks on the ledger. */
    public BlockForecast forecast() {
        return forecast(
                accounting.gate().ask(PendingWeights::of),
                rewards(),
                accounting.gate().ask(UnsettledWork::of).byMiner());
    }

    /** Divides the reward by the weights, on the caller's thread rather than the ledger's. */
    private static BlockForecast forecast(
            PendingWeights pending, ToLongFunction<String> rewards, Map<String, Long> unsettled) {
        BigInteger total = pending.total();
        BigInteger earned = pending.miners().values().stream().reduce(BigInteger.ZERO, BigInteger::add);
        if (earned.signum() == 0) {
            return new BlockForecast(Map.of(), 0, unsettled);
        }
        Map<String, Portion> accounts = new HashMap<>();
        pending.miners().forEach((account, weight) -> {
            long amount = BigInteger.valueOf(rewards.applyAsLong(account))
                    .multiply(weight)
                    .divide(total)
                    .longValueExact();
            accounts.put(account, new Portion(fraction(weight, earned), amount));
        });
        return new BlockForecast(accounts, fraction(total.subtract(pending.retained()), total), unsettled);
    }

    private static double fraction(BigInteger part, BigInteger whole) {
        return new BigDecimal(part)
                .divide(new BigDecimal(whole), MathContext.DECIMAL64)
                .doubleValue();
    }

    /**
     * Starts updating this coin's query store from the journal.
     *
     * @param limit supplies the last record that the store may have
     */
    void startProjection(QueryStore store, LongSupplier limit, SharePipeline pipeline, PoolHealthCheck health) {
        StoreFollower follower = new StoreFollower(accounting.gate().journal(), store, limit);
        projection = new Projection(store, follower);
        health.add(() -> accounting.coin().labelled(follower.health()));
        pipeline.addRecordListener(follower.useNotifications());
        follower.start(new BackgroundPause());
    }

    /** Returns the first journal record that the query store still needs. */
    long retainFrom() {
        Projection started = projection;
        return started == null ? Long.MAX_VALUE : started.follower().retainFrom();
    }

    /** Stops updating the query store and closes it. */
    void stopProjection() {
        Projection started = projection;
        if (started != null) {
            SafeClose.close(started.follower());
            SafeClose.closeWithTimeout(started.store());
        }
    }
}
