/**
 * The extension point for coins that are not derived from Bitcoin. A {@link io.otedama.family.CoinFamily} supplies the
 * miner protocol, the work, the addresses and the daemon and wallet adapters. The journal, ledger, payout schemes,
 * payments, vardiff, guard, TLS and high availability are the engine's.
 *
 * <p>The family's {@code CoinNode} fetches work from the daemon as a {@code BlockTemplate} that contains a {@code
 * Puzzle}. The engine turns it into a job, which {@code LineDialog.onWork} sends to the miner.
 *
 * <p>A miner's message arrives at {@code LineDialog.onLine}, which submits shares through {@code MinerLink.submit}. The
 * engine calls {@code Puzzle.attempt} on the event loop and the expensive {@code Attempt.verify} on a verifier thread.
 * The share then enters the share pipeline, and a solved block is submitted to the {@code CoinNode}.
 */
@NullMarked
package io.otedama.family;

import org.jspecify.annotations.NullMarked;
