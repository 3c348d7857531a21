package io.otedama.payout;

import io.otedama.payout.PayoutBook.DirectPayment;
import java.math.BigDecimal;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * PPLNS: pay per last N shares, where N is counted in difficulty at the time of each share.
 *
 * <p>Score of a share: {@code s = floor(work · 2^96 / network work)}, fixed when it comes. On a block, from its own share
 * backwards until the scores reach the window {@code X}: {@code reward_i = s_i·B(1-f)/X}; of the crossing share only the part that
 * fits counts. Variance per share: {@code p·B²/X}. Operator risk: none. Hop-proof: yes, because scores carry the difficulty of
 * their own time and windows ignore where blocks were. Source: Rosenfeld (arXiv 1112.4980), section 5.
 *
 * <p>Parameters: {@code window} = X, default 2 (a share is paid twice on average, half each time). {@code underfull}: what
 * happens to the part of B for which there are no shares yet: {@code keep} (default) leaves it in the reserve, as hop-proofness
 * demands; {@code scale} shares it among those who are there, which favours the first hours; {@code named}, which the pool itself sets
 * for merged coins, keeps the same part of the block, however few miners have named an address there.
 */
public final class PplnsScheme implements PayoutScheme {
    private static final String NAME = "pplns";
    private static final String UNDERFULL = "underfull";
    private static final String NAMED = "named";

    public PplnsScheme() {}

    /** For a coin of which only those get a part that have named an address: terms of this scheme keep the right part of a block. */
    public static PayoutTerms amongNamed(PayoutTerms terms) {
        boolean keeps = terms.scheme().equals(NAME)
                && !"scale".equals(terms.parameters().get(UNDERFULL));
        return keeps ? terms.with(Map.of(UNDERFULL, NAMED)) : terms;
    }

    /** Whether they are such terms: the part that is kept must not grow when those without an address are left out. */
    public static boolean isAmongNamed(@Nullable PayoutTerms terms) {
        return terms != null
                && terms.scheme().equals(NAME)
                && NAMED.equals(terms.parameters().get(UNDERFULL));
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public PayoutBook open(SchemeParameters parameters, SchemeContext context) {
        BigDecimal factor = parameters.decimal("window", "2", "0.01", "1000");
        boolean keeps =
                !parameters.blockChoice(UNDERFULL, "keep", "scale", NAMED).equals("scale");
        parameters.finish();
        return new WorkWindow(context, factor, new ScoreTable(), keeps, DirectPayment.NONE);
    }
}
