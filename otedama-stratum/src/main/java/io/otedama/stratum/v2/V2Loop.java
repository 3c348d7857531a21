package io.otedama.stratum.v2;

import io.netty.channel.EventLoop;
import io.otedama.session.ShareSubmission;
import io.otedama.stratum.loop.MinerLoop;
import io.otedama.stratum.loop.ServerTerms;
import io.otedama.stratum.transport.ConnectionGate;
import io.otedama.stratum.v2.frame.FrameBuffers;
import io.otedama.stratum.v2.frame.FrameWriter;
import java.util.function.Function;

/** One event loop that speaks Stratum V2, with what its connections reuse from message to message. */
final class V2Loop extends MinerLoop<V2Job> {
    final Sv2Settings settings;
    final JobTokens tokens;
    final DeclarationWorkers declarations;

    /**
     * Places for channels, by address and in all. To the engine a channel is a session with an extranonce of its own, and a connection may
     * carry many: the limits on connections would bound neither the memory that one address takes nor the extranonces that it uses up.
     */
    final ConnectionGate gate;

    final FrameBuffers buffers = new FrameBuffers();
    final FrameWriter writer = new FrameWriter();
    final ShareSubmission submission = new ShareSubmission();
    final MerkleRoots merkleRoots = new MerkleRoots();

    private V2Loop(
            EventLoop eventLoop,
            ServerTerms terms,
            Sv2Settings settings,
            JobTokens tokens,
            DeclarationWorkers declarations,
            ConnectionGate gate) {
        super(eventLoop, terms);
        this.tokens = tokens;
        this.declarations = declarations;
        this.gate = gate;
        this.settings = settings;
    }

    /** Makes the loops of one server, which share its tokens, declared jobs and places for channels. */
    static Function<EventLoop, V2Loop> factory(ServerTerms terms, Sv2Settings settings) {
        JobTokens tokens = new JobTokens(terms.clock());
        DeclarationWorkers declarations = new DeclarationWorkers();
        ConnectionGate gate = terms.gate().inside(settings.maxChannelsPerAddress(), settings.maxChannelsInAll());
        return eventLoop -> new V2Loop(eventLoop, terms, settings, tokens, declarations, gate);
    }
}
