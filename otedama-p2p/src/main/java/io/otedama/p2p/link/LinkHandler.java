package io.otedama.p2p.link;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.handler.timeout.IdleState;
import io.netty.handler.timeout.IdleStateEvent;
import io.otedama.internal.Log;
import io.otedama.p2p.wire.LinkMessage;
import io.otedama.p2p.wire.LinkMessage.Hello;
import io.otedama.p2p.wire.LinkMessage.Ping;
import io.otedama.p2p.wire.LinkMessage.Pong;
import io.otedama.p2p.wire.LinkMessage.Remark;
import io.otedama.p2p.wire.LookupMessage;
import io.otedama.p2p.wire.LookupMessage.Visit;
import io.otedama.p2p.wire.MessageCodec;
import io.otedama.p2p.wire.Packed;
import io.otedama.security.RepeatLog;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/**
 * Handles one peer connection: TLS handshake, key check, greeting, and then messages. Confined to its event loop,
 * except for sending and {@link #close}.
 */
final class LinkHandler extends SimpleChannelInboundHandler<ByteBuf> implements Link {
    /** The write buffer limit for a slow peer, enough for two full blocks. */
    static final int MAX_BUFFERED_BYTES = 16 * 1024 * 1024;

    /** How long a rejected pool has to send its greeting, and a replaced link has to respond to a ping. */
    private static final int GRACE_SECONDS = 5;

    static final String NOT_A_POOL =
            "that address is not a pool's federation.listen port: correct the address or the port";

    private static final Log LOG = Log.of(LinkHandler.class);

    private final Links links;
    private final SocketChannel channel;
    private final @Nullable PeerKey expectedKey;
    private final long pingId = ThreadLocalRandom.current().nextLong();
    private @Nullable PeerKey key; // Null until a member has authenticated; its messages are ignored until then.

    private boolean open;
    private boolean replaced;
    private boolean remarkReceived;

    /** The rejection reason, which is sent once the other side has greeted, just before the connection is closed. */
    private @Nullable String rejectionReason;

    private volatile @Nullable Hello peerHello;
    private volatile String closeReason = "it rejects the link; its log has the reason";

    /** @param expectedKey the key of the pool that was dialled, or null for an inbound connection */
    LinkHandler(Links links, SocketChannel channel, @Nullable PeerKey expectedKey) {
        this.links = links;
        this.channel = channel;
        this.expectedKey = expectedKey;
    }

    boolean isOutbound() {
        return expectedKey != null;
    }

