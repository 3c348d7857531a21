package io.otedama.watch.fleet;

import io.otedama.chain.Difficulty;
import io.otedama.chain.ShareTarget;
import io.otedama.event.EventBus;
import io.otedama.event.PoolEvent;
import io.otedama.metrics.WorkerCondition;
import io.otedama.metrics.WorkerCondition.State;
import io.otedama.session.PoissonVardiff;
import io.otedama.session.Vardiff;
import io.otedama.session.VardiffConfig;
import io.otedama.session.Worker;
import io.otedama.session.WorkerTable;
import io.otedama.spi.MinerAuthenticator;
import io.otedama.spi.Owner;
import io.otedama.testkit.VirtualClock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Miners with Poisson shares under the real vardiff, worker statistics and {@link FleetWatch}, in virtual time. */
final class SimulatedFleet implements AutoCloseable {
    static final Duration SCAN = Duration.ofMillis(FleetWatch.MAX_SCAN_MS);
    private static final long JOB_MS = 300_000;
    private static final long TICK_MS = 5_000;

    final VirtualClock clock = new VirtualClock(1_700_006_400);
    final List<Miner> miners = new ArrayList<>();
    final SplittableRandom random;
    final SimulatedReport report = new SimulatedReport();
    FleetWatch watch;
    boolean isServing = true;
    long shares;

    private final PoissonVardiff policy = new PoissonVardiff(VardiffConfig.defaults());
    private final Difficulty floor = policy.floorDifficulty();
    private final EventBus bus = new EventBus((where, error, isFatal) -> {});
    private final Queue<PoolEvent> events = new ConcurrentLinkedQueue<>();
    private final Map<Difficulty, ShareTarget> targets = new HashMap<>();
    private final Queue<Share> replayable = new ArrayDeque<>();
    private WorkerTable table = new WorkerTable(10_000);

    private record Share(Miner miner, long millis, long hashes) {}

    SimulatedFleet(long seed) {
        random = new SplittableRandom(seed);
        bus.add(events::add);
        startWatch();
    }

    private void startWatch() {
        watch = new FleetWatch(table, Duration.ofMinutes(10), () -> isServing, bus, clock);
        watch.storeWith(changed -> changed.forEach(mark -> report.mark(clock.epochMillis(), mark)));
        watch.recall(report.marks(), 0);
    }

    /** @param fixedDifficulty 0 for vardiff */
    Miner add(double hashrate, long fixedDifficulty) {
        return add("farm.rig" + miners.size(), hashrate, fixedDifficulty);
    }

    /** Miners with the same name share a login. */
    Miner add(String name, double hashrate, long fixedDifficulty) {
        Miner miner = new Miner(name, hashrate, fixedDifficulty);
        miners.add(miner);
        return miner;
    }

    void run(Duration time) {
        for (long scans = time.toMillis() / SCAN.toMillis(); scans > 0; scans--) {
            miners.forEach(Miner::mine);
            clock.advance(SCAN);
            watch.scan();
            if (isServing && clock.epochMillis() % JOB_MS == 0) {
                report.job(clock.epochMillis());
            }
            while (!replayable.isEmpty()
                    && replayable.element().millis < clock.epochMillis() - Worker.REMEMBER_MILLIS) {
                replayable.remove();
            }
        }
    }

    /** Leaves only what a new leader has: the marks, the share counts and the last 15 minutes of shares. */
    void failOver(Duration downtime) {
        watch.close();
        clock.advance(downtime);
        table = new WorkerTable(10_000);
        for (Miner miner : miners) {
            Worker shared = table.find(miner.name);
            miner.worker = shared != null || miner.accepted == 0 ? shared : table.restore(miner.id, miner.name);
            miner.vardiff = null;
        }
        replayable.forEach(share -> share.miner.worker.statistics().accepted(share.millis, 0, share.hashes));
        miners.stream()
                .filter(miner -> miner.accepted > 0)
                .forEach(miner -> miner.worker.statistics().recall(0, miner.accepted, 0));
        startWatch();
    }

    /** Ends the simulation. */
    List<PoolEvent> events() {
        close();
        return List.copyOf(events);
    }

    @Override
    public void close() {
        watch.close();
        bus.close();
    }

    final class Miner {
        final String name;
        final String account;
        double speed = 1;
        boolean hasPower = true;

        private final double hashrate;
        private long fixedDifficulty;
        private Worker worker;
        private Vardiff vardiff;
        private Difficulty difficulty;
        private long shareHashes;
        private long accepted;
        private final int id;
        private ShareTarget target;

        private Miner(String name, double hashrate, long fixedDifficulty) {
            this.name = name;
            this.account = MinerAuthenticator.accountOf(name);
            this.id = report.idOf(name, account);
            this.hashrate = hashrate;
            this.fixedDifficulty = fixedDifficulty;
        }

        WorkerCondition condition() {
            return worker == null
                    ? WorkerCondition.UNKNOWN
                    : worker.statistics().condition();
        }

        State state() {
            return condition().state();
        }

        void pin(long pinned) {
            fixedDifficulty = pinned;
            setDifficulty(Difficulty.of(pinned));
            worker.fixDifficulty(difficulty);
        }

        private void mine() {
            long now = clock.epochMillis();
            if (!hasPower || !isServing) {
                if (vardiff != null) {
                    worker.release();
                    vardiff = null;
                }
                return;
            }
            if (vardiff == null) {
                worker = table.acquire(name, Owner.of(account));
                worker.statistics().loggedIn("", now);
                vardiff = policy.open(now * 1_000_000);
                boolean isRemembered =
                        difficulty != null && now - worker.statistics().lastShareMillis() < Worker.REMEMBER_MILLIS;
                Difficulty start = isRemembered ? difficulty : policy.startDifficulty();
                setDifficulty(fixedDifficulty > 0 ? Difficulty.of(fixedDifficulty) : start);
            }
            for (long tick = now; tick < now + FleetWatch.MAX_SCAN_MS; tick += TICK_MS) {
                for (double at = nextGapMs(); at < TICK_MS; at += nextGapMs()) {
                    submit(tick + (long) at);
                }
                retarget(tick + TICK_MS);
            }
        }

        private double nextGapMs() {
            return -Math.log(1 - random.nextDouble()) * 1_000 * shareHashes / (hashrate * speed);
        }

        private void submit(long millis) {
            shares++;
            accepted++;
            worker.markJournaled(true);
            worker.statistics().accepted(millis, 0, shareHashes);
            worker.rememberDifficulty(difficulty, millis);
            replayable.add(new Share(this, millis, shareHashes));
            report.share(millis, id, target);
            vardiff.onShare(millis * 1_000_000);
            retarget(millis);
        }

        private void retarget(long millis) {
            Difficulty proposed = fixedDifficulty > 0 ? null : vardiff.propose(difficulty, millis * 1_000_000);
            if (proposed != null) {
                setDifficulty(proposed.toPowerOfTwo().max(floor));
                vardiff.onChanged(millis * 1_000_000);
            }
        }

        private void setDifficulty(Difficulty next) {
            difficulty = next;
            target = targets.computeIfAbsent(next, key -> ShareTarget.of(key, 1));
            shareHashes = target.work().lo();
        }
    }
}
