package io.otedama.storage.replica;

import io.otedama.internal.Log;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.ComponentHealth.Status;
import io.otedama.storage.replica.ClusterProblem.Occurrence;
import io.otedama.storage.replica.Membership.Role;
import io.otedama.storage.replica.ReplicaConfig.Member;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer.Division;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.Nullable;

/**
 * Reports the state of the Raft cluster, as this node sees it, in the health status, and logs changes. The leader
 * learns from Ratis which followers respond; everything else comes from {@link ReplicaReport}s. Thread-safe.
 */
final class ClusterHealth {
    static final String NAME = "replica";

    private static final Log LOG = Log.of(ClusterHealth.class);

    /**
     * How long a node may be unresponsive before it counts as down. The leader contacts each follower twice a second.
     */
    private static final long UNREACHABLE_AFTER_MS = 5_000;

    /** The maximum age of a report. An older one is assumed to come from a process that has exited. */
    private static final long MAX_REPORT_AGE_NS = TimeUnit.SECONDS.toNanos(15);

    /** A node is behind if it lags by more than this many entries, or by more than {@link #MAX_LAG_NS}. */
    private static final long MAX_LAG_ENTRIES = 1_000;

    private static final long MAX_LAG_NS = TimeUnit.SECONDS.toNanos(10);

    /**
     * The number of checks without a leader before this is logged. A normal election takes a few checks and is not a
     * problem.
     */
    private static final int ELECTION_GRACE_CHECKS = 5;

    /** Payouts can wait for a wallet, which is often on the leader's failed daemon. Miners cannot. */
    private static final Set<ClusterProblem> TOLERATED_IN_SUCCESSOR =
            Set.of(ClusterProblem.CANNOT_LEAD, ClusterProblem.OTHER_SETTINGS);

    private final String self;
    private volatile Map<String, String> settings = Map.of();
    private volatile @Nullable Occurrence cannotLeadProblem;
    private volatile @Nullable Supplier<Readiness> readiness;
    private volatile @Nullable List<Integer> ports;
    private final Map<String, ReceivedReport> reports = new ConcurrentHashMap<>();
    private volatile boolean isBehind;
    private final LagTimer catchUp = new LagTimer();
    private volatile boolean isCommitStalled;
    private final LagTimer commitLag = new LagTimer();
    private Map<String, Occurrence> loggedProblems = Map.of();
    private int checksWithoutLeader;

    /** The nodes that were unresponsive at this node's last check as leader; null if it was not the leader. */
    private @Nullable List<String> unresponsiveWhileLeading;

    /**
     * The latest report received from another node.
     *
     * @param lag how many entries the follower was behind the leader at that time
     */
    private record ReceivedReport(ReplicaReport report, long lag, long receivedAtNs) {}

    /**
     * The observed state of one cluster node.
     *
     * @param problem null if it has no problem
     */
    private record NodeState(
            Member member,
            Role role,
            long lag,
            long silentMs,
            @Nullable Occurrence problem) {}

    ClusterHealth(String self) {
        this.self = self;
    }

    /** Implements {@link Replica#compareSettings}. */
    void compareSettings(Map<String, String> settings) {
        this.settings = Map.copyOf(settings);
    }

    /** Implements {@link Replica#reportReadiness}. */
    void reportReadiness(Supplier<Readiness> source) {
        readiness = source;
    }

    /** Implements {@link Replica#reportPorts}. */
    void reportPorts(List<Integer> leadersPorts) {
        ports = List.copyOf(leadersPorts);
    }

    /** Implements {@link Replica#sharesPort}. A report of any age counts, because a former leader may still be closing its ports. */
    boolean sharesPort(Division group, int port) {
        return RaftPeers.current(group.getRaftConf()).stream()
                .map(RaftPeers::toMember)
                .filter(node -> !node.isWitness() && !node.name().equals(self))
                .filter(node -> Optional.ofNullable(reports.get(node.name()))
                        .map(last -> last.report.ports() == null
                                || last.report.ports().contains(port))
                        .orElseGet(() -> node.equals(leader(group))))
                .anyMatch(ClusterHealth::isOnThisHost);
    }

