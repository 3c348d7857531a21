package io.otedama.accounting;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Work;
import io.otedama.payout.CreditedShare;
import io.otedama.payout.ShareTail;
import io.otedama.payout.SlidingWindow.Worker;
import java.util.List;
import org.junit.jupiter.api.Test;

class BookTailsTest {
    /**
     * A payout book opens its tail lazily, so after a start from a snapshot it opens it later than the scheme change.
     */
    @Test
    void tailHidesLaterSharesRegardlessOfWhenItWasOpened() {
        SchemeJournal journal = new SchemeJournal();
        Worker worker = new Worker(10, "rig");
        journal.share(worker, new Work(0, 1), 1, 0, 1);
        ShareTail early = journal.openTail();
        journal.replaceScheme();
        journal.share(worker, new Work(0, 1), 1, 0, 2);

        for (ShareTail tail : List.of(early, journal.openTail())) {
            assertThat(workerOf(tail.next())).isEqualTo(worker);
            assertThat(workerOf(tail.next())).isEqualTo(new Worker(ReplacedScheme.LATER_SHARES_ACCOUNT, ""));
        }
    }

    private static Worker workerOf(CreditedShare share) {
        return new Worker(share.account(), share.worker());
    }
}
