/**
 * The extension point for coins that are not derived from Bitcoin. A {@link io.otedama.family.CoinFamily} supplies the
 * miner protocol, the work, the addresses and the daemon and wallet adapters. The journal, ledger, payout schemes,
 * payments, vardiff, guard, TLS and high availability are the engine's.
 *
 * <pre>
 *   daemon -&gt; CoinNode -&gt; BlockTemplate with a Puzzle -&gt; job -&gt; LineDialog.onWork -&gt; miner
 *   miner  -&gt; LineDialog.onLine -&gt; MinerLink.submit -&gt; Puzzle.attempt (event loop)
 *          -&gt; Attempt.verify (verifier threads) -&gt; share pipeline; a block goes to the CoinNode
 * </pre>
 */
@NullMarked
package io.otedama.family;

import org.jspecify.annotations.NullMarked;
