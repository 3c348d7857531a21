package io.otedama.examples.pool;

import io.otedama.PoolHealth;
import io.otedama.PoolSnapshot;
import io.otedama.PoolState;
import io.otedama.event.PoolListener;
import io.otedama.gateway.view.PoolSource;
import io.otedama.payment.PayoutRun;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.PoolControl;
import io.otedama.spi.PoolQuery;
import io.otedama.watch.TroubleTimes;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * What people and load balancers see of this machine while another one runs the pool. Any thread.
 *
 * @param member who leads
 * @param follows whether another machine does
 * @param times since when its trouble lasts, as far as somebody has looked
 */
record FollowerPage(Supplier<ComponentHealth> member, BooleanSupplier follows, TroubleTimes times)
        implements PoolSource {
    @Override
    public PoolState state() {
        return PoolState.NEW;
    }

    /** Not ready, so that miners are sent to the one that leads; nothing is wrong either. */
    @Override
    public PoolHealth health() {
        ComponentHealth health = member.get();
        return new PoolHealth(
                state(),
                true,
                true,
                false,
                List.of(health.detail()),
                times.stamp(List.of(health), System.currentTimeMillis()));
    }

    @Override
    public PoolSnapshot snapshot() {
        throw new IllegalStateException((follows.getAsBoolean() ? "another machine" : "nobody") + " runs the pool: "
                + member.get().detail());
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
