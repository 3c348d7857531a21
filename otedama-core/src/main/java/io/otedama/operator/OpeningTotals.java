package io.otedama.operator;

/**
 * The opening balances of an import. Amounts are in base units.
 *
 * @param repeated the number of accounts that an earlier import has credited, which the total leaves out
 * @param fromFees the part of the total that {@code pool:fee} bears. The rest belonged to no account
 */
public record OpeningTotals(String ticker, int decimals, int credited, int repeated, long total, long fromFees) {}
