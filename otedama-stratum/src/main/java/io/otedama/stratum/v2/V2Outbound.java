package io.otedama.stratum.v2;

import io.netty.channel.Channel;
import io.otedama.stratum.loop.Outbound;
import io.otedama.stratum.v2.frame.FrameCipher;
import io.otedama.stratum.v2.frame.FrameEncoder;
import io.otedama.stratum.v2.frame.FrameWriter;
import io.otedama.stratum.v2.message.Message;

/** Encodes, encrypts and writes the frames of one Stratum V2 connection. Confined to the event loop. */
final class V2Outbound extends Outbound {
    private final FrameWriter writer;
    private final FrameEncoder encoder;

    V2Outbound(Channel channel, FrameCipher cipher, V2Loop loop) {
        super(channel);
        this.writer = loop.writer; // Shared by the loop's connections, so it must be empty between uses.
        this.encoder = new FrameEncoder(cipher, loop.buffers);
    }

    /** Returns the writer for the next frames; {@link #seal} sends them. */
    FrameWriter frames() {
        return writer;
    }

    void send(Message message) {
        message.encode(writer);
        seal();
    }

    /** Encrypts the written frames and appends them to the write buffer. */
    void seal() {
        if (writer.length() > 0) {
            encoder.encode(writer, buffer());
            writer.reset();
        }
    }
}
