package io.otedama.stratum.transport;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.epoll.EpollChannelOption;
import io.otedama.error.ConfigurationException;
import io.otedama.internal.Log;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * The listening sockets of one address. With epoll there is one per accept thread, sharing the port, so that a storm of
 * reconnects is accepted by several threads.
 */
public final class TcpListener implements AutoCloseable {
    private static final Log LOG = Log.of(TcpListener.class);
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
        try {
            return listen(bootstrap(initializer(acceptor)), address, false);
        } catch (IOException e) {
            close();
            throw new ConfigurationException(
                    options.key(), "cannot listen on " + address + ": " + e.getMessage(), "Choose a free address");
        }
    }

    /**
     * Like {@link #bind}, but a failure leaves the other addresses as they are.
     *
     * @param joinsOwner whether to listen beside a process of this user that already does. The kernel then divides new
     *     connections between the two, so the caller must know that process and be about to stop it
     * @param admits is asked on the accept thread, before a connection has an event loop; false closes the connection
     * @return whether it is listening
     */
    public boolean tryBind(
            InetSocketAddress address,
            boolean joinsOwner,
            Predicate<Channel> admits,
            BiConsumer<Channel, InetAddress> acceptor) {
        try {
            listen(bootstrap(initializer(acceptor)).handler(new AcceptFilter(admits)), address, joinsOwner);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    @ChannelHandler.Sharable
    private static final class AcceptFilter extends ChannelInboundHandlerAdapter {
        private final Predicate<Channel> admits;

        AcceptFilter(Predicate<Channel> admits) {
            this.admits = admits;
        }

        @Override
        public void channelRead(ChannelHandlerContext ctx, Object accepted) {
            Channel channel = (Channel) accepted;
            if (admits.test(channel)) {
                ctx.fireChannelRead(channel);
            } else {
                channel.unsafe().closeForcibly(); // close() needs an event loop.
            }
        }
    }

    private InetSocketAddress listen(ServerBootstrap exclusive, InetSocketAddress address, boolean joinsOwner)
            throws IOException {
        if (!loops.isEpoll()) {
            return (InetSocketAddress) bindOnce(exclusive, address).localAddress();
        }
        ServerBootstrap shared = exclusive.clone().option(EpollChannelOption.SO_REUSEPORT, true);
        // Binding with SO_REUSEPORT would hide that another pool has the port, and the two would split the miners. The
        // option is set afterwards, for the other accept threads and for a process that replaces this one.
        Channel first = bindOnce(joinsOwner ? shared : exclusive, address);
        InetSocketAddress local = (InetSocketAddress) first.localAddress();
        try {
            first.config().setOption(EpollChannelOption.SO_REUSEPORT, true);
            for (int i = 1; i < loops.listeners(); i++) {
                bindOnce(shared, local);
            }
        } catch (IOException | ChannelException e) {
            LOG.debug("This system cannot share {}, so fewer threads accept its connections: {}", local, e.toString());
        }
        return local;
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

    private Channel bindOnce(ServerBootstrap bootstrap, InetSocketAddress address) throws IOException {
        ChannelFuture bound = bootstrap.bind(address).awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new IOException(bound.cause().getMessage(), bound.cause());
        }
        sockets.add(bound.channel());
        return bound.channel();
    }

    private ServerBootstrap bootstrap(ChannelHandler initializer) {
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
