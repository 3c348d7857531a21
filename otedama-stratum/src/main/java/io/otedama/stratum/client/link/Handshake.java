package io.otedama.stratum.client.link;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.otedama.stratum.v2.noise.AuthorityKey;
import io.otedama.stratum.v2.noise.HandshakeException;
import io.otedama.stratum.v2.noise.NoiseInitiator;
import io.otedama.stratum.v2.noise.NoiseKeys;
import java.security.SecureRandom;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The Netty handler that performs a client's Noise handshake and then removes itself. Confined to the event loop.
 *
 * <p>When the connection becomes active, it sends the 64-byte first message and waits for the server's 234-byte
 * response. On success it passes the session keys to {@code result.onSuccess} and forwards any further bytes to the
 * next handler. On failure it calls {@code result.onFailure}.
 */
public final class Handshake extends ByteToMessageDecoder {
    private static final long MS_PER_SECOND = 1_000;

    /** Receives the outcome of the handshake. */
    public interface Result {
        void agreed(NoiseKeys keys);

        /** Called when the handshake has failed. The implementation must close the connection. */
        void refused(HandshakeException error);
    }

    private final NoiseInitiator initiator;
    private final Result result;

    public Handshake(@Nullable AuthorityKey authority, SecureRandom random, Result result) {
        this.initiator = new NoiseInitiator(authority, random);
        this.result = result;
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // A failed write closes the connection.
    public void channelActive(ChannelHandlerContext context) {
        context.fireChannelActive();
        byte[] act1 = initiator.act1();
        context.writeAndFlush(context.alloc().buffer(act1.length).writeBytes(act1));
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (in.readableBytes() < NoiseInitiator.ACT2_BYTES) {
            return;
        }
        byte[] act2 = ByteBufUtil.getBytes(in.readSlice(NoiseInitiator.ACT2_BYTES));
        try {
            result.agreed(initiator.finish(act2, System.currentTimeMillis() / MS_PER_SECOND));
            context.pipeline().remove(this);
        } catch (HandshakeException e) {
            in.skipBytes(in.readableBytes());
            result.refused(e);
        }
    }
}
