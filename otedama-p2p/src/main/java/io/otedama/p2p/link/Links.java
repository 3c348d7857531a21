package io.otedama.p2p.link;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.otedama.error.ConfigurationException;
import io.otedama.internal.Log;
import io.otedama.internal.RecentMap;
import io.otedama.internal.ThreadLabel;
import io.otedama.p2p.wire.LinkMessage;
import io.otedama.p2p.wire.LookupMessage;
import io.otedama.security.RepeatLog;
import io.otedama.security.TokenBucket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Maintains one link to each peer pool: accepts inbound connections, makes outbound ones, and reconnects after a loss
 * until it is closed. Thread-safe.
 */
public final class Links implements AutoCloseable {
    private static final int CONNECT_TIMEOUT_MS = 10_000;
    private static final int MAX_UNAUTHENTICATED = 256;
    private static final long MIN_RECONNECT_DELAY_MS = 500;
    private static final long MAX_RECONNECT_DELAY_MS = 30_000;

    /** How long a detected duplicate key is remembered, which must exceed the longest reconnect delay. */
    private static final long DUPLICATE_KEY_TTL_NS = TimeUnit.MINUTES.toNanos(2);

    // State shared by all connections.
    final TlsIdentity identity;
    final Greeting greeting;
    final LinkListener listener;
    final PeerMemory memory;
    final HandshakeBudget handshakes = new HandshakeBudget(System.nanoTime());

    /** Rate-limited log for events that non-members cause or that peers cause repeatedly. */
    final RepeatLog log = new RepeatLog(Log.of(Links.class));

    /** Identifies this process to its peers. */
    final long nonce = ThreadLocalRandom.current().nextLong();

    private final Map<PeerKey, Member> members = new ConcurrentHashMap<>();
    private final LinkFailures failures = new LinkFailures();

    /** The open link to each connected peer. Written on the event loop and read from any thread. */
    private final Map<PeerKey, LinkHandler> openLinks = new ConcurrentHashMap<>();

    /** When each key was last found to be in use by two pools. */
    private final Map<PeerKey, Long> duplicateKeys = new ConcurrentHashMap<>();

    private final MultiThreadIoEventLoopGroup loops = new MultiThreadIoEventLoopGroup(
            1,
            ThreadLabel.current().applyTo(new DefaultThreadFactory("otedama-federation-link", true)),
            NioIoHandler.newFactory());
    private final ChannelGroup channels = new DefaultChannelGroup(loops.next(), /* stayClosed= */ true);

    private final DhtLinks dhtLinks = new DhtLinks(this);

    /** Inbound connections that have not authenticated yet, oldest first. Confined to the event loop. */
    private final Set<Channel> unauthenticated = new LinkedHashSet<>();

    private final Function<Member, InetSocketAddress> resolver;

