/**
 * The signer: a guard in front of the pool's wallet, on a host of its own. Everything that the pool sends is untrusted;
 * the signer's host and node are trusted. Start at {@link io.otedama.signer.policy.SignerPolicy}, then follow a request:
 *
 * <pre>
 * pool --&gt; SignerServer --&gt; RpcRequest --&gt; RpcMethods ---- queries, broadcasts ----&gt; WalletDaemon
 *          mutual TLS       RpcShapes          |                                          ^
 *                                              v divisions, signatures                    |
 *                                         WalletGuard --&gt; WalletFollower, DecisionMark ---+
 *                                              |
 *                                              v
 *                                          SignerLog --&gt; SignerPolicy
 * </pre>
 *
 * <p>This package is not API. Operators use the {@code signer} commands.
 */
@NullMarked
package io.otedama.signer;

import org.jspecify.annotations.NullMarked;
