package io.otedama.storage.replica;

import io.otedama.error.JournalException;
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
 * The journal of a pool as long as its machine leads. A flush returns when a majority of the members has the batch on disk, and this one
 * in its journal.
 *
 * <p>When a flush fails, nobody knows whether the next leader has the batch: this journal takes nothing more, {@link #ended} tells it,
 * and the pool has to close. What it did not acknowledge may be in the journal of the next one.
 */
public final class ReplicatedJournal implements ShareJournal {
    /** Entries that a batch may have; their records wait in memory. */
    private static final int MAX_ENTRIES = 64;

    private final ShareJournal local;
    private final Members members;
    private final long leadership;
    private final int bootFormat;
    private final List<ByteBuffer> full = new ArrayList<>();
    private final CompletableFuture<String> ended = new CompletableFuture<>();
    private ByteBuffer entry;
    private long appended;
    private volatile long durable;
    private volatile long archive;
    private volatile Function<String, CompletableFuture<?>> notes =
            note -> CompletableFuture.failedFuture(new JournalException("the pool has not started"));

    /** Makes the members agree on an entry. */
    interface Members {
        /**
         * Returns when a majority has it on disk and this member has applied it.
         *
         * @throws JournalException when that is not certain
         */
        void agree(ByteBuffer entry);
    }

    /**
     * Begins a leadership: older ones write nothing from here on.
     *
     * @param local journal of this machine, which has everything that was agreed on before
     * @param leadership another number than any other
     * @param bootFormat the newest that all members read
     * @throws JournalException when this machine does not lead
     */
    ReplicatedJournal(ShareJournal local, Members members, long leadership, int bootFormat) {
        this.local = local;
        this.members = members;
        this.leadership = leadership;
        this.bootFormat = bootFormat;
        members.agree(BatchEntry.begin(leadership, 0, 0).flip());
        this.durable = local.durableSequence();
        this.appended = durable;
        this.entry = BatchEntry.begin(leadership, appended + 1, archive);
    }

    /** Completes, with the reason, as soon as the pool of this journal has to close. */
    public CompletableFuture<String> ended() {
        return ended.copy();
    }

    /**
     * Who reads what other machines have left for this pool by {@link Replica#leaveNotes}; until then they ask again.
     *
     * @param reader returns what completes when the journal has it; may get the same note again
     */
    public void onNote(Function<String, CompletableFuture<?>> reader) {
        notes = reader;
    }

    CompletableFuture<?> readNote(String text) {
        return notes.apply(text);
    }

    void end(String why) {
        ended.complete(why);
    }

    @Override
    public long append(RecordView record) {
        requireLeadership();
        record.requireLength();
        long sequence = appended + 1;
        if (!BatchEntry.add(entry, record, sequence)) {
            if (full.size() + 1 == MAX_ENTRIES) {
                throw new JournalException("a batch holds at most " + MAX_ENTRIES + " MB; flush first");
            }
            full.add(entry.flip());
            entry = BatchEntry.begin(leadership, sequence, archive);
            BatchEntry.add(entry, record, sequence);
        }
        appended = sequence;
        return sequence;
    }

    private void requireLeadership() {
        if (ended.isDone()) {
            throw new JournalEndedException(noLonger());
        }
    }

    private String noLonger() {
        return "this machine no longer leads: " + ended.join();
    }

    /** One entry after the other: none can be in the journal without those before it. */
    @Override
    public void flush() {
        if (appended == durable) {
            return;
        }
        requireLeadership();
        full.add(entry.flip());
        try {
            for (ByteBuffer one : full) {
                members.agree(one);
                durable = local.durableSequence();
            }
        } catch (JournalException e) {
            end("nobody knows whether the other members have the last batch: " + e.getMessage());
            throw new JournalEndedException(noLonger());
        } finally {
            full.clear();
            appended = durable;
            entry = BatchEntry.begin(entry, leadership, durable + 1, archive);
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

    /** Each member is told with one of the next batches. */
    @Override
    public void archiveBefore(long sequence) {
        archive = sequence;
    }

    @Override
    public int bootFormat() {
        return bootFormat;
    }

    @Override
    public void force() {
        local.force();
    }

    @Override
    public ComponentHealth health() {
        return ended.isDone()
                ? ComponentHealth.down("journal", noLonger())
                        .because(
                                "this machine no longer leads",
                                "See with 'replica status' that another one leads, and in the log why this one has stopped.")
                : local.health();
    }

    /** The journal of the machine stays open: its member goes on. */
    @Override
    public void close() {
        end("the pool is closed");
    }
}
