package io.otedama.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.chain.Network;
import io.otedama.error.NodeException;
import io.otedama.node.FakeNode;
import org.junit.jupiter.api.Test;

class RpcRightsTest {
    /** The default request size limit of nginx. */
    private static final int LIMIT = 1 << 20;

    @Test
    void detectsProxyThatRejectsFullBlocks() {
        try (FakeNode node = new FakeNode(Network.BITCOIN);
                JsonRpcClient client = new JsonRpcClient(node.endpoint(), RpcLimits.DEFAULT)) {
            RpcRights rights = new RpcRights(client);
            node.fault("submitblock", request -> {
                boolean isLong = request.path("params").path(0).asText().length() > LIMIT;
                return isLong
                        ? new FakeNode.Reply(413, "<html>413 Request Entity Too Large</html>")
                        : FakeNode.reply(request, 200, "high-hash", null);
            });
            assertThat(rights.forbiddenMethods()).isEmpty();
            assertThat(rights.takesFullBlocks()).isFalse();
            assertThatThrownBy(() -> client.callUrgently(client.responseTimeout(), "submitblock", new byte[LIMIT]))
                    .hasMessageContaining("client_max_body_size");

            node.fault("submitblock", FakeNode.error(-22, "Block decode failed"));
            assertThat(rights.takesFullBlocks()).isTrue();
            node.stop();
            assertThatThrownBy(rights::takesFullBlocks).isInstanceOf(NodeException.class);
        }
    }
}
