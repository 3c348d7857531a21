/**
 * An example of a third-party payout scheme.
 *
 * <p>{@code FinderBonusScheme} is registered in {@code META-INF/services/io.otedama.payout.PayoutScheme}. Its state
 * object receives every share and, when a block is found, returns the weights by which the reward is split.
 */
@NullMarked
package io.otedama.examples.custom;

import org.jspecify.annotations.NullMarked;
