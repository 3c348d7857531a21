package io.otedama.stratum.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.otedama.stratum.client.OwnLoop;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** An event loop that is shut down while it runs a task must still close its sockets. */
class LoopGroupTest {
    @Test
    void serverLoopClosesSocketsOnShutdown() throws Exception {
        try (EventLoops loops = new EventLoops("test", 0, 1, false)) {
            EventLoop loop = loops.loops().get(0);
            assertClosed(loop, () -> {
                var unused = loop.shutdownGracefully(0, EventLoops.CLOSE_SECONDS, TimeUnit.SECONDS);
            });
        }
    }

    @Test
    void clientLoopClosesSocketsOnShutdown() throws Exception {
        OwnLoop own = new OwnLoop("test");
        assertClosed(own.loop(), () -> own.close(0));
    }

    @Test
    void terminationNeedsNoThreadThatOutlivesTheLoops() throws Exception {
        CompletableFuture<String> notifier = new CompletableFuture<>();
        try (EventLoops loops = new EventLoops("test", 0, 1, false)) {
            var unused = loops.loops()
                    .get(0)
                    .terminationFuture()
                    .addListener(
                            done -> notifier.complete(Thread.currentThread().getName()));
        }

        assertThat(notifier.get(60, TimeUnit.SECONDS)).startsWith("test-loop");
    }

    private static void assertClosed(EventLoop loop, Runnable shutdown) throws Exception {
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Channel channel = new Bootstrap()
                    .group(loop)
                    .channel(NioSocketChannel.class)
                    .handler(new ChannelInboundHandlerAdapter())
                    .connect(other.getLocalSocketAddress())
                    .sync()
                    .channel();
            try (Socket accepted = other.accept()) {
                loop.execute(shutdown);
                assertThat(loop.terminationFuture().await().isSuccess()).isTrue();
                assertThat(channel.isOpen()).isFalse();
                assertThat(accepted.getInputStream().read()).isEqualTo(-1);
            }
        }
    }
}
