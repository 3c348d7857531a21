package io.otedama.gateway;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.util.concurrent.EventExecutor;
import io.otedama.gateway.http.ConnectionChannels;
import io.otedama.internal.ThreadLabel;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.net.SocketAddress;
import io.vertx.core.spi.transport.Transport;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The NIO transport of the gateway's own server, which remembers each open channel by its two addresses. It uses only
 * packages that Vert.x exports, and so also works on the module path. Thread-safe.
 */
final class AcceptedChannels implements ConnectionChannels, io.vertx.core.transport.Transport {
    private record Endpoints(
            @Nullable SocketAddress local, @Nullable SocketAddress remote) {}

    private final Transport nio = NIO.implementation();
    private final Map<Endpoints, Channel> open = new ConcurrentHashMap<>();
    private final List<EventExecutor> loops = new CopyOnWriteArrayList<>();
    private final List<ServerChannel> servers = new CopyOnWriteArrayList<>();

    private final ThreadLabel label = ThreadLabel.current();
    private final @Nullable BoundPort port;
    private final Predicate<InetAddress> isAllowed;
    private volatile BiConsumer<Channel, InetAddress> onAccepted = (channel, peer) -> {};

    /**
     * @param port the socket on which the server listens; null to bind a new one
     * @param isAllowed false for an address whose connection is closed at once, before it costs a TLS handshake
     */
    AcceptedChannels(@Nullable BoundPort port, Predicate<InetAddress> isAllowed) {
        this.isAllowed = isAllowed;
        this.port = port;
    }

    /** Creates a Vert.x with this transport. It is here so that {@link Gateway} loads, and can report a missing Vert.x. */
    Vertx newVertx(VertxOptions options) {
        return Vertx.builder().with(options).withTransport(this).build();
    }

    @Override
    public @Nullable Channel of(HttpConnection connection) {
        return open.get(new Endpoints(connection.localAddress(), connection.remoteAddress()));
    }

    /**
     * Call once the server is listening. Vert.x binds before it registers its handler, and drops any client in between.
     *
     * @param listener gets each new channel and its peer on its event loop, before Vert.x does
     */
    void startAccepting(BiConsumer<Channel, InetAddress> listener) {
        onAccepted = listener;
        for (ServerChannel server : servers) {
            server.config().setAutoRead(true);
            // Without a scheduled task, Netty wakes an idle loop every second.
            var unused = server.eventLoop().scheduleAtFixedRate(() -> {}, 1, 1, TimeUnit.HOURS);
        }
    }

    /** Returns whether the port or an event loop is gone. Netty ends a loop after an error, and never replaces it. */
    boolean isBroken() {
        return loops.stream().anyMatch(EventExecutor::isShuttingDown)
                || !servers.stream().allMatch(Channel::isOpen);
    }

    /** Ends the remaining loops, whose threads would keep the JVM alive while Vert.x waits for a dead one. */
    void abort() {
        for (EventExecutor loop : loops) {
            var unused = loop.shutdownGracefully(0, 0, TimeUnit.SECONDS);
        }
    }

    @Override
    public String name() {
        return NIO.name();
    }

    @Override
    public boolean available() {
        return true;
    }

    @Override
    public @Nullable Throwable unavailabilityCause() {
        return null;
    }

    /** Returns a proxy, because the other methods of this interface differ between minor versions of Vert.x. */
    @Override
    public Transport implementation() {
        return (Transport) Proxy.newProxyInstance(
                Transport.class.getClassLoader(),
                new Class<?>[] {Transport.class},
                (proxy, method, arguments) -> method.getName().equals("serverChannelFactory")
                        ? recording(nio.serverChannelFactory((Boolean) arguments[0]))
                        : forward(method, arguments));
    }

    private @Nullable Object forward(Method method, Object @Nullable [] arguments) throws Throwable {
        if (arguments != null) {
            Arrays.setAll(
                    arguments,
                    i -> arguments[i] instanceof ThreadFactory threads ? label.applyTo(threads) : arguments[i]);
        }
        try {
            Object result = method.invoke(nio, arguments);
            if (result instanceof EventLoopGroup group) {
                group.forEach(loops::add);
            }
            return result;
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    private ChannelFactory<ServerChannel> recording(ChannelFactory<? extends ServerChannel> factory) {
        return () -> {
            ServerChannel server = port == null ? factory.newChannel() : port.toChannel();
            server.config().setAutoRead(false);
            server.pipeline().addFirst(new Recorder());
            servers.add(server);
            return server;
        };
    }

    /** Sees each accepted channel before Vert.x does. */
    private final class Recorder extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            if (message instanceof Channel channel) {
                if (!(channel.remoteAddress() instanceof InetSocketAddress peer)
                        || !isAllowed.test(peer.getAddress())) {
                    channel.unsafe().closeForcibly(); // It has no event loop yet.
                    return;
                }
                channel.pipeline().addLast(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel registered) {
                        onAccepted.accept(registered, peer.getAddress());
                    }
                });
                Endpoints endpoints =
                        new Endpoints(nio.convert(channel.localAddress()), nio.convert(channel.remoteAddress()));
                open.put(endpoints, channel);
                var unused = channel.closeFuture().addListener(closed -> open.remove(endpoints, channel));
            }
            context.fireChannelRead(message);
        }
    }
}
