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
    /** Links that strangers have opened. */
    static final int MAX_VISITORS = 32;

    /** The same, from one IPv4 /24 or IPv6 /48. */
    static final int SUBNET_VISITORS = 8;

    /** Pools that this one calls at one time. */
    static final int MAX_CALLS = 32;

    /** The same, in a second and at once. */
    static final int CALLS_PER_SECOND = 4;

    static final int CALLS_BURST = 128;

    /** Questions of all strangers, in a second and at once. */
    static final int QUESTIONS_PER_SECOND = 32;

    static final int QUESTIONS_BURST = 128;

    /** The largest answer. */
    static final int MAX_FRAME_BYTES = 32 * 1024;

    private final Links links;
    private final TokenBucket calls = new TokenBucket(CALLS_BURST, CALLS_PER_SECOND, System.nanoTime());
    private final TokenBucket questions = new TokenBucket(QUESTIONS_BURST, QUESTIONS_PER_SECOND, System.nanoTime());
    private final Set<DhtLinkHandler> all = new HashSet<>();
    private final Map<PeerKey, DhtLinkHandler> answering = new HashMap<>();

    /** The latest question for each pool that is being called. */
    private final Map<Contact, LookupMessage> waiting = new LinkedHashMap<>();

    private volatile @Nullable BiConsumer<Contact, LookupMessage> listener;

    DhtLinks(Links links) {
        this.links = links;
    }

    /**
     * From now on strangers are let in.
     *
     * @param messages hears all lookup messages, members' too, with the key that was proved and the address they come from; on the
     *     event loop
     */
    public void listen(BiConsumer<Contact, LookupMessage> messages) {
        listener = messages;
    }

    /** Calls the pool when there is no link. Never waits; what cannot be delivered is lost. */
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

    /** There is a link now. */
    void onOpen(PeerKey key) {
        waiting.entrySet().removeIf(call -> call.getKey().key().equals(key) && deliver(key, call.getValue()));
    }

    /** Whether a pool that is no member may stay. */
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

    /** For a connection whose key is proved, in place of the handler for members. */
    DhtLinkHandler handler(PeerKey key, Channel channel, boolean dialled) {
        return new DhtLinkHandler(key, channel, dialled);
    }

    int size() {
        return all.size();
    }

    /** To whoever listens. */
    void pass(PeerKey from, Channel channel, LookupMessage message) {
        BiConsumer<Contact, LookupMessage> hears = listener;
        if (hears != null && channel.remoteAddress() instanceof InetSocketAddress address) {
            hears.accept(new Contact(from, address.getAddress().getHostAddress(), 0), message);
        }
    }

    /** Two pools may have called each other: then the answer can come over the other link. */
    private boolean isAwaited(PeerKey from) {
        return all.stream().anyMatch(link -> link.key.equals(from) && link.takeAnswer());
    }

    /**
     * A DHT-only connection between pools of which one does not list the other. It closes after a few idle seconds and
     * has a short maximum lifetime.
     */
    final class DhtLinkHandler extends SimpleChannelInboundHandler<ByteBuf> {
        /** The longest that such a link lasts. */
        static final int LIFE_S = 60;

        /** What may wait for a stranger that reads slowly, some ten answers. */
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

        /** Whether it was asked something and has not answered; once for each question. */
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
                    instanceof Hello)) { // of a pool that lists this one, and is told that it is only visited
                close();
            }
        }

        /** Strangers share what there is for them, and answer only what they were asked. */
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
