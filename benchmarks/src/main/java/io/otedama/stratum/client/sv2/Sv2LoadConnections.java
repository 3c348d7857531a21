package io.otedama.stratum.client.sv2;

import io.netty.channel.Channel;
import io.otedama.bench.miner.MinerConnection;
import io.otedama.bench.miner.MinerEvents;
import io.otedama.bench.miner.MinerProtocol;
import io.otedama.stratum.client.link.Handshake;
import io.otedama.stratum.v2.frame.FrameBuffers;
import io.otedama.stratum.v2.frame.FrameWriter;
import io.otedama.stratum.v2.message.MessageReader;
import java.security.SecureRandom;
import java.util.function.IntFunction;

/** Stratum V2 for one event loop, and what its connections share. */
public final class Sv2LoadConnections implements MinerProtocol {
    final FrameBuffers buffers = new FrameBuffers();
    final FrameWriter frames = new FrameWriter();
    final MessageReader reader = new MessageReader();

    private final SecureRandom random = new SecureRandom();
    private final IntFunction<Sv2ClientBuilder> settings;

    /**
     * @param settings of the miner with that number
     */
    public Sv2LoadConnections(IntFunction<Sv2ClientBuilder> settings) {
        this.settings = settings;
    }

    @Override
    public MinerConnection join(Channel channel, int number, MinerEvents events) {
        Sv2ClientConfig config = settings.apply(number).check();
        Sv2LoadConnection made = new Sv2LoadConnection(channel, config, number, this, events);
        if (config.encrypted()) {
            channel.pipeline().addLast(new Handshake(config.authority(), random, made));
        }
        channel.pipeline().addLast(made);
        return made;
    }
}
