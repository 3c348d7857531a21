package io.otedama.simulation.cluster;

import io.otedama.Pool;
import io.otedama.PoolHealth;
import io.otedama.health.HealthCode;
import io.otedama.internal.Threads;
import io.otedama.simulation.time.SimulatedTime;
import io.otedama.simulation.world.Commands;
import io.otedama.simulation.world.CrashImage;
import io.otedama.simulation.world.Host;
import io.otedama.simulation.world.Issue;
import io.otedama.simulation.world.World;
import io.otedama.storage.replica.ReplicatedJournal;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * A pool on three servers, set up and operated as in {@code docs/guides/high-availability.md}. Raft runs in real time, so each
 * change of the cluster waits until a leader serves miners and its health names exactly the node that is down. At most
 * one node is down while the pool is up.
 */
public final class ClusterHost implements Host {
    public static final String UNRESPONSIVE = "CLUSTER_NODE_DOWN";

    /** The problems that pass by themselves, in real time, once the nodes have found each other. */
    private static final Set<HealthCode> CONVERGING =
            Set.of(HealthCode.CLUSTER_NO_LEADER, HealthCode.CLUSTER_WITNESS_LEADS, HealthCode.CLUSTER_NODE_BEHIND);

    private static final long POLL_MS = 50;
    private static final int LONGEST_REPAIR_STEPS = 6 * World.STEPS_PER_HOUR;

    private final World world;
    private final List<PoolNode> poolNodes = new ArrayList<>();
    private final List<Node> nodes = new ArrayList<>();

    /** The line that {@code replica found} printed; null while there is no cluster. */
    private String key;

    private Path newestBackup;
    private boolean hadUnplannedFailover;

    /** Whether the simulation's thread is starting or stopping nodes. Guarded by this. */
    private boolean isChanging;

    /** The current leader, or else the last one. */
    private volatile PoolNode leader;

    private volatile Term term;

    /** False after a stop or a kill. */
    private volatile boolean isServing;

    /** Null while all servers work. */
    private volatile Outage outage;

    /** One pool that a leader has started. */
    private record Term(Pool pool, InetSocketAddress stratum, ReplicatedJournal journal, CompletableFuture<?> end) {}

    /** A server that cannot be started before a certain step. */
    private record Outage(Node node, int repairedStep) {}

    public ClusterHost(World world, boolean hasWitness) {
        this.world = world;
        for (String name : hasWitness ? List.of("a", "b") : List.of("a", "b", "c")) {
            poolNodes.add(new PoolNode(world, name));
        }
        nodes.addAll(poolNodes);
        if (hasWitness) {
            nodes.add(new WitnessNode(world, "w"));
        }
        leader = poolNodes.get(0);
    }

    private List<String> addresses() {
        return poolNodes.stream().map(Node::address).toList();
    }

    @Override
    public void start() {
        change(this::startNodes);
    }

    /** Runs a procedure that expects no node to die unless it says so. */
    void change(Runnable procedure) {
        setChanging(true);
        try {
            procedure.run();
        } finally {
            setChanging(false);
        }
    }

    private synchronized void setChanging(boolean changing) {
        isChanging = changing;
    }

    private void startNodes() {
        endTerm();
        stopKilledNodes();
        if (key == null) {
            key = Commands.run("replica", "found", "--data", leader.data().toString())
                    .get(0);
            leader.start(addresses());
            await("a first leader", () -> leader.leadersJournal().isPresent());
        }
        nodes.stream().filter(node -> !node.isRunning() && !isOut(node)).forEach(this::start);
        awaitConvergence();
    }

    private void start(Node node) {
        if (node.hasEmptyDisk()) {
            Commands.run("replica", "join", "--data", node.data().toString(), key);
        }
        node.start(addresses());
    }

    private boolean isOut(Node node) {
        return outage != null && outage.node == node;
    }

    /** A killed pool must have ended before the daemons can be reached again. */
    private void stopKilledNodes() {
        List<Node> killed = nodes.stream().filter(Node::isFrozen).toList();
        if (killed.equals(List.of(leader))) { // Its Raft server can take longer to stop than an election.
            world.time().runWithTimers(() -> term.pool.termination().join());
        } else {
            killed.forEach(Node::stop);
        }
        world.setIsolated(false);
        // The isolation of a killed node affects all nodes, so a successor that was elected this early had no daemon.
        if (!killed.isEmpty()
                && poolNodes.stream().anyMatch(node -> node.isRunning() && !node.isFrozen() && node.wasElected())) {
            world.note("a node was elected before the killed one had stopped");
            hadUnplannedFailover = true;
        }
        killed.forEach(Node::stop);
    }

    @Override
    public void stop() {
        endTerm();
        world.fleet().disconnect();
        leader.stop();
        running().forEach(Node::signal);
        nodes.forEach(Node::stop);
        world.setIsolated(false);
    }

    /** Restarts one node at a time, and stops the leader last. That needs all nodes, and a daemon for the next leader. */
    @Override
    public void stopForRestart() {
        change(this::restartFollowers);
    }

