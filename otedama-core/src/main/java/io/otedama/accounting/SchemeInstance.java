package io.otedama.accounting;

import io.otedama.payout.PayoutBook;
import io.otedama.payout.PayoutSchemes;
import io.otedama.payout.PayoutTerms;
import io.otedama.payout.SchemeContext;
import io.otedama.payout.SchemeParameters;
import io.otedama.payout.ShareTail;
import io.otedama.spi.JournalSource;

/** A scheme with its terms, its book, and what that reads the journal with. */
record SchemeInstance(PayoutTerms terms, PayoutBook book, BookTails tails) {
    void close() {
        tails.close();
    }

    /** Opens schemes with empty books. */
    record Opener(JournalSource journal, ShareOwners owners, PayoutPauses pauses, TailReader reader) {
        /**
         * @param taken basis points of every block that the pool takes
         */
        SchemeInstance open(PayoutTerms terms, int taken) {
            BookTails tails = new BookTails(journal, owners, pauses, reader);
            SchemeContext context = new SchemeContext() {
                @Override
                public ShareTail openTail() {
                    return tails.open();
                }

                @Override
                public int feeBasisPoints() {
                    return taken;
                }
            };
            PayoutBook book = PayoutSchemes.byName(terms.scheme())
                    .open(new SchemeParameters(terms.scheme(), terms.parameters()), context);
            return new SchemeInstance(terms, book, tails);
        }
    }
}
