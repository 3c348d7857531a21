package io.otedama.stratum.transport;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.haproxy.HAProxyCommand;
import io.netty.handler.codec.haproxy.HAProxyMessage;
import io.netty.handler.codec.haproxy.HAProxyMessageDecoder;
import io.netty.handler.codec.haproxy.HAProxyProxiedProtocol;
import io.netty.handler.codec.haproxy.HAProxyProxiedProtocol.AddressFamily;
import io.netty.handler.codec.haproxy.HAProxyProxiedProtocol.TransportProtocol;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.ScheduledFuture;
import io.otedama.internal.Log;
import io.otedama.security.AddressRange;
import io.otedama.security.RepeatLog;
import io.otedama.spi.MetricsSink;
import io.otedama.spi.MetricsSink.Counter;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads the client's address from a load balancer's PROXY protocol header, version 1 or 2. Configured proxies must
 * send the header, and it is trusted from nobody else. Usable from any event loop.
 *
 * <p>If a valid header arrives in time, the connection is counted and limited under the source address in it. A header
 * with a LOCAL, UNKNOWN or unspecified source marks the proxy's own connection, which keeps the proxy's address. The
 * connection is closed, and counted as rejected, if the header is late, malformed or too long, or if too many headers
 * are pending.
 */
public final class ProxyGate {
    /** The default limit on connections that are waiting for their header. */
    public static final int MAX_WAITING = 4_096;

    /** The header timeout. It is short because the proxy sends the header on connecting, before any client data. */
    public static final int HEADER_MILLIS = 5_000;

    /** The maximum size of the extensions (TLVs) after the addresses in version 2. They are ignored. */
    public static final int MAX_TLV_BYTES = 2_048;

    private static final Log LOG = Log.of(ProxyGate.class);

    private final RepeatLog log = new RepeatLog(LOG);
    private final List<AddressRange> proxies;
    private final int maxWaiting;
    private final int headerMillis;
    private final AtomicInteger waiting = new AtomicInteger();
    private final Counter accepted;
    private final Counter rejected;

    public ProxyGate(List<AddressRange> proxies, int maxWaiting, int headerMillis, MetricsSink metrics) {
        this.proxies = List.copyOf(proxies);
        this.maxWaiting = maxWaiting;
        this.headerMillis = headerMillis;
        this.accepted = metrics.counter(
                "stratum.proxy.accepted", "Connections that sent a PROXY protocol header from a trusted proxy");
        this.rejected = metrics.counter(
                "stratum.proxy.refused",
                "Connections of configured proxies closed because the PROXY header was missing or invalid");
    }

    /** Returns whether the address is a configured proxy, which must send the header. */
    public boolean isProxy(InetAddress address) {
        return proxies.stream().anyMatch(proxy -> proxy.contains(address));
    }

    /**
     * Waits for the header of a new connection. Call on its event loop.
     *
     * @param proxy the proxy's address
     * @param onResolved called with the client's address after the header has been consumed
     */
    @SuppressWarnings("FutureReturnValueIgnored") // Nothing waits for a rejected connection to close.
    public void await(Channel channel, InetAddress proxy, BiConsumer<Channel, InetAddress> onResolved) {
        if (waiting.incrementAndGet() > maxWaiting) {
            waiting.decrementAndGet();
            rejected.increment();
            channel.close();
            return;
        }
        channel.pipeline()
                .addLast(new HAProxyMessageDecoder(MAX_TLV_BYTES, true), new HeaderHandler(proxy, onResolved));
    }

    /** Returns the number of connections that are waiting for their header. */
    int waiting() {
        return waiting.get();
    }

    /**
     * Returns the client's address, or the proxy's for its own connection. Returns null if the header does not describe
     * a TCP connection over IP.
     */
    static @Nullable InetAddress source(HAProxyMessage header, InetAddress proxy) {
        HAProxyProxiedProtocol protocol = header.proxiedProtocol();
        if (header.command() == HAProxyCommand.LOCAL || protocol == HAProxyProxiedProtocol.UNKNOWN) {
            return proxy;
        }
        boolean ip =
                protocol.addressFamily() == AddressFamily.AF_IPv4 || protocol.addressFamily() == AddressFamily.AF_IPv6;
        String source = header.sourceAddress();
        if (!ip || protocol.transportProtocol() != TransportProtocol.STREAM || source == null) {
            return null;
        }
        return NetUtil.createInetAddressFromIpAddressString(source);
    }

    /** Handles one connection until its PROXY header has been read. */
    private final class HeaderHandler extends SimpleChannelInboundHandler<HAProxyMessage> {
        private final InetAddress proxy;
        private final BiConsumer<Channel, InetAddress> onResolved;
        private @Nullable ScheduledFuture<?> timeout;
        private boolean decided;

        HeaderHandler(InetAddress proxy, BiConsumer<Channel, InetAddress> onResolved) {
            this.proxy = proxy;
            this.onResolved = onResolved;
        }

        @Override
        public void handlerAdded(ChannelHandlerContext ctx) {
            timeout = ctx.executor().schedule(() -> reject(ctx, "no header"), headerMillis, TimeUnit.MILLISECONDS);
        }

        @Override
        public void handlerRemoved(ChannelHandlerContext ctx) {
            waiting.decrementAndGet();
            if (timeout != null) {
                timeout.cancel(false);
            }
        }

        @Override
        protected void channelRead0(ChannelHandlerContext ctx, HAProxyMessage header) {
            InetAddress source = source(header, proxy);
            if (source == null) {
                reject(ctx, "no TCP connection");
            } else {
                decided = true;
                accepted.increment();
                ctx.pipeline().remove(this);
                // The bytes after the header arrive once the decoder has removed itself.
                onResolved.accept(ctx.channel(), source);
            }
        }

        @Override
        @SuppressWarnings("FutureReturnValueIgnored") // handlerRemoved handles the close.
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
            if (cause instanceof IOException) { // A load balancer's health check ends with a TCP reset.
                ctx.close();
            } else {
                reject(ctx, String.valueOf(cause.getMessage()));
            }
        }

        @SuppressWarnings("FutureReturnValueIgnored") // handlerRemoved handles the close.
        private void reject(ChannelHandlerContext ctx, String reason) {
            if (!decided) {
                decided = true;
                rejected.increment();
                String from = proxy.getHostAddress();
                log.warn(
                        from,
                        "rejected a connection from " + from + ", which is listed in proxies: " + reason
                                + ". Make it send a PROXY header (HAProxy: send-proxy), or remove it from proxies");
                ctx.close(); // The decoder may have closed it already.
            }
        }
    }
}
