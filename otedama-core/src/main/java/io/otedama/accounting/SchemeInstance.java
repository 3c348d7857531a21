package io.otedama.accounting;

import io.otedama.payout.PayoutBook;
import io.otedama.payout.PayoutSchemes;
import io.otedama.payout.PayoutTerms;
import io.otedama.payout.SchemeParameters;

/** A scheme with its terms, its book, and what that reads the journal with. */
record SchemeInstance(PayoutTerms terms, PayoutBook book, BookTails tails) {
    /**
     * With an empty book.
     *
     * @param taken basis points of every block that the pool takes
     */
    static SchemeInstance open(PayoutTerms terms, int taken, BookTails.Source source) {
        BookTails tails = new BookTails(source, taken);
        SchemeParameters parameters = new SchemeParameters(terms.scheme(), terms.parameters());
        return new SchemeInstance(terms, PayoutSchemes.byName(terms.scheme()).open(parameters, tails), tails);
    }

    void close() {
        tails.close();
    }
}
