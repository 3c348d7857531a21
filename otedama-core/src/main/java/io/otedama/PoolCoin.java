package io.otedama;

import io.otedama.accounting.PendingWeights;
import io.otedama.block.BlockClaim;
import io.otedama.chain.Network;
import io.otedama.coin.CoinBooks;
import io.otedama.coin.CoinBooks.NextBlock;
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

/** One of the coins that a running pool earns: its own, or one that is mined along. Any thread. */
public final class PoolCoin {
    private final OfflineCoin place;
    private final CoinBooks books;
    private final LedgerCorrections corrections;
    private final Treasury treasury;
    private final boolean bearsRisk;
    private volatile @Nullable QueryStore store;
    private volatile @Nullable StoreFollower projector;

    PoolCoin(OfflineCoin place, CoinBooks books, PoolClock clock) {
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

    /** By which miners and commands name it. */
    public String ticker() {
        return chain().rules().ticker();
    }

    /** Whether that is its ticker or its chain, in capitals or small letters. */
    public boolean isCalled(String name) {
        return OfflineCoin.of(chain()).isCalled(name);
    }

    /** Its payments; empty without a wallet. */
    public Optional<PayoutRun> payouts() {
        return Optional.ofNullable(books.payouts());
    }

    /** Moves money in its books by hand. */
    public LedgerCorrections corrections() {
        return corrections;
    }

    /** Returns the operator's bookkeeping for this coin: finances, withdrawals and reversals. */
    public Treasury treasury() {
        return treasury;
    }

    /**
     * Takes up a block that another machine has found for the same books, and that it could not record before it ended.
     *
     * @return completes when the journal has it, at once when the books know it
     */
    public CompletableFuture<?> recover(BlockClaim found) {
        return books.onRecovered(found);
    }

    /** Answers about its blocks, their credits and its payments; empty without a store for it. */
    public Optional<PoolQuery> query() {
        return Optional.ofNullable(store).map(QueryStore::query);
    }

    /**
     * What all miners have together in each bucket, base units. A pass over all accounts.
     *
     * @throws io.otedama.error.PoolException when the books do not answer
     */
    public Map<Bucket, Long> balances() {
        return Map.copyOf(books.summary().miners());
    }

    CoinOutlook outlook() {
        NextBlock next = books.next();
        MinedCoin coin = books.coin();
        PayoutTerms terms = coin.terms();
        return new CoinOutlook(
                ticker(),
                terms == null ? "" : terms.scheme(),
                terms != null && coin.hasAddresses(),
                coin.maturity(),
                next == null ? 0 : 0x1p256 / (next.target().toBigInteger().doubleValue() + 1),
                terms == null || next == null ? 0 : terms.minersPart(bearsRisk ? next.subsidy() : next.value()),
                books.coinbasePays(),
                payouts().map(PayoutRun::next).orElse(null),
                coin.wallet() != null && coin.payments().approval() == PaymentPolicy.Approval.HELD,
                terms == null ? 0 : terms.feeBasisPoints());
    }

    /**
     * Estimates how a block found now would be shared. Takes one pass over the accounts on the pipeline thread, so cache the result.
     *
     * @throws io.otedama.error.PoolException if the ledger does not respond
     */
    public BlockForecast forecast() {
        return BlockForecast.of(books.gate().ask(PendingWeights::of), outlook().reward());
    }

    CoinBooks books() {
        return books;
    }

    /** Keeps its part of the pool's store up with its books, if that has one. */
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

    /** Its store is closed as well. */
    void stopFilling() {
        SafeClose.close(projector);
        SafeClose.closeInTime(store);
    }
}
