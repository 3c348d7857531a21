package io.otedama.stratum.v1;

import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.otedama.session.PortDifficulty;
import io.otedama.spi.MiningJob;
import io.otedama.stratum.loop.LineService;
import io.otedama.stratum.loop.ServerContext;
import java.net.InetAddress;
import java.util.List;

/** Serves Stratum V1 connections on a set of event loops. */
public final class V1Service extends LineService<EncodedJob, V1Loop> {
    /** Opens a lane into the engine for each loop. */
    public V1Service(ServerContext context, List<EventLoop> eventLoops) {
        super(context, eventLoops, eventLoop -> new V1Loop(eventLoop, context));
    }

    @Override
    protected EncodedJob encode(MiningJob job) {
        return new EncodedJob(job, PooledByteBufAllocator.DEFAULT, EncodedJob.MAX_OWNER_BYTES);
    }

    @Override
    public void serve(Channel channel, InetAddress address, PortDifficulty port) {
        takeOver(
                channel,
                address,
                loop -> new V1Connection(loop, channel, address, port, new V1Outbound(channel, loop)));
    }
}
