package io.otedama.pool.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class ClusterLinkTest {
    private static final int SHORT_WAIT_MS = 100;

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "others have one loopback address")
    void dataSentWhileLinkIsCutArrivesAfterItIsRestored() throws Exception {
        InetAddress localAddress = InetAddress.getByName("127.0.0.2");
        try (ServerSocket node = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                ClusterLink link = new ClusterLink(localAddress, node.getLocalPort());
                Socket client = new Socket(localAddress, node.getLocalPort());
                Socket accepted = node.accept()) {
            client.getOutputStream().write(1);
            assertThat(accepted.getInputStream().read()).isEqualTo(1);

            link.cut(true);
            client.getOutputStream().write(2);
            accepted.setSoTimeout(SHORT_WAIT_MS);
            assertThatThrownBy(() -> accepted.getInputStream().read()).isInstanceOf(SocketTimeoutException.class);

            link.cut(false);
            accepted.setSoTimeout(0);
            assertThat(accepted.getInputStream().read()).isEqualTo(2);
            accepted.shutdownOutput();
            assertThat(client.getInputStream().read()).isEqualTo(-1);
        }
    }
}
