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
import io.otedama.stratum.transport.ConnectionMemory;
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
    private final ConnectionMemory memory;
    private final ServerContext serverContext;

    /** Null if the server or this port does not serve Stratum V2. */
    private final ProtocolStack.@Nullable V2 v2;

    private boolean encrypted;
    private @Nullable ByteBuf buffered;

    private @Nullable ScheduledFuture<?> timeout;

    /**
     * Whether a protocol service has taken over the connection, and with it the duty to notify the gate when it closes.
     * Set only after the handover has succeeded.
     */
    private boolean handedOver;

    private boolean noiseStarted;
    private boolean rejected;

    ProtocolDetection(
            ProtocolStack stack, StratumPort port, Channel channel, InetAddress address, ConnectionMemory memory) {
        this.stack = stack;
        this.port = port;
        this.serverContext = stack.serverContext();
        this.v2 = port.serves(Protocol.V2) ? stack.v2() : null;
        this.channel = channel;
        this.address = address;
        this.memory = memory;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        int millis = serverContext.limits().handshakeMillis();
        timeout = channel.eventLoop().schedule(this::onTimeout, millis, TimeUnit.MILLISECONDS);
    }

    /**
     * Closes the connection on timeout. A peer that sent nothing is not logged, since it is a port scan or a health
     * check.
     */
    private void onTimeout() {
        String reason = encrypted || buffered != null ? "timed out during the handshake" : null;
        reject(serverContext.metrics().timedOut, Misbehaviour.SLOW_HANDSHAKE, reason);
    }

    /**
     * Logs a disconnect right after the TLS handshake. Some miners verify the host name only then, and disconnect
     * without an error.
     */
    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        if (encrypted && buffered == null && !isClosedByServer()) {
            log("the peer left after the TLS handshake without a request; " + CHECK_CERTIFICATE);
        }
        ctx.fireChannelInactive();
    }

    private boolean isClosedByServer() {
        return rejected || memory.isAborted() || channel.eventLoop().isShuttingDown();
    }

    private void log(String reason) {
        Rejections.log(serverContext.log(), "a connection", address, reason);
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) {
        if (timeout != null) {
            timeout.cancel(false);
        }
        if (buffered != null) {
            buffered.release();
            buffered = null;
        }
        if (!handedOver) {
            serverContext.gate().leave(address);
        }
    }

    /**
     * Rejects and closes the connection. Only the first reason is counted and logged.
     *
     * @param kind the misbehaviour to report to the guard, or null
     * @param reason the reason to log, or null
     */
    private void reject(Counter counter, @Nullable Misbehaviour kind, @Nullable String reason) {
        if (!rejected) {
            rejected = true;
            if (reason != null) {
                log(reason);
            }
            counter.increment();
            if (kind != null) {
                serverContext.guard().onMisbehaviour(address, null, kind);
            }
        }
        close();
    }

    /**
     * Reports a peer that abandoned a handshake after the server had spent CPU time on it. Connections that the server
     * itself closes are not reported.
     */
    private void onHandshakeAbandoned(String reason) {
        if (!handedOver && !isClosedByServer()) {
            rejected = true;
            log(reason);
            serverContext.guard().onMisbehaviour(address, null, Misbehaviour.ABANDONED_HANDSHAKE);
        }
        close();
    }

    @SuppressWarnings("FutureReturnValueIgnored") // handlerRemoved cleans up after the close.
    private void close() {
        channel.close();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        close();
    }

    // ---- protocol detection

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        if (rejected) {
            bytes.release();
            return;
        }
        ByteBuf received = buffered == null ? bytes : append(buffered, bytes);
        buffered = received;
        FirstBytes kind = FirstBytes.of(received, !encrypted, v2 != null);
        if (kind == FirstBytes.TLS) {
            startTls(ctx, received);
            return;
        }
        if (kind != FirstBytes.UNDECIDED && port.tls() == TlsUse.REQUIRED && !encrypted) {
            rejectWrongProtocol(
                    "this port requires TLS, but the peer sent plain text; use stratum+ssl:// in the miner");
            return;
        }
        switch (kind) {
            case V1 -> serveV1(received);
            case V2_PLAIN -> servePlainV2();
            case V2_NOISE -> startNoise(ctx, received);
            case PROXY_HEADER -> {
                String from = address.getHostAddress();
                serverContext
                        .log()
                        .warn(
                                "PROXY " + from,
                                "rejected a connection from " + from + ": it sent a PROXY header but is not a trusted"
                                        + " proxy. If it is your load balancer, add proxies: [" + from + "]");
                rejectFailedHandshake(null);
            }
            default -> {} // Waits for more bytes or the timeout.
        }
        if (!handedOver) {
            memory.chargeProtocol(received.capacity());
        }
        completeHandover(ctx);
    }

    /** Starts the TLS handshake, after which all input is decrypted before detection. */
    private void startTls(ChannelHandlerContext ctx, ByteBuf hello) {
        TlsHandshakes tls = stack.tls();
        if (tls == null || port.tls() == TlsUse.OFF) {
            // bfgminer tries TLS on every connect, and then falls back to plain text
            rejectWrongProtocol(
                    "the peer started TLS, which is off on this port; use stratum+tcp:// in the miner, or a TLS port");
            return;
        }
        SslHandler handler =
                serverContext.guard().admitHandshake(address) ? tls.handler(channel.alloc(), memory) : null;
        if (handler == null) {
            reject(serverContext.metrics().rejected, null, TOO_MANY_HANDSHAKES);
            return;
        }
        encrypted = true;
        buffered = null;
        handler.handshakeFuture().addListener(handshake -> {
            if (handshake.cause() instanceof IOException cause) { // Any other failure is the server's fault.
                String detail = cause instanceof SSLException ? cause.getMessage() : "the peer closed the connection";
                onHandshakeAbandoned("TLS handshake failed (" + detail + "); " + CHECK_CERTIFICATE);
            }
        });
        ctx.pipeline().addBefore(ctx.name(), "tls", handler);
        ctx.pipeline().fireChannelRead(hello);
    }

    private static ByteBuf append(ByteBuf buffer, ByteBuf more) {
        try {
            return buffer.writeBytes(more); // Bounded by the few undecided bytes plus one read.
        } finally {
            more.release();
        }
    }

    /**
     * Hands the connection to the Stratum V1 service. Unknown protocols go there too, so that the peer gets a Stratum
     * V1 error.
     */
    private void serveV1(ByteBuf bytes) {
        String foreign = foreignProtocol(bytes);
        if (!port.serves(Protocol.V1)) {
            rejectWrongProtocol(
                    foreign == null ? "the peer sent Stratum V1, but this port serves only Stratum V2" : foreign);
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

    private void servePlainV2() {
        if (v2 != null
                && (encrypted || ProtocolStack.allowsPlaintext(v2.settings().plaintextAnywhere(), address))) {
            FrameCipher noCipher = new PlainCipher();
            v2.service().serve(channel, address, port.difficulty(), noCipher, noCipher);
            handedOver = true;
        } else {
            rejectWrongProtocol(
                    "unencrypted Stratum V2 is allowed only from localhost; give the miner the authority key");
        }
    }

    private void startNoise(ChannelHandlerContext ctx, ByteBuf received) {
        if (noiseStarted || received.readableBytes() > NoiseResponder.ACT1_BYTES) {
            // A client must wait for the second handshake message before it sends more.
            rejectFailedHandshake("the peer sent neither a Stratum V1 request nor a Stratum V2 handshake");
        } else if (received.readableBytes() == NoiseResponder.ACT1_BYTES) {
            noiseStarted = true;
            byte[] act1 = new byte[NoiseResponder.ACT1_BYTES];
            received.readBytes(act1);
            boolean admitted = serverContext.guard().admitHandshake(address);
            if (v2 == null
                    || !admitted
                    || !v2.noise().submit(act1, channel, response -> onNoiseComplete(ctx, response))) {
                reject(serverContext.metrics().rejected, null, TOO_MANY_HANDSHAKES);
            }
        }
    }

    // ---- Noise handshake

    @SuppressWarnings("FutureReturnValueIgnored") // A failed write closes the connection.
    private void onNoiseComplete(ChannelHandlerContext ctx, NoiseResponder.Response response) {
        if (v2 == null || rejected) {
            return;
        }
        if (ctx.isRemoved() || !channel.isActive()) {
            onHandshakeAbandoned("the peer left during the Noise handshake");
            return;
        }
        channel.writeAndFlush(Unpooled.wrappedBuffer(response.act2()));
        NoiseKeys keys = response.keys();
        try {
            v2.service().serve(channel, address, port.difficulty(), keys.receiving(), keys.sending());
        } catch (RuntimeException e) {
            // This runs in the handshake's task, so the pipeline would not catch the exception.
            exceptionCaught(ctx, e);
            return;
        }
        handedOver = true;
        completeHandover(ctx);
    }

    private void rejectFailedHandshake(@Nullable String reason) {
        reject(serverContext.metrics().malformed, Misbehaviour.FAILED_HANDSHAKE, reason);
    }

    /**
     * Rejects a protocol that this port does not serve. That is usually a misconfiguration, so the guard does not count
     * it.
     */
    private void rejectWrongProtocol(String reason) {
        reject(serverContext.metrics().malformed, null, reason);
    }

    // ---- handover

    /**
     * Passes any buffered bytes to the protocol's handlers and removes this handler, if the connection has been handed
     * over.
     */
    private void completeHandover(ChannelHandlerContext ctx) {
        if (!handedOver) {
            return;
        }
        ByteBuf bytes = buffered;
        if (bytes != null && bytes.isReadable()) {
            buffered = null;
            ctx.fireChannelRead(bytes);
            ctx.fireChannelReadComplete();
        }
        ctx.pipeline().remove(this); // Also releases the buffer if it has been fully consumed.
    }
}
