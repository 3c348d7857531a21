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
    static final int MAX_INBOUND = 32;

    /** The maximum number of such connections from one IPv4 /24 or IPv6 /48. */
    static final int MAX_INBOUND_PER_SUBNET = 8;

    /** The maximum number of concurrent outbound connection attempts. */
    static final int MAX_DIALS = 32;

    /** The rate limit on outbound connection attempts: per second, and burst size. */
    static final int DIALS_PER_SECOND = 4;

    static final int DIALS_BURST = 128;

    /** The rate limit on requests from all non-members together: per second, and burst size. */
    static final int REQUESTS_PER_SECOND = 32;

    static final int REQUESTS_BURST = 128;

    /** The maximum frame size, which fits the largest response. */
    static final int MAX_FRAME_BYTES = 32 * 1024;

    private final Links links;
    private final TokenBucket dialLimit = new TokenBucket(DIALS_BURST, DIALS_PER_SECOND, System.nanoTime());
    private final TokenBucket requestLimit = new TokenBucket(REQUESTS_BURST, REQUESTS_PER_SECOND, System.nanoTime());
    private final Set<DhtLinkHandler> handlers = new HashSet<>();
    private final Map<PeerKey, DhtLinkHandler> established = new HashMap<>();

    /** The latest message for each pool to which a connection is being opened. */
    private final Map<Contact, LookupMessage> pendingMessages = new LinkedHashMap<>();

    private volatile @Nullable BiConsumer<Contact, LookupMessage> listener;

    DhtLinks(Links links) {
        this.links = links;
    }

    /**
     * Starts accepting DHT connections from non-members.
     *
     * @param listener receives every lookup message, including members', with the sender's authenticated key and source
     *     address; called on the event loop
     */
    public void listen(BiConsumer<Contact, LookupMessage> listener) {
        this.listener = listener;
    }

    /** Sends a message, connecting to the pool if necessary. Never blocks; an undeliverable message is dropped. */
    public void send(Contact to, LookupMessage message) {
        links.schedule(() -> sendNow(to, message), 0);
    }

    private void sendNow(Contact to, LookupMessage message) {
        if (deliver(to.key(), message) || to.port() == 0) {
            return;
        }
        if (pendingMessages.replace(to, message) != null) {
            return;
        }
        boolean busy = pendingMessages.size() >= MAX_DIALS
                || pendingMessages.keySet().stream()
                        .anyMatch(other -> other.host().equals(to.host()) && other.port() == to.port());
        if (busy || !dialLimit.tryTake(1, System.nanoTime())) {
            return;
        }
        pendingMessages.put(to, message);
        links.dialOnce(to).addListener((ChannelFuture dial) -> {
            if (dial.isSuccess()) {
                dial.channel().closeFuture().addListener(closed -> pendingMessages.remove(to));
            } else {
                pendingMessages.remove(to);
            }
        });
    }

    private boolean deliver(PeerKey to, LookupMessage message) {
        Link member = links.linkTo(to);
        DhtLinkHandler dhtLink = established.get(to);
        if (member != null) {
            member.send(message);
        } else if (dhtLink != null) {
            dhtLink.send(message);
        }
        return member != null || dhtLink != null;
    }

    /** Sends any pending message for a pool that has just connected. */
    void onOpen(PeerKey key) {
        pendingMessages
                .entrySet()
                .removeIf(pending -> pending.getKey().key().equals(key) && deliver(key, pending.getValue()));
    }

    /** Returns whether a connection with a non-member is accepted. */
    boolean admits(Channel channel, boolean outbound) {
        if (listener == null || outbound) {
            return listener != null;
        }
        long subnet = subnet(channel);
        List<DhtLinkHandler> inbound =
                handlers.stream().filter(link -> !link.outbound).toList();
        return inbound.size() < MAX_INBOUND
                && inbound.stream()
                                .filter(link -> subnet(link.channel) == subnet)
                                .count()
                        < MAX_INBOUND_PER_SUBNET;
    }

    private static long subnet(Channel channel) {
        return Contact.subnet(((InetSocketAddress) channel.remoteAddress()).getAddress());
    }

    /** Creates the handler for an authenticated connection with a non-member. */
    DhtLinkHandler handler(PeerKey key, Channel channel, boolean outbound) {
        return new DhtLinkHandler(key, channel, outbound);
    }

    int size() {
        return handlers.size();
    }

    /** Passes a message to the listener, if there is one. */
    void dispatch(PeerKey from, Channel channel, LookupMessage message) {
        BiConsumer<Contact, LookupMessage> current = listener;
        if (current != null && channel.remoteAddress() instanceof InetSocketAddress address) {
            current.accept(new Contact(from, address.getAddress().getHostAddress(), 0), message);
        }
    }

    /**
     * Returns whether a response from this pool is expected, and counts it as received. If two pools have connected to
     * each other, the response can arrive on either connection.
     */
    private boolean consumeExpectedResponse(PeerKey from) {
        return handlers.stream().anyMatch(link -> link.key.equals(from) && link.consumeResponse());
    }

    /**
     * A DHT-only connection between pools of which one does not list the other. It closes after a few idle seconds and
     * has a short maximum lifetime.
     */
    final class DhtLinkHandler extends SimpleChannelInboundHandler<ByteBuf> {
        /** The maximum lifetime of such a connection. */
        static final int MAX_LIFETIME_SECONDS = 60;

        /** The write buffer limit for a slow reader, enough for about ten responses. */
        private static final int MAX_BUFFERED_BYTES = 64 * 1024;

        /** The most messages on one connection, including those that are ignored. */
        private static final int MAX_MESSAGES = 256;

        private final PeerKey key;
        private final Channel channel;
        private final boolean outbound;
        private boolean handshakeDone;
        private int unanswered;
        private int messages;

        private DhtLinkHandler(PeerKey key, Channel channel, boolean outbound) {
            this.key = key;
            this.channel = channel;
            this.outbound = outbound;
        }

        @Override
        public void handlerAdded(ChannelHandlerContext context) {
            handlers.add(this);
            channel.config()
                    .setWriteBufferWaterMark(new WriteBufferWaterMark(MAX_BUFFERED_BYTES / 2, MAX_BUFFERED_BYTES));
            if (outbound) {
                send(links.greeting.visit());
            }
            var unused = context.executor().schedule(this::close, MAX_LIFETIME_SECONDS, TimeUnit.SECONDS);
        }

        private void close() {
            var unused = channel.close();
        }

        void send(LinkMessage message) {
            unanswered += message instanceof LookupMessage.Find ? 1 : 0;
            var unused = channel.isWritable() ? channel.writeAndFlush(message, channel.voidPromise()) : channel.close();
        }

        /** Returns whether a response is outstanding on this connection, and counts it as received. */
        boolean consumeResponse() {
            boolean expected = unanswered > 0;
            unanswered -= expected ? 1 : 0;
            return expected;
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, ByteBuf frame) {
            if (++messages > MAX_MESSAGES) {
                close();
                return;
            }
            LinkMessage message = channel.isActive() ? MessageCodec.read(frame) : null;
            if (message != null) {
                onMessage(message);
            }
        }

        void onMessage(LinkMessage message) {
            if (message instanceof Visit visit) {
                onVisit(visit);
            } else if (handshakeDone && message instanceof LookupMessage lookup) {
                onLookup(lookup);
            } else if (message instanceof Hello hello && !outbound) {
                String reason = "its key " + key + " is not in federation.members";
                links.log.info(
                        "stranger " + key,
                        "Rejected federation connection from " + channel.remoteAddress() + ": " + reason);
                if (hello.version() >= Greeting.REMARKS_VERSION) {
                    send(new Remark(reason));
                }
                close();
            } else if (!(message instanceof Hello)) {
                // A Hello is tolerated: it comes from a pool that lists this one and learns from our Visit that the
                // connection is DHT-only.
                close();
            }
        }

        /**
         * Passes on a lookup message. Requests count against the rate limit shared by all non-members, and an
         * unsolicited response closes the connection.
         */
        private void onLookup(LookupMessage message) {
            if (message instanceof LookupMessage.Found && !consumeExpectedResponse(key)) {
                close();
            } else if (message instanceof LookupMessage.Found || requestLimit.tryTake(1, System.nanoTime())) {
                dispatch(key, channel, message);
            }
        }

        private void onVisit(Visit visit) {
            if (handshakeDone || links.greeting.incompatibility(visit) != null) {
                close();
                return;
            }
            handshakeDone = true;
            if (!outbound) {
                send(links.greeting.visit());
            }
            established.put(key, this);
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
            handlers.remove(this);
            established.remove(key, this);
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            close();
        }
    }
}
