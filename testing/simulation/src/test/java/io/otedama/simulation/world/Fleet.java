package io.otedama.simulation.world;

import io.otedama.share.ShareVerdict;
import io.otedama.simulation.oracle.ShareLog;
import io.otedama.simulation.time.SimulatedTime;
import io.otedama.simulation.world.MinerConnection.Job;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/** The miners. They connect, wait for work on the best tip, and submit shares at the times that the seed draws. */
public final class Fleet {
    /** How often the pool's timers run, a second apart, before miners give up waiting for work that is not expected. */
    private static final int HOPELESS_ATTEMPTS = 2;

    /** Enough simulated seconds for every failover and retry. Further attempts only wait for a busy host. */
    private static final int ATTEMPTS_THAT_SKIP_TIME = 45;

    private static final Duration FIRST_WAIT = Duration.ofMillis(15);
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(20);

    private final World world;
    private final List<Miner> miners = new ArrayList<>();
    private final Map<Miner, MinerConnection> connections = new HashMap<>();
    private final Map<Miner, String> connectionFailures = new HashMap<>();
    private final Map<Miner, Site> preferredSites = new LinkedHashMap<>();

    /** Lacks the miners that are connected to the pool itself. */
    private final Map<Miner, Site> connectedSites = new HashMap<>();

    private final List<WorkSource> sources = new ArrayList<>();
    private final List<Submission> submissions = new ArrayList<>();
    private final Set<String> switchedOff = new HashSet<>();
    private MinerConnection.Connector connector;
    private LongConsumer beforeSkip = millis -> {};
    private boolean isStopped;
    private int hashratePercent = 100;

    /**
     * One share, as its miner saw it.
     *
     * @param provenWork the hashes that it stands for
     * @param valuedWork the part of them that will earn money
     * @param rejection null if the pool accepted it
     */
    public record Submission(int step, String miner, long provenWork, long valuedWork, String rejection) {}

    Fleet(World world) {
        this.world = world;
        sources.add(new OwnWork(world));
    }

    public void add(Miner miner) {
        miners.add(miner);
    }

    public List<Miner> miners() {
        return miners;
    }

    /** Points a miner at another site, with the pool itself as its failover. */
    public void assign(Miner miner, Site site) {
        preferredSites.put(miner, site);
    }

    Stream<Site> sites() {
        return preferredSites.values().stream().distinct();
    }

    ShareLog shareLogOf(Miner miner) {
        return connectedSites.containsKey(miner) ? connectedSites.get(miner) : world.oracle();
    }

    public void setConnector(MinerConnection.Connector protocol) {
        connector = protocol;
    }

    /** Adds a source, which is asked about a job before those that were added earlier. */
    public void addSource(WorkSource source) {
        sources.add(0, source);
    }

    /** For a pool that mines only at upstreams. */
    public void removeOwnSource() {
        sources.removeIf(OwnWork.class::isInstance);
    }

    public boolean hasWorkingSource() {
        return sources.stream().anyMatch(WorkSource::isWorking);
    }

    public void setHashratePercent(int percent) {
        hashratePercent = percent;
    }

    /** Returns every share so far, oldest first. */
    public List<Submission> submissions() {
        return submissions;
    }

    /** Keeps a miner that has not connected yet from mining, or lets it start. */
    public void setSwitchedOff(String miner, boolean isOff) {
        if (isOff) {
            switchedOff.add(miner);
        } else {
            switchedOff.remove(miner);
        }
    }

    public boolean isStopped() {
        return isStopped;
    }

    /** Switches all miners off for good. */
    public void stop() {
        isStopped = true;
        disconnect();
    }

    public void disconnect() {
        connections.values().forEach(MinerConnection::close);
        connections.clear();
        connectedSites.clear();
    }

    public void disconnect(Site site) {
        miners.stream().filter(miner -> site.equals(connectedSites.get(miner))).forEach(this::drop);
    }

