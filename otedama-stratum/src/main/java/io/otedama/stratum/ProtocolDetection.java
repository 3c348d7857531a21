package io.otedama.stratum;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.ScheduledFuture;
import io.otedama.security.Misbehaviour;
import io.otedama.spi.MetricsSink.Counter;
import io.otedama.stratum.StratumPort.Protocol;
import io.otedama.stratum.loop.ServerTerms;
import io.otedama.stratum.transport.TlsHandshakes;
import io.otedama.stratum.v2.frame.FrameCipher;
import io.otedama.stratum.v2.frame.PlainCipher;
import io.otedama.stratum.v2.noise.NoiseKeys;
import io.otedama.stratum.v2.noise.NoiseResponder;
import java.io.IOException;
import java.net.InetAddress;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A connection until it is known what it speaks, and, if that is Stratum V2, until its handshake is done. Then the protocol
 * takes over. One time limit holds for all of it. Event loop only.
 *
 * <pre>
 *   first bytes -- TLS -&gt; TlsHandshakes; what comes out is looked at again, as first bytes inside TLS
 *               -- V1 ------------------------------------------------------&gt; V1Service
 *               -- V2 in the clear, inside TLS or from this machine ---------&gt; V2Service
 *               -- 64 bytes of noise -&gt; NoiseHandshakes -&gt; 234 bytes sent -----&gt; V2Service
 *   no decision in time, something behind the 64 bytes, too many at once,
 *   not spoken at this port, TLS needed, a PROXY header of a stranger -------&gt; closed
 * </pre>
 *
 * <p>A connection ends for one reason, which is counted once. The guard hears of a handshake that was worked on
 * and then left, or the work could be had for nothing again and again; not of whoever connects and says nothing of that kind.
 */
final class ProtocolDetection extends ChannelInboundHandlerAdapter {
    private final ProtocolStack stack;
    private final StratumPort port;
    private final Channel channel;
    private final InetAddress address;
    private final ServerTerms terms;

    /** Null where the server or this port does not speak it. */
    private final ProtocolStack.@Nullable V2 v2;

    private boolean encrypted;
    private @Nullable ByteBuf first;

    private @Nullable ScheduledFuture<?> timeout;

    /** The protocol has it, and tells the gate when it ends; never before that is sure. */
    private boolean handedOver;

    private boolean shaking;
    private boolean refused;

    ProtocolDetection(ProtocolStack stack, StratumPort port, Channel channel, InetAddress address) {
        this.stack = stack;
        this.port = port;
        this.terms = stack.terms();
        this.v2 = port.speaks(Protocol.V2) ? stack.v2() : null;
        this.channel = channel;
        this.address = address;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        int millis = terms.limits().handshakeMillis();
        Runnable tooLate = () -> refuse(terms.metrics().timedOut, Misbehaviour.SLOW_HANDSHAKE);
        timeout = channel.eventLoop().schedule(tooLate, millis, TimeUnit.MILLISECONDS);
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) {
        if (timeout != null) {
            timeout.cancel(false);
        }
        if (first != null) {
            first.release();
            first = null;
        }
        if (!handedOver) {
            terms.gate().leave(address);
        }
    }

    /** Ends the connection; the first reason is the only one. */
    private void refuse(Counter counter, @Nullable Misbehaviour kind) {
        if (!refused) {
            refused = true;
            counter.increment();
            if (kind != null) {
                terms.guard().onMisbehaviour(address, null, kind);
            }
        }
        close();
    }

    /** The peer left a handshake that was worked on; not said of those whom the server itself ends. */
    private void abandoned() {
        if (!refused && !handedOver && !channel.eventLoop().isShuttingDown()) {
            refused = true;
            terms.guard().onMisbehaviour(address, null, Misbehaviour.ABANDONED_HANDSHAKE);
        }
        close();
    }

    @SuppressWarnings("FutureReturnValueIgnored") // handlerRemoved tells the end
    private void close() {
        channel.close();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        close();
    }

