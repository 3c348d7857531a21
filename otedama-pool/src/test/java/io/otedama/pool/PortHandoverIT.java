package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.otedama.pool.check.ListeningSockets;
import io.otedama.pool.console.StopSignal;
import io.otedama.pool.settings.PoolOptions;
import io.otedama.pool.testkit.PoolProcess;
import io.otedama.stratum.ServerPorts;
import io.otedama.testkit.Tags;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Tests what connecting miners see while {@code run --replace} takes the Stratum port over from another process. */
@EnabledOnOs(OS.LINUX)
@Tag(Tags.PROCESS)
class PortHandoverIT extends HandoverTest {
    /** A small pool has one listening socket, and a standard one has two. */
    @ParameterizedTest
    @ValueSource(strings = {"small", "standard"})
    void noMinerIsRefused(String size) throws Exception {
        writeSettings("size: " + size);
        assertNoMinerIsRefusedWhileReplacing(start());
    }

    @Test
    void twoReplacementsTakeTurns() throws Exception {
        writeSettings();
        PoolProcess old = start();
        old.awaitPort();
        signal("STOP", old);
        PoolProcess first = start("--replace");
        first.awaitErr("stopping process " + old.pid());
        PoolProcess second = start("--replace");
        second.awaitErr("waiting to replace that one");

        signal("CONT", old);
        connectUntil(() -> isServing(second));

        assertThat(first.awaitExit()).as(first.err()).isZero();
        assertThat(response(connect())).contains("mining.notify");
    }

    @Test
    void waitingMinersAreSentAwayIfTheNewPoolFailsToStart() throws Exception {
        writeSettings("startTimeout: 1");
        PoolProcess old = start("--start-timeout", "300");
        old.awaitPort();
        signal("STOP", old);
        PoolProcess next = start("--replace");
        next.awaitErr("stopping process");
        List<Socket> waiting = new ArrayList<>();
        for (int i = 0; i < 50; i++) { // The kernel gives a part of them to each process.
            waiting.add(connect());
        }

        node.close();
        old.kill();

        assertThat(next.awaitExit()).as(next.err()).isNotZero();
        assertThat(next.out()).isEmpty();
        for (Socket miner : waiting) {
            assertThat(response(miner)).isEmpty();
        }
        assertThatThrownBy(this::connect).isInstanceOf(ConnectException.class);
    }

    @Test
    void waitingMinersAreSentAwayIfTheNewPoolTakesTooLong() throws Exception {
        writeSettings();
        PoolProcess old = start();
        old.awaitPort();
        PoolOptions options = CommandLine.populateCommand(new PoolOptions(), "--config", settings());
        Replacement replacement = closeAfterTest(new Replacement(options, new StopSignal(), Duration.ofSeconds(3)));

        assertThat(replacement.takeOver()).isTrue();

        await().atMost(TIMEOUT)
                .untilAsserted(
                        () -> assertThatThrownBy(() -> response(connect())).isInstanceOf(ConnectException.class));
        assertThat(replacement.ports().map(ServerPorts::heldConnections)).contains(0);
    }

    @Test
    void anOldPoolThatDoesNotStopIsNamed() throws Exception {
        writeSettings();
        PoolProcess old = start();
        old.awaitPort();
        signal("STOP", old);
        PoolOptions options = CommandLine.populateCommand(new PoolOptions(), "--config", settings());
        Replacement replacement = closeAfterTest(new Replacement(options, new StopSignal(), Duration.ofMillis(1)));
        FutureTask<Boolean> takeOver = new FutureTask<>(replacement::takeOver);
        new Thread(takeOver).start();

        ReloadFiles files = new ReloadFiles(directory.resolve("data"));
        await().atMost(TIMEOUT).until(() -> files.failure().isPresent());

        assertThat(files.failure().orElseThrow()).contains("kill -KILL " + old.pid());
        old.kill();
        assertThat(takeOver.get()).isTrue();
    }

    @Test
    void aPortNumberThatAnotherProcessUsesTooIsNotShared() throws Exception {
        writeSettings();
        PoolProcess old = start();
        old.awaitPort();
        ProcessHandle process = ProcessHandle.of(old.pid()).orElseThrow();
        assertThat(ListeningSockets.of(process).orElseThrow().isOnlyListenerOn(port))
                .isTrue();

        closeAfterTest(new ServerSocket(port, 1, InetAddress.getByAddress(new byte[] {127, 0, 0, 2})));

        assertThat(ListeningSockets.of(process).orElseThrow().isOnlyListenerOn(port))
                .isFalse();
    }
}
