package io.otedama.simulation.regions;

import io.otedama.PoolHealth;
import io.otedama.PoolState;
import io.otedama.pool.embed.Otedama;
import io.otedama.simulation.oracle.JobValue;
import io.otedama.simulation.oracle.ObservedChain;
import io.otedama.simulation.oracle.RegionalShares;
import io.otedama.simulation.world.Coin;
import io.otedama.simulation.world.Commands;
import io.otedama.simulation.world.CrashImage;
import io.otedama.simulation.world.Issue;
import io.otedama.simulation.world.Miner;
import io.otedama.simulation.world.Settings;
import io.otedama.simulation.world.Site;
import io.otedama.simulation.world.World;
import io.otedama.spi.ComponentHealth;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** One regional server, as its operator and its miners handle it. */
final class RegionalServer implements Site {
    private static final String PORTS_CLOSED = "main pool: MAIN_POOL_NO_CONTACT";

    /** After this silence, a server that shuts down does not wait in real time for its main pool. */
    private static final Duration SILENCE = Duration.ofSeconds(6);

    private final World world;
    private final String name;
    private final Settings settings;
    private final Broker broker;
    private final RegionalShares shares;
    private final Optional<Duration> configuredMaxLag;
    private final Path data;
    private final Path backups;
    private Otedama process;
    private CompletableFuture<?> started;
    private int downUntilStep;
    private boolean hasSettings;

    /** The end of the journal in the newest backup; negative if the present journal has no backup. */
    private int backupPosition = -1;

    // As of the last contact with the main pool.
    private int contactStep;
    private long mayMineUntilMillis;
    private List<String> unknownNames = List.of();

    /** The blocks that the main pool's newest backup may lack. */
    private final List<FoundBlock> recentBlocks = new ArrayList<>();

    private record FoundBlock(Coin coin, String hash, int step) {}

    RegionalServer(World world, String name, Settings settings, Broker broker, Optional<Duration> maxLag) {
        this.world = world;
        this.name = name;
        this.settings = settings;
        this.broker = broker;
        this.shares = world.oracle().addRegion();
        this.configuredMaxLag = maxLag;
        this.data = world.directory().resolve(name);
        this.backups = world.directory().resolve(name + "-backups");
        world.on(World.Hook.BACKED_UP, () -> recentBlocks.removeIf(block -> block.step < contactStep));
        // They are booked again by other shares or terms, but a signer keeps their first division
        world.on(
                World.Hook.RESTORED,
                () -> recentBlocks.forEach(
                        block -> world.undividedDebts(block.coin).addForEveryAddress(block.coin.reward(block.hash))));
    }

    @Override
    public String name() {
        return name;
    }

    RegionalShares shares() {
        return shares;
    }

    boolean isUp() {
        return process != null;
    }

    /** Returns whether it is down, and has its nodes and a way to get the main pool's settings. */
    boolean canStart() {
        return !isUp()
                && world.step() >= downUntilStep
                && world.coins().stream().allMatch(world::isReachable)
                && (hasSettings || broker.isAvailable());
    }

    /** Does not wait, because a first start needs an {@link Exchange}. */
    void beginStart() {
        process = settings.builder(world.directory().resolve(name + ".yaml"), Map.of("data", data.toString()))
                .build();
        started = CompletableFuture.runAsync(process::start, task -> new Thread(task, "lifecycle").start());
    }

    void awaitStart() {
        world.time().runWithTimers(started::join);
    }

    /** Returns false while it starts, or assembles itself again with new settings. */
    boolean isRunning() {
        if (!started.isDone()) {
            return false;
        }
        started.join();
        if (process.termination().isDone()) {
            throw new AssertionError(name + " has stopped itself: " + health());
        }
        return health().state() == PoolState.RUNNING;
    }