    // ---- the first bytes

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        if (refused) {
            bytes.release();
            return;
        }
        ByteBuf all = first == null ? bytes : gather(first, bytes);
        first = all;
        FirstBytes kind = FirstBytes.of(all, !encrypted, v2 != null);
        if (kind == FirstBytes.TLS) {
            encrypt(ctx, all);
            return;
        }
        if (kind != FirstBytes.UNDECIDED && port.tls() == TlsUse.REQUIRED && !encrypted) {
            mismatch();
            return;
        }
        switch (kind) {
            case V1 -> first();
            case V2_PLAIN -> plain();
            case V2_NOISE -> noise(ctx, all);
            case PROXY_HEADER -> {
                String from = address.getHostAddress();
                terms.log()
                        .warn(
                                "PROXY " + from,
                                "cut off a connection from " + from + ": it sends a PROXY header, and proxies does not"
                                        + " name it. If it is your load balancer, add proxies: [" + from + "]");
                failed();
            }
            default -> {} // the time-out decides
        }
        deliver(ctx);
    }

    /** From here on what comes is decrypted first. */
    private void encrypt(ChannelHandlerContext ctx, ByteBuf hello) {
        TlsHandshakes tls = stack.tls();
        if (tls == null || port.tls() == TlsUse.OFF) {
            mismatch(); // bfgminer asks for TLS at each connect, and goes on without
            return;
        }
        SslHandler handler = terms.guard().admitHandshake(address) ? tls.handler(channel.alloc()) : null;
        if (handler == null) {
            refuse(terms.metrics().refused, null);
            return;
        }
        encrypted = true;
        first = null;
        handler.handshakeFuture().addListener(end -> {
            if (end.cause()
                    instanceof IOException) { // TLS says so, or the connection ended; else it is the server's fault
                abandoned();
            }
        });
        ctx.pipeline().addBefore(ctx.name(), "tls", handler);
        ctx.pipeline().fireChannelRead(hello);
    }

    private static ByteBuf gather(ByteBuf before, ByteBuf more) {
        try {
            return before.writeBytes(more); // at most the few bytes that were too few before, and one read
        } finally {
            more.release();
        }
    }

    private void first() {
        if (port.speaks(Protocol.V1)) {
            stack.v1().serve(channel, address, port.difficulty());
            handedOver = true;
        } else {
            mismatch();
        }
    }

    private void plain() {
        if (v2 != null
                && (encrypted || ProtocolStack.allowsPlaintext(v2.settings().plaintextAnywhere(), address))) {
            FrameCipher none = new PlainCipher();
            v2.service().serve(channel, address, port.difficulty(), none, none);
            handedOver = true;
        } else {
            mismatch();
        }
    }

    private void noise(ChannelHandlerContext ctx, ByteBuf all) {
        if (shaking || all.readableBytes() > NoiseResponder.ACT1_BYTES) {
            failed(); // nothing may follow before the second act is out
        } else if (all.readableBytes() == NoiseResponder.ACT1_BYTES) {
            shaking = true;
            byte[] act = new byte[NoiseResponder.ACT1_BYTES];
            all.readBytes(act);
            boolean inTime = terms.guard().admitHandshake(address);
            if (v2 == null || !inTime || !v2.noise().submit(act, channel, answer -> agreed(ctx, answer))) {
                refuse(terms.metrics().refused, null);
            }
        }
    }

    // ---- the handshake

    @SuppressWarnings("FutureReturnValueIgnored") // a failed write ends the connection
    private void agreed(ChannelHandlerContext ctx, NoiseResponder.Answer answer) {
        if (v2 == null || refused) {
            return;
        }
        if (ctx.isRemoved() || !channel.isActive()) {
            abandoned();
            return;
        }
        channel.writeAndFlush(Unpooled.wrappedBuffer(answer.act2()));
        NoiseKeys keys = answer.keys();
        try {
            v2.service().serve(channel, address, port.difficulty(), keys.receiving(), keys.sending());
        } catch (RuntimeException e) { // from the handshake's task, and not from the pipeline
            exceptionCaught(ctx, e);
            return;
        }
        handedOver = true;
        deliver(ctx);
    }

    private void failed() {
        refuse(terms.metrics().malformed, Misbehaviour.FAILED_HANDSHAKE);
    }

    /** What it speaks is not spoken here: a mistake in its settings more often than malice, and no step on the guard's ladder. */
    private void mismatch() {
        refuse(terms.metrics().malformed, null);
    }

    // ---- what follows

    /** Steps aside; what has come already is for the protocol. */
    private void deliver(ChannelHandlerContext ctx) {
        if (!handedOver) {
            return;
        }
        ByteBuf bytes = first;
        if (bytes != null && bytes.isReadable()) {
            first = null;
            ctx.fireChannelRead(bytes);
            ctx.fireChannelReadComplete();
        }
        ctx.pipeline().remove(this); // releases what has been used up
    }
}
