package io.otedama.stratum.v2;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.otedama.session.PortDifficulty;
import io.otedama.spi.MiningJob;
import io.otedama.stratum.loop.LoopJob;
import io.otedama.stratum.loop.MinerService;
import io.otedama.stratum.loop.ServerContext;
import io.otedama.stratum.v2.frame.FrameCipher;
import java.net.InetAddress;
import java.util.List;

/** Serves Stratum V2 connections on a set of event loops. */
public final class V2Service extends MinerService<LoopJob, V2Loop> {
    private final DeclaredJobTable declaredJobs;

    /** Opens a lane into the engine for each loop. */
    public V2Service(ServerContext context, Sv2Settings settings, List<EventLoop> eventLoops) {
        this(context, V2Loop.Shared.of(context, settings), eventLoops);
    }

    private V2Service(ServerContext context, V2Loop.Shared shared, List<EventLoop> eventLoops) {
        super("v2", context, eventLoops, eventLoop -> new V2Loop(eventLoop, context, shared));
        this.declaredJobs = shared.declarations().jobs();
    }

    /** Encodes nothing in advance, because each connection encrypts its own copy anyway. */
    @Override
    protected LoopJob encode(MiningJob job) {
        declaredJobs.onHeight(job.height());
        return new LoopJob(job);
    }

    @Override
    protected void onClosed() {
        declaredJobs.close();
    }

    /**
     * Takes over a connection after its handshake. Call on its event loop.
     *
     * @param in decrypts inbound frames
     * @param out encrypts outbound frames
     */
    public void serve(Channel channel, InetAddress address, PortDifficulty port, FrameCipher in, FrameCipher out) {
        takeOver(
                channel,
                address,
                loop -> new V2Connection(loop, channel, address, port, in, new V2Outbound(channel, out, loop)));
    }
}
