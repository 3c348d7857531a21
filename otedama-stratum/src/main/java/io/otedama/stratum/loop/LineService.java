package io.otedama.stratum.loop;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.otedama.session.PortDifficulty;
import java.net.InetAddress;
import java.util.List;
import java.util.function.Function;

/**
 * The service for a server's text protocol: Stratum V1, or the protocol that a coin family puts in its place. Metrics
 * label both as {@code v1}.
 */
public abstract class LineService<J extends LoopJob, L extends MinerLoop<J>> extends MinerService<J, L> {
    protected LineService(ServerContext context, List<EventLoop> eventLoops, Function<EventLoop, L> loopFactory) {
        super("v1", context, eventLoops, loopFactory);
    }

    /** Takes over an admitted connection, on its event loop. */
    public abstract void serve(Channel channel, InetAddress address, PortDifficulty port);
}
