package io.otedama.accounting;

import io.otedama.error.JournalException;
import io.otedama.payout.CreditedShare;
import io.otedama.payout.LostWorkListener;
import io.otedama.payout.ShareTail;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Re-reads credited shares from the journal as they leave a payout window, using batches that a {@link TailReader} has
 * prefetched when there are any. It opens the journal on first use. Used only on the ledger's thread.
 */
final class JournalTail implements ShareTail, LostWorkListener.Source, AutoCloseable {
    private static final long FIRST_SEQUENCE = 1;

    /**
     * The number of shares consumed between wake-ups of the prefetch thread. A wake-up costs more than many shares, and
     * far more than this many are prefetched.
     */
    private static final int WAKE_STEP = ShareBatch.CAPACITY;

    private final SchemeTails.Source source;
    private final LongSupplier lastOwnShare;
    private final CreditedShare share;
    private final CreditedShare laterShare = new CreditedShare();
    private ShareBatch batch = new ShareBatch();
    private long from = FIRST_SEQUENCE;
    private int sharesSinceWake;
    private int firstPause;

    private @Nullable ReadAhead readAhead;
    private LostWorkListener window = (afterSequence, blocks) -> {};

    /**
     * @param lastOwnShare shares after this sequence are reported as {@linkplain ReplacedScheme#asLater later shares}
     */
    JournalTail(SchemeTails.Source source, LongSupplier lastOwnShare) {
        this.source = source;
        this.lastOwnShare = lastOwnShare;
        this.share = new CreditedShare(source.owners()::keptName);
        this.firstPause = source.pauses().firstRetained();
    }

    @Override
    public void seek(long sequence) {
        firstPause = source.pauses().firstRetained();
        moveTo(sequence);
    }

    @Override
    public void reportLostWorkTo(LostWorkListener listener) {
        window = listener;
    }

    void onLostWork(long afterSequence, int blocks) {
        window.onLostWork(afterSequence, blocks);
    }

    private void moveTo(long sequence) {
        close();
        from = sequence;
        open();
    }

    private ReadAhead open() {
        ReadAhead opened = new ReadAhead(source.journal(), from);
        readAhead = opened;
        source.reader().add(opened);
        return opened;
    }

    @Override
    public CreditedShare next() {
        if (batch.isEmpty()) {
            refill();
        }
        batch.take(share, source.owners());
        long afterPause = source.pauses().endOfPause(share.sequence(), firstPause);
        if (afterPause != 0) {
            moveTo(afterPause);
            return next();
        }
        return share.sequence() <= lastOwnShare.getAsLong() ? share : ReplacedScheme.asLater(share, laterShare);
    }

    private void refill() {
        ReadAhead current = readAhead;
        batch = (current == null ? open() : current).exchange(batch);
        if (batch.isEmpty()) {
            throw new JournalException(
                    "the journal ends before the oldest share of the payout window; reading started at" + " record "
                            + from);
        }
        sharesSinceWake += batch.size();
        if (sharesSinceWake >= WAKE_STEP) {
            sharesSinceWake = 0;
            source.reader().wake();
        }
    }

    @Override
    public void close() {
        batch.clear();
        if (readAhead != null) {
            source.reader().remove(readAhead);
            readAhead = null;
        }
    }
}
