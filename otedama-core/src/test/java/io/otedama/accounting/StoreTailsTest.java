package io.otedama.accounting;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.StoreProjector;
import io.otedama.payout.NetworkBits;
import io.otedama.spi.JournalSource;
import io.otedama.testkit.InMemoryQueryStore;
import org.junit.jupiter.api.Test;

/** The books behind a query store read the tail of a payout window, too. */
class StoreTailsTest {
    private final AccountingRig rig = new AccountingRig();
    private final WatchedJournal journal = new WatchedJournal(rig.journal);
    private final InMemoryQueryStore store = new InMemoryQueryStore();

    private static void overfillWindow(AccountingRig rig, long subsidy) {
        rig.job(NetworkBits.ofWork(1000), subsidy);
        rig.terms("pplns:window=0.1");
        for (int i = 0; i < 50; i++) {
            rig.share("alice", 10);
        }
    }

    private void follow(JournalSource source) {
        try (StoreProjector projector = new StoreProjector(source, store)) {
            projector.catchUp();
        }
    }

    @Test
    void aProjectorThatIsClosedHoldsNothingOfTheJournal() {
        overfillWindow(rig, 100_000);

        for (int start = 1; start <= 2; start++) {
            rig.share("bob", 10);
            follow(journal);
            assertThat(journal.openCursors()).as("after start %d", start).isZero();
        }
    }

    @Test
    void norDoBooksThatWereReadForAStoreOfAnotherJournal() {
        AccountingRig other = new AccountingRig();
        other.start();
        overfillWindow(other, 200_000);
        follow(other.journal);
        overfillWindow(rig, 100_000);

        follow(journal);

        assertThat(store.position().sequence()).isEqualTo(rig.books.lastSequence());
        assertThat(journal.openCursors()).isZero();
    }
}
