package io.otedama.gateway.ws;

import io.otedama.PoolHealth;
import io.otedama.PoolSnapshot;
import io.otedama.PoolState;
import io.otedama.event.PoolListener;
import io.otedama.gateway.view.PoolSource;
import io.otedama.payment.PayoutRun;
import io.otedama.spi.PoolControl;
import io.otedama.spi.PoolQuery;
import java.util.Optional;

/** A stub pool that has no data and throws from its health and snapshot methods. */
final class UnavailablePool implements PoolSource {
    /** The exception to throw. Callers treat the default as "not started yet" and any other as a failure. */
    volatile RuntimeException failure = new IllegalStateException("not started");

    volatile int snapshotCalls;

    @Override
    public PoolState state() {
        return PoolState.NEW;
    }

    @Override
    public PoolHealth health() {
        throw failure;
    }

    @Override
    public PoolSnapshot snapshot() {
        snapshotCalls++;
        throw failure;
    }

    @Override
    public Optional<PoolQuery> query() {
        return Optional.empty();
    }

    @Override
    public Optional<PayoutRun> payouts() {
        return Optional.empty();
    }

    @Override
    public Optional<PoolControl> control() {
        return Optional.empty();
    }

    @Override
    public void addListener(PoolListener listener) {}

    @Override
    public void removeListener(PoolListener listener) {}
}
