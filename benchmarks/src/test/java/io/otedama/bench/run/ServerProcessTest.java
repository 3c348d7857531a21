package io.otedama.bench.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
class ServerProcessTest {
    private final ServerProcess self =
            new ServerProcess(List.of(ProcessHandle.current().pid()));

    @Test
    void readsCpuTimeAndMemoryOfProcess() {
        long spent =
                ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos();
        assertThat(self.cpuNs()).isGreaterThanOrEqualTo(spent / 2);
        assertThat(self.residentBytes()).isGreaterThan(10L << 20);
        assertThat(self.sleepsByThread().values()).hasSizeGreaterThan(5).anyMatch(sleeps -> sleeps > 0);
    }

    @Test
    void includesChildProcessesAndRejectsPortOfAnotherProcess() throws Exception {
        Process child = new ProcessBuilder("sleep", "600").start();
        try (ServerSocket port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            InetSocketAddress server = (InetSocketAddress) port.getLocalSocketAddress();
            assertThat(self.processTree()).contains(child.pid());
            self.requirePort(server);
            ServerProcess other = new ServerProcess(List.of(child.pid()));
            assertThatThrownBy(() -> other.requirePort(server))
                    .hasMessage("--pid: port " + port.getLocalPort() + " does not belong to process " + child.pid());
        } finally {
            child.destroy();
        }
    }

    @Test
    void rejectsPidForRemoteServer() {
        assertThatThrownBy(() -> self.requirePort(new InetSocketAddress("192.0.2.1", 3333)))
                .hasMessageStartingWith("--pid: 192.0.2.1 is not this host, where process");
    }

    @Test
    void rejectsAncestorOfGeneratorAsServer() {
        long parent = ProcessHandle.current().parent().orElseThrow().pid();
        assertThatThrownBy(() -> new ServerProcess(List.of(parent)).requirePort(new InetSocketAddress("127.0.0.1", 1)))
                .hasMessageStartingWith("--pid: " + parent + " is an ancestor of this load generator");
    }

    @Test
    void reportsMissingProcess() {
        long unusedPid = 4_194_305; // Higher than any process ID that Linux assigns.
        assertThat(Files.exists(Path.of("/proc/" + unusedPid))).isFalse();
        assertThatThrownBy(() -> new ServerProcess(List.of(unusedPid)).cpuNs())
                .hasMessageContaining("process " + unusedPid + " of the server has exited");
    }
}