    /**
     * Resolves host names, at most one per peer at a time. A DNS lookup can take half a minute, so it must not run on
     * the event loop that all links share.
     */
    private final ThreadPoolExecutor dnsExecutor = new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            1,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            ThreadLabel.current().applyTo(new DefaultThreadFactory("otedama-federation-names", true)),
            new ThreadPoolExecutor.DiscardPolicy()); // Discards lookups submitted after close.

    private volatile @Nullable InetSocketAddress address;
    private volatile boolean closed;

    public Links(
            TlsIdentity identity, List<Member> members, Greeting greeting, LinkListener listener, PeerMemory memory) {
        this(identity, members, greeting, listener, memory, Member::resolve);
    }

    /** @param resolver resolves a peer's address; may block */
    Links(
            TlsIdentity identity,
            List<Member> members,
            Greeting greeting,
            LinkListener listener,
            PeerMemory memory,
            Function<Member, InetSocketAddress> resolver) {
        this.resolver = resolver;
        this.identity = identity;
        members.forEach(member -> this.members.put(member.key(), member));
        this.greeting = greeting;
        this.listener = listener;
        this.memory = memory;
    }

    /**
     * Starts listening and connecting.
     *
     * @param listen the address to listen on, or null for outbound connections only
     * @throws ConfigurationException if the address is in use or does not belong to this host
     */
    public void start(@Nullable InetSocketAddress listen) {
        if (listen != null) {
            try {
                Channel server = new ServerBootstrap()
                        .group(loops)
                        .channel(NioServerSocketChannel.class)
                        .option(ChannelOption.SO_REUSEADDR, true)
                        .childHandler(new LinkPipeline(this, null))
                        .bind(listen)
                        .syncUninterruptibly()
                        .channel();
                channels.add(server);
                address = (InetSocketAddress) server.localAddress();
            } catch (RuntimeException e) {
                throw e;
            } catch (Exception e) { // Netty rethrows checked exceptions without declaring them.
                throw new ConfigurationException(
                        "federation.listen",
                        listen + " cannot be used: " + e.getMessage(),
                        "Use a free port on this host, as HOST:PORT");
            }
        }
        members.values().stream().filter(member -> member.host() != null).forEach(member -> dial(member, 0));
    }

    /** Returns the listening address, or null if this pool only makes outbound connections. */
    public @Nullable InetSocketAddress address() {
        return address;
    }

    /** Returns the currently open links. */
    public List<Link> openLinks() {
        return List.copyOf(openLinks.values());
    }

    /** Returns the link to a peer, or null if it is not connected. */
    public @Nullable Link linkTo(PeerKey member) {
        return openLinks.get(member);
    }

    /** Returns the reasons why peers are not connected. */
    public LinkFailures failures() {
        return failures;
    }

    /** Runs a task on the event loop after a delay. The task must not block. */
    public void schedule(Runnable task, long delayMs) {
        if (!closed) {
            var unused = loops.schedule(task, delayMs, TimeUnit.MILLISECONDS);
        }
    }

    /**
     * Returns a protocol context that uses the system clock and these links.
     *
     * @param executor the executor of the protocol's thread
     */
    public ProtocolContext context(Executor executor) {
        RandomGenerator random = new SecureRandom();
        return new ProtocolContext() {
            @Override
            public long nowMs() {
                return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
            }

            @Override
            public RandomGenerator random() {
                return random;
            }

            @Override
            public void scheduleAfter(long delayMs, Runnable task) {
                schedule(() -> executor.execute(task), delayMs);
            }

            @Override
            public void send(Contact to, LinkMessage message) {
                Link link = openLinks.get(to.key());
                if (link != null) {
                    link.send(message);
                } else if (message instanceof LookupMessage lookup) {
                    dhtLinks.send(to, lookup);
                }
            }
        };
    }

    /** Replaces the member list, disconnecting removed peers and dialling new ones. */
    public void setMembers(List<Member> newMembers) {
        List<Member> added = newMembers.stream()
                .filter(member -> !member.equals(members.get(member.key())))
                .toList();
        members.keySet().retainAll(newMembers.stream().map(Member::key).toList());
        added.forEach(member -> members.put(member.key(), member));
        openLinks().stream()
                .filter(link -> !isMember(link.peerKey()))
                .forEach(link -> link.close("it was removed from the member list"));
        added.stream().filter(member -> member.host() != null).forEach(member -> dial(member, 0));
    }

    /** Returns a live view of the keys of the configured peers. */
    public Set<PeerKey> keys() {
        return Collections.unmodifiableSet(members.keySet());
    }

    private void dial(Member member, long delayMs) {
        long jitterMs = ThreadLocalRandom.current().nextLong(delayMs / 2 + 1);
        schedule(() -> dialNow(member, delayMs), delayMs / 2 + jitterMs);
    }

    private void dialNow(Member member, long delayMs) {
        long nextDelayMs = Math.min(Math.max(delayMs * 2, MIN_RECONNECT_DELAY_MS), MAX_RECONNECT_DELAY_MS);
        if (closed || !member.equals(members.get(member.key()))) {
            return;
        }
        if (openLinks.get(member.key()) != null) {
            dial(member, MAX_RECONNECT_DELAY_MS / 10);
            return;
        }
        dnsExecutor.execute(() -> {
            InetSocketAddress resolved = resolver.apply(member);
            if (resolved.isUnresolved()) {
                failures.recordFailure(member.key(), "the host name " + member.host() + " cannot be resolved");
                dial(member, nextDelayMs);
            } else {
                connect(member, resolved, nextDelayMs);
            }
        });
    }

    private void connect(Member member, InetSocketAddress resolved, long nextDelayMs) {
        if (closed) {
            return;
        }
        connect(member.key(), resolved).addListener((ChannelFuture attempt) -> {
            if (attempt.isSuccess()) {
                long sinceNs = System.nanoTime();
                attempt.channel().closeFuture().addListener(closeFuture -> {
                    boolean wasStable =
                            System.nanoTime() - sinceNs > TimeUnit.SECONDS.toNanos(LinkPipeline.READ_TIMEOUT_SECONDS);
                    dial(member, wasStable ? MIN_RECONNECT_DELAY_MS : nextDelayMs);
                });
            } else {
                failures.recordFailure(member.key(), LinkFailures.reason(attempt.cause()));
                dial(member, nextDelayMs);
            }
        });
    }

    private ChannelFuture connect(PeerKey expected, InetSocketAddress to) {
        return new Bootstrap()
                .group(loops)
                .channel(NioSocketChannel.class)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MS)
                .handler(new LinkPipeline(this, expected))
                .connect(to);
    }

    /**
     * Makes a single connection attempt to any pool. If it turns out to be a member, the connection becomes its link.
     */
    ChannelFuture dialOnce(Contact to) {
        return connect(to.key(), new InetSocketAddress(to.host(), to.port()));
    }

    /** Returns whether a new connection may start its TLS handshake. */
    boolean admits(SocketChannel channel, boolean outbound) {
        if (closed || (!outbound && !handshakes.admits(channel.remoteAddress().getAddress(), System.nanoTime()))) {
            return false;
        }
        if (!outbound) {
            addUnauthenticated(channel);
        }
        return channels.add(channel);
    }

    /**
     * Tracks an unauthenticated connection. At the limit, the oldest one is closed, preferring one that does not come
     * from a peer's address.
     */
    private void addUnauthenticated(Channel inbound) {
        if (unauthenticated.size() >= MAX_UNAUTHENTICATED) {
            Channel oldest = unauthenticated.stream()
                    .filter(channel -> !isFromMember(channel))
                    .findFirst()
                    .orElseGet(() -> unauthenticated.iterator().next());
            unauthenticated.remove(oldest);
            var unused = oldest.close();
        }
        unauthenticated.add(inbound);
        inbound.closeFuture().addListener(closeFuture -> unauthenticated.remove(inbound));
    }

    private boolean isFromMember(Channel channel) {
        return channel.remoteAddress() instanceof InetSocketAddress from && handshakes.isTrusted(from.getAddress());
    }

    /** Returns whether an inbound connection comes from a peer's address, and is the only unauthenticated one from there. */
    boolean isOnlyHandshakeFromPeer(SocketChannel inbound) {
        InetAddress from = inbound.remoteAddress().getAddress();
        return handshakes.isTrusted(from)
                && unauthenticated.stream()
                                .filter(other -> other.remoteAddress() instanceof InetSocketAddress at
                                        && at.getAddress().equals(from))
                                .count()
                        == 1;
    }

    /** Stops tracking a connection that has authenticated. */
    void onAuthenticated(Channel channel) {
        unauthenticated.remove(channel);
    }

    /**
     * Registers a link, or returns false if an existing link to the same peer is kept instead. Of two links in opposite
     * directions, both pools keep the one that the lower key dialled. Of two in the same direction they keep the newer,
     * since the older may be dead without either side knowing. The newer link also wins after a peer's restart. But if
     * the older link still responds, two pools share one key, and the displaced one is rejected when it reconnects.
     */
    boolean register(LinkHandler link) {
        PeerKey key = link.peerKey();
        LinkHandler existing = openLinks.get(key);
        if (existing == null) {
            openLinks.put(key, link);
            return true;
        }
        if (link.processNonce() == 0
                || existing.processNonce() == 0
                || link.processNonce() == existing.processNonce()) {
            boolean preferred = link.isOutbound() == identity.key().compareTo(key) < 0;
            if (existing.isOutbound() != link.isOutbound() && !preferred) {
                return false;
            }
            openLinks.put(key, link);
            existing.closeAsDuplicate();
            return true;
        }
        Long seenNs = duplicateKeys.get(key);
        if (seenNs != null && System.nanoTime() - seenNs < DUPLICATE_KEY_TTL_NS) {
            onDuplicateKey(link);
            return false;
        }
        openLinks.put(key, link);
        existing.probeAndClose();
        return true;
    }

    /**
     * Handles two running pools that share a key, by warning both of them and this pool's operator and closing the
     * given link.
     */
    void onDuplicateKey(LinkHandler second) {
        PeerKey key = second.peerKey();
        String text = "two pools use the key " + key + ": give one of them a key of its own";
        duplicateKeys.put(key, System.nanoTime());
        failures.warn(key, text);
        log.warn("twins " + key, text);
        LinkHandler first = openLinks.get(key);
        if (first != null) {
            first.sendRemark(text);
        }
        second.close(text);
    }

    void remove(LinkHandler link) {
        openLinks.remove(link.peerKey(), link);
    }

    /** Returns the transport for DHT messages, to and from both members and non-members. */
    public DhtLinks dhtLinks() {
        return dhtLinks;
    }

    boolean isMember(PeerKey key) {
        return members.containsKey(key);
    }

    @Override
    public void close() {
        closed = true;
        dnsExecutor.shutdown();
        channels.close().awaitUninterruptibly(CONNECT_TIMEOUT_MS);
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(CONNECT_TIMEOUT_MS);
    }

    /**
     * Rate-limits TLS handshakes, each of which takes a millisecond or two on the thread that all links share. Every
     * address from which a peer pool has connected gets a budget as large as that of all other addresses together, so a
     * flood cannot lock it out. Confined to the event loop.
     */
    static final class HandshakeBudget {
        /** The handshake rate limit for all addresses together: burst size, and per second. */
        static final int BURST = 256;

        static final int PER_SECOND = 32;

        /** The handshake rate limit for one IPv4 /24 or IPv6 /48. */
        static final int SUBNET_BURST = 64;

        static final int SUBNET_PER_SECOND = 2;

        private static final int MAX_SUBNETS = 1_024;
        private static final int MAX_MEMBERS = 256;

        private final TokenBucket globalLimit;
        private final Map<Long, TokenBucket> subnets = RecentMap.byUse(MAX_SUBNETS);
        private final Map<InetAddress, TokenBucket> members = RecentMap.byUse(MAX_MEMBERS);

        HandshakeBudget(long nowNs) {
            globalLimit = new TokenBucket(BURST, PER_SECOND, nowNs);
        }

        /** Gives an address its own budget, after a peer has authenticated from it. */
        void trust(InetAddress address, long nowNs) {
            members.computeIfAbsent(address, key -> new TokenBucket(BURST, PER_SECOND, nowNs));
        }

        /** Returns whether a peer has authenticated from this address. */
        boolean isTrusted(InetAddress address) {
            return members.get(address) != null;
        }

        boolean admits(InetAddress from, long nowNs) {
            TokenBucket addressLimit = members.get(from);
            if (addressLimit != null) {
                return addressLimit.tryTake(1, nowNs);
            }
            return subnets.computeIfAbsent(
                                    Contact.subnet(from),
                                    key -> new TokenBucket(SUBNET_BURST, SUBNET_PER_SECOND, nowNs))
                            .tryTake(1, nowNs)
                    && globalLimit.tryTake(1, nowNs);
        }
    }
}