    private void restartFollowers() {
        if (!isUp() || outage != null || !world.isReachable(world.coin())) {
            stop();
            return;
        }
        for (PoolNode node : poolNodes) {
            if (node != leader) {
                node.stop();
                start(node);
                awaitConvergence();
            }
        }
        endTerm();
        world.fleet().disconnect();
        leader.stop();
    }

    @Override
    public synchronized boolean tryKill() {
        if (!isChanging) {
            kill();
        }
        return !isChanging;
    }

    /** Kills the leader. If the other nodes can continue without it, it stays down for a while. */
    @Override
    public synchronized void kill() {
        if (!isUp()) {
            return;
        }
        world.setIsolated(true);
        endTerm();
        term.journal.close();
        // Without a daemon, each of the other nodes would be elected in turn and give up
        List<Node> victims = world.isReachable(world.coin()) ? List.of(leader) : running();
        freezeDisks(victims);
        victims.forEach(Node::signal);
        if (outage == null) {
            beginOutage(leader, world.choices().random("repair " + world.step()));
        }
    }

    /** Hits all nodes just after a burst of acknowledged shares, which their journals have not synced yet. */
    @Override
    public void cutPower() {
        Map<Node, CrashImage> beforeBurst = new HashMap<>();
        running().forEach(node -> beforeBurst.put(node, CrashImage.take(node.data())));
        world.fleet().mine();
        cutPower(beforeBurst);
        beforeBurst.values().forEach(CrashImage::discard);
    }

    private synchronized void cutPower(Map<Node, CrashImage> beforeBurst) {
        if (!isUp()) {
            return;
        }
        world.setIsolated(true);
        freezeDisks(running());
        world.fleet().submitUnacknowledged();
        beforeBurst.forEach((node, earlier) -> {
            node.frozenDisk().loseJournalSince(earlier);
            node.frozenDisk().tear();
        });
        endTerm();
        running().forEach(Node::signal);
    }

    /** The disks are copied one after the other, so they show one instant only if nothing was committed meanwhile. */
    private void freezeDisks(List<Node> victims) {
        long sequence;
        do {
            sequence = term.journal.durableSequence();
            victims.forEach(Node::freezeDisk);
        } while (sequence != term.journal.durableSequence());
    }

    /** Kills a follower or the witness, unless a node is down already. */
    public void crashFollower(SplittableRandom fault, boolean losesDisk) {
        change(() -> {
            if (outage == null) {
                crashAnyFollower(fault, losesDisk);
            }
        });
    }

    private void crashAnyFollower(SplittableRandom fault, boolean losesDisk) {
        List<Node> followers = nodes.stream().filter(node -> node != leader).toList();
        Node victim = followers.get(fault.nextInt(followers.size()));
        victim.freezeDisk();
        victim.stop();
        if (losesDisk) {
            victim.replaceDisk();
        }
        beginOutage(victim, fault);
        awaitConvergence();
    }

    /**
     * Has a follower fall behind, and take over after the loss of the other nodes. Those return with their disks and their quorum, and
     * must not run a pool. The next start joins them to the new cluster.
     *
     * @param lastWork what the follower misses; returns whether all of it is backed up
     */
    public void loseRegion(BooleanSupplier lastWork) {
        change(() -> {
            awaitConvergence();
            PoolNode standby = poolNodes.stream()
                    .filter(node -> node != leader)
                    .findFirst()
                    .orElseThrow();
            standby.stop();
            if (!lastWork.getAsBoolean()) {
                start(standby);
                awaitConvergence();
                return;
            }
            world.setIsolated(true);
            stop();
            leader = standby;
            key = null;
            world.note(command("replica", "take-over").get(0));
            returnFenced(nodes.stream().filter(node -> node != standby).toList());
        });
    }

    private void returnFenced(List<Node> oldNodes) {
        oldNodes.forEach(this::start);
        List<PoolNode> oldPools = poolNodes.stream().filter(Node::isRunning).toList();
        boolean hasElected = SimulatedTime.waitFor(
                () -> oldPools.stream().anyMatch(node -> node.hasExited() || node.wasElected()),
                SimulatedTime.PATIENCE);
        if (!hasElected || oldPools.stream().anyMatch(PoolNode::wasElected)) {
            throw new AssertionError("the old region's leader did not stop itself before it started a pool");
        }
        world.note("the old region returns, and is fenced");
        oldNodes.forEach(Node::stop);
        oldNodes.forEach(Node::replaceDisk);
    }

    List<PoolNode> poolNodes() {
        return poolNodes;
    }

    PoolNode leader() {
        return leader;
    }

    /** Runs an action that must make the leader hand over, and sends the miners to its successor. */
    void awaitHandover(Runnable action) {
        change(() -> {
            world.fleet().disconnect();
            action.run();
            if (isUp()) {
                throw new AssertionError("node " + leader.name() + " is still the leader: " + issuesOfAllNodes());
            }
            isServing = false;
        });
        world.supervise();
    }

