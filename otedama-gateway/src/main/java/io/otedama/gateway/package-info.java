/**
 * The HTTP gateway of a pool: dashboard, REST API, WebSocket updates, Prometheus metrics and health probes. Start with {@link
 * io.otedama.gateway.Gateway}.
 *
 * <pre>
 *   Gateway.builder().pool(…).build()
 *     start()              Vert.x of its own --> ConnectionWatch --> Router --\
 *     mountOn(router, …)   the host's server -----------------------> Router --+--> GatewayAssembly
 *
 *   GatewayAssembly = http (requests) + route (handlers) + ws (live) + view (JSON models) + auth (credentials)
 *                 a periodic task runs once a second on a worker thread
 * </pre>
 */
@NullMarked
package io.otedama.gateway;

import org.jspecify.annotations.NullMarked;
