package io.otedama.gateway.view;

import io.otedama.BlockForecast;
import io.otedama.CoinOutlook;
import io.otedama.LedgerCorrections;
import io.otedama.MergedCoinStatus;
import io.otedama.OfflineCoin;
import io.otedama.Pool;
import io.otedama.PoolCoin;
import io.otedama.PoolHealth;
import io.otedama.PoolSnapshot;
import io.otedama.PoolState;
import io.otedama.event.PoolListener;
import io.otedama.payment.PayoutRun;
import io.otedama.security.Guard;
import io.otedama.spi.BackupPool;
import io.otedama.spi.PoolControl;
import io.otedama.spi.PoolQuery;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What the gateway sees of a pool. Any thread; {@link #snapshot} and what {@link #query} gives may take their time. */
public interface PoolSource {
    PoolState state();

    /** As an orchestrator asks it; never waits. */
    PoolHealth health();

    /**
     * A pass over all workers and blocks.
     *
     * @throws IllegalStateException when the pool has not started
     */
    PoolSnapshot snapshot();

    /** The pool itself, when it runs in this JVM. It answers the questions below, unless their methods are overridden. */
    default Optional<Pool> engine() {
        return Optional.empty();
    }

    /** Of the pool's own coin; empty without a store. */
    default Optional<PoolQuery> query() {
        return engine().flatMap(Pool::query);
    }

    /** Of a coin that is mined along, by its ticker or chain. */
    default Optional<PoolQuery> query(String name) {
        return coin(name).flatMap(PoolCoin::query);
    }

    /** The payments of the pool's own coin; empty without a wallet, and of a pool on another machine. */
    default Optional<PayoutRun> payouts() {
        return engine().flatMap(Pool::payouts);
    }

    /** The payments of a coin that is mined along, by its ticker or chain. */
    default Optional<PayoutRun> payouts(String name) {
        return coin(name).flatMap(PoolCoin::payouts);
    }

    /** Empty before the pool has started, and of a pool on another machine. */
    default Optional<PoolControl> control() {
        return engine().flatMap(Pool::control);
    }

    /** What moves money in the pool's books; empty before the pool has started. */
    default Optional<LedgerCorrections> corrections() {
        return coins().stream().findFirst().map(PoolCoin::corrections);
    }

    /** The same of a coin that is mined along, by its ticker or chain. */
    default Optional<LedgerCorrections> corrections(String name) {
        return coin(name).map(PoolCoin::corrections);
    }

    /** The pool's guard, whose limits and bans hold here as well; empty before the pool has started. */
    default Optional<Guard> guard() {
        return engine().flatMap(Pool::guard);
    }

    /** Where miners can go while this pool is away. */
    default List<BackupPool> backupPools() {
        return engine().map(Pool::backupPools).orElse(List.of());
    }

    /** Coins that are mined along with the pool's own. */
    default List<MergedCoinStatus> merged() {
        return engine().map(Pool::merged).orElse(List.of());
    }

    /** What miners may expect of each coin, the pool's own first; empty when it does not tell. */
    default List<CoinOutlook> outlooks() {
        return engine().map(Pool::outlooks).orElse(List.of());
    }

    /** Estimates how a block of this coin, named by ticker or chain, would be shared now. Takes a pass over all accounts. */
    default BlockForecast forecast(String name) {
        return coin(name).map(PoolCoin::forecast).orElse(BlockForecast.NONE);
    }

    /** The coins of a pool in this JVM, its own first; empty before it has started. */
    default List<PoolCoin> coins() {
        return engine().map(Pool::coins).orElse(List.of());
    }

    private Optional<PoolCoin> coin(String name) {
        return coins().stream().filter(coin -> coin.isCalled(name)).findFirst();
    }

    /** Names of the coins that are mined along. */
    default List<OfflineCoin> mergedCoins() {
        return merged().stream()
                .map(coin -> new OfflineCoin(coin.chain(), coin.ticker()))
                .toList();
    }

    /**
     * What a gateway beside a pool knows of it.
     *
     * @param startedAt milliseconds since 1970
     * @param address where the operator's orders go; empty: not known
     * @param credentials keys and tokens that are good there, without their secrets; null: none
     */
    record About(
            PoolCard card,
            long startedAt,
            String address,
            @Nullable String credentials) {}

    /** Of a pool that runs on another machine and is only shown here. */
    default Optional<About> elsewhere() {
        return Optional.empty();
    }

    void addListener(PoolListener listener);

    void removeListener(PoolListener listener);

    static PoolSource of(Pool pool) {
        return new LocalPool(pool);
    }
}
