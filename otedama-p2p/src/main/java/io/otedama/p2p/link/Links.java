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

    /** Longer than until a pool dials again. */
    private static final long TWINS_NS = TimeUnit.MINUTES.toNanos(2);

    // what all connections share
    final TlsIdentity identity;
    final Greeting greeting;
    final LinkListener listener;
    final HandshakeBudget handshakes = new HandshakeBudget(System.nanoTime());

    /** For what strangers cause, and members again and again. */
    final RepeatLog log = new RepeatLog(LoggerFactory.getLogger(Links.class));

    /** Of this run of the pool. */
    final long nonce = ThreadLocalRandom.current().nextLong();

    private final Map<PeerKey, Member> members = new ConcurrentHashMap<>();
    private final LinkFailures troubles = new LinkFailures();

    /** One for each member that can be talked to. Thread-safe reads, the event loop writes. */
    private final Map<PeerKey, LinkHandler> open = new ConcurrentHashMap<>();

    /** When a key was last seen to be that of two pools. */
    private final Map<PeerKey, Long> twins = new ConcurrentHashMap<>();

    private final MultiThreadIoEventLoopGroup loops = new MultiThreadIoEventLoopGroup(
            1, new DefaultThreadFactory("otedama-federation-link", true), NioIoHandler.newFactory());
    private final ChannelGroup channels = new DefaultChannelGroup(loops.next(), /* stayClosed= */ true);

    private final DhtLinks strangers = new DhtLinks(this);

    /** Connections that have not proved a key yet, in the order in which they came. Event loop. */
    private final Set<Channel> unknown = new LinkedHashSet<>();

    private final Function<Member, InetSocketAddress> lookUp;

    /** Names are looked up here, one for each member at a time: the system may take half a minute, and all links share one loop. */
    private final ThreadPoolExecutor names = new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            1,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            new DefaultThreadFactory("otedama-federation-names", true),
            new ThreadPoolExecutor.DiscardPolicy()); // of what comes after the end

    private volatile @Nullable InetSocketAddress address;
    private volatile boolean closed;

    public Links(TlsIdentity identity, List<Member> members, Greeting greeting, LinkListener listener) {
        this(identity, members, greeting, listener, Member::address);
    }

    /**
     * @param lookUp finds a member's address, and may take long
     */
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
     * @param listen where peer pools connect, or null: this pool only dials
     * @throws ConfigurationException when the address is in use or does not belong to this host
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
            } catch (Exception e) { // Netty throws what it was told
                throw new ConfigurationException(
                        "federation.listen",
                        listen + " cannot be used: " + e.getMessage(),
                        "Use a free port on this host, as HOST:PORT");
            }
        }
        members.values().stream().filter(member -> member.host() != null).forEach(member -> dial(member, 0));
    }

    /** Where members connect to; null when this pool only dials. */
    public @Nullable InetSocketAddress address() {
        return address;
    }

    /** Those that can be talked to now. */
    public List<Link> open() {
        return List.copyOf(open.values());
    }

    /** To a member, or null when there is none now. */
    public @Nullable Link to(PeerKey member) {
        return open.get(member);
    }

    /** Why there is no link, of members that have none. */
    public LinkFailures troubles() {
        return troubles;
    }

    /** Runs something later on the event loop; it does not block. */
    public void schedule(Runnable task, long delayMs) {
        if (!closed) {
            var unused = loops.schedule(task, delayMs, TimeUnit.MILLISECONDS);
        }
    }

    /**
     * The real world for protocols.
     *
     * @param work the thread that they live on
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

    /** Whom this pool may link with from now on. */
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

    /** Those whose offers are heard, and so on; changes with the list. */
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

    /** Once, whoever it is: a member stays. */
    ChannelFuture call(Contact to) {
        return connect(to.key(), new InetSocketAddress(to.host(), to.port()));
    }

    /** Whether a new connection may begin its handshake. */
    boolean admits(SocketChannel channel, boolean dialled) {
        if (closed || (!dialled && !handshakes.admits(channel.remoteAddress().getAddress(), System.nanoTime()))) {
            return false;
        }
        if (!dialled) {
            addUnknown(channel);
        }
        return channels.add(channel);
    }

    /** When places are short, the one that has been silent for longest gives way. */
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

    /** It has proved its key. */
    void onProved(Channel channel) {
        unknown.remove(channel);
    }

    /**
     * Of two links between the same two pools both keep the one that the lower key has dialled; of two in the same direction the
     * newer one, as the older may be dead without anybody's knowing. So it is after a restart, unless the older one still answers:
     * then two pools have one key, and the first to be found out stays away.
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

    /** Two pools that run at this moment have the same key. All three are told. */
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

    /** Questions for addresses, from and to whomever. */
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
        /** At once, and in a second, from everywhere. */
        static final int BURST = 256;

        static final int PER_SECOND = 32;

        /** The same from one IPv4 /24 or IPv6 /48. */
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

        /** A member has proved its key from there. */
        void trust(InetAddress address, long nowNs) {
            members.computeIfAbsent(address, key -> new TokenBucket(BURST, PER_SECOND, nowNs));
        }

        /** Whether a member has come from there. */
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
