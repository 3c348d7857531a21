package io.otedama.gateway.view;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import org.jspecify.annotations.Nullable;

/**
 * What a miner has of a coin that is mined along.
 *
 * @param account address there that one of its workers has named; null when none has
 * @param balance null without an address or a store, or when it is not for the one who asks
 * @param prospects of the miner's workers that name that address
 */
public record MinerCoinView(
        String chain,
        String ticker,
        @Nullable String account,
        MinerView.@Nullable Balance balance,
        @JsonUnwrapped Prospects prospects) {}
