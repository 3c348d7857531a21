package io.otedama.storage.journal;

import io.otedama.error.JournalException;
import io.otedama.internal.Log;
import io.otedama.spi.RecordView;
import io.otedama.spi.ShareRecord;
import java.io.IOException;

/**
 * Commits a batch of journal records with one write and at most one fsync, and rolls it back if either fails. Guarded
 * by the journal's lock unless noted otherwise.
 *
 * <p>Three sequence numbers track its progress. Records up to {@code forced} have been fsynced. Records up to
 * {@code acknowledged} are visible to readers; those among them that are not yet fsynced stay in the batch as its
 * <em>kept</em> frames. Later records, up to {@code lastAppended}, are <em>pending</em>: they exist only in memory
 * until the next flush.
 *
 * <p>A batch with a record that affects money (see {@link #affectsMoney}) is fsynced in every durability mode, together with
 * everything before it.
 */
final class GroupCommit {
    private static final Log LOG = Log.of(GroupCommit.class);

    /**
     * The limit on acknowledged frames that wait in memory for an fsync. Above it, a flush fsyncs immediately in every
     * durability mode.
     */
    private static final int MAX_KEPT_BYTES = FrameBatch.MAX_BYTES / 2;

    private final JournalDisk disk;
    private final Durability durability;
    private final SegmentChain chain;
    private final DurableMark mark;
    private final DiskFailure diskFailure;
    private final FrameBatch batch = new FrameBatch();
    private final ShareRecord share = new ShareRecord();
    private boolean pendingAffectsMoney;
    private long lastAppended;
    private long forced;
    private volatile long acknowledged;

    GroupCommit(JournalDisk disk, Durability durability, JournalRecovery.Recovered recovered, DiskFailure diskFailure) {
        this.disk = disk;
        this.durability = durability;
        this.diskFailure = diskFailure;
        chain = recovered.chain();
        mark = recovered.mark();
        lastAppended = recovered.lastSequence();
        forced = lastAppended;
        acknowledged = lastAppended;
    }

    /** Returns the last acknowledged sequence. Thread-safe. */
    long acknowledged() {
        return acknowledged;
    }

    /** Implements {@code ShareJournal.append}. The caller has already validated the record's length. */
    long append(RecordView record) {
        if (chain.writer() == null) {
            resume();
        }
        if (!batch.add(record, lastAppended + 1)) {
            throw new JournalException("a batch holds at most " + FrameBatch.MAX_BYTES + " bytes; flush first");
        }
        pendingAffectsMoney |= affectsMoney(record);
        return ++lastAppended;
    }

    /**
     * Implements {@code ShareJournal.flush}.
     *
     * @param retained the first sequence that the retention policy must not delete
     */
    void flush(long retained) {
        if (!batch.hasPending()) {
            return;
        }
        try {
            SegmentWriter writer = writableSegment(retained);
            writer.write(batch.pending(writer.format(), forced));
            if (mustForce()) {
                writer.force();
                forced = lastAppended;
            }
        } catch (IOException e) {
            throw rollBack(e);
        }
        if (forced < lastAppended) {
            batch.keepPending();
        } else {
            batch.clear();
        }
        pendingAffectsMoney = false;
        acknowledge();
    }

    private boolean mustForce() {
        return pendingAffectsMoney || durability instanceof Durability.EveryBatch || batch.keptBytes() > MAX_KEPT_BYTES;
    }

    private SegmentWriter writableSegment(long retained) throws IOException {
        if (chain.writer() == null && diskFailure.canRetry()) {
            startVoidingSegment();
        }
        SegmentWriter writer = chain.writer();
        if (writer == null) {
            throw new IOException("there is no segment to write to");
        }
        boolean isOlderVersion = writer.segment().version() != FrameFormat.CURRENT_VERSION;
        return isOlderVersion || writer.isFullFor(batch.pendingBytes()) ? rollSegment(writer, retained) : writer;
    }

    private SegmentWriter rollSegment(SegmentWriter full, long retained) throws IOException {
        if (forced < acknowledged) {
            full.force();
            forced = acknowledged;
            batch.releaseKept();
        }
        chain.closeSegment();
        boolean isEmpty = full.segment().first() == acknowledged + 1; // The new segment replaces an empty one.
        SegmentWriter next =
                chain.startSegment(acknowledged + 1, isEmpty ? full.segment().voidFrom() : 0, batch, forced);
        chain.applyRetention(retained);
        return next;
    }

