package io.otedama.p2p.link;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.otedama.p2p.wire.LookupMessage;
import io.otedama.security.TokenBucket;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Takes questions for addresses, and the answers, to any pool: over a member's link, or over a short link with a stranger, which may say
 * nothing else. The event loop, but for what is public.
 */
public final class StrangerLinks {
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
    private final Set<StrangerHandler> all = new HashSet<>();
    private final Map<MemberKey, StrangerHandler> greeted = new HashMap<>();

    /** The latest question for each pool that is being called. */
    private final Map<Contact, LookupMessage> waiting = new LinkedHashMap<>();

    private volatile @Nullable BiConsumer<Contact, LookupMessage> listener;

    StrangerLinks(Links links) {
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

    private boolean deliver(MemberKey to, LookupMessage message) {
        Link member = links.to(to);
        StrangerHandler stranger = greeted.get(to);
        if (member != null) {
            member.send(message);
        } else if (stranger != null) {
            stranger.send(message);
        }
        return member != null || stranger != null;
    }

    /** There is a link now. */
    void onOpen(MemberKey key) {
        waiting.entrySet().removeIf(call -> call.getKey().key().equals(key) && deliver(key, call.getValue()));
    }

    /** Whether a pool that is no member may stay. */
    boolean admits(Channel channel, boolean dialled) {
        if (listener == null || dialled) {
            return listener != null;
        }
        long subnet = subnet(channel);
        List<StrangerHandler> visitors =
                all.stream().filter(link -> !link.isDialled()).toList();
        return visitors.size() < MAX_VISITORS
                && visitors.stream()
                                .filter(link -> subnet(link.channel()) == subnet)
                                .count()
                        < SUBNET_VISITORS;
    }

    private static long subnet(Channel channel) {
        return Contact.subnet(((InetSocketAddress) channel.remoteAddress()).getAddress());
    }

    void add(StrangerHandler link) {
        all.add(link);
    }

    void onGreeted(StrangerHandler link) {
        greeted.put(link.key(), link);
        onOpen(link.key());
    }

    void remove(StrangerHandler link) {
        all.remove(link);
        greeted.remove(link.key(), link);
    }

    int size() {
        return all.size();
    }

    void hear(MemberKey from, Channel channel, LookupMessage message) {
        BiConsumer<Contact, LookupMessage> hears = listener;
        if (hears != null && channel.remoteAddress() instanceof InetSocketAddress address) {
            hears.accept(new Contact(from, address.getAddress().getHostAddress(), 0), message);
        }
    }

    /** As {@link #hear}, but strangers share what there is for them, and answer only what they were asked. */
    void hearStranger(MemberKey from, Channel channel, LookupMessage message) {
        if (message instanceof LookupMessage.Found && !isAwaited(from)) {
            var unused = channel.close();
        } else if (message instanceof LookupMessage.Found || questions.tryTake(1, System.nanoTime())) {
            hear(from, channel, message);
        }
    }

    /** Two pools may have called each other: then the answer can come over the other link. */
    private boolean isAwaited(MemberKey from) {
        return all.stream().anyMatch(link -> link.key().equals(from) && link.takeAnswer());
    }
}
