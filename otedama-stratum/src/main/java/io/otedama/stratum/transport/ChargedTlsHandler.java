package io.otedama.stratum.transport;

import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.SslHandler;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLEngine;

/** A server's TLS handler that charges its engine and its unfinished record to the connection. Confined to the event loop. */
final class ChargedTlsHandler extends SslHandler {
    /** The engine's state during a handshake, whose messages may have 32 kB each. */
    static final int HANDSHAKE_BYTES = 64 * 1_024;

    private static final int ENGINE_BYTES = 8 * 1_024;

    private final ConnectionMemory memory;

    ChargedTlsHandler(SSLEngine engine, Executor handshakeExecutor, ConnectionMemory memory) {
        super(engine, handshakeExecutor);
        this.memory = memory;
        handshakeFuture().addListener(done -> charge());
    }

    /** Charges here too, because an unfinished record or a key update never reaches the protocol's handler. */
    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) throws Exception {
        super.channelReadComplete(ctx);
        charge();
    }

    private void charge() {
        memory.chargeTls((handshakeFuture().isDone() ? ENGINE_BYTES : HANDSHAKE_BYTES)
                + internalBuffer().capacity());
    }
}
