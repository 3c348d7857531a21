package io.otedama.payout;

import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.payout.PayoutBook.DirectPayment;

/**
 * The book of the built-in schemes that have a window.
 *
 * @param keepsUnfilled whether the reserve has the part of a block for which there are no shares yet
 */
record WindowBook(SlidingWindow window, boolean keepsUnfilled, DirectPayment direct) implements PayoutBook {
    @Override
    public void onShare(CreditedShare share) {
        window.onShare(share);
    }

    @Override
    public void onTerms(JobTerms terms, ReserveAccount reserve) {
        window.onTerms(terms, reserve);
    }

    @Override
    public BlockWeights weigh(int finder) {
        return keepsUnfilled ? window.weights() : window.weigh(finder);
    }

    @Override
    public long firstShare() {
        return window.firstShare();
    }

    @Override
    public long retainFrom() {
        return window.retainFrom();
    }

    @Override
    public void write(StateWriter out) {
        window.write(out);
    }

    @Override
    public void read(StateReader in) {
        window.read(in);
    }
}
