package io.otedama.test;

import io.otedama.chain.Difficulty;
import io.otedama.error.ErrorHandler;
import io.otedama.node.regtest.RegtestServer;

/**
 * What the test kit sets on every builder.
 *
 * @param address receives the block rewards of a pool without a wallet
 * @param difficulty the fixed share difficulty
 */
record Presets(RegtestServer node, String address, Difficulty difficulty, ErrorHandler errorHandler) {}
