package io.otedama.payout;

import io.otedama.chain.Amount;

/**
 * PPS (pay per share): every share is credited with its expected value, regardless of the blocks that the pool finds.
 *
 * <p>A share earns {@code S·d/D·(1-f)}, with the subsidy S and network difficulty D of its own job, however late it
 * arrives. Miners have no variance and the operator bears all risk. Rewards go to the reserve. With a reserve of R and
 * blocks worth B, the reserve eventually runs out with a probability of about {@code exp(-2·f·R/B)}: 1.8% for a fee of
 * 2% and 100 blocks, 0.1% for 172.7 blocks, and certainly without a fee. While it is empty, shares are rejected until
 * a block or a deposit refills it. The scheme is hop-proof. Source: Rosenfeld (arXiv 1112.4980), section 2.2 and
 * appendix C.
 *
 * <p>Work is summed per account and converted to base units when the chain's tip changes. Fractions of a unit are
 * carried over, with a precision of 2^-64 across difficulty changes. The parameter {@code reserve} is the operator's
 * deposit in base units.
 */
public final class PpsScheme implements PayoutScheme {
    public PpsScheme() {}

    @Override
    public String name() {
        return "pps";
    }

    @Override
    public PayoutBook open(SchemeParameters parameters, SchemeContext context) {
        long deposit = parameters.whole("reserve", 0, 0, Amount.MAX_UNITS);
        parameters.finish();
        return new PpsBook(deposit, context.feeBasisPoints());
    }
}
