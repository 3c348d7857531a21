package io.otedama.pool.run;

import io.otedama.PoolHealth;
import io.otedama.PoolSnapshot;
import io.otedama.PoolState;
import io.otedama.event.PoolListener;
import io.otedama.gateway.view.PoolSource;
import io.otedama.region.MainPoolLink;
import io.otedama.spi.ComponentHealth;
import io.otedama.watch.ProblemTimes;
import java.util.List;

/** What a regional server reports while it runs no pool: it is live, but not ready for miners. Thread-safe. */
final class WaitingStatus implements PoolSource {
    private final MainPoolLink link;
    private final ProblemTimes problemTimes = new ProblemTimes();

    WaitingStatus(MainPoolLink link) {
        this.link = link;
    }

    @Override
    public PoolState state() {
        return PoolState.STARTING;
    }

    @Override
    public PoolHealth health() {
        List<ComponentHealth> components = List.of(link.health(), link.transportHealth());
        List<String> reasons = components.stream()
                .filter(component -> component.status() != ComponentHealth.Status.UP)
                .map(component -> component.component() + ": " + component.detail())
                .toList();
        return new PoolHealth(
                state(),
                false,
                true,
                false,
                reasons.isEmpty() ? List.of("the regional server is starting") : reasons,
                problemTimes.stamp(components, System.currentTimeMillis()));
    }

    @Override
    public PoolSnapshot snapshot() {
        throw new IllegalStateException("this regional server is waiting for the main pool's settings");
    }

    @Override
    public void addListener(PoolListener listener) {}

    @Override
    public void removeListener(PoolListener listener) {}
}
