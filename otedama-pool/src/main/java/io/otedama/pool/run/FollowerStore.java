package io.otedama.pool.run;

import io.otedama.StoreProjector;
import io.otedama.error.StoreException;
import io.otedama.spi.QueryStore;
import io.otedama.spi.ShareJournal;
import org.jspecify.annotations.Nullable;

/**
 * A follower's own query store, kept current for a fast takeover. After a power loss the store can be ahead of the
 * journal until Raft has replayed its log, and a projector that started before then would needlessly rebuild it.
 * Thread-safe.
 */
final class FollowerStore implements AutoCloseable {
    /** If a node has a leader for this many checks and still lacks the store's last record, that record is not coming. */
    static final int MAX_CHECKS_WITH_LEADER = 30;

    private final ShareJournal journal;
    private final QueryStore store;
    private @Nullable StoreProjector projector;
    private int checksWithLeader;
    private boolean closed;

    /** Takes ownership of the store. */
    FollowerStore(ShareJournal journal, QueryStore store) {
        this.journal = journal;
        this.store = store;
    }

    /** Starts updating the store unless it is still ahead of the journal. Call it once a second. */
    synchronized void startWhenReplayed(boolean hasLeader) {
        if (closed || projector != null) {
            return;
        }
        checksWithLeader = hasLeader ? checksWithLeader + 1 : 0;
        if (checksWithLeader >= MAX_CHECKS_WITH_LEADER || !isAheadOfJournal()) {
            projector = new StoreProjector(journal, store);
            projector.start();
        }
    }

    synchronized boolean isStarted() {
        return projector != null;
    }

    private boolean isAheadOfJournal() {
        try {
            return store.position().sequence() > journal.durableSequence();
        } catch (StoreException e) {
            return false; // The projector reports the failure and retries.
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (projector != null) {
            projector.close();
        }
        store.close();
    }
}