    private void beginOutage(Node node, SplittableRandom random) {
        int steps = random.nextInt(1, LONGEST_REPAIR_STEPS);
        world.note("node " + node.name() + " is down for at least " + steps + " steps");
        outage = new Outage(node, world.step() + steps);
    }

    /** Returns whether a fault has taken a node down. */
    public boolean hasOutage() {
        return outage != null;
    }

    /**
     * Starts the node that is down, if its server has been repaired.
     *
     * @param removesLostNode whether a node whose disk is lost is first removed from the cluster, as if it were gone
     */
    public void startRepairedNode(boolean removesLostNode) {
        change(() -> {
            if (isUp() && outage != null && world.step() >= outage.repairedStep) {
                endOutage(removesLostNode);
            }
        });
    }

    private void endOutage(boolean removesLostNode) {
        Node node = outage.node;
        if (removesLostNode && node.hasEmptyDisk()) {
            world.note("the operator removes node " + node.name());
            command("replica", "remove", node.name());
        }
        world.note("the operator starts node " + node.name());
        start(node);
        outage = null;
        awaitConvergence();
    }

    /** Waits in real time until no node is behind the leader, and fails if one stays behind. */
    public void awaitCatchUp() {
        change(() -> {
            if (isUp()) {
                awaitConvergence();
            }
        });
    }

    private List<Node> running() {
        return nodes.stream().filter(Node::isRunning).toList();
    }

    private void awaitConvergence() {
        await("a leader whose health shows which nodes run", () -> followLeader() && hasConverged());
    }

    /** Sends the miners to the leader, and returns whether there is one. */
    private synchronized boolean followLeader() {
        if (isUp()) {
            return true;
        }
        for (PoolNode node : poolNodes) {
            Optional<ReplicatedJournal> journal = node.isRunning() ? node.leadersJournal() : Optional.empty();
            if (journal.isPresent()) {
                endTerm();
                world.fleet().disconnect();
                world.note("node " + node.name() + " is the leader");
                leader = node;
                term = new Term(
                        node.process().pool(),
                        node.process().stratumAddress(),
                        journal.get(),
                        journal.get().ended());
                isServing = true;
                return true;
            }
        }
        return false;
    }

    private boolean hasConverged() {
        List<Issue> issues = issuesOfAllNodes();
        List<String> unresponsive = issues.stream()
                .filter(issue -> issue.code().equals(UNRESPONSIVE))
                .map(issue -> issue.detail().split("@", 2)[0])
                .toList();
        return unresponsive.equals(outage == null ? List.of() : List.of(outage.node.name()))
                && issues.stream().noneMatch(issue -> issue.isAnyOf(CONVERGING));
    }

    private List<Issue> issuesOfAllNodes() {
        return poolNodes.stream()
                .filter(Node::isRunning)
                .flatMap(node -> Issue.of(node.process().health()).stream())
                .toList();
    }

    private void await(String goal, BooleanSupplier condition) {
        long endNs = System.nanoTime() + SimulatedTime.PATIENCE.toNanos();
        while (!condition.getAsBoolean()) {
            for (PoolNode node : poolNodes) {
                if (node.isRunning() && node.hasExited()) {
                    throw new AssertionError("node " + node.name() + " has stopped itself; see its log");
                }
            }
            if (System.nanoTime() - endNs >= 0 || !Threads.sleep(POLL_MS)) {
                throw new AssertionError("the cluster did not get " + goal + ": " + issuesOfAllNodes());
            }
            world.time().runTimers();
        }
    }

    /** Also waits for a kill that another thread has begun. */
    private synchronized void endTerm() {
        if (isServing && term.end.isDone()) {
            world.note("node " + leader.name() + " has lost its leadership: " + term.end.join());
            hadUnplannedFailover = true;
        }
        isServing = false;
    }

    @Override
    public boolean isUp() {
        return isServing && !term.end.isDone();
    }

    @Override
    public boolean wasDisturbed() {
        return hadUnplannedFailover;
    }

    @Override
    public List<String> command(String... words) {
        return leader.command(addresses(), words);
    }

    /** Backs up the leader. Each disk has its own backup directory, because the nodes' journal files differ. */
    @Override
    public void backUp(String backups) {
        newestBackup = Path.of(backups).resolve(leader.data().getFileName());
        command("backup", newestBackup.toString());
    }

    /** A backup has no Raft state, so the next start founds a new cluster on the restored node. */
    @Override
    public void restore(String backups) {
        nodes.forEach(Node::replaceDisk);
        key = null;
        outage = null;
        command("restore", newestBackup == null ? backups : newestBackup.toString());
    }

    @Override
    public Pool pool() {
        return term.pool;
    }

    @Override
    public PoolHealth health() {
        return leader.process().health();
    }

    @Override
    public InetSocketAddress stratumAddress() {
        return term.stratum;
    }

    @Override
    public Optional<URI> dashboardUrl() {
        return leader.process().dashboardUrl();
    }

    @Override
    public void close() {
        stop();
    }
}