    private static boolean isOnThisHost(Member node) {
        try {
            InetAddress address = InetAddress.getByName(node.host());
            return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
        } catch (IOException e) {
            return false;
        }
    }

    /** Implements {@link Replica#cannotLead}. */
    void cannotLead(String reason) {
        cannotLeadProblem = reason.isEmpty() ? null : ClusterProblem.CANNOT_LEAD.withDetail(reason);
    }

    /**
     * Returns this node's status report.
     *
     * @param localProblem the problem with this node's journal, or null if there is none
     */
    ReplicaReport report(long applied, @Nullable Occurrence localProblem) {
        Occurrence problem = localProblem == null && isBehind
                ? ClusterProblem.BEHIND.withDetail(self + " is catching up with the leader")
                : localProblem;
        return new ReplicaReport(
                self,
                applied,
                problem == null ? cannotLeadProblem : problem,
                settings,
                null,
                Optional.ofNullable(readiness).map(Supplier::get).orElse(null),
                ports);
    }

    void onFollowerReport(ReplicaReport follower, long applied) {
        reports.put(
                follower.name(),
                new ReceivedReport(follower, Math.max(0, applied - follower.applied()), System.nanoTime()));
    }

    synchronized void onLeaderReport(ReplicaReport leader, long applied) {
        long now = System.nanoTime();
        long lag = Math.max(0, leader.applied() - applied);
        reports.put(leader.name(), new ReceivedReport(leader, lag, now));
        long lagNs = catchUp.update(applied, leader.applied(), now);
        isBehind = lag > MAX_LAG_ENTRIES || lagNs > MAX_LAG_NS;
    }

    /** Detects a leader that cannot commit. Followers that store nothing may still respond, and report no lag. */
    synchronized void checkCommits(Division group) {
        if (!group.getInfo().isLeader()) {
            commitLag.reset();
            isCommitStalled = false;
            return;
        }
        RaftLog log = group.getRaftLog();
        isCommitStalled =
                commitLag.update(log.getLastCommittedIndex(), log.getNextIndex() - 1, System.nanoTime()) > MAX_LAG_NS;
    }

    private @Nullable Occurrence leaderProblem(@Nullable Occurrence localProblem) {
        return localProblem == null && isCommitStalled
                ? ClusterProblem.NO_COMMIT.withDetail(
                        self + " is the leader, but no quorum has stored its latest records")
                : localProblem;
    }

    private @Nullable ReceivedReport recentReport(String member) {
        ReceivedReport last = reports.get(member);
        return last == null || System.nanoTime() - last.receivedAtNs > MAX_REPORT_AGE_NS ? null : last;
    }

    /**
     * Returns this node's role. While a witness is the leader, no node runs the pool, so this node counts as waiting.
     */
    static Role role(Division group) {
        DivisionInfo info = group.getInfo();
        if (info.isLeader()) {
            return Role.LEADS;
        }
        Member leader = leader(group);
        return leader == null || leader.isWitness() ? Role.WAITS : Role.FOLLOWS;
    }

    /** A node without a vote starts no election, so Ratis would name its lost leader forever. */
    static boolean hasLostLeader(DivisionInfo info) {
        return info.isListener()
                && info.getRoleInfoProto().getFollowerInfo().getLeaderInfo().getLastRpcElapsedTimeMs()
                        > UNREACHABLE_AFTER_MS;
    }

    private static @Nullable Member leader(Division group) {
        if (hasLostLeader(group.getInfo())) {
            return null;
        }
        return RaftPeers.current(group.getRaftConf()).stream()
                .filter(peer -> peer.getId().equals(group.getInfo().getLeaderId()))
                .map(RaftPeers::toMember)
                .findFirst()
                .orElse(null);
    }

    /**
     * Returns the health of the cluster as this node sees it.
     *
     * @param localProblem the problem with this node's journal, or null if there is none
     */
    ComponentHealth health(Division group, @Nullable Occurrence localProblem) {
        DivisionInfo info = group.getInfo();
        String leader = String.valueOf(info.getLeaderId());
        ComponentHealth health;
        if (info.isLeader()) {
            health = leaderHealth(nodeStates(group, localProblem));
        } else {
            Occurrence problem = followerProblem(group, localProblem);
            ReceivedReport last = recentReport(leader);
            health = (problem == null ? ComponentHealth.up(NAME, leader + " leads") : problem.toHealth(NAME))
                    .with("lagEntries", last == null ? 0 : last.lag);
        }
        return health.with("leader", leader).with("applied", info.getLastAppliedIndex());
    }

