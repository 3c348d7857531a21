package io.otedama.snapshot;

import io.otedama.accounting.Accounting;
import io.otedama.annotation.Internal;
import io.otedama.ledger.Bucket;
import io.otedama.spi.InMemoryJournal;
import io.otedama.spi.LedgerSnapshot;
import java.util.Arrays;

/**
 * Describes, for an error message, the first difference between the ledger stored in a snapshot and the ledger obtained
 * by replaying the journal.
 */
@Internal
public final class BooksDifference {
    private BooksDifference() {}

    /** Describes the first difference, comparing balances, then credited work, then the raw state. */
    public static String first(LedgerSnapshot snapshot, Accounting recomputed) {
        try (Accounting kept = new Accounting(new InMemoryJournal())) {
            kept.restore(snapshot.state());
            String accounts = inAccounts(kept, recomputed);
            String found = accounts.isEmpty() ? inCredits(kept, recomputed) : accounts;
            return found.isEmpty()
                    ? "first at byte " + Arrays.mismatch(snapshot.state(), recomputed.state())
                            + " of the serialised ledger state"
                    : found;
        }
    }

    private static String inAccounts(Accounting kept, Accounting recomputed) {
        int both = Math.min(kept.accounts().size(), recomputed.accounts().size());
        for (int account = 0; account < both; account++) {
            String name = recomputed.accounts().name(account);
            if (!name.equals(kept.accounts().name(account))) {
                return "account " + account + " is \"" + kept.accounts().name(account) + "\" in the snapshot, but \""
                        + name + "\" after replaying the journal";
            }
            for (Bucket bucket : Bucket.values()) {
                long there = kept.ledger().balance(account, bucket);
                long here = recomputed.ledger().balance(account, bucket);
                if (there != here) {
                    return "\"" + name + "\" has " + there + " " + bucket + " in the snapshot, but " + here
                            + " after replaying the journal";
                }
            }
        }
        return kept.accounts().size() == recomputed.accounts().size()
                ? ""
                : kept.accounts().size() + " accounts are in the snapshot, but "
                        + recomputed.accounts().size() + " after replaying the journal";
    }

    private static String inCredits(Accounting kept, Accounting recomputed) {
        for (int worker : recomputed.credits().workers()) {
            long there = kept.credits().shares(worker);
            long here = recomputed.credits().shares(worker);
            if (there != here
                    || !kept.credits().work(worker).equals(recomputed.credits().work(worker))) {
                return "worker " + worker + " has " + there + " shares worth "
                        + kept.credits().work(worker) + " in the snapshot, but " + here + " worth "
                        + recomputed.credits().work(worker) + " after replaying the journal";
            }
        }
        return "";
    }
}
