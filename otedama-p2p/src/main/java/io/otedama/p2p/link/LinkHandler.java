package io.otedama.p2p.link;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.handler.timeout.IdleState;
import io.netty.handler.timeout.IdleStateEvent;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles one peer connection: TLS handshake, key check, greeting, and then messages. Confined to its event loop,
 * except for sending and {@link #close}.
 */
final class LinkHandler extends SimpleChannelInboundHandler<ByteBuf> implements Link {
    /** The write buffer limit for a slow peer, enough for two full blocks. */
    static final int MAX_WAITING_BYTES = 16 * 1024 * 1024;

    /** How long a rejected pool has to send its greeting, and a replaced link has to respond to a ping. */
    private static final int REFUSAL_S = 5;

    static final String NO_POOL =
            "that address is not a pool's federation.listen port: correct the address or the port";

    private static final Logger LOG = LoggerFactory.getLogger(LinkHandler.class);

    private final Links links;
    private final SocketChannel channel;
    private final @Nullable PeerKey expected;
    private final long pingId = ThreadLocalRandom.current().nextLong();
    private @Nullable PeerKey key; // Null until a member has authenticated; its messages are ignored until then.

    private boolean open;
    private boolean replaced;
    private boolean told;

    /** The rejection reason, which is sent once the other side has greeted, just before the connection is closed. */
    private @Nullable String refusal;

    private volatile @Nullable Hello hello;
    private volatile String end = "it rejects the link; its log has the reason";

    /** @param expected the key of the pool that was dialled, or null for an inbound connection */
    LinkHandler(Links links, SocketChannel channel, @Nullable PeerKey expected) {
        this.links = links;
        this.channel = channel;
        this.expected = expected;
    }

    boolean isDialled() {
        return expected != null;
    }

    @Override
    public PeerKey member() {
        if (key == null) {
            throw new IllegalStateException("the handshake has not completed");
        }
        return key;
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof SslHandshakeCompletionEvent handshake) {
            if (handshake.isSuccess()) {
                greet();
            } else {
                LOG.debug(
                        "Federation handshake with {} failed: {}",
                        channel.remoteAddress(),
                        String.valueOf(handshake.cause()));
                end = NO_POOL;
                part();
            }
        } else if (event instanceof IdleStateEvent idle) {
            if (idle.state() == IdleState.READER_IDLE) {
                close("it has sent nothing for too long");
            } else {
                send(new Ping(pingId));
            }
        }
    }

    private void greet() {
        PeerKey proved;
        try {
            proved =
                    PeerKey.of(channel.pipeline().get(SslHandler.class).engine().getSession());
        } catch (SSLPeerUnverifiedException e) {
            close("it presented no key");
            return;
        }
        if (expected != null && !expected.equals(proved) && !links.isMember(expected)) {
            part(); // The DHT supplied a wrong address for this pool.
        } else if (expected != null && !expected.equals(proved)) {
            links.log.warn(
                    "not " + expected,
                    channel.remoteAddress() + " has the key " + proved + ", not " + expected
                            + ": correct federation.members if the pool has a new key");
            end = "a different pool is at that address, with the key " + proved;
            refuse("it has the key " + proved + ", not " + expected + " as in federation.members");
        } else if (!links.isMember(proved) && links.strangers().admits(channel, isDialled())) {
            links.onProved(channel);
            channel.pipeline().replace(this, null, links.strangers().handler(proved, channel, isDialled()));
        } else if (!links.isMember(proved)) {
            String why = "its key " + proved + " is not in federation.members";
            links.log.info(
                    "stranger " + proved,
                    "Rejected federation connection from " + channel.remoteAddress() + ": " + why);
            refuse(why);
        } else {
            key = proved;
            links.onProved(channel);
            LinkPipeline.trust(channel.pipeline());
            links.handshakes.trust(channel.remoteAddress().getAddress(), System.nanoTime());
            send(links.greeting.hello(links.nonce));
        }
    }

    /**
     * Rejects the connection. The reason is sent only after the other side's greeting, which shows whether its version
     * supports remarks.
     */
    private void refuse(String reason) {
        refusal = reason;
        var unused = channel.eventLoop().schedule(this::part, REFUSAL_S, TimeUnit.SECONDS);
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, ByteBuf frame) {
        if (refusal != null && channel.isActive() && MessageCodec.read(frame) instanceof Hello other) {
            hello = other;
            remark(refusal);
            part();
        }
        if (key == null || !channel.isActive()) {
            return; // Ignores messages that a rejected pool sent before it learned of the rejection.
        }
        LinkMessage message = MessageCodec.read(open ? Packed.unpack(frame) : frame);
        if (replaced) {
            if (message instanceof Pong pong && pong.id() == ~pingId) {
                links.onTwins(this);
            }
        } else if (message instanceof Remark remark) {
            hear(remark);
        } else if (message instanceof Hello other && !open) {
            greeted(other);
        } else if (message instanceof Visit && !open && links.strangers().admits(channel, false)) {
            DhtLinks.DhtLinkHandler visitor = links.strangers().handler(key, channel, false);
            // This pool lists the other as a member, but not vice versa.
            channel.pipeline().replace(this, null, visitor);
            visitor.hear(message);
        } else if (!open) {
            close("it sent no greeting");
        } else if (message instanceof Ping ping) {
            send(new Pong(ping.id()));
        } else if (message instanceof LookupMessage lookup) {
            links.strangers().pass(key, channel, lookup);
        } else if (message != null && !(message instanceof Pong)) {
            links.listener.onMessage(this, message);
        }
    }

    private void greeted(Hello other) {
        hello = other;
        String objection = links.greeting.objection(other);
        if (objection != null) {
            close(objection);
        } else if (links.takeIn(this)) {
            open = true;
            end = "the connection was closed";
            LOG.info("Linked with peer pool {} ({})", member().shortText(), RepeatLog.clean(other.software()));
            links.listener.onOpen(this);
            links.strangers().onOpen(member());
        } else {
            part(); // The existing link between the two pools is kept.
        }
    }

    private void hear(Remark remark) {
        end = (open ? "it reports about this pool: " : "it rejects the link: ") + RepeatLog.clean(remark.text());
        told = true;
        links.troubles().warn(member(), end);
        links.log.warn(key + end, "Peer pool " + member().shortText() + ": " + end);
    }

    /** Sends a text for the other pool's operator, if its version supports remarks. */
    void remark(String text) {
        if (speaks(Greeting.REMARKS)) {
            send(new Remark(text));
        }
    }

    /** Returns whether the peer supports the given protocol version; false until it has greeted. */
    private boolean speaks(int version) {
        Hello other = hello;
        return other != null && other.version() >= version;
    }

    /**
     * Returns the nonce that identifies the peer's process across all its links, or 0 if its version does not send one.
     */
    long process() {
        Hello other = hello;
        return other != null && speaks(Greeting.REMARKS) ? other.nonce() : 0;
    }

    /** Closes this link in favor of a duplicate. Call on the event loop. */
    void giveWay() {
        end = "a duplicate link to this pool is used instead";
        part();
    }

    private void part() {
        var unused = channel.close();
    }

    /**
     * Pings and then closes this link, which a link from another process with the same key has replaced. A response
     * means that two running pools share the key. Call on the event loop.
     */
    void giveWayUnlessItAnswers() {
        replaced = true;
        send(new Ping(~pingId));
        var unused = channel.eventLoop().schedule(this::giveWay, REFUSAL_S, TimeUnit.SECONDS);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        if (open) {
            open = false;
            links.remove(this);
            if (links.to(member()) == null) { // Otherwise a duplicate link has replaced this one.
                links.troubles().note(member(), end);
                LOG.info("Link with peer pool {} closed", member().shortText());
            }
            links.listener.onClosed(this);
        } else if (expected != null && links.isMember(expected)) {
            links.troubles().note(expected, end);
        } else if (key != null && told) {
            links.troubles().note(key, end);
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
        send(speaks(Greeting.PACKED) ? Packed.of(message) : message);
    }

    @Override
    public boolean readsMerged() {
        return speaks(Greeting.MERGED);
    }

    @Override
    public void close(String reason) {
        if (channel.isActive()) {
            end = reason;
            Object who = key == null ? channel.remoteAddress() : key.shortText();
            links.log.info((key == null ? "" : key) + reason, "Disconnecting peer pool " + who + ": " + reason);
            if (channel.isWritable()) {
                remark(reason);
            }
            part();
        }
    }
}