    private @Nullable Occurrence followerProblem(Division group, @Nullable Occurrence localProblem) {
        Member leader = leader(group);
        if (localProblem != null) {
            return localProblem;
        }
        if (leader == null) {
            return ClusterProblem.NO_LEADER.withDetail(
                    "no leader is elected: a quorum (a majority of the voting nodes) must be reachable");
        }
        if (leader.isWitness()) {
            return ClusterProblem.WITNESS_LEADS.withDetail(
                    "the witness " + leader.name() + " is the leader until a full node has the latest records");
        }
        ReceivedReport last = recentReport(leader.name());
        return last == null ? cannotLeadProblem : problemOf(report(0, null), last.report);
    }

    private static @Nullable Occurrence problemOf(ReplicaReport follower, ReplicaReport leader) {
        return follower.problem() == null ? follower.settingsMismatch(leader) : follower.problem();
    }

    /**
     * Returns the leader's health, which is at worst DEGRADED, because the pool keeps running despite problems on other
     * nodes.
     */
    private static ComponentHealth leaderHealth(List<NodeState> nodes) {
        List<Occurrence> problems = nodes.stream()
                .map(NodeState::problem)
                .filter(Objects::nonNull)
                .sorted(Comparator.comparing(Occurrence::problem))
                .toList();
        ComponentHealth health = problems.isEmpty()
                ? ComponentHealth.up(NAME, "leads")
                : problems.get(0).toHealth(NAME, Status.DEGRADED);
        for (NodeState node : nodes) {
            String name = node.member.name();
            health = health.with((node.problem == null
                            ? ComponentHealth.up(name, lowerCaseName(node.role))
                            : node.problem.toHealth(name))
                    .with("role", lowerCaseName(node.role))
                    .with("kind", lowerCaseName(node.member.kind()))
                    .with("lagEntries", node.lag)
                    .with("silentSeconds", TimeUnit.MILLISECONDS.toSeconds(node.silentMs)));
        }
        return health.with("members", nodes.size()).with("membersUp", nodes.size() - problems.size());
    }

    private static String lowerCaseName(Enum<?> name) {
        return name.name().toLowerCase(Locale.ROOT);
    }

    /** Implements {@link Replica#hasReadyFollower} on the leader. */
    boolean hasReadyFollower(Division group) {
        return electable(group)
                .anyMatch(node -> readinessOf(node)
                        .map(Readiness::canMine)
                        .orElse(node.problem == null || node.problem.problem() != ClusterProblem.CANNOT_LEAD));
    }

    /** Returns a follower that has proved that it can mine, if possible one without any problem. */
    Optional<String> successor(Division group, int minHeight) {
        return electable(group)
                .filter(node -> readinessOf(node)
                        .filter(proof -> proof.canMine() && proof.height() >= minHeight)
                        .isPresent())
                .filter(node -> node.problem == null || TOLERATED_IN_SUCCESSOR.contains(node.problem.problem()))
                .min(Comparator.comparing(node -> node.problem != null))
                .map(node -> node.member.name());
    }

    private Stream<NodeState> electable(Division group) {
        return nodeStates(group, null).stream()
                .filter(node -> node.role == Role.FOLLOWS && node.member.kind() == ReplicaConfig.Kind.MACHINE);
    }

    private Optional<Readiness> readinessOf(NodeState node) {
        return Optional.ofNullable(recentReport(node.member.name())).map(last -> last.report.readiness());
    }

