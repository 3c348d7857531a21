package io.otedama.accounting;

import io.otedama.error.JournalException;
import io.otedama.payout.CreditedShare;
import io.otedama.payout.ShareTail;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Re-reads credited shares from the journal as they leave a payout window, using batches that a {@link TailReader} has
 * prefetched when there are any. It opens the journal on first use. Used only on the ledger's thread.
 */
final class JournalTail implements ShareTail, AutoCloseable {
    private static final long BEGIN = 1;

    /**
     * The number of shares consumed between wake-ups of the prefetch thread. A wake-up costs more than many shares, and
     * far more than this many are prefetched.
     */
    private static final int WAKE_STEP = ShareBatch.CAPACITY;

    private final SchemeTails.Source source;
    private final LongSupplier toldApartUntil;
    private final CreditedShare share;
    private final CreditedShare later = new CreditedShare();
    private ShareBatch batch = new ShareBatch();
    private long from = BEGIN;
    private int sinceWake;
    private int firstPause;

    private @Nullable ReadAhead ahead;

    /**
     * @param toldApartUntil shares after this sequence are reported as {@linkplain ReplacedScheme#asLater later shares}
     */
    JournalTail(SchemeTails.Source source, LongSupplier toldApartUntil) {
        this.source = source;
        this.toldApartUntil = toldApartUntil;
        this.share = new CreditedShare(source.owners()::name);
        this.firstPause = source.pauses().kept();
    }

    @Override
    public void seek(long sequence) {
        firstPause = source.pauses().kept();
        moveTo(sequence);
    }

    private void moveTo(long sequence) {
        close();
        from = sequence;
        open();
    }

    private ReadAhead open() {
        ReadAhead opened = new ReadAhead(source.journal(), from);
        ahead = opened;
        source.reader().add(opened);
        return opened;
    }

    @Override
    public CreditedShare next() {
        if (batch.isEmpty()) {
            refill();
        }
        batch.take(share, source.owners());
        long behind = source.pauses().after(share.sequence(), firstPause);
        if (behind != 0) {
            moveTo(behind);
            return next();
        }
        return share.sequence() <= toldApartUntil.getAsLong() ? share : ReplacedScheme.asLater(share, later);
    }

    private void refill() {
        ReadAhead open = ahead;
        batch = (open == null ? open() : open).exchange(batch);
        if (batch.isEmpty()) {
            throw new JournalException(
                    "the journal ends before the oldest share of the payout window; reading started at" + " record "
                            + from);
        }
        sinceWake += batch.size();
        if (sinceWake >= WAKE_STEP) {
            sinceWake = 0;
            source.reader().wake();
        }
    }

    @Override
    public void close() {
        batch.clear();
        if (ahead != null) {
            source.reader().remove(ahead);
            ahead = null;
        }
    }
}
