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
import io.otedama.internal.RecentMap;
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
import org.slf4j.LoggerFactory;

/**
 * Maintains one link to each peer pool: accepts inbound connections, makes outbound ones, and reconnects after a loss
 * until it is closed. Thread-safe.
 */
public final class Links implements AutoCloseable {
    private static final int CONNECT_TIMEOUT_MS = 10_000;
    private static final int MAX_UNKNOWN_CALLERS = 256;
    private static final long FIRST_PAUSE_MS = 500;
    private static final long LONGEST_PAUSE_MS = 30_000;

    /** How long a detected duplicate key is remembered, which must exceed the longest reconnect delay. */
    private static final long TWINS_NS = TimeUnit.MINUTES.toNanos(2);

    // State shared by all connections.
    final TlsIdentity identity;
    final Greeting greeting;
    final LinkListener listener;
    final HandshakeBudget handshakes = new HandshakeBudget(System.nanoTime());

    /** Rate-limited log for events that non-members cause or that peers cause repeatedly. */
    final RepeatLog log = new RepeatLog(LoggerFactory.getLogger(Links.class));

    /** Identifies this process to its peers. */
    final long nonce = ThreadLocalRandom.current().nextLong();

    private final Map<PeerKey, Member> members = new ConcurrentHashMap<>();
    private final LinkFailures troubles = new LinkFailures();

    /** The open link to each connected peer. Written on the event loop and read from any thread. */
    private final Map<PeerKey, LinkHandler> open = new ConcurrentHashMap<>();

    /** When each key was last found to be in use by two pools. */
    private final Map<PeerKey, Long> twins = new ConcurrentHashMap<>();

    private final MultiThreadIoEventLoopGroup loops = new MultiThreadIoEventLoopGroup(
            1, new DefaultThreadFactory("otedama-federation-link", true), NioIoHandler.newFactory());
    private final ChannelGroup channels = new DefaultChannelGroup(loops.next(), /* stayClosed= */ true);

    private final DhtLinks strangers = new DhtLinks(this);

    /** Inbound connections that have not authenticated yet, oldest first. Confined to the event loop. */
    private final Set<Channel> unknown = new LinkedHashSet<>();

    private final Function<Member, InetSocketAddress> lookUp;

