package io.otedama.simulation.cluster;

import io.otedama.PoolState;
import io.otedama.pool.PoolLife;
import io.otedama.pool.embed.Otedama;
import io.otedama.pool.run.PoolRun;
import io.otedama.simulation.world.Commands;
import io.otedama.simulation.world.RegtestCoin;
import io.otedama.simulation.world.World;
import io.otedama.storage.replica.ReplicatedJournal;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A node that keeps the journal, and runs the pool while it is the leader. */
final class PoolNode extends Node {
    private final Path file;
    private final String daemonUrl;
    private volatile boolean isDaemonUp = true;
    private volatile Otedama process;

    PoolNode(World world, String name) {
        super(world, name);
        this.file = world.directory().resolve(name + ".yaml");
        this.daemonUrl = world.coin() instanceof RegtestCoin coin
                ? coin.openOwnNode(name, () -> isDaemonUp)
                : world.coin().url();
    }

    void setDaemonUp(boolean isUp) {
        isDaemonUp = isUp;
    }

    @Override
    void startProcess(List<String> poolNodes) {
        process = world.settings().builder(file, localSettings(poolNodes)).build();
        world.time().runWithTimers(process::start);
    }

    private Map<String, Object> localSettings(List<String> poolNodes) {
        return Map.of(
                "nodes", daemonUrl, "data", data().toString(), "replica", Map.of("name", name(), "members", poolNodes));
    }

    @Override
    void closeProcess() {
        if (process != null) {
            process.close();
        }
    }

    boolean hasExited() {
        return process.termination().isDone();
    }

    Otedama process() {
        return process;
    }

    List<String> command(List<String> poolNodes, String... words) {
        world.settings().save(file, localSettings(poolNodes));
        return Commands.run(Stream.concat(Stream.of(words), Stream.of("--config", file.toString()))
                .toArray(String[]::new));
    }

    /**
     * Returns the journal of the pool that runs here, if one does. No API offers it, but closing it is the only way to
     * keep a killed leader in this JVM from replicating what it writes while it shuts down.
     */
    Optional<ReplicatedJournal> leadersJournal() {
        return currentRun()
                .filter(run -> run.pool().state() == PoolState.RUNNING)
                .map(run -> (ReplicatedJournal) run.journal())
                .filter(journal -> !journal.ended().isDone());
    }

    /** Returns whether this node has begun to start the pool, whatever came of it. */
    boolean wasElected() {
        return currentRun().isPresent();
    }

    private Optional<PoolRun> currentRun() {
        try {
            Field life = Otedama.class.getDeclaredField("lifecycle");
            life.setAccessible(true);
            return Optional.ofNullable(((PoolLife) life.get(process)).current());
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("Otedama has no field for its life cycle", e);
        }
    }
}
