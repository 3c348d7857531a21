package io.otedama.stratum.proxy;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.GlobalEventExecutor;
import io.otedama.error.ConfigurationException;
import io.otedama.internal.Libraries;
import io.otedama.security.AddressVerdict;
import io.otedama.security.RepeatLog;
import io.otedama.stratum.transport.ConnectionGate;
import io.otedama.stratum.transport.StratumLimits;
import io.otedama.stratum.transport.TcpListener;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stratum V1 for the machines of a farm, Stratum V2 to the pool: encrypted, authenticated, and smaller. Start, close.
 * {@link #localAddress()} and {@link #counts()} may be asked from any thread.
 */
public final class EdgeProxy implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(EdgeProxy.class);
    /** Machines leave after a minute and a half without a word. */
    private static final Duration SILENCE = Duration.ofMinutes(1);

    private static final Duration LOOK_BACK = Duration.ofMinutes(5);
    private static final long CLOSE_SECONDS = 5;

    private final ProxyConfig config;
    private final StratumLimits limits;
    private final ConnectionGate gate;
    private final Duration silence;
    private final Duration lookBack;
    private final ProxyTally tally = new ProxyTally();
    private final RepeatLog log = new RepeatLog(LOG);
    private final ChannelGroup machines = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
    private @Nullable EventLoopGroup group;
    private @Nullable Channel listening;

    public EdgeProxy(ProxyConfig config) {
        this(config, limits(config), SILENCE, LOOK_BACK);
    }

    /** Those of a pool's port: whoever has not logged in yet takes no machine's place, and one address never all. */
    private static StratumLimits limits(ProxyConfig config) {
        StratumLimits usual = StratumLimits.defaults();
        int perAddress = Math.max(usual.maxConnectionsPerAddress(), config.maxMachines());
        return StratumLimits.builder()
                .maxConnectionsPerAddress(perAddress)
                .maxConnections(Math.max(usual.maxConnections(), 2 * perAddress))
                .build();
    }

    /**
     * @param limits of connections
     * @param silence after which a machine is told its difficulty again
     * @param lookBack about how often pools are tried that come before the one that has a machine
     */
    EdgeProxy(ProxyConfig config, StratumLimits limits, Duration silence, Duration lookBack) {
        Libraries.requireNetty(EdgeProxy.class);
        this.config = config;
        this.limits = limits;
        this.gate = new ConnectionGate(limits, List.of());
        this.silence = silence;
        this.lookBack = lookBack;
    }

    /**
     * Listens for machines; a pool is connected to when the first of them authorizes.
     *
     * @throws ConfigurationException when the address cannot be used; nothing runs then
     */
    public synchronized void start() {
        EventLoopGroup loops = new MultiThreadIoEventLoopGroup(
                Runtime.getRuntime().availableProcessors(),
                new DefaultThreadFactory("edge-proxy", true),
                NioIoHandler.newFactory());
        ChannelFuture bound = new ServerBootstrap()
                .group(loops)
                .channel(NioServerSocketChannel.class)
                .option(ChannelOption.SO_REUSEADDR, true)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.SO_KEEPALIVE, true)
                .childOption(ChannelOption.RECVBUF_ALLOCATOR, TcpListener.readSizes())
                .childHandler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel machine) {
                        accept(machine, loops);
                    }
                })
                .bind(config.listen())
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            loops.shutdownGracefully(0, CLOSE_SECONDS, TimeUnit.SECONDS).awaitUninterruptibly();
            throw new ConfigurationException(
                    "proxy.listen",
                    "cannot listen on " + config.listen() + ": " + bound.cause().getMessage(),
                    "Choose a free address");
        }
        group = loops;
        listening = bound.channel();
        LOG.info("proxy for {} listens on {}", config.upstreams(), localAddress());
    }

    @SuppressWarnings("FutureReturnValueIgnored") // nobody waits for the end of a connection that never was
    private void accept(Channel machine, EventLoopGroup loops) {
        if (!(machine.remoteAddress() instanceof InetSocketAddress from)) {
            machine.close(); // gone already
            return;
        }
        InetAddress address = from.getAddress();
        AddressVerdict verdict = gate.enter(address);
        if (verdict != AddressVerdict.ADMITTED) {
            log.warn(
                    address.getHostAddress() + verdict,
                    "refused a connection from " + address.getHostAddress() + ": " + verdict);
            machine.close();
            return;
        }
        machines.add(machine);
        Downstream downstream = new Downstream(
                machine,
                config,
                limits,
                tally,
                (user, events) -> new Uplink(config, loops, user, events, log, lookBack));
        ScheduledFuture<?> ticks = machine.eventLoop().scheduleWithFixedDelay(downstream::tick, 1, 1, TimeUnit.SECONDS);
        machine.closeFuture().addListener(closed -> {
            ticks.cancel(false);
            gate.leave(address);
        });
        machine.pipeline()
                .addLast(new IdleStateHandler(0, silence.toMillis(), 0, TimeUnit.MILLISECONDS))
                .addLast(downstream);
    }

    /**
     * The address in use, with the real port.
     *
     * @throws IllegalStateException when the proxy does not run
     */
    public synchronized InetSocketAddress localAddress() {
        Channel now = listening;
        if (now == null) {
            throw new IllegalStateException("the proxy does not run");
        }
        return (InetSocketAddress) now.localAddress();
    }

    public ProxyCounts counts() {
        return tally.snapshot();
    }

    @Override
    public synchronized void close() {
        Channel now = listening;
        EventLoopGroup loops = group;
        if (now == null || loops == null) {
            return;
        }
        listening = null;
        now.close().awaitUninterruptibly();
        machines.close().awaitUninterruptibly();
        loops.shutdownGracefully(0, CLOSE_SECONDS, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
