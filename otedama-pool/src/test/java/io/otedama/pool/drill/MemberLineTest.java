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

class MemberLineTest {
    private static final int A_MOMENT_MS = 100;

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "others have one loopback address")
    void whatIsSentWhileItIsCutArrivesAfterwards() throws Exception {
        InetAddress near = InetAddress.getByName("127.0.0.2");
        try (ServerSocket member = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                ClusterLink line = new ClusterLink(near, member.getLocalPort());
                Socket caller = new Socket(near, member.getLocalPort());
                Socket met = member.accept()) {
            caller.getOutputStream().write(1);
            assertThat(met.getInputStream().read()).isEqualTo(1);

            line.cut(true);
            caller.getOutputStream().write(2);
            met.setSoTimeout(A_MOMENT_MS);
            assertThatThrownBy(() -> met.getInputStream().read()).isInstanceOf(SocketTimeoutException.class);

            line.cut(false);
            met.setSoTimeout(0);
            assertThat(met.getInputStream().read()).isEqualTo(2);
            met.shutdownOutput();
            assertThat(caller.getInputStream().read()).isEqualTo(-1);
        }
    }
}
