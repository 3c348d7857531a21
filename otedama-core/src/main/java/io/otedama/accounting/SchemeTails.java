package io.otedama.accounting;

import io.otedama.payout.SchemeContext;
import io.otedama.payout.ShareTail;
import io.otedama.spi.JournalSource;
import java.util.ArrayList;
import java.util.List;

/**
 * The {@link SchemeContext} of one scheme instance. It owns the journal readers with which the scheme re-reads old
 * shares. A scheme may still open such readers after another scheme has replaced it. Not thread-safe.
 */
final class SchemeTails implements SchemeContext {
    private final Source source;
    private final int feeBasisPoints;
    private final List<JournalTail> tails = new ArrayList<>();
    private long lastOwnShare = Long.MAX_VALUE;

    /**
     * What the journal readers of all payout schemes share.
     *
     * @param owners resolves a share's account when the share is consumed, never when it is prefetched
     * @param pauses the journal ranges whose shares are skipped
     */
    record Source(JournalSource journal, ShareOwners owners, PayoutPauses pauses, TailReader reader) {}

    SchemeTails(Source source, int feeBasisPoints) {
        this.source = source;
        this.feeBasisPoints = feeBasisPoints;
    }

    @Override
    public ShareTail openTail() {
        JournalTail tail = new JournalTail(source, () -> lastOwnShare);
        tails.add(tail);
        return tail;
    }

    @Override
    public int feeBasisPoints() {
        return feeBasisPoints;
    }

    @Override
    public boolean isMergeMined() {
        return !source.journal().isPoolPaid();
    }

    /** Makes the tails report shares after this sequence as {@linkplain ReplacedScheme#asLater later shares}. */
    void setLastOwnShare(long sequence) {
        lastOwnShare = sequence;
    }

    void onLostWork(long afterSequence, int blocks) {
        tails.forEach(tail -> tail.onLostWork(afterSequence, blocks));
    }

    void close() {
        tails.forEach(JournalTail::close);
    }
}
