package io.otedama.simulation.world;

import io.otedama.Pool;
import io.otedama.PoolHealth;
import io.otedama.pool.embed.Otedama;
import io.otedama.pool.embed.OtedamaBuilder;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A pool on one server. */
class SingleHost implements Host {
    private final World world;
    private final Path data;
    private final Path file;
    private Otedama process;
    private volatile List<CrashImage> crash;

    SingleHost(World world) {
        this.world = world;
        this.data = world.directory().resolve("data");
        this.file = world.directory().resolve("pool.yaml");
    }

    private Map<String, Object> localSettings() {
        return Map.of("data", data.toString());
    }

    final Path data() {
        return data;
    }

    OtedamaBuilder builder() {
        return world.settings().builder(file, localSettings());
    }

    /** Returns the directories that the pool writes to. The journal's is last, so that no crash leaves another ahead of it. */
    List<Path> disks() {
        return List.of(data);
    }

    @Override
    public void start() {
        stop();
        process = builder().build();
        world.time().runWithTimers(process::start);
    }

    @Override
    public void stop() {
        world.fleet().disconnect();
        if (process != null) {
            world.time().runWithTimers(process::close);
            process = null;
        }
        if (crash != null) {
            crash.forEach(CrashImage::restore);
            crash = null;
            world.setIsolated(false);
        }
    }

    @Override
    public void kill() {
        if (isUp()) {
            world.setIsolated(true);
            crash = disks().stream().map(CrashImage::take).toList();
        }
    }

    @Override
    public void cutPower() {
        kill();
        world.fleet().submitUnacknowledged();
        crash.forEach(CrashImage::tear);
    }

    @Override
    public boolean isUp() {
        return process != null && crash == null;
    }

    @Override
    public List<String> command(String... words) {
        world.settings().save(file, localSettings());
        return Commands.run(
                Stream.concat(Stream.of(words), Stream.of("--config", file.toString(), "--log-level", "warn"))
                        .toArray(String[]::new));
    }

    @Override
    public void restore(String backups) {
        CrashImage.delete(data);
        command("restore", backups);
    }

    @Override
    public Pool pool() {
        return process.pool();
    }

    @Override
    public PoolHealth health() {
        return process.health();
    }

    @Override
    public InetSocketAddress stratumAddress() {
        return process.stratumAddress();
    }

    @Override
    public Optional<URI> dashboardUrl() {
        return process.dashboardUrl();
    }

    @Override
    public void close() {
        stop();
    }
}
