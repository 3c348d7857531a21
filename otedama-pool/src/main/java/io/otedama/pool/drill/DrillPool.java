package io.otedama.pool.drill;

import io.otedama.OfflineLedger;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.chain.Target;
import io.otedama.chain.Work;
import io.otedama.error.JournalException;
import io.otedama.internal.SafeClose;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.pool.console.CommandOutput;
import io.otedama.pool.demo.DemoClusterNode;
import io.otedama.pool.demo.DemoDaemon;
import io.otedama.pool.input.ListenAddress;
import io.otedama.pool.run.BlockNotes;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.spi.BlockRecord;
import io.otedama.storage.journal.JournalReader;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The cluster under test in a drill: three nodes in child processes, and a regtest chain in this one. Not thread-safe.
 */
final class DrillPool implements AutoCloseable {
    /** The minimum payout in base units. */
    static final long THRESHOLD = 100_000;

    private static final int NODES = 3;
    private static final int MATURITY = 101;
    private static final String LEADS = " leads";
    private static final String FOLLOWS = " follows";

    private static final int FEE_BASIS_POINTS = 100;

    /** The network target: one block per 950 shares, at 4 hashes per share. */
    private static final int BITS = 0x1f0fffff;

    private static final String SHARE_DIFFICULTY = "0.000000001";

    /** Regtest with Bitcoin's halving interval, so that rewards stay large enough to pay out throughout the drill. */
    private static final Network NETWORK = DemoDaemon.derivedNetwork(
            Network.BITCOIN_REGTEST,
            Network.BITCOIN.algorithm(),
            Network.BITCOIN.subsidyHalvingInterval(),
            Network.BITCOIN_REGTEST.rules());

    private final CommandOutput output;
    private final RegtestChain chain =
            RegtestChain.builder().network(NETWORK).bits(BITS).build();
    private final DemoDaemon daemon = new DemoDaemon(RegtestServer.start(chain));
    private final Map<String, DemoClusterNode> nodes = new LinkedHashMap<>();
    private final @Nullable ClusterNetwork network;
    private final Set<Fault> faults;
    private final Map<String, String> httpAddresses = new ConcurrentHashMap<>();
    private final Set<String> followers = ConcurrentHashMap.newKeySet();
    private final Map<String, Long> electedAtNs = new ConcurrentHashMap<>();
    private volatile boolean isClusterCreated;
    private volatile @Nullable Leader leader;
    private @Nullable String faultedNode;
    private long committedSequence;

    /**
     * @param home an empty directory
     * @param faults the faults that the drill will inject
     */
    DrillPool(Path home, Set<Fault> faults, CommandOutput output) throws IOException {
        this.output = output;
        this.faults = faults;
        boolean hasCuts = faults.contains(Fault.CUT) || faults.contains(Fault.BLOCK);
        String commonSettings = "nodes: '" + daemon.server().url() + "'\nwallet: '"
                + daemon.server().url() + "'\naddress: "
                + daemon.newAddress() + "\nlisten: 127.0.0.1:0\nhttp: "
                + (faults.contains(Fault.SETTINGS) ? "127.0.0.1:0" : "off") + "\ndifficulty: " + SHARE_DIFFICULTY
                + "\npayments: { threshold: " + THRESHOLD + ", interval: 0, confirmations: 1 }\n";
        IntFunction<String> settings =
                index -> commonSettings + "payout: '" + PlainSum.TERMS + ",fee=" + fee(index) + "'\n";
        List<DemoClusterNode> cluster = DemoClusterNode.createCluster(
                home, NODES, hasCuts ? ClusterNetwork::host : name -> "127.0.0.1", settings, this::onLine);
        cluster.forEach(node -> nodes.put(node.name(), node));
        this.network = hasCuts ? new ClusterNetwork(home, cluster) : null;
    }

    private int fee(int index) {
        return FEE_BASIS_POINTS * (faults.contains(Fault.SETTINGS) ? index + 1 : 1);
    }

    /** Handles a line of a node's standard output. Called on that node's reader thread. */
    private void onLine(DemoClusterNode node, String line) {
        String name = node.name();
        Leader last = leader;
        if (line.endsWith(LEADS)) {
            followers.remove(name);
            electedAtNs.put(name, System.nanoTime());
            leader = null;
        } else if (line.endsWith(FOLLOWS)) {
            isClusterCreated = true;
            followers.add(name);
            leader = last != null && last.member().equals(name) ? null : last;
        } else if (line.startsWith(DemoClusterNode.HTTP_PREFIX)) {
            httpAddresses.put(name, line.substring(DemoClusterNode.HTTP_PREFIX.length()));
        } else if (line.startsWith(DemoClusterNode.STRATUM_PREFIX)) {
            int port = ListenAddress.parse(line.substring(DemoClusterNode.STRATUM_PREFIX.length()))
                    .getPort();
            leader = new Leader(name, port, electedAtNs.getOrDefault(name, 0L));
        }
    }

