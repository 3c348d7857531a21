package io.otedama.pool.check;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.error.NodeException;
import io.otedama.internal.Log;
import io.otedama.node.rpc.JsonRpcClient;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.node.rpc.RpcLimits;
import io.otedama.pool.input.Problems;
import io.otedama.pool.settings.BitcoinSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Finds {@code zmq} addresses at which a node publishes other topics than {@code hashblock}. Such a port accepts the
 * subscription and never delivers, so only the node's {@code getzmqnotifications} reveals the mistake. Blocks up to the
 * RPC timeouts.
 */
final class ZmqCheck {
    private static final String HASHBLOCK = "pubhashblock";
    private static final Log LOG = Log.of(ZmqCheck.class);

    private ZmqCheck() {}

    /**
     * One topic that a node publishes.
     *
     * @param node the node's host, as the settings name it
     * @param address where it binds, such as {@code tcp://0.0.0.0:28332}
     */
    record Publisher(String node, String type, String address) {}

    static void check(BitcoinSettings settings, Problems problems) {
        if (!settings.zmq().isEmpty()) {
            List<Publisher> publishers = new ArrayList<>();
            settings.nodes().forEach(node -> addPublishers(node, publishers));
            settings.zmq().forEach(address -> check(address, publishers, problems));
        }
    }

    private static void addPublishers(NodeEndpoint node, List<Publisher> publishers) {
        try (JsonRpcClient client = new JsonRpcClient(node, RpcLimits.DEFAULT)) {
            for (JsonNode entry : client.ask("getzmqnotifications")) {
                publishers.add(new Publisher(
                        withoutPort(node.name()),
                        entry.path("type").asText(),
                        entry.path("address").asText()));
            }
        } catch (NodeException e) { // Older nodes, and those built without ZMQ, lack this method.
            LOG.debug("{} does not list its ZMQ publishers: {}", node.name(), e.getMessage());
        }
    }

    static void check(String address, List<Publisher> publishers, Problems problems) {
        String port = address.substring(address.lastIndexOf(':'));
        List<Publisher> onPort = publishers.stream()
                .filter(publisher -> publisher.address().endsWith(port))
                .toList();
        List<Publisher> onHost = onPort.stream()
                .filter(publisher -> address.equals("tcp://" + publisher.node() + port))
                .toList();
        // A host can have several names, so fall back to matching by port alone.
        List<Publisher> candidates = onHost.isEmpty() ? onPort : onHost;
        if (!candidates.isEmpty()
                && candidates.stream().noneMatch(publisher -> publisher.type().equals(HASHBLOCK))) {
            String options = candidates.stream()
                    .map(publisher -> "zmq" + publisher.type())
                    .distinct()
                    .collect(Collectors.joining(", "));
            problems.add(
                    "zmq",
                    address + " is the node's " + options + " port and sends no hashblock notifications",
                    "Add zmqpubhashblock=" + candidates.get(0).address()
                            + " to the node's configuration; topics can share a port");
        }
    }

    private static String withoutPort(String hostAndPort) {
        return hostAndPort.substring(0, hostAndPort.lastIndexOf(':'));
    }
}
