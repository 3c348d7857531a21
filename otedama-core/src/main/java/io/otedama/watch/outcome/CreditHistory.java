package io.otedama.watch.outcome;

import io.otedama.coin.PastLedger;
import io.otedama.spi.PoolQuery;
import io.otedama.spi.Statement;
import io.otedama.spi.StatementLine;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Looks up when accounts were credited, which the ledger itself does not record. Calls may block for a long time. */
@FunctionalInterface
public interface CreditHistory {
    /** An empty history, with which every balance counts as new. */
    CreditHistory NONE = (accounts, fromMillis, sequence) -> Optional.of(Map.of());

    /**
     * Returns the accounts' statement lines since the given time.
     *
     * @param sequence the journal record up to which they must be complete
     * @return the lines by account, omitting accounts whose history is unknown; empty if the call should be retried
     *     later
     */
    Optional<Map<String, List<StatementLine>>> since(Set<String> accounts, long fromMillis, long sequence);

    /** Reads the statements that a query store has derived from the journal. */
    static CreditHistory of(PoolQuery store) {
        return (accounts, fromMillis, sequence) -> {
            if (store.position().sequence() < sequence) {
                return Optional.empty();
            }
            Map<String, List<StatementLine>> lines = new HashMap<>();
            for (String account : accounts) {
                store.statement(account, fromMillis, Long.MAX_VALUE)
                        .filter(Statement::complete)
                        .ifPresent(statement -> lines.put(account, statement.lines()));
            }
            return Optional.of(lines);
        };
    }

    /** Replays the journal, for a pool without a query store. */
    static CreditHistory of(PastLedger past) {
        return new ReplayedHistory(past);
    }
}
