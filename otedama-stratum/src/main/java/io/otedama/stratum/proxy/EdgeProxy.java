package io.otedama.stratum.proxy;

import io.netty.channel.Channel;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.GlobalEventExecutor;
import io.otedama.error.ConfigurationException;
import io.otedama.internal.Libraries;
import io.otedama.internal.Log;
import io.otedama.memory.MemoryBudget;
import io.otedama.security.AddressVerdict;
import io.otedama.security.RepeatLog;
import io.otedama.spi.PoolClock;
import io.otedama.stratum.transport.ConnectionGate;
import io.otedama.stratum.transport.ConnectionMemory;
import io.otedama.stratum.transport.EventLoops;
import io.otedama.stratum.transport.StratumLimits;
import io.otedama.stratum.transport.TcpListener;
import io.otedama.stratum.transport.TcpListener.SocketOptions;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A proxy that connects a farm's Stratum V1 miners to a Stratum V2 pool, over encrypted and authenticated connections
 * that use less bandwidth. Start it, and close it when done. {@link #localAddress()} and {@link #counts()} are
 * thread-safe.
 */
public final class EdgeProxy implements AutoCloseable {
    private static final Log LOG = Log.of(EdgeProxy.class);
    /** The keep-alive interval. Miners disconnect after 90 seconds without a message. */
    private static final Duration KEEP_ALIVE_INTERVAL = Duration.ofMinutes(1);

    private static final Duration FAILBACK_INTERVAL = Duration.ofMinutes(5);

    private final ProxyConfig config;
    private final StratumLimits limits;
    private final ConnectionGate gate;
    private final MemoryBudget budget;
    private final Duration keepAliveInterval;
    private final Duration failbackInterval;
    private final ProxyCounters tally;
    private final ChannelGroup minerChannels = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
    private @Nullable Running running;

    private record Running(EventLoops loops, TcpListener listener, InetSocketAddress address) {}

    /** Creates a proxy that is not listening yet. */
    public EdgeProxy(ProxyConfig config) {
        this(config, limits(config), KEEP_ALIVE_INTERVAL, FAILBACK_INTERVAL);
    }

    /**
     * Returns limits like those of a pool's port. Connections that have not logged in do not count towards the miner
     * limit, and one address can never use all connections.
     */
    private static StratumLimits limits(ProxyConfig config) {
        StratumLimits defaults = StratumLimits.defaults();
        int perAddress = Math.max(defaults.maxConnectionsPerAddress(), config.maxMachines());
        return StratumLimits.builder()
                .maxConnectionsPerAddress(perAddress)
                .maxConnections(Math.max(defaults.maxConnections(), 2 * perAddress))
                .build();
    }

    /**
     * @param limits the connection limits
     * @param keepAliveInterval the idle time after which a miner's difficulty is resent as a keep-alive
     * @param failbackInterval the approximate interval between attempts to fail back to a pool with higher priority
     */
    EdgeProxy(ProxyConfig config, StratumLimits limits, Duration keepAliveInterval, Duration failbackInterval) {
        this(config, limits, keepAliveInterval, failbackInterval, budgetOfHeap());
    }

    /** A proxy keeps no block templates, so its miners may take half of a small heap. */
    private static MemoryBudget budgetOfHeap() {
        long heapBytes = Runtime.getRuntime().maxMemory();
        return new MemoryBudget(Math.max(heapBytes / 2, MemoryBudget.defaultBytes(heapBytes)), PoolClock.system());
    }

    EdgeProxy(
            ProxyConfig config,
            StratumLimits limits,
            Duration keepAliveInterval,
            Duration failbackInterval,
            MemoryBudget budget) {
        Libraries.requireNetty(EdgeProxy.class);
        this.config = config;
        this.limits = limits;
        this.budget = budget;
        this.gate = new ConnectionGate(limits, List.of());
        this.tally = new ProxyCounters(config.maxMachines());
        this.keepAliveInterval = keepAliveInterval;
        this.failbackInterval = failbackInterval;
    }

    /**
     * Starts listening for miners. The proxy connects to a pool when the first miner authorizes.
     *
     * @throws ConfigurationException if the address cannot be bound, in which case nothing is left running
     */
    public synchronized void start() {
        EventLoops loops = new EventLoops("edge-proxy", 0, Runtime.getRuntime().availableProcessors(), false);
        ProxyContext context =
                new ProxyContext(config, limits, loops.workers(), tally, new RepeatLog(LOG), failbackInterval);
        TcpListener listener = new TcpListener(loops, limits, new SocketOptions("proxy.listen", NetUtil.SOMAXCONN, 0));
        try {
            InetSocketAddress address =
                    listener.bind(config.listen(), (channel, from) -> accept(context, channel, from));
            running = new Running(loops, listener, address);
        } catch (ConfigurationException e) {
            loops.close();
            throw e;
        }
        LOG.info("Proxy for {} is listening on {}", config.upstreams(), localAddress());
    }

    private void accept(ProxyContext context, Channel channel, InetAddress address) {
        AddressVerdict verdict = gate.enter(address);
        if (verdict != AddressVerdict.ADMITTED) {
            ConnectionGate.reject(channel, address, verdict.name(), context.log());
            return;
        }
        ConnectionMemory memory = ConnectionMemory.of(channel, address, budget);
        if (memory == null) {
            gate.leave(address);
            ConnectionGate.reject(channel, address, ConnectionMemory.NO_ROOM, context.log());
            return;
        }
        minerChannels.add(channel);
        Downstream downstream = new Downstream(channel, context, memory);
        ScheduledFuture<?> ticks = channel.eventLoop().scheduleWithFixedDelay(downstream::tick, 1, 1, TimeUnit.SECONDS);
        channel.closeFuture().addListener(closed -> {
            ticks.cancel(false);
            gate.leave(address);
        });
        channel.pipeline()
                .addLast(new IdleStateHandler(0, keepAliveInterval.toMillis(), 0, TimeUnit.MILLISECONDS))
                .addLast(downstream);
    }

    /**
     * Returns the bound address, with its actual port.
     *
     * @throws IllegalStateException if the proxy is not running
     */
    public synchronized InetSocketAddress localAddress() {
        if (running == null) {
            throw new IllegalStateException("the proxy is not running");
        }
        return running.address();
    }

    /** Returns the connected miners, and the shares since the start. */
    public ProxyCounts counts() {
        return tally.snapshot();
    }

    /** Closes the port and every connection. */
    @Override
    public synchronized void close() {
        Running current = running;
        if (current != null) {
            running = null;
            current.listener().close();
            minerChannels.close().awaitUninterruptibly();
            current.loops().close();
        }
    }
}
