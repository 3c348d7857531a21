package io.otedama.bench.miner;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.Future;
import io.otedama.stratum.transport.EventLoops;
import io.otedama.stratum.transport.LoopGroup;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The event loops that run simulated miners and open their connections. Their threads end with {@link #close}. */
public final class MinerLoops implements AutoCloseable {
    private static final boolean EPOLL = Epoll.isAvailable();
    private static final int CONNECT_TIMEOUT_MILLIS = 30_000;
    private static final long TASK_TIMEOUT_SECONDS = 600;

    private final LoopGroup group;

    public MinerLoops(String name, int threads) {
        group = new LoopGroup(name, threads, EPOLL ? EpollIoHandler.newFactory() : NioIoHandler.newFactory());
    }

    /** Returns the next event loop, in round-robin order. */
    public EventLoop next() {
        return group.next();
    }

    /**
     * Returns a bootstrap for a connection on one of these loops.
     *
     * @param onChannel attaches a miner to the channel before it connects
     */
    public static Bootstrap dial(EventLoop loop, Consumer<Channel> onChannel) {
        return new Bootstrap()
                .group(loop)
                .channel(EPOLL ? EpollSocketChannel.class : NioSocketChannel.class)
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MILLIS)
                .handler(initializer(onChannel));
    }

    /** Returns an initializer that passes each new channel, of any transport, to the consumer. */
    public static ChannelInitializer<Channel> initializer(Consumer<Channel> onChannel) {
        return new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel channel) {
                onChannel.accept(channel);
            }
        };
    }

    /** Runs a task on a loop's own thread, and waits for its result. */
    public static <T> T callOn(EventLoop loop, Callable<T> task) {
        return await(loop.submit(task));
    }

    /** Waits for a task on a loop, and rethrows its exception. */
    public static <T> T await(Future<T> task) {
        if (!task.awaitUninterruptibly(TASK_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            throw new IllegalStateException("the miners' event loop does not respond");
        }
        return task.syncUninterruptibly().getNow();
    }

    @Override
    public void close() {
        group.shutdownAndWait(EventLoops.CLOSE_SECONDS);
    }
}
