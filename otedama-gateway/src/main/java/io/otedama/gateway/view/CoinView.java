package io.otedama.gateway.view;

import org.jspecify.annotations.Nullable;

/**
 * One of the pool's coins: how to display its amounts, and the state of its network.
 *
 * @param decimals the number of decimal places of the coin: 8 means that one coin is 100,000,000 base units
 * @param symbol what follows an amount with those decimals: the ticker, or MXEC for eCash
 * @param networkHashrate estimated from the current difficulty and the algorithm's target block time; null without work
 * @param reward what miners receive for a block found now, after the fee, in base units; null without work or a payout
 *     scheme
 * @param roundEffortPercent the current round's work relative to the expected work per block; null without a query
 *     store
 * @param explorer null if the coin has no explorer links
 * @param hashPrice what one hash per second earns in a day at the current price, after the fee, in base units; null
 *     unless the scheme pays per share
 * @param dayFeesPercent the transaction fees of the last day's jobs relative to their subsidy; null if unknown
 * @param windowDays how long the share window lasts at the pool's current hashrate; null without a window or hashrate
 * @param feeBasisPoints the pool's fee; null without a payout scheme, and on a regional server
 */
public record CoinView(
        String ticker,
        String chain,
        int decimals,
        String symbol,
        @Nullable Double networkHashrate,
        @Nullable Long reward,
        @Nullable Double roundEffortPercent,
        @Nullable Explorer explorer,
        @Nullable Double hashPrice,
        @Nullable Double dayFeesPercent,
        @Nullable Double windowDays,
        @Nullable Integer feeBasisPoints) {}
