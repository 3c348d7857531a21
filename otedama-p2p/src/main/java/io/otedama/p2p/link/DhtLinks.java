package io.otedama.p2p.link;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.handler.timeout.IdleStateEvent;
import io.otedama.p2p.wire.LinkMessage;
import io.otedama.p2p.wire.LinkMessage.Hello;
import io.otedama.p2p.wire.LinkMessage.Remark;
import io.otedama.p2p.wire.LookupMessage;
import io.otedama.p2p.wire.LookupMessage.Visit;
import io.otedama.p2p.wire.MessageCodec;
import io.otedama.security.TokenBucket;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Carries DHT requests and responses to any pool: over its link if it is a member, otherwise over a short-lived
 * connection that allows nothing else. Public methods are thread-safe; the rest is confined to the event loop.
 */
public final class DhtLinks {
    /** The maximum number of inbound connections from pools that are not members. */
    static final int MAX_VISITORS = 32;

    /** The maximum number of such connections from one IPv4 /24 or IPv6 /48. */
    static final int SUBNET_VISITORS = 8;

    /** The maximum number of concurrent outbound connection attempts. */
    static final int MAX_CALLS = 32;

    /** The rate limit on outbound connection attempts: per second, and burst size. */
    static final int CALLS_PER_SECOND = 4;

    static final int CALLS_BURST = 128;

    /** The rate limit on requests from all non-members together: per second, and burst size. */
    static final int QUESTIONS_PER_SECOND = 32;

    static final int QUESTIONS_BURST = 128;

    /** The maximum frame size, which fits the largest response. */
    static final int MAX_FRAME_BYTES = 32 * 1024;

    private final Links links;
    private final TokenBucket calls = new TokenBucket(CALLS_BURST, CALLS_PER_SECOND, System.nanoTime());
    private final TokenBucket questions = new TokenBucket(QUESTIONS_BURST, QUESTIONS_PER_SECOND, System.nanoTime());
    private final Set<DhtLinkHandler> all = new HashSet<>();
    private final Map<PeerKey, DhtLinkHandler> answering = new HashMap<>();

    /** The latest message for each pool to which a connection is being opened. */
    private final Map<Contact, LookupMessage> waiting = new LinkedHashMap<>();

    private volatile @Nullable BiConsumer<Contact, LookupMessage> listener;

    DhtLinks(Links links) {
        this.links = links;
    }

    /**
     * Starts accepting DHT connections from non-members.
     *
     * @param messages receives every lookup message, including members', with the sender's authenticated key and source
     *     address; called on the event loop
     */
    public void listen(BiConsumer<Contact, LookupMessage> messages) {
        listener = messages;
    }

    /** Sends a message, connecting to the pool if necessary. Never blocks; an undeliverable message is dropped. */
    public void send(Contact to, LookupMessage message) {
        links.schedule(() -> sendNow(to, message), 0);
    }

    private void sendNow(Contact to, LookupMessage message) {
        if (deliver(to.key(), message) || to.port() == 0) {
            return;
        }
        if (waiting.replace(to, message) != null) {
            return;
        }
        boolean busy = waiting.size() >= MAX_CALLS
                || waiting.keySet().stream()
                        .anyMatch(other -> other.host().equals(to.host()) && other.port() == to.port());
        if (busy || !calls.tryTake(1, System.nanoTime())) {
            return;
        }
        waiting.put(to, message);
        links.call(to).addListener((ChannelFuture call) -> {
            if (call.isSuccess()) {
                call.channel().closeFuture().addListener(end -> waiting.remove(to));
            } else {
                waiting.remove(to);
            }
        });
    }

    private boolean deliver(PeerKey to, LookupMessage message) {
        Link member = links.to(to);
        DhtLinkHandler stranger = answering.get(to);
        if (member != null) {
            member.send(message);
        } else if (stranger != null) {
            stranger.send(message);
        }
        return member != null || stranger != null;
    }

    /** Sends any pending message for a pool that has just connected. */
    void onOpen(PeerKey key) {
        waiting.entrySet().removeIf(call -> call.getKey().key().equals(key) && deliver(key, call.getValue()));
    }

    /** Returns whether a connection with a non-member is accepted. */
    boolean admits(Channel channel, boolean dialled) {
        if (listener == null || dialled) {
            return listener != null;
        }
        long subnet = subnet(channel);
        List<DhtLinkHandler> visitors =
                all.stream().filter(link -> !link.dialled).toList();
        return visitors.size() < MAX_VISITORS
                && visitors.stream()
                                .filter(link -> subnet(link.channel) == subnet)
                                .count()
                        < SUBNET_VISITORS;
    }

