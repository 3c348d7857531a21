package io.otedama.accounting;

import io.otedama.ledger.AccountTable;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.payout.BlockWeights;
import io.otedama.payout.CreditedShare;
import io.otedama.payout.PayoutBook;
import io.otedama.payout.PayoutTerms;
import io.otedama.payout.PplnsScheme;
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
 */
final class ReplacedScheme {
    /** Later shares go by this account, which no share has. */
    static final int LATER = AccountTable.CHAIN;

    /** Weights that {@link #share} gives are whole multiples of 2^-64 of the book's. */
    static final int SCALE_BITS = 64;

    private final SchemeInstance scheme;
    private final PayoutBook book;
    private final long lastShare;
    private final CreditedShare later = new CreditedShare();
    private final PrepaidWork prepaid = new PrepaidWork();

    /**
     * @param lastShare last sequence whose shares are told apart
     */
    ReplacedScheme(SchemeInstance scheme, long lastShare) {
        this.scheme = scheme;
        this.book = scheme.book();
        this.lastShare = lastShare;
        scheme.tails().tellApartUntil(lastShare);
    }

    long lastShare() {
        return lastShare;
    }

    PayoutBook book() {
        return book;
    }

    PrepaidWork prepaid() {
        return prepaid;
    }

    boolean isAmongNamed() {
        return PplnsScheme.isAmongNamed(scheme.terms());
    }

    /** Allocates nothing. */
    void onLaterShare(CreditedShare share) {
        book.onShare(asLater(share, later));
    }

    /** Fills {@code later} with what a replaced scheme sees: work and time, which move its window on, but neither account nor worker. */
    static CreditedShare asLater(CreditedShare share, CreditedShare later) {
        return later.set(share.sequence(), LATER, share.workHi(), share.workLo(), share.bits(), share.subsidy())
                .by(0, share.epochMillis());
    }

    /** Whether all of its shares have been paid for; of a round only {@link #endsWith} knows. */
    boolean isPaid() {
        long first = book.firstShare();
        return !book.isRoundBased() && (first == 0 || first > lastShare);
    }

    /** Whether a block that is final now has paid its last round. */
    boolean endsWith(UnsettledBlock block) {
        return book.isRoundBased() && block.terms.roundBased() && block.lastShare > lastShare;
    }

    /**
     * How a block is shared by a replaced scheme and those after it: exactly in proportion.
     *
     * @param own weights by the book of this one
     * @param after by those after it, each {@link #withoutReserve}
     */
    static BlockWeights share(BlockWeights own, BlockWeights after) {
        BigInteger later = own.weight(LATER);
        return later.signum() == 0
                ? own
                : times(withoutLater(own), after.total(), BigInteger.ONE).plus(times(after, later, BigInteger.ONE));
    }

    /**
     * The same as {@linkplain LedgerRules older rules} have it: rounded, and in a measure to which the weights of orphans can be added.
     *
     * @param areScaled whether {@code after} comes from here
     * @param isMeasure whether {@code own} are a round that others are added to later
     */
    static BlockWeights share(BlockWeights own, BlockWeights after, boolean areScaled, boolean isMeasure) {
        BigInteger one = BigInteger.ONE.shiftLeft(SCALE_BITS);
        BigInteger later = own.weight(LATER);
        BlockWeights old = withoutLater(own);
        if (later.signum() == 0) {
            return scale(old);
        }
        BlockWeights rest = withoutReserve(after);
        if (isMeasure) {
            return scale(old).plus(times(rest, later.multiply(one), rest.total()));
        }
        BigInteger scale = areScaled ? BigInteger.ONE : one;
        return times(old, rest.total().multiply(scale), later).plus(times(rest, scale, BigInteger.ONE));
    }

    private static BlockWeights withoutLater(BlockWeights own) {
        Map<Integer, BigInteger> before = own.byAccount();
        before.remove(LATER);
        return BlockWeights.of(before, own.retained());
    }

    /**
     * What a scheme keeps while its window is not full would be taken from those whom the old one pays as well. A scheme that has paid
     * every share itself keeps all of its part.
     */
    static BlockWeights withoutReserve(BlockWeights after) {
        return after.byAccount().isEmpty() ? after : BlockWeights.of(after.byAccount(), BigInteger.ZERO);
    }

    /** Whether a block goes to nobody who worked before the scheme was replaced. */
    static boolean isPaid(BlockWeights own) {
        Set<Integer> accounts = own.byAccount().keySet();
        return !accounts.isEmpty() && Set.of(LATER, PrepaidWork.ACCOUNT).containsAll(accounts);
    }

    /** The same weights in the measure of {@link #share}. */
    static BlockWeights scale(BlockWeights weights) {
        return times(weights, BigInteger.ONE.shiftLeft(SCALE_BITS), BigInteger.ONE);
    }

    /** All multiplied and divided, rounded down. */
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
