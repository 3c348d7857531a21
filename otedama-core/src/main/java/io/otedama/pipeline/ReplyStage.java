package io.otedama.pipeline;

import io.otedama.chain.ShareTarget;
import io.otedama.session.MinerSession;
import io.otedama.session.ReplyQueue;
import io.otedama.spi.PoolClock;
import java.util.ArrayList;
import java.util.List;

/**
 * The pipeline stage that queues share responses and completes record futures. It wakes each event loop once per batch.
 */
final class ReplyStage implements Stage {
    private final List<ReplyQueue> queuesToWake = new ArrayList<>();

    private final PipelineMetrics metrics;
    private final PoolClock clock;

    /** When the batch's first journaled share became durable; 0 if there is none. That share waits longest. */
    private long oldestJournaledNs;

    ReplyStage(PipelineMetrics metrics, PoolClock clock) {
        this.metrics = metrics;
        this.clock = clock;
    }

    @Override
    public void onEvent(ShareEvent event) {
        if (event.kind == ShareEvent.Kind.SHARE) {
            reply(event);
        } else if (event.recorded != null) {
            event.recorded.complete(event.journalSequence);
        }
    }

    private void reply(ShareEvent event) {
        ReplyQueue replies = event.replies;
        MinerSession session = event.session;
        ShareTarget target = event.candidate.target;
        if (replies == null || session == null) {
            throw new IllegalStateException("share has no session or reply queue for its response");
        }
        if (oldestJournaledNs == 0) {
            oldestJournaledNs = event.journaledNs;
        }
        replies.offer(session, event.token, event.verdict, target, ProofHashes.fraction(event.candidate));
        if (!queuesToWake.contains(replies)) {
            queuesToWake.add(replies);
        }
    }

    @Override
    public void onBatchEnd() {
        for (int i = 0; i < queuesToWake.size(); i++) {
            queuesToWake.get(i).endOfBatch();
        }
        queuesToWake.clear();
        if (oldestJournaledNs != 0) {
            metrics.replyLatency.record(clock.nanoTime() - oldestJournaledNs);
            oldestJournaledNs = 0;
        }
    }
}
