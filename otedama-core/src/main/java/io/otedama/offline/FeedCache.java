package io.otedama.offline;

import io.otedama.coin.PastLedger;
import io.otedama.error.JournalException;
import io.otedama.ledger.LedgerPage;
import io.otedama.ledger.LedgerPosition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/** Keeps the most recently used ledger feeds open, because opening one replays part of the journal. Thread-safe. */
public final class FeedCache implements AutoCloseable {
    /** Each open feed holds a copy of its coin's ledger. */
    static final int MAX_FEEDS_PER_COIN = 4;

    /** Oldest first. A request goes to the oldest feed that can serve it, so clients converge on one. */
    private final List<OpenFeed> feeds = new ArrayList<>();

    private long requests;
    private boolean isClosed;

    private static final class OpenFeed {
        private final String chain;
        private final PastLedger source;
        private final FeedWindow window;
        private long lastRequest;

        private OpenFeed(String chain, PastLedger source, FeedWindow window) {
            this.chain = chain;
            this.source = source;
            this.window = window;
        }
    }

    /**
     * Returns the page after a position.
     *
     * @param source the coin's journal and snapshots. A new instance, as after a failover, closes the coin's feeds
     */
    public synchronized LedgerPage read(String chain, PastLedger source, LedgerPosition after, int limit) {
        if (isClosed) {
            throw new JournalException("the ledger feed is closed");
        }
        closeIf(feed -> feed.chain.equals(chain) && !feed.source.equals(source));
        OpenFeed feed = feedsOf(chain).stream()
                .filter(candidate -> candidate.window.contains(after))
                .findFirst()
                .orElseGet(() -> open(chain, source, after));
        feed.lastRequest = ++requests;
        try {
            return feed.window.read(after, limit);
        } finally {
            // Evict only now, so that a request with an unusable position displaces nobody.
            closeIf(candidate -> candidate.window.hasFailed());
            evictLeastRecentlyUsed(chain);
        }
    }

    private OpenFeed open(String chain, PastLedger source, LedgerPosition after) {
        FeedReader reader = new FeedReader(source.journal(), source.snapshots(), after);
        OpenFeed feed = new OpenFeed(chain, source, new FeedWindow(reader));
        feeds.add(feed);
        return feed;
    }

    private void evictLeastRecentlyUsed(String chain) {
        List<OpenFeed> open = feedsOf(chain);
        if (open.size() > MAX_FEEDS_PER_COIN) {
            open.stream()
                    .min(Comparator.comparingLong(feed -> feed.lastRequest))
                    .ifPresent(unused -> closeIf(unused::equals));
        }
    }

    private List<OpenFeed> feedsOf(String chain) {
        return feeds.stream().filter(feed -> feed.chain.equals(chain)).toList();
    }

    private void closeIf(Predicate<OpenFeed> condition) {
        List<OpenFeed> closing = feeds.stream().filter(condition).toList();
        feeds.removeAll(closing);
        closing.forEach(feed -> feed.window.close());
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        closeIf(feed -> true);
    }
}
