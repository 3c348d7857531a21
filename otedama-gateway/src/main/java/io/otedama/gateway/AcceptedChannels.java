package io.otedama.gateway;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ServerChannel;
import io.otedama.gateway.http.ConnectionChannels;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.net.SocketAddress;
import io.vertx.core.spi.transport.Transport;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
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

    /** Creates a Vert.x with this transport. It is here so that {@link Gateway} loads, and can report a missing Vert.x. */
    Vertx newVertx(VertxOptions options) {
        return Vertx.builder().with(options).withTransport(this).build();
    }

    @Override
    public @Nullable Channel of(HttpConnection connection) {
        return open.get(new Endpoints(connection.localAddress(), connection.remoteAddress()));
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
        try {
            return method.invoke(nio, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    private ChannelFactory<ServerChannel> recording(ChannelFactory<? extends ServerChannel> factory) {
        return () -> {
            ServerChannel server = factory.newChannel();
            server.pipeline().addFirst(new Recorder());
            return server;
        };
    }

    /** Sees each accepted channel before Vert.x does. */
    private final class Recorder extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            if (message instanceof Channel channel) {
                Endpoints endpoints =
                        new Endpoints(nio.convert(channel.localAddress()), nio.convert(channel.remoteAddress()));
                open.put(endpoints, channel);
                var unused = channel.closeFuture().addListener(closed -> open.remove(endpoints, channel));
            }
            context.fireChannelRead(message);
        }
    }
}
