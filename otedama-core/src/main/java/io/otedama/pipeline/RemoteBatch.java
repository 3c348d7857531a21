package io.otedama.pipeline;

import io.otedama.annotation.Internal;
import io.otedama.session.Worker;
import io.otedama.spi.RecordView;
import io.otedama.spi.RegionBatchRecord;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The journal records for some shares of a regional server. They take one slot of the ring buffer, so no other record
 * comes between them. If the journal fails, a prefix of them may be durable. Owned by one thread at a time.
 */
@Internal
public final class RemoteBatch {
    private final String server;

    /** In journal order. */
    final List<Item> items = new ArrayList<>();

    /** The number of items, from the first, that the journal has. */
    int journaled;

    /** @param worker the worker whom a share or best share belongs to; null for other records */
    record Item(RecordView record, @Nullable Worker worker) {}

    public RemoteBatch(String server) {
        this.server = server;
    }

    public void add(RegionBatchRecord record) {
        items.add(new Item(record, null));
    }

    /** Adds a share or best share. If the worker is new, the caller keeps its reference until the batch is done. */
    public void add(RecordView record, Worker worker) {
        items.add(new Item(record, worker));
    }

    String server() {
        return server;
    }

    /** Returns the items that the journal has. */
    List<Item> journaledItems() {
        return items.subList(0, journaled);
    }

    /** Forgets the items that the journal has rolled back, and returns whether there were any. */
    boolean rollBack(long durableSequence) {
        int appended = journaled;
        while (journaled > 0 && items.get(journaled - 1).record.sequence() > durableSequence) {
            journaled--;
        }
        return journaled < appended;
    }
}
