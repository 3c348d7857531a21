package io.otedama.pool.check;

import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.error.NodeException;
import io.otedama.internal.Log;
import io.otedama.node.BlockTrial;
import io.otedama.node.ChainSearch;
import io.otedama.node.DaemonAge;
import io.otedama.node.UnknownChain;
import io.otedama.node.rpc.ChainState;
import io.otedama.node.rpc.CoinRpc;
import io.otedama.node.rpc.JsonRpcClient;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.node.rpc.NodeTemplate;
import io.otedama.node.rpc.RpcException;
import io.otedama.node.rpc.RpcLimits;
import io.otedama.node.rpc.RpcRights;
import io.otedama.node.rpc.SyncStatus;
import io.otedama.node.rpc.UnauthorizedException;
import io.otedama.pool.input.Problems;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * What {@code check} learned from one node: its chain, sync state, version and block template.
 *
 * @param name host and port
 * @param network null if the node is unreachable or its chain is unknown; then only {@code failure} is meaningful
 * @param peers -1 if the node does not report them
 * @param work the result of requesting a block template
 * @param failure why the pool cannot use this node; null if it can
 * @param age why the node's software version is unsafe to mine with; null if it has no known problem
 */
record NodeReport(
        String name,
        @Nullable Network network,
        int height,
        SyncStatus sync,
        int peers,
        Work work,
        @Nullable NodeException failure,
        DaemonAge.@Nullable Doubt age) {
    private static final Log LOG = Log.of(NodeReport.class);
    private static final String ISOLATED_HINT =
            ". If it never finishes syncing, it has no good peers, enforces a rule that other nodes "
                    + "do not, or its chain has stalled (docs/reference/chains.md)";

    /** Returns the failure for an RPC user that may not call some of the methods that the pool needs. */
    static NodeException missingPermissions(List<String> forbidden, Collection<String> needed) {
        return forbidden.size() == needed.size()
                ? new NodeException(
                        "the node rejects every RPC call (HTTP 403)", "Allow this host with rpcallowip", null)
                : new NodeException(
                        "the RPC user may not call " + String.join(", ", forbidden),
                        "Its rpcwhitelist must include " + String.join(",", needed),
                        null);
    }

    /**
     * The result of requesting a block template from a node.
     *
     * @param rules the template's consensus rules; empty without a template
     * @param none why the node cannot supply a template yet; null if it supplied one, or if waiting would not help
     * @param block the node's verdict on a block proposal built from the template
     * @param note the parts of the template that the pool does not support; empty if there are none
     */
    record Work(List<String> rules, @Nullable String none, BlockTrial.@Nullable Outcome block, String note) {
        static final Work UNKNOWN = new Work(List.of(), null, null, "");
    }

    /**
     * Queries each node. Blocks up to their timeouts; a node's failure goes into its report instead of being thrown.
     *
     * @param algorithm the configured algorithm; null for the chain's default
     */
    static List<NodeReport> queryAll(List<NodeEndpoint> nodes, @Nullable String algorithm, ProposedCoinbase coinbase) {
        return nodes.stream().map(node -> query(node, algorithm, coinbase)).toList();
    }

    private static NodeReport query(NodeEndpoint endpoint, @Nullable String algorithm, ProposedCoinbase coinbase) {
        try (JsonRpcClient client = new JsonRpcClient(endpoint, RpcLimits.DEFAULT)) {
            List<String> forbidden = new RpcRights(client).forbiddenMethods();
            if (!forbidden.isEmpty()) {
                throw missingPermissions(forbidden, RpcRights.neededMethods());
            }
            return query(endpoint.name(), client, algorithm, coinbase);
        } catch (NodeException e) {
            NodeException failure = e instanceof UnauthorizedException
                    ? new NodeException("the node rejects the user and password or cookie", e.remedy(), e)
                    : e;
            return new NodeReport(endpoint.name(), null, 0, SyncStatus.DOWNLOADING, 0, Work.UNKNOWN, failure, null);
        }
    }

    private static NodeReport query(
            String name, JsonRpcClient client, @Nullable String algorithm, ProposedCoinbase coinbase) {
        CoinRpc rpc = new CoinRpc(client);
        Hash256 genesis = rpc.genesis();
        Network network = new ChainSearch(rpc)
                .find(genesis, null)
                .map(found -> ChainSearch.minedWith(found, algorithm))
                .orElse(null);
        if (network == null) {
            String genesisDetail = "the node has the genesis block " + genesis + UnknownChain.difference(genesis);
            throw new NodeException(
                    "its chain is unknown (" + genesisDetail + ")", UnknownChain.remedy(rpc, genesis), null);
        }
        ChainState state = rpc.chainState();
        SyncStatus sync = state.sync(network.isRegtest(), rpc::tipsIfPermitted);
        Work work = Work.UNKNOWN;
        NodeException failure = null;
        try {
            NodeTemplate template = rpc.template(network);
            BlockTrial trial = BlockTrial.of(rpc, template, coinbase.on(network, template.template()));
            work = new Work(template.rules(), null, trial.outcome(), trial.about(template));
            if (trial.outcome() == BlockTrial.Outcome.REFUSED) {
                failure = new NodeException(work.note(), remedyForRejection(rpc, template), null);
            }
        } catch (NodeException e) {
            if (e.isTransient()) {
                String notReadyReason = e.getMessage() + ". " + e.remedy() + (isIsolated(e, sync) ? ISOLATED_HINT : "");
                work = new Work(List.of(), notReadyReason, null, "");
            } else {
                failure = e;
            }
        }
        return new NodeReport(
                name, network, state.height(), sync, rpc.peers(), work, failure, DaemonAge.doubt(rpc, network));
    }

    /** Finds out whether the pool's settings are the reason why the node has rejected its block. */
    private static String remedyForRejection(CoinRpc rpc, NodeTemplate template) {
        return BlockTrial.of(rpc, template.template()).outcome() == BlockTrial.Outcome.TAKEN
                ? "It accepts a block with a plain coinbase, so use another type of address or a shorter coinbaseTag"
                : "Use another node: this one would reject every block that the pool finds";
    }

    private static boolean isIsolated(NodeException failure, SyncStatus sync) {
        return failure instanceof RpcException rpcError
                && rpcError.code() == RpcException.INITIAL_DOWNLOAD
                && sync != SyncStatus.DOWNLOADING;
    }

    boolean suppliesTemplates() {
        return work.none() == null && failure == null;
    }

    boolean isSyncing() {
        return !sync.isCurrent() && failure == null;
    }

    /** Returns a line for scripts about each node that has reported its chain. */
    static List<String> lines(List<NodeReport> reports) {
        return reports.stream()
                .filter(report -> report.network() != null)
                .map(report -> "node " + report.line())
                .toList();
    }

    String line() {
        return name + " chain=" + (network == null ? "?" : network.name()) + " height=" + height + " synced="
                + sync.isCurrent()
                + " peers=" + (peers < 0 ? "?" : peers) + " algorithm="
                + (network == null ? "?" : network.algorithm()) + " rules=" + String.join(",", work.rules()) + " work="
                + (suppliesTemplates() ? "yes" : "no") + " block="
                + (work.block() == null ? "?" : work.block().name().toLowerCase(Locale.ROOT));
    }

    /** Reports which nodes cannot be used, and why. */
    static void addFailures(List<NodeReport> reports, Problems problems, Problems hints) {
        for (int i = 0; i < reports.size(); i++) {
            NodeReport report = reports.get(i);
            NodeException failure = report.failure();
            if (failure != null) {
                String problem = failure.problem();
                problems.add(
                        "nodes[" + i + "]",
                        problem.startsWith(report.name()) ? problem : report.name() + ": " + problem,
                        failure.remedy());
            }
            if (report.sync() == SyncStatus.BEHIND) {
                hints.add(
                        "nodes[" + i + "]",
                        report.name() + " is behind its own headers, at height " + report.height(),
                        "If its height does not rise, look in its log for disk or network errors");
            }
            addVersionWarning(report.age(), "nodes[" + i + "]", report.name(), problems, hints);
        }
    }

    /** Logs what the reachable nodes' templates lack. A follower's repeated checks leave that out. */
    static void warnOfTemplates(List<NodeReport> reports) {
        reports.stream().filter(report -> report.failure() == null).forEach(report -> {
            if (report.work().none() != null) {
                LOG.warn("No block template yet: {}", report.work().none());
            } else if (!report.work().note().isEmpty()) {
                LOG.warn("{}: {}", report.name(), report.work().note());
            }
        });
    }

    /** Reports a node that is too old as a problem, and an upcoming or uncertain version issue as a hint. */
    static void addVersionWarning(
            DaemonAge.@Nullable Doubt warning, String key, String daemon, Problems problems, Problems hints) {
        if (warning != null) {
            Problems findings = warning.kind() == DaemonAge.Kind.TOO_OLD ? problems : hints;
            findings.add(key, daemon + " " + warning.problem(), warning.kind().remedy());
        }
    }
}
