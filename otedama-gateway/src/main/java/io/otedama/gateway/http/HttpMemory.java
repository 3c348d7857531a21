package io.otedama.gateway.http;

import io.netty.channel.Channel;
import io.netty.util.AttributeKey;
import io.otedama.memory.MemoryBudget;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.ext.web.RoutingContext;
import java.net.InetAddress;
import org.jspecify.annotations.Nullable;

/**
 * Finds the {@link ConnectionMemory} of each connection and request of one gateway. The connections of an application's server
 * are the application's, so there each request has its own. Thread-safe.
 */
public final class HttpMemory {
    /** A channel, its pipeline and its decoder, and an ordinary request. */
    private static final long CONNECTION_BYTES = 8 << 10;

    /** A handshake or session, and one record in each direction. */
    private static final long TLS_BYTES = 48 << 10;

    private static final AttributeKey<ConnectionMemory> OF_CHANNEL = AttributeKey.valueOf(HttpMemory.class.getName());
    private static final String OF_REQUEST = HttpMemory.class.getName();

    private final ConnectionPayers payers;
    private final Addresses addresses;
    private final ConnectionChannels channels;

    public HttpMemory(MemoryBudget budget, Addresses addresses, ConnectionChannels channels) {
        this.payers = new ConnectionPayers(budget);
        this.addresses = addresses;
        this.channels = channels;
    }

    /** Starts to account for a connection of the gateway's own server. Call on its event loop, before it reads. */
    public void onAccepted(Channel channel, InetAddress peer, boolean isTls) {
        attach(channel, peer, CONNECTION_BYTES + (isTls ? TLS_BYTES : 0)).useReserve();
    }

    private ConnectionMemory attach(Channel channel, InetAddress address, long priceBytes) {
        ConnectionMemory memory = new ConnectionMemory(
                payers, address, priceBytes, channel.eventLoop(), () -> ConnectionChannels.reset(channel));
        channel.attr(OF_CHANNEL).set(memory);
        var unused = channel.closeFuture().addListener(closed -> memory.close());
        return memory;
    }

    /** Returns the memory of a connection of the gateway's own server. */
    public static ConnectionMemory of(Channel channel) {
        return channel.attr(OF_CHANNEL).get();
    }

    /** Charges a WebSocket to its visitor. Returns null if there is no room for it. */
    public @Nullable ConnectionMemory ofWebSocket(Channel channel, InetAddress visitor) {
        ConnectionMemory memory =
                channel.hasAttr(OF_CHANNEL) ? of(channel) : attach(channel, visitor, CONNECTION_BYTES);
        return memory.chargeTo(visitor) ? memory : null;
    }

    /** Passes a health probe on, whatever the budget holds. Runs on the event loop. */
    void admitProbe(RoutingContext context) {
        if (open(context).useReserve()) {
            context.next();
        } else {
            admit(context, false);
        }
    }

    /**
     * Charges a request's connection to its visitor and passes the request on, or rejects it. Runs on the event loop.
     *
     * @param mayBeOperator whether it names a key or token that exists
     */
    void admit(RoutingContext context, boolean mayBeOperator) {
        ConnectionMemory memory = open(context);
        InetAddress visitor = addresses.of(context.request());
        if ((mayBeOperator && memory.trust(visitor)) || memory.chargeTo(visitor)) {
            context.next();
        } else if (memory.useReserve()) {
            ReplyWriter.sendProblemAndDiscardBody(context, full());
        } else {
            memory.abort();
        }
    }

    private ConnectionMemory open(RoutingContext context) {
        ConnectionMemory memory = of(context);
        if (memory == null) {
            Channel channel = channels.of(context.request().connection());
            memory = channel != null && channel.hasAttr(OF_CHANNEL) ? of(channel) : openForOneRequest(context);
            context.put(OF_REQUEST, memory);
        }
        return memory;
    }

    private ConnectionMemory openForOneRequest(RoutingContext context) {
        Context loop = Vertx.currentContext();
        ConnectionMemory memory = new ConnectionMemory(
                payers,
                Addresses.of(context.request().remoteAddress()),
                CONNECTION_BYTES,
                task -> loop.runOnContext(ignored -> task.run()),
                () -> context.response().reset());
        if (context.response().closed()) {
            memory.close();
        } else {
            context.addEndHandler(ended -> memory.close());
        }
        return memory;
    }

    /** Returns null if the request has reached no route. Its response is then a short problem document. */
    static @Nullable ConnectionMemory of(RoutingContext context) {
        return context.get(OF_REQUEST);
    }

    MemoryBudget budget() {
        return payers.budget;
    }

    static ProblemException full() {
        return new ProblemException(ProblemType.UNAVAILABLE, "The pool is short of memory; try again shortly", 1);
    }
}
