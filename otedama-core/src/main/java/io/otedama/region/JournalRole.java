package io.otedama.region;

import io.otedama.accounting.Accounting;
import io.otedama.error.JournalException;

/** Keeps a journal from being used in another role, which could credit its shares twice or never. */
public final class JournalRole {
    private JournalRole() {}

    /**
     * Checks a fully replayed ledger.
     *
     * @param server the name of the regional server that wants to use it; empty for any other pool
     * @throws JournalException if it belongs to somebody else
     */
    public static void require(Accounting ledger, String server) {
        String owner = ledger.regions().ownName();
        if (!owner.isEmpty() && !owner.equals(server)) {
            throw new JournalException("the journal belongs to regional server " + owner
                    + ": set region.name to that, or use an empty data directory");
        }
        if (owner.isEmpty()
                && !server.isEmpty()
                && (ledger.credits().totalShares() > 0 || ledger.terms().isPresent())) {
            throw new JournalException("the journal holds the ledger of a pool: give regional server " + server
                    + " an empty data directory");
        }
    }
}
