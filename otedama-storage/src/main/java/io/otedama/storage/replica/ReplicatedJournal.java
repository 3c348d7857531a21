package io.otedama.storage.replica;

import static io.otedama.operation.Operation.REPLICA_STATUS;

import io.otedama.annotation.Internal;
import io.otedama.error.JournalException;
import io.otedama.health.HealthCode;
import io.otedama.internal.JournalEndedException;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.RecordView;
import io.otedama.spi.ShareJournal;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * The {@link ShareJournal} of a pool while its node is the Raft leader. A flush returns once a quorum has the batch on
 * disk and this node has applied it to its journal.
 *
 * <p>After a failed flush it is unknown whether the next leader has the batch. The journal then rejects all further
 * records, {@link #ended} completes, and the pool must close. Unacknowledged records may still appear in the next
 * leader's journal.
 */
@Internal
public final class ReplicatedJournal implements ShareJournal {
    /** The maximum number of Raft entries per batch, whose records are buffered in memory. */
    private static final int MAX_ENTRIES = 64;

    private final ShareJournal local;
    private final Committer committer;
    private final long leadership;
    private final int bootFormat;
    private final List<ByteBuffer> fullEntries = new ArrayList<>();
    private final CompletableFuture<String> ended = new CompletableFuture<>();
    private ByteBuffer entry;
    private long appended;
    private volatile long durable;
    private volatile long archiveBeforeSequence;
    private volatile Function<String, CompletableFuture<?>> noteHandler =
            note -> CompletableFuture.failedFuture(new JournalException("the pool has not started"));

    /** Commits an entry through Raft. */
    interface Committer {
        /**
         * Returns once a quorum has the entry on disk and this node has applied it.
         *
         * @throws JournalException if the commit failed or its outcome is unknown
         */
        void commit(ByteBuffer entry);
    }

    /**
     * Starts a new leadership, after which earlier ones can no longer write.
     *
     * @param local this node's journal, which contains all previously committed records
     * @param leadership a unique ID for this leadership
     * @param bootFormat the newest BOOT record format that all nodes can read
     * @throws JournalException if this node is not the leader
     */
    ReplicatedJournal(ShareJournal local, Committer committer, long leadership, int bootFormat) {
        this.local = local;
        this.committer = committer;
        this.leadership = leadership;
        this.bootFormat = bootFormat;
        committer.commit(BatchEntry.start(leadership, 0, 0).flip());
        this.durable = local.durableSequence();
        this.appended = durable;
        this.entry = BatchEntry.start(leadership, appended + 1, archiveBeforeSequence);
    }

    /** Returns a future that completes with the reason as soon as the pool that uses this journal must close. */
    public CompletableFuture<String> ended() {
        return ended.copy();
    }

    /**
     * Registers the handler for notes that other nodes have left for this pool through {@link Replica#leaveNotes}.
     * Until one is registered, they keep resending them.
     *
     * @param reader returns a future that completes when the note is in the journal; it may receive the same note more
     *     than once
     */
    public void onNote(Function<String, CompletableFuture<?>> reader) {
        noteHandler = reader;
    }

    CompletableFuture<?> readNote(String text) {
        return noteHandler.apply(text);
    }

    void end(String reason) {
        ended.complete(reason);
    }

    @Override
    public long restoredSequence() {
        return local.restoredSequence();
    }

    @Override
    public long append(RecordView record) {
        requireLeadership();
        record.requireLength();
        long sequence = appended + 1;
        if (!BatchEntry.add(entry, record, sequence)) {
            if (fullEntries.size() + 1 == MAX_ENTRIES) {
                throw new JournalException("a batch holds at most " + MAX_ENTRIES + " MB; flush first");
            }
            fullEntries.add(entry.flip());
            entry = BatchEntry.start(leadership, sequence, archiveBeforeSequence);
            BatchEntry.add(entry, record, sequence);
        }
        appended = sequence;
        return sequence;
    }

    private void requireLeadership() {
        if (ended.isDone()) {
            throw new JournalEndedException(notLeaderMessage());
        }
    }

    private String notLeaderMessage() {
        return "this node is no longer the leader: " + ended.join();
    }

    /** Commits the batch as consecutive Raft entries, so that none can be in the journal without the earlier ones. */
    @Override
    public void flush() {
        if (appended == durable) {
            return;
        }
        requireLeadership();
        fullEntries.add(entry.flip());
        try {
            for (ByteBuffer fullEntry : fullEntries) {
                committer.commit(fullEntry);
                durable = local.durableSequence();
            }
        } catch (JournalException e) {
            end("it is unknown whether the other cluster nodes have the last batch: " + e.getMessage());
            throw new JournalEndedException(notLeaderMessage());
        } finally {
            fullEntries.clear();
            appended = durable;
            entry = BatchEntry.start(entry, leadership, durable + 1, archiveBeforeSequence);
        }
    }

    @Override
    public long durableSequence() {
        return durable;
    }

    @Override
    public long firstSequence() {
        return local.firstSequence();
    }

    @Override
    public JournalCursor readFrom(long sequence) {
        return local.readFrom(sequence);
    }

    @Override
    public JournalCursor readWithoutShares(long sequence) {
        return local.readWithoutShares(sequence);
    }

    @Override
    public void retain(long sequence) {
        local.retain(sequence);
    }

    @Override
    public boolean dropsOldRecords() {
        return local.dropsOldRecords();
    }

    /** Passes the sequence on to every node with one of the next batches. */
    @Override
    public void archiveBefore(long sequence) {
        archiveBeforeSequence = sequence;
    }

    @Override
    public int bootFormat() {
        return bootFormat;
    }

    @Override
    public boolean isReplicated() {
        return true;
    }

    @Override
    public void force() {
        local.force();
    }

    @Override
    public ComponentHealth health() {
        return ended.isDone()
                ? ComponentHealth.down("journal", notLeaderMessage())
                        .dueTo(
                                HealthCode.CLUSTER_LEADERSHIP_LOST,
                                "Check with " + REPLICA_STATUS.command()
                                        + " that another node is the leader, and see the log for why this one stepped down.")
                : local.health();
    }

    /** Ends this leadership's writes. The local journal stays open, because the cluster node keeps running. */
    @Override
    public void close() {
        end("the pool is closed");
    }
}
