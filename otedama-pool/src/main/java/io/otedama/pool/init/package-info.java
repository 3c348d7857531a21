/**
 * The {@code init} command, which writes a first {@code pool.yaml} for a node that is already running, and
 * {@code service import}, which moves such a pool into the systemd service.
 *
 * <pre>
 *   UserAccount    default data directories of each DaemonKind
 *   DaemonConfig   bitcoin.conf and its included files
 *   NodeSearch     RPC address and credentials -&gt; FoundNode, with its chain and ZMQ endpoint
 *   NodeWallets    the wallet of a shared pool -&gt; PaymentPlan
 *   Dialogue       the few questions -&gt; PoolPlan -&gt; pool.yaml, check, MinerInstructions
 * </pre>
 *
 * {@code init} contacts only the RPC addresses that a daemon's files or the user name. It writes the settings file and,
 * if the user agrees, has the node create a wallet.
 */
@NullMarked
package io.otedama.pool.init;

import org.jspecify.annotations.NullMarked;
