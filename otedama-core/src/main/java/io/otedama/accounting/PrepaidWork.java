package io.otedama.accounting;

import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.ledger.WorkSums;
import io.otedama.payout.BlockWeights;
import io.otedama.payout.CreditedShare;
import java.math.BigInteger;
import java.util.Map;

/**
 * Tracks how much of the work after a {@linkplain ReplacedScheme scheme was replaced} the reserve has paid for, as
 * under PPS. That part of a block repays the reserve, whichever scheme is current when the block is found. Not
 * thread-safe.
 */
final class PrepaidWork {
    /** The placeholder for that work in a block's weights. No account has this number. */
    static final int ACCOUNT = Integer.MAX_VALUE;

    private static final int PREPAID = 0;
    private static final int UNPAID = 1;

    private final WorkSums work = new WorkSums();

    /** Allocates nothing. */
    void onShare(CreditedShare share, boolean isPrepaid) {
        work.add(isPrepaid ? PREPAID : UNPAID, share.workHi(), share.workLo());
    }

    void endRound() {
        work.clear();
    }

    /** Moves the prepaid fraction of the later shares' weight to {@link #ACCOUNT}. */
    BlockWeights separate(BlockWeights weights) {
        if (work.get(PREPAID).signum() == 0) {
            return weights;
        }
        BigInteger later = weights.weight(ReplacedScheme.LATER_SHARES_ACCOUNT);
        BigInteger prepaid = later.multiply(work.get(PREPAID)).divide(work.total());
        Map<Integer, BigInteger> byAccount = weights.byAccount();
        byAccount.put(ReplacedScheme.LATER_SHARES_ACCOUNT, later.subtract(prepaid));
        byAccount.put(ACCOUNT, prepaid);
        return BlockWeights.of(byAccount, weights.retained());
    }

    /** Gives the weight of {@link #ACCOUNT} to the reserve. */
    static BlockWeights toReserve(BlockWeights weights) {
        Map<Integer, BigInteger> byAccount = weights.byAccount();
        BigInteger prepaid = byAccount.remove(ACCOUNT);
        return prepaid == null
                ? weights
                : BlockWeights.of(byAccount, weights.retained().add(prepaid));
    }

    void write(StateWriter out) {
        work.write(out);
    }

    void read(StateReader in) {
        work.read(in);
    }
}