    /** Returns the state of all nodes as the leader sees them, sorted by name. */
    private List<NodeState> nodeStates(Division group, @Nullable Occurrence localProblem) {
        Map<String, Long> silentMsByNode = new HashMap<>();
        group.getInfo()
                .getRoleInfoProto()
                .getLeaderInfo()
                .getFollowerInfoList()
                .forEach(node ->
                        silentMsByNode.put(node.getId().getId().toStringUtf8(), node.getLastRpcElapsedTimeMs()));
        Map<String, Long> commits = new HashMap<>();
        group.getCommitInfos()
                .forEach(node -> commits.put(node.getServer().getId().toStringUtf8(), node.getCommitIndex()));
        long applied = group.getInfo().getLastAppliedIndex();
        return RaftPeers.current(group.getRaftConf()).stream()
                .map(RaftPeers::toMember)
                .sorted(Comparator.comparing(Member::name))
                .map(node -> node.name().equals(self)
                        ? new NodeState(node, Role.LEADS, 0, 0, leaderProblem(localProblem))
                        : followerState(
                                node,
                                silentMsByNode.getOrDefault(node.name(), 0L),
                                Math.max(0, applied - commits.getOrDefault(node.name(), 0L))))
                .toList();
    }

    /**
     * Returns the state of a follower.
     *
     * @param lag the lag according to the last commit index that Ratis received, which is outdated for a restored node;
     *     used only if there is no recent report
     */
    private NodeState followerState(Member member, long silentMs, long lag) {
        if (silentMs > UNREACHABLE_AFTER_MS) {
            String nameAndAddress = member.name() + "@" + member.address();
            return new NodeState(
                    member,
                    Role.AWAY,
                    lag,
                    silentMs,
                    ClusterProblem.AWAY.withDetail(nameAndAddress + " does not respond"));
        }
        ReceivedReport last = recentReport(member.name());
        if (last == null) {
            return new NodeState(member, Role.FOLLOWS, lag, silentMs, null);
        }
        Occurrence problem = problemOf(last.report, report(0, null));
        return new NodeState(member, Role.FOLLOWS, last.lag, silentMs, problem == null ? null : problem.elsewhere());
    }

    /** Logs the problems that have appeared or been resolved since the last check. */
    synchronized void logChanges(Division group, @Nullable Occurrence localProblem) {
        Map<String, Occurrence> problems = new TreeMap<>();
        Role role = role(group);
        checksWithoutLeader = role == Role.WAITS ? checksWithoutLeader + 1 : 0;
        if (role == Role.LEADS) {
            if (unresponsiveWhileLeading == null) {
                loggedProblems = Map.of(); // A leader sees different problems than a follower.
            }
            List<NodeState> nodes = nodeStates(group, localProblem);
            nodes.stream()
                    .filter(node -> node.problem != null)
                    .forEach(node -> problems.put(node.member.name(), node.problem));
            unresponsiveWhileLeading = nodes.stream()
                    .filter(node -> node.silentMs >= RaftSettings.MIN_ELECTION_TIMEOUT_MS)
                    .map(node -> node.member.name())
                    .toList();
        } else {
            logLeadershipLost();
            if (role == Role.WAITS && checksWithoutLeader < ELECTION_GRACE_CHECKS) {
                return;
            }
            Occurrence problem = followerProblem(group, localProblem);
            if (problem != null) {
                problems.put(self, problem);
            } else if (recentReport(String.valueOf(group.getInfo().getLeaderId())) == null) {
                return; // A problem does not count as resolved until the current leader has sent a report.
            }
        }
        problems.forEach((member, problem) -> {
            if (!problem.equals(loggedProblems.get(member))) {
                LOG.warn("Cluster node {}: {}", member, problem.message());
            }
        });
        loggedProblems.keySet().stream()
                .filter(member -> !problems.containsKey(member))
                .forEach(member -> LOG.info("Cluster node {}: the problem is resolved", member));
        loggedProblems = problems;
    }

    private void logLeadershipLost() {
        List<String> unresponsive = unresponsiveWhileLeading;
        if (unresponsive != null) {
            LOG.warn("Cluster node {} is no longer the leader: {}", self, stepDownReason(unresponsive));
            unresponsiveWhileLeading = null;
            loggedProblems = Map.of();
        }
    }

    private static String stepDownReason(List<String> unresponsive) {
        return unresponsive.isEmpty()
                ? "a new leader election has started"
                : String.join(" and ", unresponsive) + (unresponsive.size() == 1 ? " does" : " do") + " not respond";
    }
}
