package io.otedama.engine;

import io.otedama.activity.ActivityLog;
import io.otedama.activity.Change;
import io.otedama.chain.Difficulty;
import io.otedama.operation.Operation;
import io.otedama.security.Guard;
import io.otedama.session.FrontEnd;
import io.otedama.spi.PoolControl;
import io.otedama.watch.AttackWatch;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Implements the operator's controls (bans, fixed difficulty, draining) for a running pool. Thread-safe. */
final class LiveControl implements PoolControl {
    private final WorkerPins pins;
    private final WorkerOrigins origins;
    private final List<FrontEnd> frontEnds;
    private final Guard guard;
    private final OperatorBans bans;
    private final AttackWatch attacks;
    private final ActivityLog activity;
    private final Runnable requireOpen;

    LiveControl(
            WorkerPins pins,
            WorkerOrigins origins,
            List<FrontEnd> frontEnds,
            Guard guard,
            OperatorBans bans,
            AttackWatch attacks,
            ActivityLog activity,
            Runnable requireOpen) {
        this.requireOpen = requireOpen;
        this.activity = activity;
        this.pins = pins;
        this.origins = origins;
        this.bans = bans;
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
        requireOpen.run();
        return activity.record(
                Change.of(Operation.GUARD_BAN, network + " for " + duration.toSeconds() + " s: " + reason),
                () -> bans.ban(network, duration, reason));
    }

    @Override
    public boolean unban(String network) {
        requireOpen.run();
        return activity.record(Change.of(Operation.GUARD_UNBAN, network), () -> bans.unban(network));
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
        requireOpen.run();
        Change change = difficulty == null
                ? Change.of(Operation.WORKER_UNPIN, name)
                : Change.of(Operation.WORKER_PIN, name + ": " + difficulty);
        return activity.record(change, () -> pins.set(name, difficulty));
    }

    @Override
    public Map<String, Difficulty> fixedDifficulties() {
        return pins.all();
    }

    @Override
    public Optional<WorkerOrigin> origin(String worker) {
        return origins.of(worker);
    }

    @Override
    public void drain() {
        activity.run(Change.of(Operation.DRAIN, ""), () -> frontEnds.forEach(FrontEnd::drain));
    }
}
