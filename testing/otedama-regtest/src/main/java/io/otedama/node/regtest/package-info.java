/**
 * An in-process block chain for demos and application tests. It needs no daemon, enforces real consensus rules, and can
 * persist to disk.
 *
 * <h2>Implementation</h2>
 *
 * <pre>
 *   pool's node adapter
 *        | JSON-RPC over loopback HTTP
 *   RegtestServer (auth, limits, faults) -> rpc.RpcMethods -> MiningCalls, ChainCalls, WalletCalls, ...
 *        |
 *   RegtestChain                 the built-in miner (BlockForge), the chain's lock, waiters, listeners
 *        |
 *   ChainState                   everything below is guarded by that lock
 *        |-- BlockTree           known headers; validates a block in Bitcoin Core's order
 *        |     |-- BlockRules, TransactionRules, WitnessCommitment
 *        |     `-- BestChain     follows the most work, reorganises, and indexes transactions
 *        |           `-- CoinSet (unspent outputs, undo)
 *        |-- Mempool             mempool transactions, parents first
 *        |     `-- SyntheticTraffic   generates them from a seed
 *        |-- BlockPlan           the next block, as a template or for the forge
 *        |-- RegtestWallet       keys, locked UTXOs, sent transactions; WalletLock: its passphrase
 *        `-- ChainLog            the persistent state, which ChainState replays at startup
 * </pre>
 *
 * <p>{@link io.otedama.node.regtest.UncheckedChain} serves the same RPC methods without validation, as the benchmarks'
 * mock node.
 *
 * <p>Spendable outputs are hash locks ({@code OP_SHA256 hash OP_EQUAL} in P2WSH) or anyone-can-spend. Both are real
 * Bitcoin script, so the chain checks what a node would check. Other outputs can be paid to but not spent.
 */
@NullMarked
package io.otedama.node.regtest;

import org.jspecify.annotations.NullMarked;
