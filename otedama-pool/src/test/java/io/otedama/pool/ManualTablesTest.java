package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.node.rpc.JsonRpcClient;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.node.rpc.RpcLimits;
import io.otedama.testkit.Tags;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The manual's lists of RPC calls and alerts match the product, with none missing and none invented. */
@Tag(Tags.SLOW)
class ManualTablesTest {
    private static final Pattern ALERT = Pattern.compile("- alert: (\\w+)");
    private static final Pattern NAME = Pattern.compile("[`\"]([a-z]+)[`\"]");
    private static final Pattern RPC_CALL =
            Pattern.compile("\\b(?:ask|call)(?:Once|Urgently|Warm)?\\(\\s*\"([a-z]+)\"");
    private static final SourceTree TREE = SourceTree.ofRepository();

    /** An operator copies the list into {@code rpcwhitelist}. */
    @Test
    void everyDaemonRpcCallIsListed() {
        Set<String> listed = Stream.concat(
                        new ManualTables("reference/nodes.md")
                                .rowsBelow("RPC methods")
                                .map(row -> row.get(1)),
                        SourceTree.read(TREE.root().resolve(Path.of("docs", "guides/merged-mining.md")))
                                .lines())
                .flatMap(text -> NAME.matcher(text).results())
                .map(name -> name.group(1))
                .collect(Collectors.toCollection(TreeSet::new));

        assertThat(listed).containsAll(calledRpcMethods()).containsAll(literalRpcCalls());
    }

    /** Finds also the calls of {@code check} and {@code init}, and those that the simulated daemon does not serve. */
    private static Set<String> literalRpcCalls() {
        Set<String> methods = TREE.main().stream()
                .filter(file ->
                        Stream.of("otedama-node", "otedama-pool", "otedama-p2p").anyMatch(file.path()::startsWith))
                .flatMap(file -> RPC_CALL.matcher(file.text()).results())
                .map(call -> call.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
        assertThat(methods).contains("getblockhash", "getzmqnotifications");
        return methods;
    }

    /** Returns the daemon RPC method names that appear in the sources of the node module. */
    private static Set<String> calledRpcMethods() {
        RegtestChain chain = RegtestChain.builder().mergedChainId(1).build();
        try (RegtestServer daemon = RegtestServer.start(chain);
                JsonRpcClient client = new JsonRpcClient(NodeEndpoint.parse(daemon.url()), RpcLimits.DEFAULT)) {
            Set<String> methods = client.call("help").asText().lines().collect(Collectors.toSet());
            assertThat(methods).contains("submitblock", "createauxblock");
            return TREE.main().stream()
                    .filter(file -> file.path().startsWith("otedama-node"))
                    .flatMap(file -> NAME.matcher(file.text()).results())
                    .map(name -> name.group(1))
                    .filter(methods::contains)
                    .collect(Collectors.toCollection(TreeSet::new));
        }
    }

    @Test
    void everyAlertHasItsRemedy() {
        String rules = SourceTree.read(TREE.root().resolve(Path.of("examples", "monitoring", "alerts.yaml")));

        assertThat(SourceTree.read(TREE.root().resolve("docs/runbooks/alerts.md"))
                        .lines()
                        .filter(line -> line.startsWith("### "))
                        .map(heading -> heading.replaceAll("\\W", "")))
                .containsExactlyInAnyOrderElementsOf(ALERT.matcher(rules)
                        .results()
                        .map(rule -> rule.group(1))
                        .toList());
    }
}
