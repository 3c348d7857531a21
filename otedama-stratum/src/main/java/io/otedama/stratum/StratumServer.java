package io.otedama.stratum;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler.Sharable;
import io.netty.channel.ChannelInitializer;
import io.otedama.internal.Libraries;
import io.otedama.internal.SafeClose;
import io.otedama.security.AddressRange;
import io.otedama.security.AddressVerdict;
import io.otedama.security.GuardVerdict;
import io.otedama.security.TlsKeeper;
import io.otedama.session.FrontEnd;
import io.otedama.session.MinerIngress;
import io.otedama.spi.ComponentHealth;
import io.otedama.stratum.loop.MinerService;
import io.otedama.stratum.loop.ServerTerms;
import io.otedama.stratum.transport.ConnectionGate;
import io.otedama.stratum.transport.EventLoops;
import io.otedama.stratum.transport.NewcomerLimit;
import io.otedama.stratum.transport.ProxyGate;
import io.otedama.stratum.transport.TcpListener;
import io.otedama.stratum.v2.noise.AuthorityKey;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves miners over Stratum V1, and over Stratum V2 when configured. Give it to a pool, or drive it as any {@code
 * PoolComponent}: attach, start, drain, close. {@link #localAddress()} and {@link #health()} may be asked from any thread.
 *
 * <pre>{@code
 * Pool.builder().frontEnd(new StratumServer(StratumConfig.builder()
 *         .listen(new InetSocketAddress(3333))
 *         .build()));
 * }</pre>
 */
public final class StratumServer implements FrontEnd {
    private static final Logger LOG = LoggerFactory.getLogger(StratumServer.class);

    private final StratumConfig config;
    private @Nullable MinerIngress ingress;
    private volatile @Nullable Running running;
    private volatile boolean draining;
    private volatile boolean suspended;

    public StratumServer(StratumConfig config) {
        Libraries.requireNetty(StratumServer.class);
        this.config = config;
    }

    /**
     * What exists while the server runs.
     *
     * @param doors those of the configured ports, then that of Stratum V2 if it has one of its own
     */
    private record Running(
            EventLoops loops,
            ProtocolStack stack,
            @Nullable TlsKeeper certificate,
            TcpListener listener,
            List<Door> doors) {}

    /** An address with its real port, and what takes its connections. */
    private record Door(InetSocketAddress address, PortAcceptor acceptor) {}

    @Override
    public String name() {
        return config.name();
    }

    @Override
    public synchronized void attach(MinerIngress engine) {
        if (ingress != null) {
            throw new IllegalStateException(name() + " is attached already");
        }
        ingress = engine;
    }

    /**
     * @throws io.otedama.error.ConfigurationException when an address cannot be used; nothing runs then
     */
    @Override
    public synchronized void start() {
        MinerIngress engine = ingress;
        if (engine == null || running != null) {
            throw new IllegalStateException(name() + (engine == null ? " is not attached" : " runs already"));
        }
        EventLoops loops =
                new EventLoops(config.name(), config.acceptThreads(), config.eventLoops(), config.nativeTransport());
        ProtocolStack stack = null;
        TlsKeeper certificate = null;
        try {
            certificate = config.tls() == null ? null : TlsKeeper.open(config.tls(), engine.clock(), "stratum.tls");
            ConnectionGate gate = new ConnectionGate(config.limits(), networks(config.exemptNetworks()));
            ServerTerms terms = ServerTerms.of(config.limits(), engine, gate);
            stack = ProtocolStack.open(
                    config, terms, loops.loops(), certificate == null ? null : certificate.keyManager());
            running = listen(loops, terms, stack, certificate);
            if (certificate != null) {
                certificate.start();
            }
            LOG.info("{} listens on {} ({})", name(), addresses(running), loops.isEpoll() ? "epoll" : "nio");
        } catch (RuntimeException e) {
            SafeClose.close(stack);
            SafeClose.close(certificate);
            loops.close();
            throw e;
        }
    }

    private static List<AddressRange> networks(List<String> cidr) {
        return cidr.stream().map(AddressRange::parse).toList();
    }

    private Running listen(EventLoops loops, ServerTerms terms, ProtocolStack stack, @Nullable TlsKeeper certificate) {
        TcpListener.SocketOptions options =
                new TcpListener.SocketOptions(config.acceptThreads(), config.backlog(), config.sendBufferBytes());
        TcpListener listener = new TcpListener(loops, config.limits(), options);

        ProxyGate proxies = new ProxyGate(
                networks(config.proxies()),
                ProxyGate.MAX_WAITING,
                Math.min(ProxyGate.HEADER_MILLIS, config.limits().handshakeMillis()),
                terms.ingress().metrics());
        NewcomerLimit newcomers = new NewcomerLimit(loops.loops());
        List<StratumPort> ports = new ArrayList<>(config.ports());
        if (config.sv2() != null && config.sv2().listen() != null) {
            ports.add(StratumPort.of(config.sv2().listen()));
        }
        List<Door> doors = new ArrayList<>();
        for (StratumPort port : ports) {
            PortAcceptor acceptor = new PortAcceptor(proxies, stack, port, newcomers);
            doors.add(new Door(listener.bind(port.listen(), acceptor), acceptor));
        }
        return new Running(loops, stack, certificate, listener, doors);
    }

    /**
     * The address in use, with the real port; of several ports the first.
     *
     * @throws IllegalStateException when the server does not run
     */
    public InetSocketAddress localAddress() {
        return localAddresses().get(0);
    }

    /**
     * The addresses in use, in the order of the configured ports, with the real ports.
     *
     * @throws IllegalStateException when the server does not run
     */
    public List<InetSocketAddress> localAddresses() {
        return addresses(running());
    }

    private List<InetSocketAddress> addresses(Running now) {
        return now.doors().stream()
                .limit(config.ports().size())
                .map(Door::address)
                .toList();
    }

    /**
     * Where Stratum V2 is spoken: the port of its own when there is one, else that of {@link #localAddress()}.
     *
     * @throws IllegalStateException when the server does not run, or speaks Stratum V1 alone
     */
    public InetSocketAddress sv2Address() {
        int door = sv2().listen() == null ? 0 : config.ports().size();
        return running().doors().get(door).address();
    }

    /**
     * The key that miners are given beforehand, to know that this server is who it says.
     *
     * @throws IllegalStateException when the server speaks Stratum V1 alone
     */
    public AuthorityKey authorityKey() {
        return sv2().authority().publicKey();
    }

    private Sv2Config sv2() {
        Sv2Config sv2 = config.sv2();
        if (sv2 == null) {
            throw new IllegalStateException(name() + " speaks Stratum V1 alone");
        }
        return sv2;
    }

    private Running running() {
        Running now = running;
        if (now == null) {
            throw new IllegalStateException(name() + " does not run");
        }
        return now;
    }

    /** Connections open now. */
    public int connections() {
        Running now = running;
        return now == null ? 0 : now.stack().terms().gate().open();
    }

    @Override
    public boolean isAccepting() {
        return running != null && !draining && !suspended;
    }

    /** Closes the ports and ends every connection. When repeated it ends those that were still shaking hands. */
    @Override
    public synchronized void suspend() {
        Running now = running;
        if (now != null && !draining) {
            suspended = true;
            now.listener().close();
            now.stack().services().forEach(MinerService::dismiss);
        }
    }

    /**
     * Opens the same ports again.
     *
     * @throws io.otedama.error.ConfigurationException when somebody else has one of them now; all stay closed then
     */
    @Override
    public synchronized void resume() {
        Running now = running;
        if (now != null && !draining && suspended) {
            now.doors().forEach(door -> now.listener().bind(door.address(), door.acceptor()));
            suspended = false;
        }
    }

    /** Accepts no more connections; those that exist are served on. */
    @Override
    public synchronized void drain() {
        Running now = running;
        if (now != null && !draining) {
            draining = true;
            now.listener().close();
            if (config.reconnectSpreadMillis() > 0) {
                now.stack().services().forEach(service -> service.askToReconnect(config.reconnectSpreadMillis()));
            }
        }
    }

    @Override
    public synchronized void close() {
        Running now = running;
        if (now != null) {
            running = null;
            now.listener().close();
            now.stack().close();
            SafeClose.close(now.certificate());
            now.loops().close();
            LOG.info("{} is closed", name());
        }
    }

    @Override
    public ComponentHealth health() {
        Running now = running;
        if (now == null) {
            return ComponentHealth.down(name(), "not running");
        }
        int open = connections();
        String detail = open + " connections on " + (config.ports().size() == 1 ? "port " : "ports ")
                + addresses(now).stream()
                        .map(address -> Integer.toString(address.getPort()))
                        .collect(Collectors.joining(", "));
        ComponentHealth state;
        if (suspended) {
            state = ComponentHealth.down(name(), "closed until there is work, " + detail)
                    .because(
                            "the miners' ports are closed",
                            "If there is work, see in the log why they cannot be opened: another program may have taken them.");
        } else if (draining) {
            state = ComponentHealth.degraded(name(), detail + ", accepts no more")
                    .because("the pool takes no more miners", "It was drained: restart it to take miners again.");
        } else {
            state = ComponentHealth.up(name(), detail);
        }
        ComponentHealth health = now.stack().facts(state.with("connections", open));
        return now.certificate() == null ? health : now.certificate().joinedTo(health);
    }

    /**
     * Takes accepted connections of one port, each on its own event loop.
     *
     * <pre>
     *   accepted -- from a configured proxy --&gt; ProxyGate --\
     *            -- from anybody else -------------------------&gt; guard and gate, by the client's own address --&gt; ProtocolDetection
     * </pre>
     *
     * <p>Nothing is read of it before the {@link NewcomerLimit} says so.
     */
    @Sharable
    @SuppressWarnings("FutureReturnValueIgnored") // nobody waits for the end of a connection that never was
    private static final class PortAcceptor extends ChannelInitializer<Channel> {
        private final ProxyGate proxies;
        private final ProtocolStack stack;
        private final StratumPort port;
        private final NewcomerLimit newcomers;

        PortAcceptor(ProxyGate proxies, ProtocolStack stack, StratumPort port, NewcomerLimit newcomers) {
            this.proxies = proxies;
            this.stack = stack;
            this.port = port;
            this.newcomers = newcomers;
        }

        @Override
        protected void initChannel(Channel channel) {
            if (!(channel.remoteAddress() instanceof InetSocketAddress from) || from.getAddress() == null) {
                channel.close(); // gone already
                return;
            }
            if (proxies.isProxy(from.getAddress())) {
                proxies.await(channel, from.getAddress(), this::admit);
            } else {
                admit(channel, from.getAddress());
            }
            newcomers.enter(channel);
        }

        /**
         * Lets a connection in, or closes it. Whatever serves it says {@code leave} to the gate when it ends.
         *
         * @param address of the client itself, also behind a proxy: what it is counted by
         */
        private void admit(Channel channel, InetAddress address) {
            GuardVerdict guarded = stack.terms().guard().admit(address);
            if (guarded != GuardVerdict.ADMITTED) {
                refuse(channel, address, guarded.name());
                return;
            }
            AddressVerdict verdict = stack.terms().gate().enter(address);
            if (verdict == AddressVerdict.ADMITTED) {
                channel.pipeline().addLast(new ProtocolDetection(stack, port, channel, address));
            } else {
                refuse(channel, address, verdict.name());
            }
        }

        private void refuse(Channel channel, InetAddress address, String reason) {
            stack.terms().metrics().refused.increment();
            String from = address.getHostAddress();
            stack.terms().log().warn(from + reason, "refused a connection from " + from + ": " + reason);
            channel.close();
        }
    }
}
