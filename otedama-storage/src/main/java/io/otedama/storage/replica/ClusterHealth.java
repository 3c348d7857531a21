package io.otedama.storage.replica;

import io.otedama.spi.ComponentHealth;
import io.otedama.spi.ComponentHealth.Status;
import io.otedama.storage.replica.ClusterProblem.Case;
import io.otedama.storage.replica.Membership.Role;
import io.otedama.storage.replica.ReplicaConfig.Member;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer.Division;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports the state of the Raft cluster, as this node sees it, in the health status, and logs changes. The leader
 * learns from Ratis which followers respond; everything else comes from {@link ReplicaReport}s. Thread-safe.
 */
final class ClusterHealth {
    static final String NAME = "replica";

    private static final Logger LOG = LoggerFactory.getLogger(ClusterHealth.class);

    /**
     * How long a node may be unresponsive before it counts as down. The leader contacts each follower twice a second.
     */
    private static final long AWAY_MS = 5_000;

    /** The maximum age of a report. An older one is assumed to come from a process that has exited. */
    private static final long REPORT_NS = TimeUnit.SECONDS.toNanos(15);

    /** A node is behind if it lags by more than this many entries, or by more than {@link #BEHIND_NS}. */
    private static final long BEHIND_ENTRIES = 1_000;

    private static final long BEHIND_NS = TimeUnit.SECONDS.toNanos(10);

    /**
     * The number of checks without a leader before this is logged. A normal election takes a few checks and is not a
     * problem.
     */
    private static final int LOOKS_TO_ELECT = 5;

    private final String self;
    private volatile Map<String, String> settings = Map.of();
    private volatile @Nullable Case unfit;
    private final Map<String, Heard> heard = new ConcurrentHashMap<>();
    private volatile boolean isBehind;
    private long goal = -1;
    private long goalNs;
    private Map<String, Case> logged = Map.of();
    private int looksWithoutPool;

    /** The nodes that were unresponsive at this node's last check as leader; null if it was not the leader. */
    private @Nullable List<String> silentWhileLeading;

    /**
     * The latest report received from another node.
     *
     * @param lag how many entries the follower was behind the leader at that time
     */
    private record Heard(ReplicaReport report, long lag, long atNs) {}

    /**
     * The observed state of one cluster node.
     *
     * @param trouble null if it has no problem
     */
    private record Seen(
            Member member,
            Role role,
            long lag,
            long silentMs,
            @Nullable Case trouble) {}

    ClusterHealth(String self) {
        this.self = self;
    }

    /** Implements {@link Replica#compareSettings}. */
    void compareSettings(Map<String, String> same) {
        settings = Map.copyOf(same);
    }

    /** Implements {@link Replica#cannotLead}. */
    void cannotLead(String why) {
        unfit = why.isEmpty() ? null : ClusterProblem.CANNOT_LEAD.with(why);
    }

    /**
     * Returns this node's status report.
     *
     * @param own the problem with this node's journal, or null if there is none
     */
    ReplicaReport report(long applied, @Nullable Case own) {
        Case trouble =
                own == null && isBehind ? ClusterProblem.BEHIND.with(self + " is catching up with the leader") : own;
        return new ReplicaReport(self, applied, trouble == null ? unfit : trouble, settings);
    }

    void hearFollower(ReplicaReport follower, long applied) {
        heard.put(follower.name(), new Heard(follower, Math.max(0, applied - follower.applied()), System.nanoTime()));
    }

    synchronized void hearLeader(ReplicaReport leader, long applied) {
        long now = System.nanoTime();
        long lag = Math.max(0, leader.applied() - applied);
        heard.put(leader.name(), new Heard(leader, lag, now));
        if (applied >= goal) {
            goal = leader.applied();
            goalNs = now;
        }
        isBehind = lag > BEHIND_ENTRIES || now - goalNs > BEHIND_NS;
    }

