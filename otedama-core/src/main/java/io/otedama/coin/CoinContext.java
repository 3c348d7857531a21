package io.otedama.coin;

import io.otedama.pipeline.BooksGate;
import io.otedama.spi.PoolClock;

/**
 * What all parts of one coin's books work with.
 *
 * @param gate leads to the books as they are now
 * @param history recomputes them as they were
 */
public record CoinContext(MinedCoin coin, BooksGate gate, PastBooks history, BlockFinders finders, PoolClock clock) {}