    /** Returns whether it runs with the main pool's present settings, and knows that its shares are booked. */
    boolean isInTouch() {
        return isRunning()
                && health().components().stream()
                        .anyMatch(part -> part.component().equals("main pool")
                                && part.status() == ComponentHealth.Status.UP
                                && "false".equals(part.facts().get("settingsPending")));
    }

    PoolHealth health() {
        return process.health();
    }

    /** Notes that an exchange with the main pool is complete. */
    void onContact() {
        shares.book(chain -> world.coins().stream().filter(world::isReachable).anyMatch(chain::equals));
        hasSettings = true;
        contactStep = world.step();
        Duration usualMaxLag = world.oracle().terms().paysPerShare() ? Duration.ofMinutes(10) : Duration.ofDays(1);
        mayMineUntilMillis =
                world.time().trueMillis() + configuredMaxLag.orElse(usualMaxLag).toMillis();
        unknownNames = world.fleet().miners().stream()
                .map(Miner::name)
                .filter(world.oracle().destinations(world.coin())::isNamed)
                .filter(miner -> world.host().pool().accounts().find(miner).isEmpty())
                .toList();
    }

    boolean hasContact() {
        return contactStep == world.step();
    }

    /** Returns whether {@code region.maxLag} ends before this step does. */
    boolean isNearMaxLag() {
        return world.time().trueMillis() + World.STEP.toMillis() > mayMineUntilMillis;
    }

    @Override
    public boolean serves(Miner miner) {
        return isUp()
                && !unknownNames.contains(miner.name())
                && (hasContact()
                        || issues().stream().noneMatch(issue -> issue.key().startsWith(PORTS_CLOSED)));
    }

    @Override
    public InetSocketAddress stratumAddress() {
        return process.stratumAddress();
    }

    @Override
    public List<Issue> issues() {
        return !isUp()
                ? List.of()
                : Issue.of(health()).stream()
                        .map(issue -> new Issue(
                                issue.component(), issue.code(), issue.facts(), "on " + name + ": " + issue.detail()))
                        .toList();
    }

    @Override
    public void share(String miner, long work, JobValue job) {
        // Its timers run only once in a step
        if (world.time().trueMillis() > mayMineUntilMillis + World.STEP.toMillis()) {
            throw new AssertionError(name + " accepts shares although region.maxLag has passed");
        }
        shares.share(miner, work, job);
    }

    @Override
    public void found(ObservedChain chain, String block) {
        world.noteOnce(name + " finds a block" + (hasContact() ? "" : " without contact to the main pool"));
        shares.found(chain, block);
        if (world.choices().isChosen("signer")) {
            recentBlocks.add(new FoundBlock((Coin) chain, block, world.step()));
        }
    }

    void kill(int downSteps) {
        CrashImage image = CrashImage.take(data);
        stop();
        image.restore();
        downUntilStep = world.step() + downSteps;
    }

    /** Nothing that the shutdown writes reaches the broker. */
    void stop() {
        world.fleet().disconnect(this);
        if (isUp()) {
            world.time().skip(SILENCE);
            broker.cutOff(name, () -> world.time().runWithTimers(process::close));
            process = null;
        }
    }

    void backUp() {
        if (!hasBackup() && Files.exists(backups)) {
            CrashImage.delete(backups); // The command refuses to add to the backups of another journal.
        }
        command("backup");
        backupPosition = shares.position();
    }

    boolean hasBackup() {
        return backupPosition >= 0;
    }

    void wipe() {
        loseDisk(0);
    }

    void restore() {
        loseDisk(backupPosition);
        command("restore");
    }

    /** The broker loses the server's messages too, because the oracle cannot know which shares they held. */
    private void loseDisk(int keptPosition) {
        stop();
        CrashImage.delete(data);
        broker.clear(name);
        shares.loseAfter(keptPosition);
        backupPosition = -1;
        hasSettings = false;
    }

    private void command(String verb) {
        Commands.run(verb, backups.toString(), "--data", data.toString(), "--log-level", "warn");
    }
}
