package io.otedama.stratum.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RegistrationQueueTest {
    private static final int CONNECTIONS = 100;

    private final LoopGroup group = new LoopGroup("registration-test", 1, NioIoHandler.newFactory());
    private final EventLoop loop = group.next();
    private final Channel listener = new NioServerSocketChannel();
    private final CompletableFuture<Void> busy = new CompletableFuture<>();
    private final List<Channel> accepted = new ArrayList<>();

    @AfterEach
    void stop() {
        busy.complete(null);
        group.shutdownAndWait(EventLoops.CLOSE_SECONDS);
        listener.unsafe().closeForcibly();
    }

    private void acceptAll() throws IOException {
        for (int i = 0; i < CONNECTIONS; i++) {
            Channel channel = new NioSocketChannel(listener, SocketChannel.open());
            accepted.add(channel);
            var unused = group.register(channel);
        }
    }

    private long registered() {
        return accepted.stream().filter(Channel::isRegistered).count();
    }

    @Test
    void taskWaitsBehindAtMostOneAcceptedConnection() throws Exception {
        loop.execute(busy::join);
        acceptAll();
        Future<Long> registeredBeforeTheTask = loop.submit(this::registered);
        busy.complete(null);

        assertThat(registeredBeforeTheTask.get()).isEqualTo(1);
        await().until(() -> registered() == CONNECTIONS);
    }

    @Test
    void queuedConnectionsAreClosedOnLoopShutdown() throws IOException {
        loop.execute(busy::join);
        acceptAll();
        group.shutdownAndWait(0);
        busy.complete(null);

        await().until(() -> accepted.stream().noneMatch(Channel::isOpen));
    }

    @Test
    void connectionsAcceptedAfterLoopShutdownAreClosed() throws IOException {
        group.shutdownAndWait(EventLoops.CLOSE_SECONDS);
        await().until(group::isTerminated);
        acceptAll();

        assertThat(accepted).noneMatch(Channel::isOpen);
    }
}
