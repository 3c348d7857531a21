package io.otedama.stratum.family;

import io.netty.channel.EventLoop;
import io.otedama.stratum.loop.LoopJob;
import io.otedama.stratum.loop.MinerLoop;
import io.otedama.stratum.loop.ServerContext;

/** The connections of a coin family's protocol on one event loop, and the line buffer that they share. */
final class FamilyLoop extends MinerLoop<LoopJob> {
    final byte[] lineBuffer;

    FamilyLoop(EventLoop eventLoop, ServerContext context) {
        super(eventLoop, context);
        lineBuffer = new byte[context.limits().maxLineBytes()];
    }
}
