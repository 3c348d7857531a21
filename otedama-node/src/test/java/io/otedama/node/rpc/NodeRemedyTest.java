package io.otedama.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.fasterxml.jackson.databind.node.NullNode;
import io.otedama.error.NodeException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every error about an unusable daemon comes with a remedy. */
class NodeRemedyTest {
    @Test
    void aTransientErrorNamesTheMethodOnce() {
        assertThat(new RpcException("node:1", "getblocktemplate", RpcException.INITIAL_DOWNLOAD, "syncing").problem())
                .endsWith("block templates (getblocktemplate returned -10: syncing)");
    }

    private static String cookieRemedy(Path file) {
        return catchThrowableOfType(NodeException.class, new CookieFile(file)::authorization)
                .remedy();
    }

    @Test
    void cookieFileErrorsGetCookieSpecificRemedies(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("cookie");
        assertThat(cookieRemedy(file)).startsWith("Start the node");
        Files.writeString(file, "no colon");
        assertThat(cookieRemedy(file)).startsWith("Give the path of the .cookie file");
        Path loop = Files.createSymbolicLink(directory.resolve("loop"), directory.resolve("loop"));
        assertThat(cookieRemedy(loop))
                .as("the system does not let it be read")
                .startsWith("Give the pool's user read access");
    }

    @Test
    void remedyDependsOnDaemonErrorMessage() {
        assertThat(rpcErrorRemedy(-9, "Bitcoin is not connected!")).startsWith("Wait until it finds a peer");
        assertThat(rpcErrorRemedy(-9, "node software has expired")).startsWith("Install a newer version");
        assertThat(rpcErrorRemedy(-8, "getblocktemplate must be called with the segwit rule set"))
                .contains("rules in the chain definition");
        assertThat(catchThrowableOfType(
                                NodeException.class, () -> new Fields("a:1: getblocktemplate", NullNode.instance))
                        .remedy())
                .isEqualTo("Use another daemon");
    }

    @Test
    void daemonMessageIsQuotedOnce() {
        assertThat(new RpcException("127.0.0.1:8332", "getblocktemplate", -10, "in initial sync"))
                .hasMessageEndingWith("no block templates (getblocktemplate returned -10: in initial sync)");
    }

    private static String rpcErrorRemedy(int code, String message) {
        return new RpcException("127.0.0.1:8332", "getblocktemplate", code, message).remedy();
    }

    private static NodeException outage(int port, IOException cause) {
        return Outage.of("127.0.0.1:" + port, cause, "getblockhash", Duration.ZERO);
    }

    @Test
    void untrustedCertificateGetsTlsRemedy() {
        assertThat(outage(8332, new SSLHandshakeException("self-signed")).remedy())
                .contains("plain http", "trust the certificate");
    }

    @Test
    void p2pPortRemedySuggestsRpcPort() {
        assertThat(outage(8333, new SocketException()).remedy()).endsWith("RPC port 8332");
    }

    @Test
    void connectionRefusedSeparatesProblemFromRemedy() {
        NodeException refused = outage(8332, new ConnectException());
        assertThat(refused.getMessage()).isEqualTo(refused.problem() + "; is the node running?");
        assertThat(refused.remedy()).startsWith("Is it running");
    }
}
