package io.otedama.gateway.view;

import io.otedama.CoinOutlook;
import io.otedama.MergedCoinStatus;
import io.otedama.OfflineCoin;
import io.otedama.Pool;
import io.otedama.PoolCoin;
import io.otedama.PoolHealth;
import io.otedama.PoolSnapshot;
import io.otedama.PoolState;
import io.otedama.event.PoolListener;
import io.otedama.security.Guard;
import io.otedama.spi.BackupPool;
import io.otedama.spi.PoolControl;
import io.otedama.spi.PoolQuery;
import java.util.List;
import java.util.Optional;

/** A pool in this JVM. The core does not know the gateway, so {@link Pool} cannot be a {@link PoolSource} itself. */
record LocalPool(Pool pool) implements PoolSource {
    @Override
    public PoolState state() {
        return pool.state();
    }

    @Override
    public PoolHealth health() {
        return pool.health();
    }

    @Override
    public PoolSnapshot snapshot() {
        return pool.snapshot();
    }

    @Override
    public Optional<PoolQuery> query() {
        return pool.query();
    }

    @Override
    public Optional<PoolControl> control() {
        return pool.control();
    }

    @Override
    public Optional<Guard> guard() {
        return pool.guard();
    }

    @Override
    public List<BackupPool> backupPools() {
        return pool.backupPools();
    }

    @Override
    public List<MergedCoinStatus> merged() {
        return pool.merged();
    }

    @Override
    public List<OfflineCoin> mergedCoins() {
        return pool.coins().stream()
                .skip(1)
                .map(coin -> OfflineCoin.of(coin.chain()))
                .toList();
    }

    @Override
    public List<CoinOutlook> outlooks() {
        return pool.outlooks();
    }

    @Override
    public List<PoolCoin> coins() {
        return pool.coins();
    }

    @Override
    public void addListener(PoolListener listener) {
        pool.addListener(listener);
    }

    @Override
    public void removeListener(PoolListener listener) {
        pool.removeListener(listener);
    }
}
