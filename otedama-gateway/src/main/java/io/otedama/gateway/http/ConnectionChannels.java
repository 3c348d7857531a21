package io.otedama.gateway.http;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.otedama.internal.Log;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.net.impl.ConnectionBase;
import org.jspecify.annotations.Nullable;

/** Finds the Netty channel of an HTTP connection, for which Vert.x has no public API. Thread-safe. */
public interface ConnectionChannels {
    /** Returns null if the connection is closed or its channel is inaccessible. */
    @Nullable
    Channel of(HttpConnection connection);

    /**
     * Closes a connection with a TCP reset and discards unsent data. A graceful close would queue behind earlier writes,
     * forever if the peer does not read. Call on its event loop.
     */
    static void reset(Channel channel) {
        ChannelHandlerContext first = channel.pipeline().firstContext();
        if (first != null && channel.isOpen()) {
            channel.config().setOption(ChannelOption.SO_LINGER, 0);
            // Closing from the first handler bypasses the Vert.x and TLS handlers, which would attempt a close
            // handshake.
            var unused = first.close();
        }
    }

    /**
     * Returns the channels of a server that the application has created. They are only reachable through a package that
     * Vert.x does not export, so on the module path the application must export it.
     */
    static ConnectionChannels ofApplicationServer() {
        String internals = "io.vertx.core.net.impl";
        Module vertx = HttpConnection.class.getModule();
        Module gateway = ConnectionChannels.class.getModule();
        if (vertx.isExported(internals, gateway)) {
            return connection -> connection instanceof ConnectionBase base ? base.channel() : null;
        }
        Log.of(ConnectionChannels.class)
                .warn(
                        "The mounted gateway closes every WebSocket, because it cannot enforce their limits. Start Java"
                                + " with --add-exports {}/{}={}",
                        vertx.getName(),
                        internals,
                        gateway.isNamed() ? gateway.getName() : "ALL-UNNAMED");
        return connection -> null;
    }
}