    private static long subnet(Channel channel) {
        return Contact.subnet(((InetSocketAddress) channel.remoteAddress()).getAddress());
    }

    /** Creates the handler for an authenticated connection with a non-member. */
    DhtLinkHandler handler(PeerKey key, Channel channel, boolean dialled) {
        return new DhtLinkHandler(key, channel, dialled);
    }

    int size() {
        return all.size();
    }

    /** Passes a message to the listener, if there is one. */
    void pass(PeerKey from, Channel channel, LookupMessage message) {
        BiConsumer<Contact, LookupMessage> hears = listener;
        if (hears != null && channel.remoteAddress() instanceof InetSocketAddress address) {
            hears.accept(new Contact(from, address.getAddress().getHostAddress(), 0), message);
        }
    }

    /**
     * Returns whether a response from this pool is expected, and counts it as received. If two pools have connected to
     * each other, the response can arrive on either connection.
     */
    private boolean isAwaited(PeerKey from) {
        return all.stream().anyMatch(link -> link.key.equals(from) && link.takeAnswer());
    }

    /**
     * A DHT-only connection between pools of which one does not list the other. It closes after a few idle seconds and
     * has a short maximum lifetime.
     */
    final class DhtLinkHandler extends SimpleChannelInboundHandler<ByteBuf> {
        /** The maximum lifetime of such a connection. */
        static final int LIFE_S = 60;

        /** The write buffer limit for a slow reader, enough for about ten responses. */
        private static final int MAX_WAITING_BYTES = 64 * 1024;

        private final PeerKey key;
        private final Channel channel;
        private final boolean dialled;
        private boolean greeted;
        private int unanswered;

        private DhtLinkHandler(PeerKey key, Channel channel, boolean dialled) {
            this.key = key;
            this.channel = channel;
            this.dialled = dialled;
        }

        @Override
        public void handlerAdded(ChannelHandlerContext context) {
            all.add(this);
            channel.config()
                    .setWriteBufferWaterMark(new WriteBufferWaterMark(MAX_WAITING_BYTES / 2, MAX_WAITING_BYTES));
            if (dialled) {
                send(links.greeting.visit());
            }
            var unused = context.executor().schedule(this::close, LIFE_S, TimeUnit.SECONDS);
        }

        private void close() {
            var unused = channel.close();
        }

        void send(LinkMessage message) {
            unanswered += message instanceof LookupMessage.Find ? 1 : 0;
            var unused = channel.isWritable() ? channel.writeAndFlush(message, channel.voidPromise()) : channel.close();
        }

        /** Returns whether a response is outstanding on this connection, and counts it as received. */
        boolean takeAnswer() {
            boolean awaited = unanswered > 0;
            unanswered -= awaited ? 1 : 0;
            return awaited;
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, ByteBuf frame) {
            LinkMessage message = channel.isActive() ? MessageCodec.read(frame) : null;
            if (message != null) {
                hear(message);
            }
        }

        void hear(LinkMessage message) {
            if (message instanceof Visit visit) {
                greet(visit);
            } else if (greeted && message instanceof LookupMessage lookup) {
                onLookup(lookup);
            } else if (message instanceof Hello hello && !dialled) {
                String why = "its key " + key + " is not in federation.members";
                links.log.info(
                        "stranger " + key,
                        "Rejected federation connection from " + channel.remoteAddress() + ": " + why);
                if (hello.version() >= Greeting.REMARKS) {
                    send(new Remark(why));
                }
                close();
            } else if (!(message
                    instanceof
                    Hello)) { // A Hello is tolerated: it comes from a pool that lists this one and learns from our
                              // Visit that the connection is DHT-only.
                close();
            }
        }

        /**
         * Passes on a lookup message. Requests count against the rate limit shared by all non-members, and an
         * unsolicited response closes the connection.
         */
        private void onLookup(LookupMessage message) {
            if (message instanceof LookupMessage.Found && !isAwaited(key)) {
                close();
            } else if (message instanceof LookupMessage.Found || questions.tryTake(1, System.nanoTime())) {
                pass(key, channel, message);
            }
        }

        private void greet(Visit visit) {
            if (greeted || links.greeting.objection(visit) != null) {
                close();
                return;
            }
            greeted = true;
            if (!dialled) {
                send(links.greeting.visit());
            }
            answering.put(key, this);
            onOpen(key);
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            if (event instanceof IdleStateEvent) {
                close();
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            all.remove(this);
            answering.remove(key, this);
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            close();
        }
    }
}