    private void acknowledge() {
        acknowledged = lastAppended;
        mark.write(acknowledged, forced, chain.catalog().last().salt());
    }

    /**
     * Rolls back the pending batch, records the rollback on disk for later readers if possible, and returns the
     * exception to throw.
     */
    private JournalException rollBack(IOException cause) {
        long count = lastAppended - acknowledged;
        batch.dropPending();
        pendingAffectsMoney = false;
        lastAppended = acknowledged;
        if (chain.writer() != null) {
            closeFailedSegment(cause);
        } else if (diskFailure.message() == null) {
            diskFailure.recordFailure(cause);
        }
        String failure = diskFailure.message();
        return new JournalException(
                count + " records were not written: " + cause.getMessage() + (failure == null ? "" : "; " + failure),
                cause);
    }

    private void closeFailedSegment(IOException cause) {
        LOG.error(
                "Journal segment {} was closed after a failed write or fsync: {}",
                disk.describe(chain.catalog().last().name()),
                cause.getMessage());
        chain.closeSegment();
        startVoidingSegment();
    }

    private void resume() {
        if (diskFailure.canRetry()) {
            startVoidingSegment();
        }
        String failure = diskFailure.message();
        if (failure != null) {
            throw new JournalException(failure);
        }
    }

    /**
     * Starts the segment that follows a failure. It rewrites the acknowledged records that were not yet fsynced and
     * voids all later ones.
     */
    private void startVoidingSegment() {
        long first = forced + 1;
        try {
            chain.startSegment(first, first, batch, forced);
        } catch (IOException e) {
            diskFailure.recordFailure(e);
            return;
        }
        forced = acknowledged;
        batch.releaseKept();
        diskFailure.clear();
        mark.write(acknowledged, forced, chain.catalog().last().salt());
    }

    /** Fsyncs the acknowledged records that are not yet durable or, after a failure, retries starting a new segment. */
    void forceAcknowledged() {
        SegmentWriter writer = chain.writer();
        if (writer == null) {
            if (diskFailure.canRetry()) {
                startVoidingSegment();
            }
        } else if (forced < acknowledged) {
            try {
                writer.force();
            } catch (IOException e) {
                closeFailedSegment(e);
                return;
            }
            forced = acknowledged;
            batch.releaseKept();
            mark.write(acknowledged, forced, writer.segment().salt());
        }
    }

    /** Returns whether all acknowledged records would survive a power loss. */
    boolean isForced() {
        return forced >= acknowledged;
    }

    /**
     * Drops the unflushed records, fsyncs the acknowledged ones and marks a clean shutdown. Does not close any file.
     *
     * @throws JournalException if acknowledged records could not be fsynced
     */
    void finish() {
        batch.dropPending();
        lastAppended = acknowledged;
        SegmentWriter writer = chain.writer();
        if (writer == null) {
            startVoidingSegment();
        } else if (forced < acknowledged) {
            try {
                writer.force();
                forced = acknowledged;
            } catch (IOException e) {
                closeFailedSegment(e);
            }
        }
        if (forced < acknowledged) {
            throw new JournalException("records " + (forced + 1) + " to " + acknowledged + " of journal "
                    + disk.describe("") + " were acknowledged, but their fsync failed");
        }
        SegmentWriter last = chain.writer();
        if (last != null) {
            markCleanShutdown(last);
        }
    }

    private void markCleanShutdown(SegmentWriter writer) {
        try {
            writer.write(writer.format().closeMarker(acknowledged));
            writer.force();
        } catch (IOException e) {
            LOG.warn("Could not mark the journal's clean shutdown; no records are lost: {}", e.getMessage());
        }
        mark.write(acknowledged, forced, writer.segment().salt());
    }

    /**
     * Returns whether a record affects money. Such a record has immediate external effects, such as a transaction or a
     * coinbase, so it must not be lost. The most recent records of other types may be lost in a power loss if the
     * operator chose a weaker durability mode.
     */
    private boolean affectsMoney(RecordView record) {
        return switch (record.type()) {
            case SHARE -> ((ShareRecord) share.wrap(record)).isBlock();
            case WORKER, JOB, BEST_SHARE -> false;
            default -> true;
        };
    }
}
