package io.otedama.stratum.v2;

import io.netty.channel.EventLoop;
import io.otedama.chain.Hash256;
import io.otedama.chain.Sha256d;
import io.otedama.job.CustomJobs;
import io.otedama.session.ShareSubmission;
import io.otedama.spi.JobVariant;
import io.otedama.spi.MiningJob;
import io.otedama.stratum.loop.LoopJob;
import io.otedama.stratum.loop.MinerLoop;
import io.otedama.stratum.loop.ServerContext;
import io.otedama.stratum.transport.ConnectionGate;
import io.otedama.stratum.v2.frame.FrameBuffers;
import io.otedama.stratum.v2.frame.FrameWriter;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** The Stratum V2 state of one event loop, including the buffers that its connections share. */
final class V2Loop extends MinerLoop<LoopJob> {
    /**
     * The state that all event loops of one server share.
     *
     * @param gate limits channels per address and in total. Each channel is a session with its own extranonce and a
     *     connection may carry many, so connection limits alone would bound neither the memory nor the extranonces that
     *     one address uses
     */
    record Shared(
            Sv2Settings settings,
            JobTokens tokens,
            DeclarationWorkers declarations,
            ConnectionGate gate,
            AtomicBoolean isOldFirmwareLogged) {
        static Shared of(ServerContext context, Sv2Settings settings) {
            return new Shared(
                    settings,
                    new JobTokens(context.clock()),
                    new DeclarationWorkers(context.budget()),
                    context.gate().newNestedGate(settings.maxChannelsPerAddress(), settings.maxChannelsInAll()),
                    new AtomicBoolean());
        }
    }

    final Shared shared;
    final FrameBuffers buffers = new FrameBuffers();
    final FrameWriter writer = new FrameWriter();
    final ShareSubmission submission = new ShareSubmission();
    private final Sha256d sha = new Sha256d();
    private final byte[] pair = new byte[2 * Hash256.BYTES];

    V2Loop(EventLoop eventLoop, ServerContext context, Shared shared) {
        super(eventLoop, context);
        this.shared = shared;
    }

    /** Returns null if the settings or the pool do not allow job declaration. */
    @Nullable
    CustomJobs customJobs() {
        return shared.settings().jobDeclaration() ? context().ingress().customJobs() : null;
    }

    /**
     * Computes the merkle root that a standard channel receives in place of a coinbase: the double SHA-256 of the
     * coinbase, folded with each sibling.
     *
     * @param extranonce the complete extranonce
     */
    Hash256 merkleRoot(MiningJob job, JobVariant variant, byte[] extranonce) {
        byte[] prefix = variant.coinbasePrefix();
        byte[] suffix = variant.coinbaseSuffix();
        sha.update(prefix, 0, prefix.length);
        sha.update(extranonce, 0, extranonce.length);
        sha.update(suffix, 0, suffix.length);
        sha.finish(pair, 0);
        List<Hash256> branch = job.merkleBranch();
        for (int i = 0; i < branch.size(); i++) {
            branch.get(i).writeTo(pair, Hash256.BYTES);
            sha.hash(pair, 0, pair.length, pair, 0);
        }
        return Hash256.ofInternal(pair, 0);
    }
}