    private @Nullable Heard heard(String member) {
        Heard last = heard.get(member);
        return last == null || System.nanoTime() - last.atNs > REPORT_NS ? null : last;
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

    private static @Nullable Member leader(Division group) {
        return RaftPeers.current(group.getRaftConf()).stream()
                .filter(peer -> peer.getId().equals(group.getInfo().getLeaderId()))
                .map(RaftPeers::toMember)
                .findFirst()
                .orElse(null);
    }

    /**
     * Returns the health of the cluster as this node sees it.
     *
     * @param own the problem with this node's journal, or null if there is none
     */
    ComponentHealth of(Division group, @Nullable Case own) {
        DivisionInfo info = group.getInfo();
        String leader = String.valueOf(info.getLeaderId());
        ComponentHealth health;
        if (info.isLeader()) {
            health = ofLeader(members(group, own));
        } else {
            Case trouble = troubleOfFollower(group, own);
            Heard last = heard(leader);
            health = (trouble == null ? ComponentHealth.up(NAME, leader + " leads") : trouble.of(NAME))
                    .with("lagEntries", last == null ? 0 : last.lag);
        }
        return health.with("leader", leader).with("applied", info.getLastAppliedIndex());
    }

    private @Nullable Case troubleOfFollower(Division group, @Nullable Case own) {
        Member leader = leader(group);
        if (own != null) {
            return own;
        }
        if (leader == null) {
            return ClusterProblem.NO_LEADER.with(
                    "no leader is elected: a quorum (a majority of the voting nodes) must be reachable");
        }
        if (leader.isWitness()) {
            return ClusterProblem.WITNESS_LEADS.with(
                    "the witness " + leader.name() + " is the leader until a full node has the latest records");
        }
        Heard last = heard(leader.name());
        return last == null ? unfit : troubleOf(report(0, null), last.report);
    }

    private static @Nullable Case troubleOf(ReplicaReport follower, ReplicaReport leader) {
        return follower.trouble() == null ? follower.differenceTo(leader) : follower.trouble();
    }

    /**
     * Returns the leader's health, which is at worst DEGRADED, because the pool keeps running despite problems on other
     * nodes.
     */
    private static ComponentHealth ofLeader(List<Seen> members) {
        List<Case> troubles = members.stream()
                .map(Seen::trouble)
                .filter(Objects::nonNull)
                .sorted(Comparator.comparing(Case::trouble))
                .toList();
        ComponentHealth health = troubles.isEmpty()
                ? ComponentHealth.up(NAME, "leads")
                : troubles.get(0).of(NAME, Status.DEGRADED);
        for (Seen one : members) {
            String name = one.member.name();
            health = health.with((one.trouble == null ? ComponentHealth.up(name, word(one.role)) : one.trouble.of(name))
                    .with("role", word(one.role))
                    .with("kind", word(one.member.kind()))
                    .with("lagEntries", one.lag)
                    .with("silentSeconds", TimeUnit.MILLISECONDS.toSeconds(one.silentMs)));
        }
        return health.with("members", members.size()).with("membersUp", members.size() - troubles.size());
    }

    private static String word(Enum<?> name) {
        return name.name().toLowerCase(Locale.ROOT);
    }

    /** Returns the state of all nodes as the leader sees them, sorted by name. */
    private List<Seen> members(Division group, @Nullable Case own) {
        Map<String, Long> silences = new HashMap<>();
        group.getInfo()
                .getRoleInfoProto()
                .getLeaderInfo()
                .getFollowerInfoList()
                .forEach(one -> silences.put(one.getId().getId().toStringUtf8(), one.getLastRpcElapsedTimeMs()));
        Map<String, Long> commits = new HashMap<>();
        group.getCommitInfos()
                .forEach(one -> commits.put(one.getServer().getId().toStringUtf8(), one.getCommitIndex()));
        long applied = group.getInfo().getLastAppliedIndex();
        return RaftPeers.current(group.getRaftConf()).stream()
                .map(RaftPeers::toMember)
                .sorted(Comparator.comparing(Member::name))
                .map(one -> one.name().equals(self)
                        ? new Seen(one, Role.LEADS, 0, 0, own)
                        : other(
                                one,
                                silences.getOrDefault(one.name(), 0L),
                                Math.max(0, applied - commits.getOrDefault(one.name(), 0L))))
                .toList();
    }

    /**
     * Returns the state of a follower.
     *
     * @param lag the lag according to the last commit index that Ratis received, which is outdated for a restored node;
     *     used only if there is no recent report
     */
    private Seen other(Member member, long silentMs, long lag) {
        if (silentMs > AWAY_MS) {
            String who = member.name() + "@" + member.address();
            return new Seen(member, Role.AWAY, lag, silentMs, ClusterProblem.AWAY.with(who + " does not respond"));
        }
        Heard last = heard(member.name());
        return last == null
                ? new Seen(member, Role.FOLLOWS, lag, silentMs, null)
                : new Seen(member, Role.FOLLOWS, last.lag, silentMs, troubleOf(last.report, report(0, null)));
    }

    /** Logs the problems that have appeared or been resolved since the last check. */
    synchronized void look(Division group, @Nullable Case own) {
        Map<String, Case> troubles = new TreeMap<>();
        Role role = role(group);
        looksWithoutPool = role == Role.WAITS ? looksWithoutPool + 1 : 0;
        if (role == Role.LEADS) {
            if (silentWhileLeading == null) {
                logged = Map.of(); // A leader sees different problems than a follower.
            }
            List<Seen> members = members(group, own);
            members.stream()
                    .filter(one -> one.trouble != null)
                    .forEach(one -> troubles.put(one.member.name(), one.trouble));
            silentWhileLeading = members.stream()
                    .filter(one -> one.silentMs >= RaftSettings.MIN_ELECTION_TIMEOUT_MS)
                    .map(one -> one.member.name())
                    .toList();
        } else {
            endLeadership();
            if (role == Role.WAITS && looksWithoutPool < LOOKS_TO_ELECT) {
                return;
            }
            Case trouble = troubleOfFollower(group, own);
            if (trouble != null) {
                troubles.put(self, trouble);
            } else if (heard(String.valueOf(group.getInfo().getLeaderId())) == null) {
                return; // A problem does not count as resolved until the current leader has sent a report.
            }
        }
        troubles.forEach((member, trouble) -> {
            if (!trouble.equals(logged.get(member))) {
                LOG.warn("Cluster node {}: {}", member, trouble.sentence());
            }
        });
        logged.keySet().stream()
                .filter(member -> !troubles.containsKey(member))
                .forEach(member -> LOG.info("Cluster node {}: the problem is resolved", member));
        logged = troubles;
    }

    private void endLeadership() {
        List<String> silent = silentWhileLeading;
        if (silent != null) {
            LOG.warn("Cluster node {} is no longer the leader: {}", self, why(silent));
            silentWhileLeading = null;
            logged = Map.of();
        }
    }

    private static String why(List<String> silent) {
        return silent.isEmpty()
                ? "a new leader election has started"
                : String.join(" and ", silent) + (silent.size() == 1 ? " does" : " do") + " not respond";
    }
}
