package io.otedama.stratum.family;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.otedama.session.LineProtocol;
import io.otedama.session.PortDifficulty;
import io.otedama.spi.MiningJob;
import io.otedama.stratum.loop.LineService;
import io.otedama.stratum.loop.LoopJob;
import io.otedama.stratum.loop.Outbound;
import io.otedama.stratum.loop.ServerContext;
import java.net.InetAddress;
import java.util.List;

/** Serves a coin family's protocol on a set of event loops. */
public final class FamilyService extends LineService<LoopJob, FamilyLoop> {
    private final LineProtocol protocol;

    public FamilyService(LineProtocol protocol, ServerContext context, List<EventLoop> eventLoops) {
        super(context, eventLoops, eventLoop -> new FamilyLoop(eventLoop, context));
        this.protocol = protocol;
    }

    /** Each connection has its own work, so nothing is encoded in advance. */
    @Override
    protected LoopJob encode(MiningJob job) {
        return new LoopJob(job);
    }

    @Override
    public void serve(Channel channel, InetAddress address, PortDifficulty port) {
        takeOver(
                channel,
                address,
                loop -> new FamilyConnection(loop, channel, address, port, new Outbound(channel), protocol));
    }
}
