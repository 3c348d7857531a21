package io.otedama;

import io.otedama.accounting.PendingWeights;
import io.otedama.accounting.UnsettledWork;
import io.otedama.block.BlockClaim;
import io.otedama.chain.Network;
import io.otedama.coin.CoinAccounting;
import io.otedama.coin.CoinAccounting.NextBlock;
import io.otedama.coin.MinedCoin;
import io.otedama.coin.OfflineReplay;
import io.otedama.history.StoreFollower;
import io.otedama.internal.BackgroundPause;
import io.otedama.internal.SafeClose;
import io.otedama.ledger.Bucket;
import io.otedama.payment.PaymentPolicy;
import io.otedama.payment.PayoutRun;
import io.otedama.payout.PayoutTerms;
import io.otedama.spi.PoolClock;
import io.otedama.spi.PoolQuery;
import io.otedama.spi.QueryStore;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * One coin of a running pool, primary or merge-mined, with access to its balances, payouts and queries. Thread-safe.
 */
public final class PoolCoin {
    private final OfflineCoin place;
    private final CoinAccounting books;
    private final LedgerCorrections corrections;
    private final Treasury treasury;
    private final boolean bearsRisk;
    private volatile @Nullable QueryStore store;
    private volatile @Nullable StoreFollower projector;

    PoolCoin(OfflineCoin place, CoinAccounting books, PoolClock clock) {
        this.place = place;
        this.books = books;
        PayoutTerms terms = books.coin().terms();
        this.bearsRisk = terms != null && terms.bearsRisk();
        this.corrections = new LiveCorrections(books.gate(), chain(), clock);
        OfflineReplay replay =
                new OfflineReplay(books.history().journal(), books.history().snapshots());
        this.treasury = new Treasury(books.gate(), replay, books.payouts(), clock, corrections);
    }

    public Network chain() {
        return books.coin().chain();
    }

    /** Returns the ticker by which miners and commands refer to this coin. */
    public String ticker() {
        return chain().rules().ticker();
    }

    /** Returns whether the name is this coin's ticker or chain name, ignoring case. */
    public boolean isCalled(String name) {
        return OfflineCoin.of(chain()).isCalled(name);
    }

    /** Returns this coin's payouts; empty without a wallet. */
    public Optional<PayoutRun> payouts() {
        return Optional.ofNullable(books.payouts());
    }

    /** Returns the interface for manual corrections to this coin's ledger. */
    public LedgerCorrections corrections() {
        return corrections;
    }

    /** Returns the operator's bookkeeping for this coin: finances, withdrawals and reversals. */
    public Treasury treasury() {
        return treasury;
    }

    /**
     * Records a block that another cluster node found but could not journal before it stopped.
     *
     * @return a future that completes when the block is journaled, or immediately if the ledger already has it
     */
    public CompletableFuture<?> recover(BlockClaim found) {
        return books.onRecovered(found);
    }

    /** Returns the query interface for this coin's blocks, credits and payments; empty if it has no store. */
    public Optional<PoolQuery> query() {
        return Optional.ofNullable(store).map(QueryStore::query);
    }

    /**
     * Returns the sum of all miners' balances in each bucket, in base units. This visits every account.
     *
     * @throws io.otedama.error.PoolException if the ledger does not respond
     */
    public Map<Bucket, Long> balances() {
        return Map.copyOf(books.summary().miners());
    }

    /**
     * Returns one account's balances from the live ledger; empty if there is no such account. Each call briefly occupies
     * the ledger's thread, so serve web pages from {@link #query()} instead.
     *
     * @throws io.otedama.error.PoolException if the ledger does not respond
     */
    public Optional<OfflineLedger.Balance> balance(String account) {
        return books.gate().ask(ledger -> OfflineLedger.balance(ledger, account));
    }

    CoinOutlook outlook(double upstreamFraction) {
        NextBlock next = books.next();
        MinedCoin coin = books.coin();
        PayoutTerms terms = coin.terms();
        return new CoinOutlook(
                ticker(),
                terms == null ? "" : terms.scheme(),
                terms != null && coin.hasAddresses(),
                coin.maturity(),
                next == null ? 0 : 0x1p256 / (next.target().toBigInteger().doubleValue() + 1),
                reward(next),
                books.coinbasePays(),
                payouts().map(PayoutRun::next).orElse(null),
                coin.wallet() != null && coin.payments().approval() == PaymentPolicy.Approval.HELD,
                terms == null ? 0 : terms.feeBasisPoints(),
                upstreamFraction);
    }

    /** Returns what all miners together receive from a block. */
    private long reward(@Nullable NextBlock next) {
        PayoutTerms terms = books.coin().terms();
        return terms == null || next == null ? 0 : terms.minersPart(bearsRisk ? next.subsidy() : next.value());
    }

    /**
     * Estimates how a block found now would be shared. Takes one pass over the accounts on the ledger's thread, so cache the result.
     *
     * @throws io.otedama.error.PoolException if the ledger does not respond
     */
    public BlockForecast forecast() {
        return BlockForecast.of(
                books.gate().ask(PendingWeights::of),
                reward(books.next()),
                books.gate().ask(UnsettledWork::of).byMiner());
    }

    CoinAccounting books() {
        return books;
    }

    /** Starts updating this coin's query store from the journal, if the pool's store has one for it. */
    void fill(QueryStore pool, PoolHealthCheck health) {
        place.store(Optional.of(pool), pool::ofCoin).ifPresent(copy -> {
            StoreFollower follower = new StoreFollower(books.gate().journal(), copy);
            store = copy;
            projector = follower;
            health.add(() -> books.coin().part(follower.health()));
            follower.start(new BackgroundPause());
        });
    }

    /** The first journal record that its store needs. */
    long retainFrom() {
        StoreFollower follower = projector;
        return follower == null ? Long.MAX_VALUE : follower.retainFrom();
    }

    /** Stops updating the query store and closes it. */
    void stopFilling() {
        SafeClose.close(projector);
        SafeClose.closeInTime(store);
    }
}