    /** Returns whether every active miner has a job on the best tip, after giving the pool time to send one. */
    public boolean awaitWork() {
        boolean isExpected = hasWorkingSource();
        long endNs = System.nanoTime() + LONGEST_WAIT.toNanos();
        for (int attempt = 0; world.host().isUp(); attempt++) {
            active().forEach(this::connect);
            if (SimulatedTime.waitFor(this::hasCurrentWork, FIRST_WAIT.multipliedBy(1 + attempt / 4))) {
                return true;
            }
            boolean isExplained =
                    attempt >= ATTEMPTS_THAT_SKIP_TIME && !world.host().health().hasWork();
            if (isExplained || (isExpected ? System.nanoTime() - endNs >= 0 : attempt >= HOPELESS_ATTEMPTS)) {
                break;
            }
            if (attempt < ATTEMPTS_THAT_SKIP_TIME) {
                world.time().skip(Duration.ofSeconds(1));
            }
            world.runTimers();
            if (attempt % 4 == 3) {
                dropConnectionsWithoutWork();
            }
        }
        return false;
    }

    private boolean hasCurrentWork() {
        return active().stream().allMatch(this::hasCurrentWork);
    }

    private boolean hasCurrentWork(Miner miner) {
        return job(miner)
                .filter(job ->
                        job.tip().equals(world.coin().tip()) && sourceOf(job).isCurrent(job))
                .isPresent();
    }

    private WorkSource sourceOf(Job job) {
        return sources.stream()
                .filter(source -> source.hasIssued(job))
                .findFirst()
                .orElseThrow();
    }

    /** A miner cannot tell a silent connection from one that the pool has closed, so it reconnects. */
    private void dropConnectionsWithoutWork() {
        active().stream().filter(miner -> !hasCurrentWork(miner)).forEach(this::drop);
    }

    private List<Miner> active() {
        int hour = world.step() / World.STEPS_PER_HOUR;
        return miners.stream()
                .filter(miner -> !isStopped && !switchedOff.contains(miner.name()))
                .filter(miner -> miner.idlePercent() == 0
                        || world.choices()
                                        .random(miner.name() + " idle " + hour)
                                        .nextInt(100)
                                >= miner.idlePercent())
                .toList();
    }

    /** Submits the shares of the current step. */
    public void mine() {
        long stepStart = world.stepStartMillis();
        Map<Miner, SplittableRandom> randoms = new HashMap<>();
        Map<Miner, Double> nextShare = new HashMap<>();
        for (Miner miner : active()) {
            String place = preferredSites.containsKey(miner)
                    ? " at " + preferredSites.get(miner).name()
                    : "";
            randoms.put(miner, world.choices().random(miner.name() + place + " shares " + world.step()));
            nextShare.put(miner, gap(miner, randoms.get(miner)));
        }
        while (world.host().isUp() && !nextShare.isEmpty()) {
            Miner miner = nextShare.keySet().stream()
                    .min(Comparator.comparing(nextShare::get))
                    .orElseThrow();
            double time = nextShare.get(miner);
            if (time >= 1) {
                return;
            }
            long millis = stepStart + (long) (time * World.MINING_TIME.toMillis());
            beforeSkip.accept(millis);
            world.time().skipTo(millis);
            String tip = world.coin().tip();
            submit(miner, 1 / (1 - randoms.get(miner).nextDouble()));
            if (!tip.equals(world.coin().tip())) {
                awaitWork();
            }
            nextShare.put(miner, time + gap(miner, randoms.get(miner)));
        }
    }

    /** Lets a feature act in the time that {@link #mine} is about to skip, up to the given moment. */
    public void beforeSkip(LongConsumer action) {
        beforeSkip = action;
    }

    /** Has a miner that was never added submit one share. Returns whether the pool accepted it. */
    public boolean submitFrom(Miner miner, double relativeLuck) {
        int before = submissions.size();
        if (SimulatedTime.waitFor(
                () -> {
                    connect(miner);
                    return hasCurrentWork(miner);
                },
                LONGEST_WAIT)) {
            submit(miner, relativeLuck);
        }
        return submissions.size() > before && submissions.get(before).rejection() == null;
    }

    /** Has one miner submit a share that is a block, or one that is not. Returns whether the pool accepted such a share. */
    public boolean submitOne(boolean isBlock) {
        return submitOne(isBlock ? world.coin().blockWork() : 0);
    }

