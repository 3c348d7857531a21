package io.otedama.accounting;

import io.otedama.ledger.AccountTable;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.payout.BlockWeights;
import io.otedama.payout.CreditedShare;
import io.otedama.payout.JobTerms;
import io.otedama.payout.PayoutBook;
import io.otedama.payout.PayoutTerms;
import io.otedama.payout.PplnsScheme;
import io.otedama.payout.ReserveAccount;
import java.math.BigInteger;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * A payout scheme that the operator has replaced, but that still has unpaid shares. It continues to receive shares, but
 * credits all those after {@link #lastShare} to one placeholder account. When a block is found, the miners with older
 * shares get what they would have got without the change, and the newer scheme divides the placeholder's part.
 *
 * <p>For example, if four of nine equal shares in the old window date from before the change, their miners receive four
 * ninths of the reward, and the new scheme divides the other five ninths. If the reserve has paid for some of those five
 * shares, their part {@linkplain PrepaidWork repays the reserve} instead.
 *
 * <p>A window-based scheme is dropped when the last share from before the change leaves its window. A round-based
 * scheme is dropped only when a later block matures, so that its last round is still paid if a block is orphaned in
 * between.
 *
 * <p>Of a replaced hybrid, only the window counts. Its miners receive their part of each block as {@linkplain #combineFading
 * decaying scores} do, because the price that it retains belongs to the shares of the later schemes.
 */
final class ReplacedScheme {
    /** The placeholder account for shares after the replacement. No real share has this account. */
    static final int LATER_SHARES_ACCOUNT = AccountTable.CHAIN;

    /** The weights that {@link #combine} returns are in units of 2^-64 of the scheme's own weights. */
    static final int SCALE_BITS = 64;

    /** A replaced hybrid still prices the later shares, which are another scheme's to pay. */
    private static final ReserveAccount NO_RESERVE = new ReserveAccount() {
        @Override
        public long balance() {
            return 0;
        }

        @Override
        public void credit(int account, long amount) {}
    };

    private final SchemeInstance scheme;
    private final PayoutBook book;
    private final long lastShare;
    private final CreditedShare later = new CreditedShare();
    private final PrepaidWork prepaid = new PrepaidWork();

    /** @param lastShare the last sequence whose shares are credited to their own accounts */
    ReplacedScheme(SchemeInstance scheme, long lastShare) {
        this.scheme = scheme;
        this.book = scheme.book();
        this.lastShare = lastShare;
        scheme.tails().setLastOwnShare(lastShare);
    }

    long lastShare() {
        return lastShare;
    }

    PayoutBook book() {
        return book;
    }

    SchemeTails tails() {
        return scheme.tails();
    }

    PrepaidWork prepaid() {
        return prepaid;
    }

    boolean scalesReserve() {
        return PplnsScheme.isAmongNamed(scheme.terms());
    }

    /** Returns whether the book is a hybrid's, the only kind that bears the risk and is kept. */
    boolean isHybrid() {
        return book.bearsRisk();
    }

    void onTerms(JobTerms terms, ReserveAccount reserve) {
        book.onTerms(terms, isHybrid() ? NO_RESERVE : reserve);
    }

    /** Passes a share from after the replacement to this scheme. Allocates nothing. */
    void onLaterShare(CreditedShare share) {
        book.onShare(asLater(share, later));
    }

    /**
     * Fills {@code later} with what a replaced scheme sees of a share: its work and time, which advance the window, but
     * neither account nor worker.
     */
    static CreditedShare asLater(CreditedShare share, CreditedShare later) {
        return later.set(
                        share.sequence(),
                        LATER_SHARES_ACCOUNT,
                        share.workHi(),
                        share.workLo(),
                        share.bits(),
                        share.subsidy())
                .withFees(share.fees())
                .by(0, share.epochMillis());
    }

    /**
     * Returns whether all of this scheme's shares have been paid for. Always false for a round-based scheme; see
     * {@link #endsWith}.
     */
    boolean isPaid() {
        long first = book.firstShare();
        return !book.isRoundBased() && (first == 0 || first > lastShare);
    }

    /** Returns whether a block that has just matured paid this scheme's last round. */
    boolean endsWith(UnsettledBlock block) {
        return book.isRoundBased() && block.terms.roundBased() && block.lastShare > lastShare;
    }

    /**
     * Combines the weights of a replaced scheme with those of its successors, in exact proportion.
     *
     * @param own the weights computed by the replaced scheme
     * @param after the weights of the later schemes, each {@link #withoutReserve}
     */
    static BlockWeights combine(BlockWeights own, BlockWeights after) {
        BigInteger later = own.weight(LATER_SHARES_ACCOUNT);
        return later.signum() == 0
                ? own
                : times(withoutLater(own), after.total(), BigInteger.ONE).plus(times(after, later, BigInteger.ONE));
    }

    /**
     * Combines weights as the {@linkplain LedgerRules older rules} did: rounded, and on a scale to which the weights of
     * orphans can be added.
     *
     * @param areScaled whether {@code after} is a result of this method
     * @param isRound whether {@code own} is a round to which other rounds may be added later
     */
    static BlockWeights combine(BlockWeights own, BlockWeights after, boolean areScaled, boolean isRound) {
        BigInteger one = BigInteger.ONE.shiftLeft(SCALE_BITS);
        BigInteger later = own.weight(LATER_SHARES_ACCOUNT);
        BlockWeights old = withoutLater(own);
        if (later.signum() == 0) {
            return scale(old);
        }
        BlockWeights rest = withoutReserve(after);
        if (isRound) {
            return scale(old).plus(times(rest, later.multiply(one), rest.total()));
        }
        BigInteger scale = areScaled ? BigInteger.ONE : one;
        return times(old, rest.total().multiply(scale), later).plus(times(rest, scale, BigInteger.ONE));
    }

    /**
     * Combines the decaying scores of a replaced scheme with the weights of its successors. Such scores linger long after they have
     * become negligible, so they must not determine what the reserve keeps. Their miners receive their parts, and the later
     * schemes pay what they would pay alone, reduced in proportion if the block does not cover both.
     */
    static BlockWeights combineFading(BlockWeights own, BlockWeights after) {
        BlockWeights old = BlockWeights.of(withoutLater(own).byAccount(), BigInteger.ZERO);
        BlockWeights later = BlockWeights.of(after.byAccount(), BigInteger.ZERO);
        BigInteger left = own.total().subtract(old.total());
        BigInteger unclaimed =
                left.multiply(after.total()).subtract(later.total().multiply(own.total()));
        if (unclaimed.signum() < 0) {
            return times(old, later.total(), BigInteger.ONE).plus(times(later, left, BigInteger.ONE));
        }
        return times(old, after.total(), BigInteger.ONE)
                .plus(times(later, own.total(), BigInteger.ONE))
                .plus(BlockWeights.of(Map.of(), unclaimed));
    }

    private static BlockWeights withoutLater(BlockWeights own) {
        Map<Integer, BigInteger> before = own.byAccount();
        before.remove(LATER_SHARES_ACCOUNT);
        return BlockWeights.of(before, own.retained());
    }

    /**
     * Removes the weight that a scheme retains while its window is not full, because that would also be taken from the
     * miners whom the old scheme pays. A scheme that has already paid for every share retains all of its part.
     */
    static BlockWeights withoutReserve(BlockWeights after) {
        return after.byAccount().isEmpty() ? after : BlockWeights.of(after.byAccount(), BigInteger.ZERO);
    }

    /** Returns whether these weights pay nobody who worked before the scheme was replaced. */
    static boolean isPaid(BlockWeights own) {
        Set<Integer> accounts = own.byAccount().keySet();
        return !accounts.isEmpty()
                && Set.of(LATER_SHARES_ACCOUNT, PrepaidWork.ACCOUNT).containsAll(accounts);
    }

    /** Converts weights to the scale that {@link #combine} uses. */
    static BlockWeights scale(BlockWeights weights) {
        return times(weights, BigInteger.ONE.shiftLeft(SCALE_BITS), BigInteger.ONE);
    }

    /** Multiplies every weight by {@code factor / divisor}, rounding down. */
    static BlockWeights times(BlockWeights weights, BigInteger factor, BigInteger divisor) {
        TreeMap<Integer, BigInteger> scaled = new TreeMap<>();
        weights.byAccount()
                .forEach((account, weight) ->
                        scaled.put(account, weight.multiply(factor).divide(divisor)));
        return BlockWeights.of(scaled, weights.retained().multiply(factor).divide(divisor));
    }

    void close() {
        scheme.close();
    }

    void write(StateWriter out) {
        out.putText(scheme.terms().scheme())
                .putText(scheme.terms().parameterText())
                .putLong(lastShare);
        book.write(out);
    }

    static ReplacedScheme read(StateReader in, SchemeTails.Source source) {
        String name = in.getText();
        PayoutTerms terms = new PayoutTerms(name, PayoutTerms.parametersOf(in.getText()), 0, 0, "");
        ReplacedScheme replaced = new ReplacedScheme(SchemeInstance.open(terms, 0, source), in.getLong());
        replaced.book.read(in);
        return replaced;
    }
}
