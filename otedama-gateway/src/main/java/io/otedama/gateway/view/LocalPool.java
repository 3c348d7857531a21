package io.otedama.gateway.view;

import io.otedama.OfflineCoin;
import io.otedama.Pool;
import io.otedama.PoolHealth;
import io.otedama.PoolSnapshot;
import io.otedama.PoolState;
import io.otedama.event.PoolListener;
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
    public Optional<Pool> engine() {
        return Optional.of(pool);
    }

    @Override
    public List<OfflineCoin> mergedCoins() {
        return pool.coins().stream()
                .skip(1)
                .map(coin -> OfflineCoin.of(coin.chain()))
                .toList();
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