    @Override
    public PeerKey peerKey() {
        if (key == null) {
            throw new IllegalStateException("the handshake has not completed");
        }
        return key;
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof SslHandshakeCompletionEvent handshake) {
            if (handshake.isSuccess()) {
                authenticate();
            } else {
                LOG.debug(
                        "Federation handshake with {} failed: {}",
                        channel.remoteAddress(),
                        String.valueOf(handshake.cause()));
                closeReason = NOT_A_POOL;
                closeChannel();
            }
        } else if (event instanceof IdleStateEvent idle) {
            if (idle.state() == IdleState.READER_IDLE) {
                close("it has sent nothing for too long");
            } else {
                send(new Ping(pingId));
            }
        }
    }

    private void authenticate() {
        PeerKey authenticatedKey;
        try {
            authenticatedKey =
                    PeerKey.of(channel.pipeline().get(SslHandler.class).engine().getSession());
        } catch (SSLPeerUnverifiedException e) {
            close("it presented no key");
            return;
        }
        if (expectedKey != null && !expectedKey.equals(authenticatedKey) && !links.isMember(expectedKey)) {
            closeChannel(); // The DHT supplied a wrong address for this pool.
        } else if (expectedKey != null && !expectedKey.equals(authenticatedKey)) {
            links.log.warn(
                    "not " + expectedKey,
                    channel.remoteAddress() + " has the key " + authenticatedKey + ", not " + expectedKey
                            + ": correct federation.members if the pool has a new key");
            closeReason = "a different pool is at that address, with the key " + authenticatedKey;
            reject("it has the key " + authenticatedKey + ", not " + expectedKey + " as in federation.members");
        } else if (!links.isMember(authenticatedKey) && links.dhtLinks().admits(channel, isOutbound())) {
            links.onAuthenticated(channel);
            channel.pipeline().replace(this, null, links.dhtLinks().handler(authenticatedKey, channel, isOutbound()));
        } else if (!links.isMember(authenticatedKey)) {
            String reason = "its key " + authenticatedKey + " is not in federation.members";
            links.log.info(
                    "stranger " + authenticatedKey,
                    "Rejected federation connection from " + channel.remoteAddress() + ": " + reason);
            reject(reason);
        } else {
            key = authenticatedKey;
            links.onAuthenticated(channel);
            LinkPipeline.trust(channel.pipeline());
            links.handshakes.trust(channel.remoteAddress().getAddress(), System.nanoTime());
            send(links.greeting.hello(links.nonce));
        }
    }

    /**
     * Rejects the connection. The reason is sent only after the other side's greeting, which shows whether its version
     * supports remarks.
     */
    private void reject(String reason) {
        rejectionReason = reason;
        var unused = channel.eventLoop().schedule(this::closeChannel, GRACE_SECONDS, TimeUnit.SECONDS);
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, ByteBuf frame) {
        if (rejectionReason != null && channel.isActive() && MessageCodec.read(frame) instanceof Hello other) {
            peerHello = other;
            sendRemark(rejectionReason);
            closeChannel();
        }
        if (key == null || !channel.isActive()) {
            return; // Ignores messages that a rejected pool sent before it learned of the rejection.
        }
        LinkMessage message = MessageCodec.read(open ? Packed.unpack(frame) : frame);
        if (replaced) {
            if (message instanceof Pong pong && pong.id() == ~pingId) {
                links.onDuplicateKey(this);
            }
        } else if (message instanceof Remark remark) {
            onRemark(remark);
        } else if (message instanceof Hello other && !open) {
            onHello(other);
        } else if (message instanceof Visit && !open && links.dhtLinks().admits(channel, false)) {
            DhtLinks.DhtLinkHandler dhtHandler = links.dhtLinks().handler(key, channel, false);
            // This pool lists the other as a member, but not vice versa.
            channel.pipeline().replace(this, null, dhtHandler);
            dhtHandler.onMessage(message);
        } else if (!open) {
            close("it sent no greeting");
        } else if (message instanceof Ping ping) {
            send(new Pong(ping.id()));
        } else if (message instanceof LookupMessage lookup) {
            links.dhtLinks().dispatch(key, channel, lookup);
        } else if (message != null && !(message instanceof Pong)) {
            links.listener.onMessage(this, message);
        }
    }

    private void onHello(Hello other) {
        peerHello = other;
        String incompatibility = links.greeting.incompatibility(other);
        if (incompatibility != null) {
            close(incompatibility);
        } else if (links.register(this)) {
            open = true;
            closeReason = "the connection was closed";
            LOG.info("Linked with peer pool {} ({})", peerKey().shortText(), RepeatLog.clean(other.software()));
            links.listener.onOpen(this);
            links.dhtLinks().onOpen(peerKey());
        } else {
            closeChannel(); // The existing link between the two pools is kept.
        }
    }

    private void onRemark(Remark remark) {
        closeReason =
                (open ? "it reports about this pool: " : "it rejects the link: ") + RepeatLog.clean(remark.text());
        remarkReceived = true;
        links.failures().warn(peerKey(), closeReason);
        links.log.warn(key + closeReason, "Peer pool " + peerKey().shortText() + ": " + closeReason);
    }

    /** Sends a text for the other pool's operator, if its version supports remarks. */
    void sendRemark(String text) {
        if (supportsVersion(Greeting.REMARKS_VERSION)) {
            send(new Remark(text));
        }
    }

    /** Returns whether the peer supports the given protocol version; false until it has greeted. */
    private boolean supportsVersion(int version) {
        Hello other = peerHello;
        return other != null && other.version() >= version;
    }

    /**
     * Returns the nonce that identifies the peer's process across all its links, or 0 if its version does not send one.
     */
    long processNonce() {
        Hello other = peerHello;
        return other != null && supportsVersion(Greeting.REMARKS_VERSION) ? other.nonce() : 0;
    }

    /** Closes this link in favor of a duplicate. Call on the event loop. */
    void closeAsDuplicate() {
        closeReason = "a duplicate link to this pool is used instead";
        closeChannel();
    }

    private void closeChannel() {
        var unused = channel.close();
    }

    /**
     * Pings and then closes this link, which a link from another process with the same key has replaced. A response
     * means that two running pools share the key. Call on the event loop.
     */
    void probeAndClose() {
        replaced = true;
        send(new Ping(~pingId));
        var unused = channel.eventLoop().schedule(this::closeAsDuplicate, GRACE_SECONDS, TimeUnit.SECONDS);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        if (open) {
            open = false;
            links.remove(this);
            if (links.linkTo(peerKey()) == null) { // Otherwise a duplicate link has replaced this one.
                links.failures().recordFailure(peerKey(), closeReason);
                LOG.info("Link with peer pool {} closed", peerKey().shortText());
            }
            links.listener.onClosed(this);
        } else if (expectedKey != null && links.isMember(expectedKey)) {
            links.failures().recordFailure(expectedKey, closeReason);
        } else if (key != null && remarkReceived) {
            links.failures().recordFailure(key, closeReason);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        close(LinkFailures.reason(cause));
    }

    @Override
    public void send(LinkMessage message) {
        if (channel.isActive() && channel.isWritable()) {
            var unused = channel.writeAndFlush(message, channel.voidPromise());
        } else {
            close("it does not read the messages sent to it");
        }
    }

    @Override
    public void sendPacked(LinkMessage message) {
        send(supportsVersion(Greeting.PACKED_VERSION) ? Packed.of(message) : message);
    }

    @Override
    public boolean supportsMerged() {
        return supportsVersion(Greeting.MERGED_VERSION);
    }

    @Override
    public void close(String reason) {
        if (channel.isActive()) {
            closeReason = reason;
            Object peerName = key == null ? channel.remoteAddress() : key.shortText();
            links.log.info((key == null ? "" : key) + reason, "Disconnecting peer pool " + peerName + ": " + reason);
            if (channel.isWritable()) {
                sendRemark(reason);
            }
            closeChannel();
        }
    }
}
