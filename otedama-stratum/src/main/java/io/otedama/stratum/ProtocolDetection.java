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
import io.otedama.stratum.loop.ServerContext;
import io.otedama.stratum.transport.Rejections;
import io.otedama.stratum.transport.TlsHandshakes;
import io.otedama.stratum.v2.frame.FrameCipher;
import io.otedama.stratum.v2.frame.PlainCipher;
import io.otedama.stratum.v2.noise.NoiseKeys;
import io.otedama.stratum.v2.noise.NoiseResponder;
import java.io.IOException;
import java.net.InetAddress;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * The Netty handler of a new connection: detects its protocol, performs the TLS or Noise handshake, and then hands the
 * connection to the Stratum V1 or V2 service. One timeout covers all of this. Confined to the event loop.
 *
 * <p>After a TLS handshake, detection starts again on the decrypted bytes. Unencrypted Stratum V2 is accepted inside TLS, from localhost, or from any address if {@code plaintextAnywhere} is set.
 * For encrypted Stratum V2, the client's 64-byte Noise message gets a 234-byte response before
 * the connection is handed over.
 *
 * <p>The connection is closed if detection times out, the client sends more data straight after its 64 bytes, too many
 * handshakes are in progress, the port does not serve the protocol, the port requires TLS and the client does not use
 * it, or an untrusted peer sends a PROXY header.
 *
 * <p>A rejection is logged and counted once. An abandoned handshake is reported to the pool's abuse protection (the
 * guard), because it costs the server CPU time; a peer that merely connects and leaves is not reported.
 */
final class ProtocolDetection extends ChannelInboundHandlerAdapter {
    private static final String TOO_MANY_HANDSHAKES = "too many handshakes at once; the miner should retry";
    private static final String CHECK_CERTIFICATE =
            "check that the miner trusts the pool's certificate and uses a host name in it";

