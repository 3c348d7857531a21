package io.otedama.gateway.view;

import io.otedama.OfflineCoin;
import io.otedama.Pool;
import io.otedama.PoolHealth;
import io.otedama.PoolSnapshot;
import io.otedama.PoolState;
import io.otedama.event.PoolListener;
import java.util.List;
import java.util.Optional;

/**
 * Adapts a {@link Pool} in this JVM to {@link PoolSource}, which the core cannot implement because it does not depend on the
 * gateway.
 */
final class LocalPool implements PoolSource {
    private final Pool pool;

    LocalPool(Pool pool) {
        this.pool = pool;
    }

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
    public PoolSnapshot unsortedSnapshot() {
        return pool.unsortedSnapshot();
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
