package com.example.hosting;

import io.otedama.LedgerFeed;
import io.otedama.error.FeedPositionException;
import io.otedama.ledger.LedgerEntry;
import io.otedama.pool.embed.Otedama;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Copies the pool's ledger feed into {@link LedgerEntries}, each entry exactly once. */
@Component
class LedgerMirror {
    private static final Logger LOG = LoggerFactory.getLogger(LedgerMirror.class);
    private static final int ENTRIES_PER_TRANSACTION = 1_000;

    private final Otedama pool;
    private final LedgerEntries entries;

    /** Stays open between runs, because opening a feed replays part of the journal. */
    private @Nullable LedgerFeed feed;

    private boolean isStopped;

    LedgerMirror(Otedama pool, LedgerEntries entries) {
        this.pool = pool;
        this.entries = entries;
    }

    @Scheduled(fixedDelay = 1_000)
    synchronized void catchUp() {
        if (isStopped) {
            return;
        }
        try {
            if (feed == null) {
                feed = pool.ledgerFeed(entries.position());
            }
            copyNewEntries(feed);
        } catch (FeedPositionException e) {
            // The pool was restored from a backup, or has pruned the records after the saved position.
            LOG.warn("Resynchronising the ledger mirror: {}", e.getMessage());
            closeFeed();
            entries.reset();
        } catch (RuntimeException e) {
            // The feed may be ahead of the database now, so the next run reopens it at the saved position.
            closeFeed();
            throw e;
        }
    }

    private void copyNewEntries(LedgerFeed from) {
        List<LedgerEntry> batch = new ArrayList<>();
        for (Optional<LedgerEntry> next = from.poll(); next.isPresent(); next = from.poll()) {
            batch.add(next.get());
            if (batch.size() == ENTRIES_PER_TRANSACTION) {
                entries.append(batch, from.position());
                batch.clear();
            }
        }
        // Shares advance the position even without entries. Saving it keeps it ahead of journal pruning.
        entries.append(batch, from.position());
    }

    /** Spring publishes this event before it stops the pool, which the feed must not outlive. */
    @EventListener(ContextClosedEvent.class)
    synchronized void stop() {
        isStopped = true;
        closeFeed();
    }

    private void closeFeed() {
        if (feed != null) {
            feed.close();
            feed = null;
        }
    }
}
