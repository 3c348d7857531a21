package io.otedama.stratum.transport;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.epoll.EpollChannelOption;
import io.otedama.error.ConfigurationException;
import io.otedama.internal.HostPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * The listening sockets of one address. With epoll there is one per accept thread, sharing the port, so that a storm of
 * reconnects is accepted by several threads.
 */
public final class TcpListener implements AutoCloseable {
    private static final int MIN_READ_BYTES = 256;
    private static final int INITIAL_READ_BYTES = 2_048;

    private final EventLoops loops;
    private final StratumLimits limits;
    private final SocketOptions options;
    private final List<Channel> sockets = new ArrayList<>();

    /**
     * The options of the listening sockets.
     *
     * @param key the setting that names the address, for error messages
     * @param backlog the length of the accept queue
     * @param sendBufferBytes the kernel's send buffer per connection; 0 for the system default
     */
    public record SocketOptions(String key, int backlog, int sendBufferBytes) {}

    public TcpListener(EventLoops loops, StratumLimits limits, SocketOptions options) {
        this.loops = loops;
        this.limits = limits;
        this.options = options;
    }

    /**
     * Starts listening. {@code acceptor} receives each connection and its remote address, on the connection's event
     * loop.
     *
     * @return the bound address, with the actual port if 0 was requested
     * @throws ConfigurationException if the address cannot be bound, in which case nothing is left listening
     */
    public InetSocketAddress bind(InetSocketAddress address, BiConsumer<Channel, InetAddress> acceptor) {
        int count = loops.listeners();
        try {
            if (count > 1 && address.getPort() != 0) {
                // SO_REUSEPORT would hide that another process of this user holds the port, and two pools would split
                // the miners.
                HostPorts.requireFree(address);
            }
            ServerBootstrap bootstrap = bootstrap(initializer(acceptor), count > 1);
            InetSocketAddress local = bindOnce(bootstrap, address);
            for (int i = 1; i < count; i++) {
                bindOnce(bootstrap, local);
            }
            return local;
        } catch (IOException e) {
            close();
            throw new ConfigurationException(
                    options.key(), "cannot listen on " + address + ": " + e.getMessage(), "Choose a free address");
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // Nothing waits for a connection that was never served to close.
    private static ChannelHandler initializer(BiConsumer<Channel, InetAddress> acceptor) {
        return new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel channel) {
                if (channel.remoteAddress() instanceof InetSocketAddress from && from.getAddress() != null) {
                    acceptor.accept(channel, from.getAddress());
                } else {
                    channel.close(); // The peer has already disconnected.
                }
            }
        };
    }

    private InetSocketAddress bindOnce(ServerBootstrap bootstrap, InetSocketAddress address) throws IOException {
        ChannelFuture bound = bootstrap.bind(address).awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new IOException(bound.cause().getMessage(), bound.cause());
        }
        sockets.add(bound.channel());
        return (InetSocketAddress) bound.channel().localAddress();
    }

    private ServerBootstrap bootstrap(ChannelHandler initializer, boolean sharedPort) {
        // Cap the read size, because the limit on pending bytes assumes this maximum.
        AdaptiveRecvByteBufAllocator readSizes =
                new AdaptiveRecvByteBufAllocator(MIN_READ_BYTES, INITIAL_READ_BYTES, StratumLimits.MAX_READ_BYTES);
        ServerBootstrap bootstrap = new ServerBootstrap()
                .group(loops.acceptors(), loops.workers())
                .channel(loops.serverChannel())
                .option(ChannelOption.SO_BACKLOG, options.backlog())
                .option(ChannelOption.SO_REUSEADDR, true)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.SO_KEEPALIVE, true)
                .childOption(ChannelOption.ALLOCATOR, PooledByteBufAllocator.DEFAULT)
                .childOption(ChannelOption.RECVBUF_ALLOCATOR, readSizes)
                .childOption(
                        ChannelOption.WRITE_BUFFER_WATER_MARK,
                        new WriteBufferWaterMark(limits.holdOutboundBytes() / 2, limits.holdOutboundBytes() - 1))
                .childHandler(initializer);
        if (sharedPort) {
            bootstrap.option(EpollChannelOption.SO_REUSEPORT, true);
        }
        if (options.sendBufferBytes() > 0) {
            bootstrap.childOption(ChannelOption.SO_SNDBUF, options.sendBufferBytes());
        }
        return bootstrap;
    }

    /** Stops accepting connections; existing ones stay open. Idempotent. */
    @Override
    public void close() {
        for (Channel socket : sockets) {
            socket.close().awaitUninterruptibly();
        }
        sockets.clear();
    }
}
