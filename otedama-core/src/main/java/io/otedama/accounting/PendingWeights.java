package io.otedama.accounting;

import io.otedama.internal.ComputedMap;
import io.otedama.ledger.AccountTable;
import io.otedama.payout.BlockWeights;
import io.otedama.payout.PayoutBook;
import java.math.BigInteger;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The weights by which a block found now would be divided, read without changing the ledger or ending a round.
 *
 * @param miners the weight of each miner's account, for iteration: a lookup takes linear time
 * @param retained the weight that nobody has earned and that the reserve would keep
 * @param total the sum of all weights, including the pool's own
 */
public record PendingWeights(Map<String, BigInteger> miners, BigInteger retained, BigInteger total) {
    /** Must be called on the thread that owns {@code accounting}. Takes one pass over the accounts. */
    public static PendingWeights of(Accounting accounting) {
        return of(accounting, accounting.reconciliations().pendingWeights());
    }

    /** Like {@link #of}, but while payouts are paused it returns the weights of the scheme that would resume. */
    public static PendingWeights ofUnpaid(Accounting accounting) {
        return accounting.book() == null ? of(accounting, accounting.schemes().pausedWeights()) : of(accounting);
    }

    private static PendingWeights of(Accounting accounting, BlockWeights weights) {
        BitSet weighed = new BitSet();
        Map<Integer, BigInteger> ofMerged = new HashMap<>();
        weights.forEach((weight, account) -> {
            int owner = accounting.ledger().owner(account);
            if (account >= AccountTable.FIRST_MINER) {
                weighed.set(owner);
            }
            if (owner != account) {
                ofMerged.merge(owner, weight, BigInteger::add);
            }
        });
        int[] owners = weighed.stream().toArray();
        List<String> names = accounting.accounts().namesSoFar();
        Map<String, BigInteger> miners = ComputedMap.of(owners.length, i -> {
            BigInteger own = owners[i] >= AccountTable.FIRST_MINER ? weights.weight(owners[i]) : BigInteger.ZERO;
            return Map.entry(names.get(owners[i]), own.add(ofMerged.getOrDefault(owners[i], BigInteger.ZERO)));
        });
        return new PendingWeights(miners, weights.retained(), weights.total());
    }

    static BlockWeights weights(LedgerState state) {
        return weights(state, BlockValue.OF_LATEST_SHARE);
    }

    static BlockWeights weights(LedgerState state, BlockValue value) {
        ActiveSchemes schemes = state.schemes;
        PayoutBook book = schemes.book();
        if (book == null || !book.weighsShares()) {
            return BlockWeights.reserve();
        }
        // Weighing ends a round, so a round-based scheme is weighed on a copy.
        byte[] round = book.isRoundBased() ? schemes.rounds().get(SchemePart.CURRENT) : null;
        return round == null
                ? state.weigher.forecast(value)
                : withoutBackupsRound(schemes.weigh(round, AccountTable.POOL), state);
    }

    private static BlockWeights withoutBackupsRound(BlockWeights round, LedgerState state) {
        EndedRounds ended = state.lifecycle.endedByLostBlock();
        byte[] paid = ended == null
                        || state.schemes.replaced().stream()
                                .anyMatch(scheme -> scheme.lastShare() >= ended.lastSequence())
                ? null
                : ended.schemeStates().get(SchemePart.CURRENT);
        return paid == null
                ? round
                : new SchemePart(SchemePart.CURRENT, true, false, false, round)
                        .minus(state.schemes.weigh(paid, AccountTable.POOL), AccountTable.POOL)
                        .weights();
    }
}
