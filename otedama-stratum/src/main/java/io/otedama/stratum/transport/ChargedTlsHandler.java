package io.otedama.stratum.transport;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.SslHandler;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLEngine;

/** A server's TLS handler that charges its engine and its unfinished record to the connection. Confined to the event loop. */
final class ChargedTlsHandler extends SslHandler {
    private static final int HANDSHAKE_BYTES = 12 * 1_024;

    /** The engine keeps a handshake's messages for its transcript, and as parsed objects. */
    private static final int COPIES_OF_HANDSHAKE_INPUT = 4;

    private static final int ENGINE_BYTES = 8 * 1_024;

    private final ConnectionMemory memory;
    private long handshakeInputBytes;

    ChargedTlsHandler(SSLEngine engine, Executor handshakeExecutor, ConnectionMemory memory) {
        super(engine, handshakeExecutor);
        this.memory = memory;
        handshakeFuture().addListener(done -> charge());
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) throws Exception {
        if (!handshakeFuture().isDone() && message instanceof ByteBuf input) {
            handshakeInputBytes += input.readableBytes();
        }
        super.channelRead(ctx, message);
    }

    /** Charges here too, because an unfinished record or a key update never reaches the protocol's handler. */
    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) throws Exception {
        super.channelReadComplete(ctx);
        charge();
    }

    private void charge() {
        long engineBytes = handshakeFuture().isDone()
                ? ENGINE_BYTES
                : HANDSHAKE_BYTES + COPIES_OF_HANDSHAKE_INPUT * handshakeInputBytes;
        memory.chargeTls(engineBytes + internalBuffer().capacity());
    }
}
