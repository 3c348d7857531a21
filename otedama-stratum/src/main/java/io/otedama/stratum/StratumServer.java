package io.otedama.stratum;

import io.otedama.annotation.Internal;
import io.otedama.health.HealthCode;
import io.otedama.internal.Libraries;
import io.otedama.internal.Log;
import io.otedama.internal.SafeClose;
import io.otedama.security.TlsKeeper;
import io.otedama.session.FrontEnd;
import io.otedama.session.MinerIngress;
import io.otedama.spi.ComponentHealth;
import io.otedama.stratum.loop.MinerService;
import io.otedama.stratum.transport.EventLoops;
import io.otedama.stratum.v2.noise.AuthorityKey;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A Stratum V1 server, which also serves Stratum V2 if configured. Pass it to a pool as a front end, or manage it like
 * any {@code PoolComponent}: attach, start, drain, close. {@link #localAddress()} and {@link #health()} are
 * thread-safe.
 *
 * <pre>{@code
 * Otedama.builder().frontEnd(new StratumServer(StratumConfig.builder()
 *         .listen(new InetSocketAddress(3334)) // beside the built-in server
 *         .build()));
 * }</pre>
 */
public final class StratumServer implements FrontEnd {
    private static final Log LOG = Log.of(StratumServer.class);

    private final StratumConfig config;
    private @Nullable MinerIngress ingress;
    private @Nullable ServerPorts heldPorts;
    private volatile @Nullable Running running;
    private volatile boolean draining;
    private volatile boolean suspended;

    /** Creates a server, which opens its ports only when it is started. */
    public StratumServer(StratumConfig config) {
        Libraries.requireNetty(StratumServer.class);
        this.config = config;
    }

    /**
     * The components that exist while the server is running.
     *
     * @param bound the bound addresses with their actual ports: the configured ones, then the Stratum V2 port if it is
     *     separate
     */
    private record Running(
            ServerPorts ports,
            ProtocolStack stack,
            @Nullable TlsKeeper certificate,
            List<StratumPort> bound) {}

    @Override
    public String name() {
        return config.name();
    }

    @Override
    public synchronized void attach(MinerIngress engine) {
        if (ingress != null) {
            throw new IllegalStateException(name() + " is already attached to a pool");
        }
        ingress = engine;
    }

    /** Makes {@link #start} take over ports that were opened for the same configuration, with their connections. */
    @Internal
    public synchronized void adopt(ServerPorts ports) {
        heldPorts = ports;
    }

    /**
     * Binds the ports and starts serving.
     *
     * @throws io.otedama.error.ConfigurationException if an address cannot be bound; nothing is left running then
     */
    @Override
    public synchronized void start() {
        MinerIngress engine = ingress;
        if (engine == null || running != null) {
            throw new IllegalStateException(name() + (engine == null ? " is not attached" : " runs already"));
        }
        ServerPorts ports = heldPorts == null ? new ServerPorts(config) : heldPorts;
        heldPorts = null;
        EventLoops loops = ports.loops();
        ProtocolStack stack = null;
        TlsKeeper certificate = null;
        try {
            certificate = config.tls() == null ? null : TlsKeeper.open(config.tls(), engine.clock(), "stratum.tls");
            stack = ProtocolStack.open(
                    config, engine, loops.loops(), certificate == null ? null : certificate.keyManager());
            running = new Running(ports, stack, certificate, listen(ports, stack));
            if (certificate != null) {
                certificate.start();
            }
            LOG.info("{} listens on {} ({})", name(), addresses(running), loops.isEpoll() ? "epoll" : "nio");
        } catch (RuntimeException e) {
            SafeClose.close(stack);
            SafeClose.close(certificate);
            ports.close();
            throw e;
        }
    }

    private List<StratumPort> listen(ServerPorts ports, ProtocolStack stack) {
        List<StratumPort> configured = new ArrayList<>(config.ports());
        if (config.sv2() != null && config.sv2().listen() != null) {
            configured.add(StratumPort.of(config.sv2().listen()));
        }
        return configured.stream().map(port -> bind(ports, stack, port)).toList();
    }

    /** Binds a port and returns it with its actual address. */
    private static StratumPort bind(ServerPorts ports, ProtocolStack stack, StratumPort port) {
        InetSocketAddress address = ports.serve(port.listen(), (channel, from) -> stack.accept(port, channel, from));
        return new StratumPort(address, port.tls(), port.protocols(), port.difficulty());
    }

    /**
     * Returns the first bound address, with its actual port.
     *
     * @throws IllegalStateException if the server is not running
     */
    public InetSocketAddress localAddress() {
        return localAddresses().get(0);
    }

    /**
     * Returns the bound addresses with their actual ports, in configuration order.
     *
     * @throws IllegalStateException if the server is not running
     */
    public List<InetSocketAddress> localAddresses() {
        return addresses(running());
    }

    private List<InetSocketAddress> addresses(Running current) {
        return current.bound().stream()
                .limit(config.ports().size())
                .map(StratumPort::listen)
                .toList();
    }

    /**
     * Returns the dedicated Stratum V2 address if there is one, otherwise {@link #localAddress()}.
     *
     * @throws IllegalStateException if the server is not running or Stratum V2 is not configured
     */
    public InetSocketAddress sv2Address() {
        int index = sv2().listen() == null ? 0 : config.ports().size();
        return running().bound().get(index).listen();
    }

    /**
     * Returns the public key with which miners authenticate this server.
     *
     * @throws IllegalStateException if Stratum V2 is not configured
     */
    public AuthorityKey authorityKey() {
        return sv2().authority().publicKey();
    }

    private Sv2Config sv2() {
        Sv2Config sv2 = config.sv2();
        if (sv2 == null) {
            throw new IllegalStateException(name() + " has no authority key because Stratum V2 is not configured");
        }
        return sv2;
    }

    private Running running() {
        Running current = running;
        if (current == null) {
            throw new IllegalStateException(name() + " is not running");
        }
        return current;
    }

    /** Returns the number of open connections. */
    public int connections() {
        Running current = running;
        return current == null ? 0 : current.stack().serverContext().gate().openCount();
    }

    @Override
    public boolean isAccepting() {
        return running != null && !draining && !suspended;
    }

    /** Closes the ports and all connections. A repeated call closes those that were still in their handshake. */
    @Override
    public synchronized void suspend() {
        Running current = running;
        if (current != null && !draining) {
            suspended = true;
            current.ports().stopListening();
            current.stack().services().forEach(MinerService::disconnectAll);
        }
    }

    /**
     * Reopens the same ports.
     *
     * @throws io.otedama.error.ConfigurationException if one of them is now in use; all stay closed then
     */
    @Override
    public synchronized void resume() {
        Running current = running;
        if (current != null && !draining && suspended) {
            current.bound().forEach(port -> bind(current.ports(), current.stack(), port));
            suspended = false;
        }
    }

    /** Stops accepting connections, and keeps serving the existing ones. */
    @Override
    public synchronized void drain() {
        Running current = running;
        if (current != null && !draining) {
            draining = true;
            current.ports().stopListening();
            if (config.reconnectSpreadMillis() > 0) {
                current.stack().services().forEach(service -> service.requestReconnect(config.reconnectSpreadMillis()));
            }
        }
    }

    @Override
    public synchronized void close() {
        Running current = running;
        if (current != null) {
            running = null;
            current.ports().stopListening();
            current.stack().close();
            SafeClose.close(current.certificate());
            current.ports().close();
            LOG.info("{} is closed", name());
        }
    }

    @Override
    public ComponentHealth health() {
        Running current = running;
        if (current == null) {
            return ComponentHealth.down(name(), "not running")
                    .dueTo(
                            HealthCode.STRATUM_NOT_RUNNING,
                            "Wait until the pool has started. If it has, see the log and restart it.");
        }
        int open = connections();
        String detail = open + " connections on " + (config.ports().size() == 1 ? "port " : "ports ")
                + addresses(current).stream()
                        .map(address -> Integer.toString(address.getPort()))
                        .collect(Collectors.joining(", "));
        ComponentHealth state;
        if (suspended) {
            state = ComponentHealth.down(name(), "closed until the pool has work, " + detail)
                    .dueTo(
                            HealthCode.STRATUM_PORTS_CLOSED,
                            "If the pool has work, check the log for why they cannot be opened; another process may be using them.");
        } else if (draining) {
            state = ComponentHealth.degraded(name(), detail + ", draining")
                    .dueTo(HealthCode.STRATUM_DRAINED, "The pool was drained. Restart it to accept miners again.");
        } else {
            state = ComponentHealth.up(name(), detail);
        }
        ComponentHealth health = current.stack().withConnectionCounts(state.with("connections", open));
        return current.certificate() == null ? health : current.certificate().joinedTo(health);
    }
}