    /**
     * Resolves host names, at most one per peer at a time. A DNS lookup can take half a minute, so it must not run on
     * the event loop that all links share.
     */
    private final ThreadPoolExecutor names = new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            1,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            new DefaultThreadFactory("otedama-federation-names", true),
            new ThreadPoolExecutor.DiscardPolicy()); // Discards lookups submitted after close.

    private volatile @Nullable InetSocketAddress address;
    private volatile boolean closed;

    public Links(TlsIdentity identity, List<Member> members, Greeting greeting, LinkListener listener) {
        this(identity, members, greeting, listener, Member::address);
    }

    /** @param lookUp resolves a peer's address; may block */
    Links(
            TlsIdentity identity,
            List<Member> members,
            Greeting greeting,
            LinkListener listener,
            Function<Member, InetSocketAddress> lookUp) {
        this.lookUp = lookUp;
        this.identity = identity;
        members.forEach(member -> this.members.put(member.key(), member));
        this.greeting = greeting;
        this.listener = listener;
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
    public List<Link> open() {
        return List.copyOf(open.values());
    }

    /** Returns the link to a peer, or null if it is not connected. */
    public @Nullable Link to(PeerKey member) {
        return open.get(member);
    }

    /** Returns the reasons why peers are not connected. */
    public LinkFailures troubles() {
        return troubles;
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
     * @param work the executor of the protocol's thread
     */
    public ProtocolContext context(Executor work) {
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
            public void after(long delayMs, Runnable task) {
                schedule(() -> work.execute(task), delayMs);
            }

            @Override
            public void send(Contact to, LinkMessage message) {
                Link link = open.get(to.key());
                if (link != null) {
                    link.send(message);
                } else if (message instanceof LookupMessage lookup) {
                    strangers.send(to, lookup);
                }
            }
        };
    }

    /** Replaces the member list, disconnecting removed peers and dialling new ones. */
    public void members(List<Member> now) {
        List<Member> added = now.stream()
                .filter(member -> !member.equals(members.get(member.key())))
                .toList();
        members.keySet().retainAll(now.stream().map(Member::key).toList());
        added.forEach(member -> members.put(member.key(), member));
        open().stream()
                .filter(link -> !isMember(link.member()))
                .forEach(link -> link.close("it was removed from the member list"));
        added.stream().filter(member -> member.host() != null).forEach(member -> dial(member, 0));
    }

    /** Returns a live view of the keys of the configured peers. */
    public Set<PeerKey> keys() {
        return Collections.unmodifiableSet(members.keySet());
    }

    private void dial(Member member, long pauseMs) {
        long jitterMs = ThreadLocalRandom.current().nextLong(pauseMs / 2 + 1);
        schedule(() -> dialNow(member, pauseMs), pauseMs / 2 + jitterMs);
    }

    private void dialNow(Member member, long pauseMs) {
        long next = Math.min(Math.max(pauseMs * 2, FIRST_PAUSE_MS), LONGEST_PAUSE_MS);
        if (closed || !member.equals(members.get(member.key()))) {
            return;
        }
        if (open.get(member.key()) != null) {
            dial(member, LONGEST_PAUSE_MS / 10);
            return;
        }
        names.execute(() -> {
            InetSocketAddress found = lookUp.apply(member);
            if (found.isUnresolved()) {
                troubles.note(member.key(), "the host name " + member.host() + " cannot be resolved");
                dial(member, next);
            } else {
                connect(member, found, next);
            }
        });
    }

    private void connect(Member member, InetSocketAddress found, long next) {
        if (closed) {
            return;
        }
        connect(member.key(), found).addListener((ChannelFuture attempt) -> {
            if (attempt.isSuccess()) {
                long sinceNs = System.nanoTime();
                attempt.channel().closeFuture().addListener(end -> {
                    boolean lasted =
                            System.nanoTime() - sinceNs > TimeUnit.SECONDS.toNanos(LinkPipeline.SILENT_AFTER_S);
                    dial(member, lasted ? FIRST_PAUSE_MS : next);
                });
            } else {
                troubles.note(member.key(), LinkFailures.reason(attempt.cause()));
                dial(member, next);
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
    ChannelFuture call(Contact to) {
        return connect(to.key(), new InetSocketAddress(to.host(), to.port()));
    }

    /** Returns whether a new connection may start its TLS handshake. */
    boolean admits(SocketChannel channel, boolean dialled) {
        if (closed || (!dialled && !handshakes.admits(channel.remoteAddress().getAddress(), System.nanoTime()))) {
            return false;
        }
        if (!dialled) {
            addUnknown(channel);
        }
        return channels.add(channel);
    }

    /**
     * Tracks an unauthenticated connection. At the limit, the oldest one is closed, preferring one that does not come
     * from a peer's address.
     */
    private void addUnknown(Channel caller) {
        if (unknown.size() >= MAX_UNKNOWN_CALLERS) {
            Channel oldest = unknown.stream()
                    .filter(channel -> !isFromMember(channel))
                    .findFirst()
                    .orElseGet(() -> unknown.iterator().next());
            unknown.remove(oldest);
            var unused = oldest.close();
        }
        unknown.add(caller);
        caller.closeFuture().addListener(end -> unknown.remove(caller));
    }

    private boolean isFromMember(Channel channel) {
        return channel.remoteAddress() instanceof InetSocketAddress from && handshakes.isTrusted(from.getAddress());
    }

    /** Stops tracking a connection that has authenticated. */
    void onProved(Channel channel) {
        unknown.remove(channel);
    }

    /**
     * Registers a link, or returns false if an existing link to the same peer is kept instead. Of two links in opposite
     * directions, both pools keep the one that the lower key dialled. Of two in the same direction they keep the newer,
     * since the older may be dead without either side knowing. The newer link also wins after a peer's restart. But if
     * the older link still responds, two pools share one key, and the displaced one is rejected when it reconnects.
     */
    boolean takeIn(LinkHandler link) {
        PeerKey key = link.member();
        LinkHandler other = open.get(key);
        if (other == null) {
            open.put(key, link);
            return true;
        }
        if (link.process() == 0 || other.process() == 0 || link.process() == other.process()) {
            boolean preferred = link.isDialled() == identity.key().compareTo(key) < 0;
            if (other.isDialled() != link.isDialled() && !preferred) {
                return false;
            }
            open.put(key, link);
            other.giveWay();
            return true;
        }
        Long seenNs = twins.get(key);
        if (seenNs != null && System.nanoTime() - seenNs < TWINS_NS) {
            onTwins(link);
            return false;
        }
        open.put(key, link);
        other.giveWayUnlessItAnswers();
        return true;
    }

    /**
     * Handles two running pools that share a key, by warning both of them and this pool's operator and closing the
     * given link.
     */
    void onTwins(LinkHandler second) {
        PeerKey key = second.member();
        String text = "two pools use the key " + key + ": give one of them a key of its own";
        twins.put(key, System.nanoTime());
        troubles.warn(key, text);
        log.warn("twins " + key, text);
        LinkHandler first = open.get(key);
        if (first != null) {
            first.remark(text);
        }
        second.close(text);
    }

    void remove(LinkHandler link) {
        open.remove(link.member(), link);
    }

    /** Returns the transport for DHT messages, to and from both members and non-members. */
    public DhtLinks strangers() {
        return strangers;
    }

    boolean isMember(PeerKey key) {
        return members.containsKey(key);
    }

    @Override
    public void close() {
        closed = true;
        names.shutdown();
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

        private final TokenBucket all;
        private final Map<Long, TokenBucket> subnets = RecentMap.byUse(MAX_SUBNETS);
        private final Map<InetAddress, TokenBucket> members = RecentMap.byUse(MAX_MEMBERS);

        HandshakeBudget(long nowNs) {
            all = new TokenBucket(BURST, PER_SECOND, nowNs);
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
            TokenBucket own = members.get(from);
            if (own != null) {
                return own.tryTake(1, nowNs);
            }
            return subnets.computeIfAbsent(
                                    Contact.subnet(from),
                                    key -> new TokenBucket(SUBNET_BURST, SUBNET_PER_SECOND, nowNs))
                            .tryTake(1, nowNs)
                    && all.tryTake(1, nowNs);
        }
    }
}
