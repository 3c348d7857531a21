package io.otedama.p2p.link;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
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
import java.util.concurrent.TimeUnit;

/**
 * A link between pools of which one does not list the other, for lookup messages. It ends when nobody has asked for some seconds, and
 * soon anyway.
 */
final class StrangerHandler extends SimpleChannelInboundHandler<ByteBuf> {
    /** The longest that such a link lasts. */
    static final int LIFE_S = 60;

    /** What may wait for a stranger that reads slowly, some ten answers. */
    private static final int MAX_WAITING_BYTES = 64 * 1024;

    private final Links links;
    private final MemberKey key;
    private final Channel channel;
    private final boolean dialled;
    private boolean greeted;
    private int unanswered;

    StrangerHandler(Links links, MemberKey key, Channel channel, boolean dialled) {
        this.links = links;
        this.key = key;
        this.channel = channel;
        this.dialled = dialled;
    }

    MemberKey key() {
        return key;
    }

    Channel channel() {
        return channel;
    }

    boolean isDialled() {
        return dialled;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        links.strangers().add(this);
        channel.config().setWriteBufferWaterMark(new WriteBufferWaterMark(MAX_WAITING_BYTES / 2, MAX_WAITING_BYTES));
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
            links.strangers().hearStranger(key, channel, lookup);
        } else if (message instanceof Hello hello && !dialled) {
            links.log.info(
                    "stranger " + key, "refused " + channel.remoteAddress() + ": its key " + key + " is no member's");
            if (hello.version() >= Greeting.REMARKS) {
                send(new Remark("its key " + key + " is no member's"));
            }
            close();
        } else if (!(message instanceof Hello)) { // of a pool that lists this one, and is told that it is only visited
            close();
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
        links.strangers().onGreeted(this);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof IdleStateEvent) {
            close();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        links.strangers().remove(this);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        close();
    }
}
