package io.otedama.stratum.v1;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.otedama.stratum.loop.Outbound;

/** Writes responses and notifications to one Stratum V1 connection. Confined to the event loop. */
final class V1Outbound extends Outbound {
    private final IdTable ids;
    private final byte[] scratch;

    V1Outbound(Channel channel, V1Loop loop) {
        this(channel, new IdTable(loop.context().limits().maxOddIds()), loop.replyHead);
    }

    V1Outbound(Channel channel, IdTable ids, byte[] scratch) {
        super(channel);
        this.ids = ids;
        this.scratch = scratch;
    }

    /** Returns the ids of the requests that await a response. */
    IdTable ids() {
        return ids;
    }

    /**
     * Writes the response to a request, or nothing if the request had no id.
     *
     * @param rest the part after the id, from {@link V1Replies}
     */
    void reply(long token, byte[] rest) {
        if (token == IdTable.NO_ID) {
            return;
        }
        byte[] head = V1Replies.HEAD;
        System.arraycopy(head, 0, scratch, 0, head.length);
        int length = ids.write(token, scratch, head.length);
        ByteBuf out = buffer();
        out.writeBytes(scratch, 0, length);
        out.writeBytes(rest);
    }

    /** Writes the response to a line whose id could not be parsed. */
    void replyWithoutId(byte[] rest) {
        write(V1Replies.HEAD);
        write(V1Replies.NULL_ID);
        write(rest);
    }

    /** Appends the bytes unchanged. */
    void write(byte[] bytes) {
        buffer().writeBytes(bytes);
    }
}
