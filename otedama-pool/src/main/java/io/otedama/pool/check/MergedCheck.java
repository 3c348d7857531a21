package io.otedama.pool.check;

import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import io.otedama.error.NodeException;
import io.otedama.internal.ChainIds;
import io.otedama.internal.Log;
import io.otedama.node.CoreMergedNode;
import io.otedama.node.CoreNode;
import io.otedama.node.CoreNodeBuilder;
import io.otedama.node.DaemonAge;
import io.otedama.node.rpc.CoinRpc;
import io.otedama.node.rpc.ForbiddenException;
import io.otedama.node.rpc.JsonRpcClient;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.node.rpc.RpcLimits;
import io.otedama.node.rpc.RpcRights;
import io.otedama.pool.input.Problems;
import io.otedama.pool.settings.MergedSettings;
import io.otedama.pool.settings.PayingWallet;
import io.otedama.spi.MergedWork;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks the nodes and the wallet of one merge-mined chain. Blocks up to the RPC timeouts.
 */
final class MergedCheck {
    private static final Log LOG = Log.of(MergedCheck.class);

    private final MergedSettings coin;
    private final Problems problems;
    private final Problems hints;

    /**
     * @param problems receives what would prevent the coin from being mined
     * @param hints receives findings that may resolve themselves
     */
    MergedCheck(MergedSettings coin, Problems problems, Problems hints) {
        this.coin = coin;
        this.problems = problems;
        this.hints = hints;
    }

    /** @param needsEveryNode false if one usable node is enough */
    void check(boolean needsEveryNode) {
        if (needsEveryNode) {
            coin.nodes().forEach(this::checkNode);
        } else {
            checkAnyNode();
        }
        if (coin.wallet() != null) {
            checkWallet(coin.wallet());
        }
    }

    private void checkAnyNode() {
        List<ConfigProblem> failures = new ArrayList<>();
        for (NodeEndpoint endpoint : coin.nodes()) {
            Problems ofNode = new Problems(key -> key);
            new MergedCheck(coin, ofNode, hints).checkNode(endpoint);
            if (ofNode.isEmpty()) {
                return;
            }
            failures.addAll(ofNode.list());
        }
        failures.forEach(p -> problems.add(p.key(), p.problem(), p.remedy()));
    }

    private void checkWallet(PayingWallet wallet) {
        Problems walletProblems = new Problems(key -> coin.key() + "." + key);
        Problems walletHints = new Problems(key -> coin.key() + "." + key);
        new WalletCheck(wallet, walletProblems, walletHints).check(coin.chain(), coin.address(), List.of());
        walletProblems.list().forEach(p -> problems.add(p.key(), p.problem(), p.remedy()));
        walletHints.list().forEach(p -> hints.add(p.key(), p.problem(), p.remedy()));
    }

    private void checkNode(NodeEndpoint endpoint) {
        try {
            requestWork(endpoint);
            checkRpcPermissions(endpoint);
        } catch (ConfigurationException e) {
            problems.addAll(e, key -> coin.key());
        } catch (NodeException e) {
            (e.isTransient() ? hints : problems).add(coin.key(), e.problem(), e.remedy());
        }
    }

    private void requestWork(NodeEndpoint endpoint) {
        CoreNodeBuilder builder = CoreNode.builder().endpoint(endpoint).network(coin.chain());
        try (CoreMergedNode node = builder.buildMerged()) {
            MergedWork work = node.work(coin.address());
            ChainIds.require(
                    endpoint.name(),
                    work.chainId(),
                    coin.chain().name(),
                    coin.chain().rules().chainId().orElseThrow());
        } catch (ForbiddenException e) {
            LOG.debug("{}", e.getMessage()); // checkRpcPermissions reports all forbidden methods together.
        }
    }

    private void checkRpcPermissions(NodeEndpoint endpoint) {
        try (JsonRpcClient client = new JsonRpcClient(endpoint, RpcLimits.DEFAULT)) {
            NodeReport.addVersionWarning(
                    DaemonAge.doubt(new CoinRpc(client), coin.chain()), coin.key(), endpoint.name(), problems, hints);
            List<String> forbidden = new RpcRights(client).forbiddenMergedMethods();
            if (!forbidden.isEmpty()) {
                NodeException failure = NodeReport.missingPermissions(forbidden, RpcRights.neededMergedMethods());
                problems.add(coin.key(), endpoint.name() + ": " + failure.problem(), failure.remedy());
            }
        }
    }
}