    /**
     * Starts every node that is not running, except the one under a fault. Until the first node has created the
     * cluster, only that one is started.
     */
    void startStoppedNodes() {
        for (DemoClusterNode node : nodes.values()) {
            if (!node.isAlive() && !node.name().equals(faultedNode)) {
                followers.remove(node.name());
                List<String> options =
                        new ArrayList<>(faults.contains(Fault.RESTORE) ? OlderCopy.SHORT_LOG_OPTIONS : List.of());
                if (network != null) {
                    options.add(network.jvmOption(node.name()));
                }
                long pid = node.start(options.toArray(new String[0]));
                output.note("cluster node " + node.name() + " runs in process " + pid);
            }
            if (!isClusterCreated) {
                return;
            }
        }
    }

    /** Returns the leader, or null while no node accepts shares. */
    @Nullable
    Leader leader() {
        return leader;
    }

    /**
     * Returns whether there is a leader and all other nodes are followers that have the records committed before the
     * last fault ended.
     */
    boolean isFullyUp() {
        return leader != null
                && followers.size() == NODES - 1
                && nodes.keySet().stream().allMatch(name -> lastRecord(name) >= committedSequence);
    }

    void injectFault(Fault fault, String name) {
        faultedNode = name;
        switch (fault) {
            case KILL, RESTORE, SETTINGS, BLOCK -> node(name).kill();
            case PAUSE -> node(name).signal("STOP");
            case CUT -> cut(name, true);
        }
    }

    /** Ends a fault. The affected node then has to recover by itself. */
    void healFault(Fault fault, String name, Leader next) {
        faultedNode = null;
        committedSequence = lastRecord(next.member());
        switch (fault) {
            case KILL, RESTORE, SETTINGS -> {}
            case PAUSE -> node(name).signal("CONT");
            case CUT, BLOCK -> cut(name, false);
        }
        startStoppedNodes();
    }

    /** Partitions a node, or heals the partition. Thread-safe. */
    void cut(String name, boolean cut) {
        Objects.requireNonNull(network).cut(name, cut);
    }

    /** Returns the chain's tip. Thread-safe. */
    Hash256 tip() {
        return chain.tip().hash();
    }

    /** Returns whether the chain has received a block. */
    boolean hasSeen(Hash256 block) {
        return chain.block(block).isPresent();
    }

    /** Returns whether the chain has received a block and the node that submitted it has saved it on disk. */
    boolean hasSavedBlock(String name, Hash256 block) {
        return hasSeen(block)
                && BlockNotes.pending(node(name).data()).stream().anyMatch(claim -> claim.contains(block.toString()));
    }

    OlderCopy copyFollower(Leader currentLeader, Random random) {
        List<DemoClusterNode> others = nodes.values().stream()
                .filter(each -> !each.name().equals(currentLeader.member()))
                .toList();
        return new OlderCopy(others.get(random.nextInt(others.size())));
    }

    boolean hasLeftBehind(OlderCopy copy) {
        Leader currentLeader = leader;
        return currentLeader != null && copy.isLeftBehindBy(node(currentLeader.member()));
    }

    /** Restores a node from an older copy. The node then has to catch up by itself. */
    void restore(OlderCopy copy, Leader currentLeader) {
        committedSequence = lastRecord(currentLeader.member());
        copy.restore();
        startStoppedNodes();
    }

    /** Returns whether the leader's metrics show every follower as degraded. */
    boolean reportsDegradedFollowers() {
        Leader currentLeader = leader;
        if (currentLeader == null) {
            return false;
        }
        try (InputStream response = URI.create("http://" + httpAddresses.get(currentLeader.member()) + "/metrics")
                .toURL()
                .openStream()) {
            String metrics = new String(response.readAllBytes(), StandardCharsets.UTF_8);
            return followers.stream()
                    .allMatch(name ->
                            metrics.contains("otedama_component_status{component=\"replica/" + name + "\"} 0.5"));
        } catch (IOException e) {
            return false; // The leader's HTTP server is not up yet.
        }
    }

    private DemoClusterNode node(String name) {
        return Objects.requireNonNull(nodes.get(name));
    }

    /** Mines enough blocks for the rewards to mature, so that the pool starts paying. */
    void matureRewards() {
        var unused = chain.mineBlocks(MATURITY);
    }

