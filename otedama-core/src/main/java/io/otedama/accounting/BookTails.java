package io.otedama.accounting;

import io.otedama.payout.ShareTail;
import io.otedama.spi.JournalSource;
import java.util.ArrayList;
import java.util.List;

/** The tails of one payout book. It may open one at any time, also when its scheme was replaced. One thread. */
final class BookTails {
    private final JournalSource journal;
    private final ShareOwners owners;
    private final PayoutPauses pauses;
    private final TailReader reader;
    private final List<JournalTail> tails = new ArrayList<>();
    private long toldApartUntil = Long.MAX_VALUE;

    BookTails(JournalSource journal, ShareOwners owners, PayoutPauses pauses, TailReader reader) {
        this.journal = journal;
        this.owners = owners;
        this.pauses = pauses;
        this.reader = reader;
    }

    ShareTail open() {
        JournalTail tail = new JournalTail(journal, owners, pauses, reader);
        tail.tellApartUntil(toldApartUntil);
        tails.add(tail);
        return tail;
    }

    /** Shares behind that sequence are {@link LaterShare}s. */
    void tellApartUntil(long sequence) {
        toldApartUntil = sequence;
        tails.forEach(tail -> tail.tellApartUntil(sequence));
    }

    void close() {
        tails.forEach(JournalTail::close);
    }
}
