package io.otedama.stratum.transport;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.otedama.internal.ConfigChecks;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/** Validation of the settings that the Stratum V1 and V2 client builders share. */
public final class ClientChecks {
    /** The maximum number of submits per client that await a response. */
    public static final int MAX_OUTSTANDING = 1 << 16;

    private ClientChecks() {}

    /** Checks a client's server address and event loop group. The builder adds its own checks to the result. */
    public static ConfigChecks of(@Nullable InetSocketAddress server, @Nullable EventLoopGroup group) {
        boolean hasServer = server != null && server.getPort() != 0;
        boolean nio = !(group instanceof IoEventLoopGroup io) || io.isIoType(NioIoHandler.class);
        return new ConfigChecks("")
                .require(hasServer, "server", "is missing or has port 0", "Name the pool's host and port.")
                .require(nio, "group", "has no NIO handlers", "Create it with NioIoHandler.newFactory().");
    }
}
