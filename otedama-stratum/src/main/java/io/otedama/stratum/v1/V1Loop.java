package io.otedama.stratum.v1;

import io.netty.channel.EventLoop;
import io.otedama.session.ShareSubmission;
import io.otedama.stratum.loop.MinerLoop;
import io.otedama.stratum.loop.ServerContext;
import io.otedama.stratum.transport.StratumLimits;

/** The Stratum V1 state of one event loop, including the decoding buffers that its connections share. */
final class V1Loop extends MinerLoop<EncodedJob> {
    final byte[] lineBuffer;
    final byte[] replyHead;
    final RequestId id = new RequestId();
    final SubmitFields fields = new SubmitFields();
    final ShareSubmission submission = new ShareSubmission();
    final SubmitScanner scanner;
    final V1RequestParser parser;

    V1Loop(EventLoop eventLoop, ServerContext context) {
        super(eventLoop, context);
        StratumLimits limits = context.limits();
        lineBuffer = new byte[limits.maxLineBytes()];
        replyHead = new byte[V1Replies.HEAD.length + Math.max(limits.maxIdBytes(), Long.BYTES * 3)];
        scanner = new SubmitScanner(limits.maxIdBytes());
        parser = new V1RequestParser(limits.maxIdBytes());
    }
}