    private final ProtocolStack stack;
    private final StratumPort port;
    private final Channel channel;
    private final InetAddress address;
    private final ServerContext terms;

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
        timeout = channel.eventLoop().schedule(this::timedOut, millis, TimeUnit.MILLISECONDS);
    }

    /** A peer that sent nothing is not logged: it is a port scan or a health check. */
    private void timedOut() {
        String reason = encrypted || first != null ? "timed out during the handshake" : null;
        refuse(terms.metrics().timedOut, Misbehaviour.SLOW_HANDSHAKE, reason);
    }

    /** Some miners verify the host name only after the TLS handshake, and then just leave. */
    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        if (encrypted && first == null && !refused && !channel.eventLoop().isShuttingDown()) {
            log("the peer left after the TLS handshake without a request; " + CHECK_CERTIFICATE);
        }
        ctx.fireChannelInactive();
    }

    private void log(String reason) {
        Rejections.log(terms.log(), "a connection", address, reason);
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

    /**
     * Closes the connection. Only the first reason is counted and logged.
     *
     * @param kind what to report to the guard, or null
     * @param reason what to log, or null
     */
    private void refuse(Counter counter, @Nullable Misbehaviour kind, @Nullable String reason) {
        if (!refused) {
            refused = true;
            if (reason != null) {
                log(reason);
            }
            counter.increment();
            if (kind != null) {
                terms.guard().onMisbehaviour(address, null, kind);
            }
        }
        close();
    }

    /** The peer left a handshake that was worked on; not said of those whom the server itself ends. */
    private void abandoned(String reason) {
        if (!refused && !handedOver && !channel.eventLoop().isShuttingDown()) {
            refused = true;
            log(reason);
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
            mismatch("this port requires TLS, but the peer sent plain text; use stratum+ssl:// in the miner");
            return;
        }
        switch (kind) {
            case V1 -> serveV1(all);
            case V2_PLAIN -> plain();
            case V2_NOISE -> noise(ctx, all);
            case PROXY_HEADER -> {
                String from = address.getHostAddress();
                terms.log()
                        .warn(
                                "PROXY " + from,
                                "rejected a connection from " + from + ": it sent a PROXY header but is not a trusted"
                                        + " proxy. If it is your load balancer, add proxies: [" + from + "]");
                failed(null);
            }
            default -> {} // the time-out decides
        }
        deliver(ctx);
    }

    /** From here on what comes is decrypted first. */
    private void encrypt(ChannelHandlerContext ctx, ByteBuf hello) {
        TlsHandshakes tls = stack.tls();
        if (tls == null || port.tls() == TlsUse.OFF) {
            // bfgminer tries TLS on every connect, and then falls back to plain text
            mismatch("the peer started TLS, which is off on this port; use stratum+tcp:// in the miner, or a TLS port");
            return;
        }
        SslHandler handler = terms.guard().admitHandshake(address) ? tls.handler(channel.alloc()) : null;
        if (handler == null) {
            refuse(terms.metrics().refused, null, TOO_MANY_HANDSHAKES);
            return;
        }
        encrypted = true;
        first = null;
        handler.handshakeFuture().addListener(end -> {
            if (end.cause() instanceof IOException cause) { // anything else is the server's own fault
                String detail = cause instanceof SSLException ? cause.getMessage() : "the peer closed the connection";
                abandoned("TLS handshake failed (" + detail + "); " + CHECK_CERTIFICATE);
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

    /** Also takes what is no known protocol, so that the peer gets a Stratum V1 error. */
    private void serveV1(ByteBuf bytes) {
        String foreign = foreignProtocol(bytes);
        if (!port.speaks(Protocol.V1)) {
            mismatch(foreign == null ? "the peer sent Stratum V1, but this port serves only Stratum V2" : foreign);
            return;
        }
        if (foreign != null) {
            log(foreign);
        }
        stack.v1().serve(channel, address, port.difficulty());
        handedOver = true;
    }

    private @Nullable String foreignProtocol(ByteBuf bytes) {
        if (FirstBytes.isHttp(bytes)) {
            return "the peer sent HTTP to a Stratum port; begin the miner's URL with stratum+tcp://";
        }
        return stack.servesFamilyProtocol() || FirstBytes.mayBeJson(bytes)
                ? null
                : "the peer sent no Stratum V1 request; if it speaks Stratum V2, point it at a port with sv2";
    }

    private void plain() {
        if (v2 != null
                && (encrypted || ProtocolStack.allowsPlaintext(v2.settings().plaintextAnywhere(), address))) {
            FrameCipher none = new PlainCipher();
            v2.service().serve(channel, address, port.difficulty(), none, none);
            handedOver = true;
        } else {
            mismatch("unencrypted Stratum V2 is allowed only from localhost; give the miner the authority key");
        }
    }

    private void noise(ChannelHandlerContext ctx, ByteBuf all) {
        if (shaking || all.readableBytes() > NoiseResponder.ACT1_BYTES) {
            // a client must wait for the second handshake message before it sends more
            failed("the peer sent neither a Stratum V1 request nor a Stratum V2 handshake");
        } else if (all.readableBytes() == NoiseResponder.ACT1_BYTES) {
            shaking = true;
            byte[] act = new byte[NoiseResponder.ACT1_BYTES];
            all.readBytes(act);
            boolean inTime = terms.guard().admitHandshake(address);
            if (v2 == null || !inTime || !v2.noise().submit(act, channel, answer -> agreed(ctx, answer))) {
                refuse(terms.metrics().refused, null, TOO_MANY_HANDSHAKES);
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
            abandoned("the peer left during the Noise handshake");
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

    private void failed(@Nullable String reason) {
        refuse(terms.metrics().malformed, Misbehaviour.FAILED_HANDSHAKE, reason);
    }

    /** The wrong protocol for this port is usually a misconfiguration, so the guard does not count it. */
    private void mismatch(String reason) {
        refuse(terms.metrics().malformed, null, reason);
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
