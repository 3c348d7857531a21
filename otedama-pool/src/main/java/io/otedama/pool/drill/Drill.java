package io.otedama.pool.drill;

import io.otedama.chain.Hash256;
import io.otedama.error.PoolException;
import io.otedama.pool.console.CommandOutput;
import io.otedama.pool.console.StopSignal;
import io.otedama.pool.demo.DemoWaiting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the rounds of a failover drill: injects a fault into the cluster's leader and measures the takeover, while a
 * miner follows whichever node leads. Not thread-safe.
 */
final class Drill implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    /** The minimum number of accepted shares between two faults. */
    private static final int SHARES = 50;

    /** The fault is injected at a random time up to this long after the rewards have matured. */
    private static final int MOST_DELAY_MS = 2_000;

    private final DrillPool pool;
    private final Random random;
    private final CommandOutput output;
    private final StopSignal stop;

    /** The miners of all shifts, in order, including those that have stopped. */
    private final List<LeaderMiner> miners = new ArrayList<>();

    Drill(DrillPool pool, Random random, CommandOutput output, StopSignal stop) {
        this.pool = pool;
        this.random = random;
        this.output = output;
        this.stop = stop;
    }

    /** Runs the rounds, and returns those that completed before a stop was requested. */
    List<Round> rounds(int count, List<Fault> faults) {
        List<Round> rounds = new ArrayList<>();
        while (rounds.size() < count) {
            Round round = round(faults.get(random.nextInt(faults.size())));
            if (round == null) {
                break;
            }
            rounds.add(round);
            output.note("round " + rounds.size() + ": " + round);
        }
        return rounds;
    }

    private @Nullable Round round(Fault fault) {
        if (!await("all cluster nodes are up", pool::isWhole) || !await("shares are accepted", this::hasMined)) {
            return null;
        }
        if (!findBlock() || !prepare(fault)) {
            return null;
        }
        miners.subList(0, miners.size() - 1).forEach(LeaderMiner::close);
        pool.mature();
        DemoWaiting.await(Duration.ofMillis(random.nextInt(MOST_DELAY_MS)), stop::isRequested);
        Leader struck = newest().leader;
        if (!struck.equals(pool.leader())) {
            return round(fault); // The leadership changed before the fault was injected, so repeat the round.
        }
        if (fault == Fault.BLOCK && !findLastBlock(struck)) {
            return stop.isRequested() ? null : round(fault);
        }
        long start = System.nanoTime();
        pool.strike(fault, struck.member());
        if (!await("a new leader accepts a share", () -> hasNext(start))) {
            return null;
        }
        long accepted = System.nanoTime();
        Leader next = newest().leader;
        pool.mend(fault, struck.member(), next);
        return new Round(
                fault, struck.member(), next.member(), millis(next.electedNs() - start), millis(accepted - start));
    }

    /** Finds a block, so that each round has a reward to audit. Returns false if a stop was requested. */
    private boolean findBlock() {
        int shift = newest().shift;
        CompletableFuture<Hash256> block = newest().miner.findBlock(pool::tip, () -> {});
        return await(
                "a block is found", () -> (block.isDone() && pool.hasSeen(block.join())) || newest().shift != shift);
    }

    /** Sets up what a fault needs before it is injected. Returns false if a stop was requested. */
    private boolean prepare(Fault fault) {
        if (fault == Fault.SETTINGS) {
            return await("the leader warns that its followers have different settings", pool::warnsOfOthers);
        }
        if (fault != Fault.RESTORE) {
            return true;
        }
        OlderCopy copy = pool.copyFollower(newest().leader, random);
        if (!await("the leader has compacted log entries that the backup lacks", () -> pool.hasLeftBehind(copy))) {
            return false;
        }
        pool.restore(copy, newest().leader);
        return await("the restored node has caught up", pool::isWhole);
    }

    /**
     * Partitions the leader just as it receives a block. Returns false if it lost the leadership, or a stop was
     * requested, before the chain had the block.
     */
    private boolean findLastBlock(Leader struck) {
        CompletableFuture<Hash256> block = newest().miner.findBlock(pool::tip, () -> pool.cut(struck.member(), true));
        BooleanSupplier isFound = () -> block.isDone() && pool.hasClaimed(struck.member(), block.join());
        boolean goesOn =
                await("the leader has sent its block", () -> isFound.getAsBoolean() || !struck.equals(pool.leader()));
        if (goesOn && isFound.getAsBoolean()) {
            return true;
        }
        pool.cut(struck.member(), false);
        return false;
    }

    private static long millis(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(nanos);
    }

    private LeaderMiner newest() {
        return miners.get(miners.size() - 1);
    }

    private boolean hasMined() {
        return !miners.isEmpty() && newest().miner.acknowledged().size() >= SHARES;
    }

    private boolean hasNext(long sinceNs) {
        return newest().leader.electedNs() - sinceNs > 0
                && !newest().miner.acknowledged().isEmpty();
    }

    /**
     * Waits for a condition, meanwhile restarting exited nodes and keeping a miner on the current leader.
     *
     * @param what describes the condition
     * @return false if a stop was requested
     * @throws PoolException on timeout
     */
    private boolean await(String what, BooleanSupplier condition) {
        boolean isDone = DemoWaiting.await(PATIENCE, () -> {
            if (stop.isRequested()) {
                return true;
            }
            pool.startEnded();
            Leader now = pool.leader();
            if (now != null && (miners.isEmpty() || !newest().leader.equals(now))) {
                miners.add(new LeaderMiner(now, miners.size()));
            }
            return condition.getAsBoolean();
        });
        if (!isDone) {
            throw new PoolException(
                    "The drill timed out after " + PATIENCE.toMinutes() + " minutes waiting until " + what);
        }
        return !stop.isRequested();
    }

    /** Stops mining, waits until everything is paid, and audits the result. */
    Outcome settle() {
        boolean isWhole = await("all cluster nodes are up", pool::isWhole);
        close();
        if (isWhole) {
            DemoWaiting.await(PATIENCE, () -> stop.isRequested() || pool.isSettled(miners));
        }
        return pool.audit(miners, isWhole && !stop.isRequested());
    }

    @Override
    public void close() {
        miners.forEach(LeaderMiner::close);
    }
}
