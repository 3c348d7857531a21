package io.otedama.engine;

import io.otedama.chain.Difficulty;
import io.otedama.security.Guard;
import io.otedama.session.FrontEnd;
import io.otedama.session.WorkerTable;
import io.otedama.spi.PoolControl;
import io.otedama.watch.AttackWatch;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Implements the operator's controls (bans, fixed difficulty, draining) for a running pool. Thread-safe. */
final class LiveControl implements PoolControl {
    private final WorkerTable workers;
    private final List<FrontEnd> frontEnds;
    private final Guard guard;
    private final AttackWatch attacks;

    LiveControl(WorkerTable workers, List<FrontEnd> frontEnds, Guard guard, AttackWatch attacks) {
        this.workers = workers;
        this.frontEnds = frontEnds;
        this.guard = guard;
        this.attacks = attacks;
    }

    @Override
    public List<Ban> bans() {
        return guard.bans(MAX_LISTED_BANS);
    }

    @Override
    public Ban ban(String network, Duration duration, String reason) {
        return guard.ban(network, duration, reason);
    }

    @Override
    public boolean unban(String network) {
        return guard.unban(network);
    }

    @Override
    public Optional<Standing> standing(String addressOrWorker) {
        return guard.standing(addressOrWorker);
    }

    @Override
    public List<Alarm> alarms() {
        return attacks.alarms();
    }

    @Override
    public boolean fixDifficulty(String name, @Nullable Difficulty difficulty) {
        return workers.fixDifficulty(name, difficulty);
    }

    @Override
    public void drain() {
        frontEnds.forEach(FrontEnd::drain);
    }
}
