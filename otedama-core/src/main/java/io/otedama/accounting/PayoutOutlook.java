package io.otedama.accounting;

import io.otedama.payout.BlockWeights;
import io.otedama.payout.PayoutBook;
import io.otedama.payout.PayoutBook.DirectPayment;
import io.otedama.payout.PayoutTerms;

/** What is ahead: how the next block would be shared, and what other terms would do to shares that are not paid for. One thread. */
public record PayoutOutlook(ActiveSchemes inForce, BlockWeigher weigher) {
    /** So often the scheme can change within the shares that are not paid for yet; with one more change the oldest are lost. */
    public static final int MAX_EARLIER_SCHEMES = ReplacedSchemes.MAX_KEPT;

    /** How a block would be shared now. */
    public BlockWeights forecast() {
        return weigher.forecast();
    }

    /**
     * Whom coinbases can pay themselves. While an earlier scheme has shares to pay for, a finder cannot have the whole block: he is
     * owed his part.
     */
    public DirectPayment direct() {
        PayoutBook book = inForce.book();
        DirectPayment direct = book == null ? DirectPayment.NONE : book.direct();
        return direct == DirectPayment.OWNER && !inForce.replaced().isEmpty() ? DirectPayment.BY_WEIGHT : direct;
    }

    /** What becomes of shares that are not paid for yet when these terms are recorded now. */
    public UnpaidWork unpaidWork(PayoutTerms next) {
        return inForce.unpaidWork(next);
    }

    /** Whether the last terms were recorded in a way that keeps unpaid work; those of older versions were not. */
    public boolean hasModernTerms() {
        return inForce.isModern();
    }

    /** Schemes before the one in force that have shares to pay for; 0 to {@link #MAX_EARLIER_SCHEMES}. */
    public int earlierSchemes() {
        return inForce.replaced().size();
    }

    /** Whether a share counts for a scheme; not while the pool keeps everything. */
    public boolean isCounted(long sequence) {
        return inForce.isCounted(sequence);
    }
}
