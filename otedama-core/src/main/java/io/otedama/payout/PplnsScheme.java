package io.otedama.payout;

import io.otedama.payout.PayoutBook.DirectPayment;
import java.math.BigDecimal;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * PPLNS (pay per last N shares), where each share is measured against the network difficulty of its own time.
 *
 * <p>A share's score is {@code s = floor(work · 2^96 / network work)}, fixed when it arrives. A block pays the shares
 * from its own backwards until their scores reach the window {@code X}: {@code reward_i = s_i·B(1-f)/X}. Only the part
 * of the oldest share that fits counts. The variance per share is {@code p·B²/X}, and the operator has no risk. The
 * scheme is hop-proof, because scores keep the difficulty of their time and windows ignore block boundaries. Source:
 * Rosenfeld (arXiv 1112.4980), section 5.
 *
 * <p>{@code window} is X, by default 2: a share is paid twice on average, half its value each time. {@code underfull}
 * decides what happens to the part of a reward that a window which is not full does not cover. {@code keep} (the
 * default) leaves it in the reserve, which keeps the scheme hop-proof. {@code scale} gives it to the miners in the
 * window, which favours early miners. {@code named}, which the pool sets for merge-mined coins, keeps the same
 * fraction as {@code keep} however few miners have named an address for that coin.
 */
public final class PplnsScheme implements PayoutScheme {
    private static final String NAME = "pplns";
    private static final String UNDERFULL = "underfull";
    private static final String NAMED = "named";

    public PplnsScheme() {}

    /**
     * Adapts the settings to a merge-mined coin, which pays only miners who named an address for it, so that the
     * reserve keeps the right fraction of a block.
     */
    public static PayoutTerms amongNamed(PayoutTerms terms) {
        boolean keeps = terms.scheme().equals(NAME)
                && !"scale".equals(terms.parameters().get(UNDERFULL));
        return keeps ? terms.with(Map.of(UNDERFULL, NAMED)) : terms;
    }

    /**
     * Whether the settings came from {@link #amongNamed}: the reserve's part must then not grow when miners without an
     * address are left out.
     */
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
