/**
 * Protects the pool from abusive clients with rate limits, behaviour scoring and bans. It also has the address-based
 * authenticators, TLS certificate reloading and the handling of secret files. Nothing here touches a socket: a front
 * end reports what a client does and carries out the decision.
 *
 * <pre>
 * new connection       Guard.admit: deny list, bans, rate limits per address, subnet and pool
 *                      AddressCounter.acquire: open connections per address and in total
 * open connection      Guard.open -> GuardedConnection (one event loop) -> a GuardedWorker per worker
 *   bytes, shares      counted locally, charged in batches -> how long to pause reading
 *   misbehaviour       WorkerEntry, AddressEntry -> BehaviourScore -> GuardStep (warn … ban) -> BanTable
 *   local limits       TokenBucket, StrikeCounter
 * persistence          GuardKeeper (own thread) &lt;-> GuardStore
 * TLS                  TlsFiles -> TlsKeeper (own thread) -> ReloadingKeys -> each new handshake
 * </pre>
 *
 * <p>All per-client state is held in bounded tables. Rate limits use the pool's monotonic clock; scores and bans use
 * wall time, because they outlive the process.
 */
@NullMarked
package io.otedama.security;

import org.jspecify.annotations.NullMarked;
