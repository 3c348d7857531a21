package io.otedama.pipeline;

import io.otedama.chain.ShareTarget;
import io.otedama.internal.LittleEndian;
import io.otedama.job.Job;
import io.otedama.job.UpstreamWork;
import io.otedama.session.MinerSession;
import io.otedama.session.ReplyQueue;
import io.otedama.session.Worker;
import io.otedama.share.ShareCandidate;
import io.otedama.share.ShareVerdict;
import io.otedama.spi.RecordView;
import io.otedama.spi.ShareRecord;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A preallocated, reusable ring buffer slot. It carries a share, a journal record or a ledger query.
 *
 * <p>There are four kinds of event:
 *
 * <ul>
 *   <li>{@code SHARE} holds a share candidate with its session, worker and response token. It is given a verdict,
 *       journaled as a share record, and its response is queued.
 *   <li>{@code RECORD} holds a complete journal record (job, split, block status, payment, configuration or boot). Its
 *       future is completed with the record's sequence number.
 *   <li>{@code REMOTE} holds a batch of shares that a regional server has already accepted. Its future is completed
 *       when all of them are durable.
 *   <li>{@code QUERY} holds a task that reads the ledger between two records. Its future is completed with the result.
 * </ul>
 */
final class ShareEvent {
    enum Kind {
        NONE,
        SHARE,
        RECORD,
        REMOTE,
        QUERY
    }

    Kind kind = Kind.NONE;

    // Fields of a SHARE event.
    final ShareCandidate candidate = new ShareCandidate();
    final ByteBuffer shareBytes = LittleEndian.bytes(ShareRecord.BYTES);
    final ShareRecord shareRecord = new ShareRecord();

    @Nullable
    MinerSession session;

    @Nullable
    Worker worker;

    @Nullable
    ReplyQueue replies;

    ShareVerdict verdict = ShareVerdict.PENDING;
    long token;
    long receivedNs;

    /** When the share's record became durable; 0 if it has none. */
    long journaledNs;

    boolean needsValidation;

    /**
     * The records journaled directly before the event's own, such as retried records and the registration of a new
     * worker. Usually empty.
     */
    final List<RecordView> preceding = new ArrayList<>(0);

    // Fields of a RECORD event.
    @Nullable
    RecordView record;

    @Nullable
    Job job;

    @Nullable
    CompletableFuture<Long> recorded;

    /** The cost of the shares ahead of this record, as the {@link io.otedama.payout.ReserveBudget} counts it. */
    @Nullable
    BigInteger admittedBefore;

    // The field of a REMOTE event, which also uses recorded.
    @Nullable
    RemoteBatch remote;

    // Fields of a QUERY event.
    @Nullable
    Runnable query;

    @Nullable
    CompletableFuture<?> queryResult;

    /** The journal sequence of the event's record; 0 if none was written. */
    long journalSequence;

    /**
     * Fills the slot with a share's references. Unchanged references are not written again, because each write to an
     * old-generation object adds work for the garbage collector.
     */
    void fill(MinerSession session, @Nullable Worker worker, ReplyQueue replies, boolean validate) {
        ShareVerdict initialVerdict = validate ? ShareVerdict.PENDING : ShareVerdict.ACCEPTED;
        if (kind != Kind.SHARE) {
            kind = Kind.SHARE;
        }
        if (verdict != initialVerdict) {
            verdict = initialVerdict;
        }
        if (this.replies != replies) {
            this.replies = replies;
        }
        this.session = session;
        this.worker = worker;
        needsValidation = validate;
    }

    /** Encodes the share record, except for its sequence. */
    void encodeShare(long epochMillis, Job solvedJob, Worker creditedWorker, ShareTarget target) {
        UpstreamWork upstream = solvedJob.upstream();
        int ownFlags = candidate.isBlock ? ShareRecord.FLAG_BLOCK : 0;
        int flags = upstream == null ? ownFlags : ShareRecord.upstreamFlags(upstream.earningsSlot(), candidate.isBlock);
        shareRecord.encode(
                shareBytes,
                epochMillis,
                solvedJob.number(),
                creditedWorker.id(),
                flags,
                candidate.headerHash,
                solvedJob.credit(target),
                solvedJob.bits());
    }

    /** Fails the futures of a slot that will never be processed. */
    void abandon(RuntimeException cause) {
        if (recorded != null) {
            recorded.completeExceptionally(cause);
        }
        if (queryResult != null) {
            queryResult.completeExceptionally(cause);
        }
    }

    /**
     * Drops the slot's references so that they can be garbage-collected, except those to objects that live as long as
     * the pool.
     */
    void clear() {
        candidate.clear();
        session = null;
        worker = null;
        preceding.clear();
        record = null;
        job = null;
        admittedBefore = null;
        recorded = null;
        remote = null;
        query = null;
        queryResult = null;
        journalSequence = 0;
        journaledNs = 0;
    }
}
