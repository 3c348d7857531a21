/**
 * Live updates over WebSocket. Buffers are bounded: a slow client misses updates and is told how many, but never costs the
 * gateway more memory.
 *
 * <pre>
 *   LiveHub.tick, once a second on a worker --pool, miner:ACCOUNT--> newest only, one waiting per topic \
 *   EventRing --block-found, block-status, …--> in order, at most 64 waiting                            -> LiveClient -> socket
 *   client --subscribe, unsubscribe, token--> LiveHub.onMessage (a few a second)
 * </pre>
 */
@NullMarked
package io.otedama.gateway.ws;

import org.jspecify.annotations.NullMarked;
