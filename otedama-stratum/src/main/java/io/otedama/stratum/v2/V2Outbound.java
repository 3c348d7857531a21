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
        this.writer = loop.writer; // empty between two uses
        this.encoder = new FrameEncoder(cipher, loop.buffers);
    }

    /** Where to write the next frames; {@link #seal} sends them. */
    FrameWriter frames() {
        return writer;
    }

    void send(Message message) {
        message.encode(writer);
        seal();
    }

    /** Seals what has been written behind what was gathered. */
    void seal() {
        if (writer.length() > 0) {
            encoder.encode(writer, gathered());
            writer.reset();
        }
    }
}