    /** Like {@link #submitOne(boolean)}, for a share that meets the target of at least this much work. */
    public boolean submitOne(long luck) {
        int before = submissions.size();
        long blockWork = world.coin().blockWork();
        for (Miner miner : active()) {
            long proven = job(miner).map(job -> provenWork(miner, job)).orElse(blockWork);
            if (proven < blockWork && hasCurrentWork(miner)) {
                submit(miner, Math.max(1, Math.nextUp((double) luck / proven)));
                break;
            }
        }
        return submissions.size() > before && submissions.get(before).rejection() == null;
    }

    /** Returns the time until a miner's next share, in steps. */
    private double gap(Miner miner, SplittableRandom random) {
        double hashes = -Math.log(1 - random.nextDouble())
                * job(miner).map(job -> provenWork(miner, job)).orElse(Long.MAX_VALUE);
        return hashes / (miner.workPerStep() * hashratePercent / 100.0);
    }

    private static long provenWork(Miner miner, Job job) {
        return Math.max(job.shareWork(), miner.hardwareFloor());
    }

    /** @param relativeLuck how many times harder a target the hash meets than it has to */
    private void submit(Miner miner, double relativeLuck) {
        Optional<Job> current = job(miner);
        if (current.isEmpty()) {
            return;
        }
        Job job = current.get();
        WorkSource source = sourceOf(job);
        long proven = provenWork(miner, job);
        boolean isStale = !job.tip().equals(world.coin().tip());
        long mostLuck = Math.min(source.mostLuck(), isStale ? job.value().blockWork() - 1 : Long.MAX_VALUE);
        LuckBand band = LuckBand.around(Math.min(proven * relativeLuck, mostLuck), proven, source.targets(job));
        try {
            Optional<String> rejection = connections.get(miner).submit(band);
            long valued = rejection.isEmpty() ? source.onAccepted(miner, job, band) : 0;
            if (rejection.filter(Fleet::isValidButUncredited).isPresent()) {
                source.onUncredited(miner, job, band);
            }
            submissions.add(new Submission(world.step(), miner.name(), proven, valued, rejection.orElse(null)));
        } catch (IOException e) {
            drop(miner);
        }
    }

    private static boolean isValidButUncredited(String rejection) {
        return Stream.of(ShareVerdict.values())
                .anyMatch(verdict -> verdict.isGoodWork() && rejection.contains(verdict.message()));
    }

    /** Submits a share whose response is lost with the pool's host, so that it counts for nothing. */
    public void submitUnacknowledged() {
        for (Miner miner : List.copyOf(connections.keySet())) {
            Optional<Job> job = job(miner);
            if (!connectedSites.containsKey(miner)
                    && job.isPresent()
                    && job.get().shareWork() < world.coin().blockWork()) {
                WorkSource source = sourceOf(job.get());
                long work = job.get().shareWork();
                LuckBand band = LuckBand.around(work, work, source.targets(job.get()));
                try {
                    if (connections.get(miner).submit(band).isEmpty()) {
                        source.awaitForwarding(job.get(), band);
                    }
                    return;
                } catch (IOException e) {
                    drop(miner);
                }
            }
        }
    }

    private void connect(Miner miner) {
        Optional<Site> site =
                Optional.ofNullable(preferredSites.get(miner)).filter(preferred -> preferred.serves(miner));
        if (site.isPresent() != connectedSites.containsKey(miner)) {
            drop(miner);
        }
        if (!connections.containsKey(miner)) {
            try {
                connections.put(
                        miner,
                        connector.connect(
                                site.map(Site::stratumAddress).orElseGet(world.host()::stratumAddress), miner));
                site.ifPresent(connected -> connectedSites.put(miner, connected));
            } catch (IOException e) {
                if (!String.valueOf(e.getMessage()).equals(connectionFailures.put(miner, e.getMessage()))) {
                    world.note(miner.name() + " cannot connect: " + e.getMessage());
                }
            }
        }
    }

    private Optional<Job> job(Miner miner) {
        try {
            return connections.containsKey(miner) ? connections.get(miner).job() : Optional.empty();
        } catch (IOException e) {
            drop(miner);
            return Optional.empty();
        }
    }

    public void drop(Miner miner) {
        connectedSites.remove(miner);
        Optional.ofNullable(connections.remove(miner)).ifPresent(MinerConnection::close);
    }
}