    /**
     * Returns whether every block is mature in the ledger, everything is paid, and all nodes have the same records.
     * While blocks or payments are outstanding, each call also advances the chain.
     */
    boolean isSettled(List<LeaderMiner> finders) {
        Leader currentLeader = leader;
        if (currentLeader == null) {
            return false;
        }
        OfflineLedger ledger = replayLedger(currentLeader.member());
        Set<Hash256> mature = ledger.blocks().stream()
                .filter(block -> block.status() == BlockRecord.Status.MATURE)
                .map(block -> block.hash())
                .collect(Collectors.toSet());
        List<Hash256> immature = blocksInChain(finders).stream()
                .map(PlainSum.Block::hash)
                .filter(block -> !mature.contains(block))
                .toList();
        boolean owes = ledger.balances().stream()
                .anyMatch(each -> each.miner() && (each.payable() >= THRESHOLD || each.paying() > 0));
        if (owes || !immature.isEmpty()) {
            var unused = chain.mineBlocks(
                    immature.stream().anyMatch(block -> chain.confirmations(block) < MATURITY) ? MATURITY : 1);
            return false;
        }
        return nodes.keySet().stream().map(this::lastRecord).distinct().count() == 1;
    }

    /** Returns the miners' blocks that are in the active chain. */
    private List<PlainSum.Block> blocksInChain(List<LeaderMiner> finders) {
        List<PlainSum.Block> found = new ArrayList<>();
        long work = Work.of(Target.ofCompact(BITS)).lo();
        for (LeaderMiner finder : finders) {
            int fee = fee(List.copyOf(nodes.keySet()).indexOf(finder.leader.member()));
            for (Hash256 hash : finder.miner.blocks()) {
                if (chain.confirmations(hash) > 0) {
                    long value = chain.block(hash).orElseThrow().coinbase().outputValue();
                    found.add(new PlainSum.Block(
                            hash, finder.shift, LeaderMiner.accountOf(finder.shift), value, work, fee));
                }
            }
        }
        return found;
    }

    private OfflineLedger replayLedger(String name) {
        try (JournalReader journal = journal(name)) {
            return OfflineLedger.replay(journal, sequence -> {});
        }
    }

    /**
     * Returns the sequence of a node's last journal record; 0 while it has no readable journal, as before it has
     * joined.
     */
    private long lastRecord(String name) {
        try (JournalReader journal = journal(name)) {
            return journal.lastSequence();
        } catch (JournalException e) {
            return 0;
        }
    }

    private JournalReader journal(String name) {
        return JournalReader.open(DataDirectory.JOURNAL.in(node(name).data()));
    }

    /**
     * Compares the longest journal with the shares that the miners saw acknowledged, and with the chain.
     *
     * @param isSettled whether everything is paid, so that all nodes should have the same ledger
     */
    Outcome audit(List<LeaderMiner> miners, boolean isSettled) {
        Set<Hash256> acknowledged = new HashSet<>();
        miners.forEach(each -> acknowledged.addAll(each.miner.acknowledged()));
        String mostAdvanced = nodes.keySet().stream()
                .max(Comparator.comparingLong(this::lastRecord))
                .orElseThrow();
        if (lastRecord(mostAdvanced) == 0) {
            return new Outcome(acknowledged.size(), new Losses(acknowledged.size(), 0, 0, true), MoneyAudit.NONE);
        }
        try (JournalReader journal = journal(mostAdvanced)) {
            ShareAudit shares = ShareAudit.of(journal, acknowledged);
            OfflineLedger ledger = OfflineLedger.replay(journal, sequence -> {});
            boolean ledgersMatch = !isSettled
                    || nodes.keySet().stream()
                            .allMatch(name -> replayLedger(name).digest().equals(ledger.digest()));
            long unrecorded = LeaderMiner.ACCOUNTS.stream()
                    .mapToLong(account -> PaymentAudit.unrecorded(ledger, chain, account))
                    .sum();
            Losses losses = new Losses(shares.lost().size(), shares.again().size(), unrecorded, ledgersMatch);
            MoneyAudit money =
                    isSettled ? MoneyAudit.of(journal, ledger, chain, blocksInChain(miners)) : MoneyAudit.NONE;
            return new Outcome(acknowledged.size(), losses, money);
        }
    }

    /** Kills the nodes without a graceful shutdown, since their state is no longer needed. */
    @Override
    public void close() throws IOException {
        nodes.values().forEach(DemoClusterNode::kill);
        SafeClose.close(network);
        daemon.close();
    }
}
