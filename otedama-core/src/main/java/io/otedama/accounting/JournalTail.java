package io.otedama.accounting;

import io.otedama.error.JournalException;
import io.otedama.payout.CreditedShare;
import io.otedama.payout.ShareTail;
import io.otedama.spi.JournalSource;
import org.jspecify.annotations.Nullable;

/**
 * Reads credited shares from the journal again, from batches that a {@link TailReader} has filled ahead of time where there is
 * one. One thread: that of the books. Opens the journal when it is first needed.
 */
final class JournalTail implements ShareTail, AutoCloseable {
    private static final long BEGIN = 1;

    /** Shares after which the reader is woken: waking costs more than many shares, and it has far more than these ready. */
    private static final int WAKE_STEP = ShareBatch.CAPACITY;

    private final JournalSource journal;
    private final ShareOwners owners;
    private final PayoutPauses pauses;
    private final TailReader reader;
    private final CreditedShare share;
    private final LaterShare later = new LaterShare();
    private ShareBatch batch = new ShareBatch();
    private long from = BEGIN;
    private int sinceWake;
    private int firstPause;
    private long toldApartUntil = Long.MAX_VALUE;

    private @Nullable ReadAhead ahead;

    /**
     * @param owners asked when a share is taken, never ahead of time
     * @param pauses whose shares are passed over
     */
    JournalTail(JournalSource journal, ShareOwners owners, PayoutPauses pauses, TailReader reader) {
        this.journal = journal;
        this.owners = owners;
        this.share = new CreditedShare(owners::name);
        this.pauses = pauses;
        this.firstPause = pauses.kept();
        this.reader = reader;
    }

    /** Shares behind that sequence are {@link LaterShare}s. */
    void tellApartUntil(long sequence) {
        toldApartUntil = sequence;
    }

    @Override
    public void seek(long sequence) {
        firstPause = pauses.kept();
        moveTo(sequence);
    }

    private void moveTo(long sequence) {
        close();
        from = sequence;
        open();
    }

    private ReadAhead open() {
        ReadAhead opened = new ReadAhead(journal, from);
        ahead = opened;
        reader.add(opened);
        return opened;
    }

    @Override
    public CreditedShare next() {
        if (batch.isEmpty()) {
            refill();
        }
        batch.take(share, owners);
        long behind = pauses.after(share.sequence(), firstPause);
        if (behind != 0) {
            moveTo(behind);
            return next();
        }
        return share.sequence() <= toldApartUntil ? share : later.of(share);
    }

    private void refill() {
        ReadAhead open = ahead;
        batch = (open == null ? open() : open).exchange(batch);
        if (batch.isEmpty()) {
            throw new JournalException("the journal ends before the share at the window's tail, from record " + from);
        }
        sinceWake += batch.size();
        if (sinceWake >= WAKE_STEP) {
            sinceWake = 0;
            reader.wake();
        }
    }

    @Override
    public void close() {
        batch.clear();
        if (ahead != null) {
            reader.remove(ahead);
            ahead = null;
        }
    }
}
