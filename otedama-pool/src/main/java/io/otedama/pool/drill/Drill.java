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
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    /** The minimum number of accepted shares between two faults. */
    private static final int MIN_SHARES_PER_ROUND = 50;

    /** The fault is injected at a random time up to this long after the rewards have matured. */
    private static final int MAX_FAULT_DELAY_MS = 2_000;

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
    List<Round> runRounds(int count, List<Fault> faults) {
        List<Round> rounds = new ArrayList<>();
        while (rounds.size() < count) {
            Round round = runRound(faults.get(random.nextInt(faults.size())));
            if (round == null) {
                break;
            }
            rounds.add(round);
            output.note("round " + rounds.size() + ": " + round);
        }
        return rounds;
    }

    private @Nullable Round runRound(Fault fault) {
        if (!await("all cluster nodes are up", pool::isFullyUp)
                || !await("shares are accepted", this::hasEnoughShares)) {
            return null;
        }
        if (!findBlock() || !prepare(fault)) {
            return null;
        }
        miners.subList(0, miners.size() - 1).forEach(LeaderMiner::close);
        pool.matureRewards();
        DemoWaiting.await(Duration.ofMillis(random.nextInt(MAX_FAULT_DELAY_MS)), stop::isRequested);
        Leader oldLeader = currentMiner().leader;
        if (!oldLeader.equals(pool.leader())) {
            return runRound(fault); // The leadership changed before the fault was injected, so repeat the round.
        }
        if (fault == Fault.BLOCK && !partitionOnBlock(oldLeader)) {
            return stop.isRequested() ? null : runRound(fault);
        }
        long start = System.nanoTime();
        pool.injectFault(fault, oldLeader.member());
        if (!await("a new leader accepts a share", () -> newLeaderHasAcceptedShare(start))) {
            return null;
        }
        long accepted = System.nanoTime();
        Leader newLeader = currentMiner().leader;
        pool.healFault(fault, oldLeader.member(), newLeader);
        return new Round(
                fault,
                oldLeader.member(),
                newLeader.member(),
                millis(newLeader.electedNs() - start),
                millis(accepted - start));
    }

    /** Finds a block, so that each round has a reward to audit. Returns false if a stop was requested. */
    private boolean findBlock() {
        int shift = currentMiner().shift;
        CompletableFuture<Hash256> block = currentMiner().miner.findBlock(pool::tip, () -> {});
        return await(
                "a block is found",
                () -> (block.isDone() && pool.hasSeen(block.join())) || currentMiner().shift != shift);
    }

    /** Sets up what a fault needs before it is injected. Returns false if a stop was requested. */
    private boolean prepare(Fault fault) {
        if (fault == Fault.SETTINGS) {
            return await("the leader warns that its followers have different settings", pool::reportsDegradedFollowers);
        }
        if (fault != Fault.RESTORE) {
            return true;
        }
        OlderCopy copy = pool.copyFollower(currentMiner().leader, random);
        if (!await("the leader has compacted log entries that the backup lacks", () -> pool.hasLeftBehind(copy))) {
            return false;
        }
        pool.restore(copy, currentMiner().leader);
        return await("the restored node has caught up", pool::isFullyUp);
    }

    /**
     * Partitions the leader just as it receives a block. Returns false if it lost the leadership, or a stop was
     * requested, before the chain had the block.
     */
    private boolean partitionOnBlock(Leader oldLeader) {
        CompletableFuture<Hash256> block =
                currentMiner().miner.findBlock(pool::tip, () -> pool.cut(oldLeader.member(), true));
        BooleanSupplier isFound = () -> block.isDone() && pool.hasSavedBlock(oldLeader.member(), block.join());
        boolean notStopped = await(
                "the leader has sent its block", () -> isFound.getAsBoolean() || !oldLeader.equals(pool.leader()));
        if (notStopped && isFound.getAsBoolean()) {
            return true;
        }
        pool.cut(oldLeader.member(), false);
        return false;
    }

    private static long millis(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(nanos);
    }

    private LeaderMiner currentMiner() {
        return miners.get(miners.size() - 1);
    }

    private boolean hasEnoughShares() {
        return !miners.isEmpty() && currentMiner().miner.acknowledged().size() >= MIN_SHARES_PER_ROUND;
    }

    private boolean newLeaderHasAcceptedShare(long sinceNs) {
        return currentMiner().leader.electedNs() - sinceNs > 0
                && !currentMiner().miner.acknowledged().isEmpty();
    }

    /**
     * Waits for a condition, meanwhile restarting exited nodes and keeping a miner on the current leader.
     *
     * @param description describes the condition
     * @return false if a stop was requested
     * @throws PoolException on timeout
     */
    private boolean await(String description, BooleanSupplier condition) {
        boolean isDone = DemoWaiting.await(TIMEOUT, () -> {
            if (stop.isRequested()) {
                return true;
            }
            pool.startStoppedNodes();
            Leader leader = pool.leader();
            if (leader != null && (miners.isEmpty() || !currentMiner().leader.equals(leader))) {
                miners.add(new LeaderMiner(leader, miners.size()));
            }
            return condition.getAsBoolean();
        });
        if (!isDone) {
            throw new PoolException(
                    "The drill timed out after " + TIMEOUT.toMinutes() + " minutes waiting until " + description);
        }
        return !stop.isRequested();
    }

    /** Stops mining, waits until everything is paid, and audits the result. */
    Outcome settle() {
        boolean allNodesUp = await("all cluster nodes are up", pool::isFullyUp);
        close();
        if (allNodesUp) {
            DemoWaiting.await(TIMEOUT, () -> stop.isRequested() || pool.isSettled(miners));
        }
        return pool.audit(miners, allNodesUp && !stop.isRequested());
    }

    @Override
    public void close() {
        miners.forEach(LeaderMiner::close);
    }
}
