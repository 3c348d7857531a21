package io.otedama.watch.outcome;

import io.otedama.accounting.Accounting;
import io.otedama.chain.Work;
import java.util.ArrayList;
import java.util.List;

/**
 * What the primary coin's ledger has credited to some workers. Immutable.
 *
 * @param totals all work ever credited, in the order in which the workers were requested
 * @param hasScheme whether a payout scheme is in force
 * @param hadScheme whether one ever was
 */
record CreditReading(List<Work> totals, boolean hasScheme, boolean hadScheme) {
    /**
     * Takes the reading on the ledger's thread. Work of a worker that is unknown to the ledger goes to the pool, not
     * the miner.
     */
    static CreditReading of(Accounting accounting, int[] workerIds) {
        List<Work> totals = new ArrayList<>(workerIds.length);
        for (int id : workerIds) {
            totals.add(
                    accounting.workers().name(id).isEmpty()
                            ? Work.ZERO
                            : accounting.credits().work(id));
        }
        return new CreditReading(
                totals, accounting.terms().isPresent(), accounting.schemes().hasModernTerms());
    }
}
