package io.otedama.accounting;

import io.otedama.payout.PayoutBook;
import io.otedama.payout.PayoutSchemes;
import io.otedama.payout.PayoutTerms;
import io.otedama.payout.SchemeContext;
import io.otedama.payout.SchemeParameters;
import io.otedama.payout.ShareTail;
import io.otedama.spi.JournalSource;
import java.util.ArrayList;
import java.util.List;

/** A scheme with its terms, its book, and what that reads the journal with. */
record SchemeInstance(PayoutTerms terms, PayoutBook book, List<JournalTail> tails) {
    void close() {
        tails.forEach(JournalTail::close);
    }

    /** Opens schemes with empty books. */
    record Opener(JournalSource journal, ShareOwners owners, PayoutPauses pauses, TailReader reader) {
        /**
         * @param taken basis points of every block that the pool takes
         */
        SchemeInstance open(PayoutTerms terms, int taken) {
            List<JournalTail> tails = new ArrayList<>();
            SchemeContext context = new SchemeContext() {
                @Override
                public ShareTail openTail() {
                    JournalTail tail = new JournalTail(journal, owners, pauses, reader);
                    tails.add(tail);
                    return tail;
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
