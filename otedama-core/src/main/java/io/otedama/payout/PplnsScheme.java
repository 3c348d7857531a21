package io.otedama.payout;

import io.otedama.annotation.Internal;
import io.otedama.payout.PayoutBook.DirectPayment;
import java.math.BigDecimal;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * PPLNS (pay per last N shares), where each share is measured against the network difficulty of its own time.
 *
 * <p>A share's score is its work as a fraction of the work expected per block, fixed when it arrives and stored as
 * {@code floor(work · 2^96 / network work)}. A block pays the most recent shares, counting back from the share that
 * solved it until their scores add up to the window {@code X}. Only the part of the oldest share that fits counts. A
 * share with score {@code s} receives {@code s·B(1-f)/X}, where {@code B} is the block reward and {@code f} the fee
 * rate. The variance per share is {@code p·B²/X}, where {@code p} is the share's chance of being a block, and the
 * operator has no risk. Pool hopping gains nothing, because scores keep the difficulty of their time and windows ignore
 * block boundaries. Source: Rosenfeld (arXiv 1112.4980), section 5.
 *
 * <p>The parameter {@code window} is X, by default 2: a share is paid twice on average, half its value each time. The
 * parameter {@code underfull} decides what happens to the unearned part of a reward while the window is not full:
 *
 * <ul>
 *   <li>{@code keep} (the default) leaves it in the pool's reserve, which keeps the scheme hop-proof.
 *   <li>{@code scale} gives it to the miners in the window, which favours early miners.
 *   <li>{@code named}, which the pool sets for merge-mined coins, leaves the same fraction in the reserve as
 *       {@code keep}. The rest goes to the miners who gave an address for that coin, however few they are.
 * </ul>
 */
public final class PplnsScheme implements PayoutScheme {
    private static final String NAME = "pplns";
    private static final String UNDERFULL = "underfull";
    private static final String NAMED = "named";

    /** Creates the scheme. To select it for a pool, use {@link PayoutTerms#pplns()}. */
    public PplnsScheme() {}

    /**
     * Adapts the settings to a merge-mined coin, which pays only miners who named an address for it, so that the
     * reserve keeps the right fraction of a block.
     */
    @Internal
    public static PayoutTerms amongNamed(PayoutTerms terms) {
        boolean keepsUnearned = terms.scheme().equals(NAME)
                && !"scale".equals(terms.parameters().get(UNDERFULL));
        return keepsUnearned ? terms.with(Map.of(UNDERFULL, NAMED)) : terms;
    }

    /**
     * Whether the settings came from {@link #amongNamed}: the reserve's part must then not grow when miners without an
     * address are left out.
     */
    @Internal
    public static boolean isAmongNamed(@Nullable PayoutTerms terms) {
        return terms != null
                && terms.scheme().equals(NAME)
                && NAMED.equals(terms.parameters().get(UNDERFULL));
    }

    /** Returns whether these are settings of this scheme that leave {@code underfull} unset. */
    static boolean keepsUnearnedByDefault(PayoutTerms terms) {
        return terms.scheme().equals(NAME) && !terms.parameters().containsKey(UNDERFULL);
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public PayoutBook open(SchemeParameters parameters, SchemeContext context) {
        BigDecimal factor = parameters.decimal("window", "2", "0.01", "1000");
        boolean keepsUnearned =
                !parameters.blockChoice(UNDERFULL, "keep", "scale", NAMED).equals("scale");
        parameters.finish();
        return new WorkWindow(context, factor, new ScoreTable(), keepsUnearned, DirectPayment.NONE);
    }
}
