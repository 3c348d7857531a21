/**
 * Live updates over WebSocket. Buffers are bounded: a slow client misses updates and is told how many, but never costs
 * the gateway more memory.
 *
 * <p>Once a second, on a worker thread, {@code LiveHub} publishes the current state on the topics {@code pool} and
 * {@code miner:ACCOUNT}; a {@code LiveClient} queues only the newest update of each topic. Events such as {@code
 * block-found} and {@code block-status} come from the {@code EventRing} and are delivered in order, with at most 64
 * queued per client. A client may send a few {@code subscribe}, {@code unsubscribe} or {@code token} messages per
 * second, which {@code LiveHub} handles.
 */
@NullMarked
package io.otedama.gateway.ws;

import org.jspecify.annotations.NullMarked;
