package io.otedama.stratum.family;

import io.netty.channel.EventLoop;
import io.otedama.stratum.loop.LoopJob;
import io.otedama.stratum.loop.MinerLoop;
import io.otedama.stratum.loop.ServerContext;

/** The connections of a coin family's protocol on one event loop, and the line buffer that they share. */
final class FamilyLoop extends MinerLoop<LoopJob> {
    final byte[] line;

    FamilyLoop(EventLoop eventLoop, ServerContext terms) {
        super(eventLoop, terms);
        line = new byte[terms.limits().maxLineBytes()];
    }
}
