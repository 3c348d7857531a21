package io.otedama.accounting;

import io.otedama.payout.PayoutBook;
import io.otedama.payout.PayoutSchemes;
import io.otedama.payout.PayoutTerms;
import io.otedama.payout.SchemeParameters;

/**
 * A payout scheme that is in use: its parameters, its state, and the journal readers that it uses.
 */
record SchemeInstance(PayoutTerms terms, PayoutBook book, SchemeTails tails) {
    /**
     * Opens a scheme with an empty state.
     *
     * @param deductedBasisPoints the basis points that the pool deducts from every block
     */
    static SchemeInstance open(PayoutTerms terms, int deductedBasisPoints, SchemeTails.Source source) {
        SchemeTails tails = new SchemeTails(source, deductedBasisPoints);
        SchemeParameters parameters = new SchemeParameters(terms.scheme(), terms.parameters());
        return new SchemeInstance(terms, PayoutSchemes.byName(terms.scheme()).open(parameters, tails), tails);
    }

    void close() {
        tails.close();
    }
}
