package io.otedama.gateway.view;

import io.otedama.chain.Hash256;
import io.otedama.spi.PoolQuery;
import io.otedama.spi.StoredRound;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The newest rounds of a store: what luck and the effort of blocks are told from.
 *
 * @param newest newest first, the one that goes on included
 * @param byBlock each by the block that ended it
 */
record RoundBook(List<StoredRound> newest, Map<Hash256, StoredRound> byBlock) {
    /** Rounds that are known; older blocks are shown without effort. */
    static final int MAX_ROUNDS = 2_000;

    /** Of a pool without a store. */
    static final RoundBook NONE = new RoundBook(List.of(), Map.of());

    static RoundBook read(PoolQuery query) {
        List<StoredRound> all = new ArrayList<>();
        long before = PoolQuery.NEWEST;
        while (all.size() < MAX_ROUNDS) {
            List<StoredRound> page = query.rounds(before, PoolQuery.MAX_PAGE);
            all.addAll(page);
            if (page.size() < PoolQuery.MAX_PAGE) {
                break;
            }
            before = page.get(page.size() - 1).firstSequence();
        }
        Map<Hash256, StoredRound> byBlock = new HashMap<>();
        for (StoredRound round : all) {
            if (round.block() != null) {
                byBlock.put(round.block(), round);
            }
        }
        return new RoundBook(List.copyOf(all), byBlock);
    }
}
